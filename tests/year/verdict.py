"""Compares what was seen during a day with what its events may cost."""
from collections import Counter
from dataclasses import dataclass, field
from typing import NamedTuple

from event import Event

# A client may need this long to notice that its service is back.
RETRY_SECONDS = 3


class Outage(NamedTuple):
    service: str
    start: float
    end: float


class Sighting(NamedTuple):
    time: float
    subject: str


class Message(NamedTuple):
    # When its incident began.
    began: float
    is_page: bool
    summary: str


class Played(NamedTuple):
    event: Event
    host: str
    its_services: set


class Finding(NamedTuple):
    check: str
    text: str
    expected: str


@dataclass
class Seen:
    since: float = 0
    until: float = 0
    outages: list = field(default_factory=list)
    power_cuts: list = field(default_factory=list)
    twice: list = field(default_factory=list)
    green: list = field(default_factory=list)
    pages: list = field(default_factory=list)
    calls: list = field(default_factory=list)
    lost_writes: list = field(default_factory=list)
    errors: list = field(default_factory=list)
    # Services that a forgotten ban keeps on their host.
    pinned: set = field(default_factory=set)

    def lengths(self, service):
        return [outage.end - outage.start for outage in self.outages if outage.service == service]


def outage_faults(played, seen):
    allowed = sum((one.event.interruptions(one.its_services) for one in played), Counter())
    seconds = max(one.event.seconds for one in played)
    stranded = {service for one in played if one.event.takes_host for service in one.its_services & seen.pinned}
    for service in dict.fromkeys(outage.service for outage in seen.outages):
        lengths = seen.lengths(service)
        if len(lengths) > allowed[service]:
            yield f"interrupts {service}", f"interruptions of {service}: {len(lengths)}, allowed {allowed[service]}"
        if sum(lengths) > seconds and service not in stranded:
            yield f"seconds {service}", f"{service} was down for {sum(lengths):.0f} s, allowed {seconds} s"
    unnoticed = max(one.event.unnoticed for one in played)
    for service, start, end in seen.outages:
        green = [look for look in seen.green if start + unnoticed < look.time < end - RETRY_SECONDS]
        if green:
            time, host = green[-1]
            yield "green", f"the status on {host} was green {time - start:.0f} s into an outage of {service}"


def faults(played, seen):
    yield from outage_faults(played, seen)
    cuts = Counter(cut.subject for cut in seen.power_cuts)
    allowed = Counter(one.host for one in played if one.event.power)
    if any(one.event.blackout for one in played):
        allowed = Counter(cuts.keys())
    for host in cuts - allowed:
        is_its_own = host == played[0].host and cuts[host] == 1
        yield "power" if is_its_own else "more power", f"power cuts of {host}: {cuts[host]}"
    if not any(one.event.person for one in played):
        yield from (("person", f"a person was needed: {call.subject}") for call in seen.calls)
    if all(one.event.planned for one in played):
        yield from (("page", f"planned work paged: {page.subject}") for page in seen.pages)
    for service in sorted({look.subject for look in seen.twice}):
        yield "twice", f"{service} ran on both hosts"
    if seen.lost_writes:
        yield "writes", f"acknowledged writes lost: {len(seen.lost_writes)}, beginning with {seen.lost_writes[0]}"
    yield from (("error", error) for error in seen.errors)


def judge(played, seen):
    expected = {check: subject for one in played for check, subject in one.event.expected.items()}
    return [Finding(check, text, expected.get(check)) for check, text in faults(played, seen)]


def has_failed(findings):
    return any(not finding.expected for finding in findings)
