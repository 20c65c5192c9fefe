"""The running pair with its clients and observers: what an event can do with it, and how a day is played."""
import itertools
import time
from contextlib import suppress
from functools import partial

import diary
import observers
import person
import status
from clients import PAUSE_SECONDS
from services.lab import Failure, each
from verdict import Played, Seen, Sighting
from waiting import keep_doing, until, within

# How long the cluster is left to itself before a person is called, and how long that person tries.
PATIENCE_SECONDS = 150
# Longer than the five seconds after which an incident is reported.
STEADY_SECONDS = 6
STEADY_LINK_SECONDS = 45
MONITOR_SECONDS = 10


class Pair:
    def __init__(self, stack, site, folder):
        self.stack = stack
        self.site = site
        self.hosts = site.hosts
        self.folder = folder
        self.note = partial(diary.note, folder)
        self.versions = itertools.count(2)
        self.clients = stack.create_clients(self.note)
        self.processes = observers.Processes(self.hosts, stack.services_on, self.note)
        self.power = observers.Power(self.hosts, self.note)
        self.colour = observers.Colour(self.clients)
        self.pager = observers.Pager(self.note)
        self.calls = []
        self.pinned = set()
        self.unrest = None
        self.number = 0
        self.judged_until = 0

    def install(self):
        keep_doing(self.pager.handle_request, 0)
        self.stack.install(self.site)
        for client in self.clients:
            client.served = time.time()
            keep_doing(client.ask, PAUSE_SECONDS)
        keep_doing(self.processes.look, 0.5)
        keep_doing(self.power.look, 0.5)
        for host in self.hosts:
            keep_doing(partial(self.colour.look, host), 2)
        if not self.settles():
            raise Failure(f"the new pair does not come to rest: {self.unrest}")
        self.judged_until = time.time()

    def do(self, host, command, may_wait=True):
        """Runs a command that has to succeed. One that is refused for a link that has just returned is repeated."""
        self.note(f"{host}# {command}")
        try:
            output = host.run(f"exec 2>&1; {command}")
        except Failure as failure:
            self.note(failure)
            if not (may_wait and "MK-LINK-UNSTEADY" in str(failure)):
                raise
            time.sleep(STEADY_LINK_SECONDS)
            return self.do(host, command, may_wait=False)
        self.note(output or "done")
        return output

    def attempt(self, host, command):
        """Runs a command that may fail or be refused, and returns whether it succeeded."""
        with suppress(Failure):
            self.do(host, command)
            return True
        return False

    def everywhere(self, command):
        each(self.hosts, lambda host: self.do(host, command))

    def let_monitors_run(self):
        time.sleep(MONITOR_SECONDS + 1)

    def host_of(self, service):
        return until(f"{service} to run", lambda: [h for h in self.hosts if service in self.stack.services_on(h)])[0]

    def serves(self, seconds):
        """Waits until each client is served whose service is free to move, and returns whether they are."""
        since = time.time() + 1
        return within(seconds, lambda: all(one.served > since or one.service in self.pinned for one in self.clients))

    def lift_bans(self):
        """Before work that needs both hosts, an administrator finds the forgotten bans and ends them."""
        for service in sorted(self.pinned):
            self.attempt(self.hosts[0], f"mkctl unban {service}")
        self.pinned.clear()

    def call_person(self, reason, is_done):
        self.note(f"a person is called: {reason}")
        self.calls.append(Sighting(time.time(), reason))
        self.keep_evidence("called")

        def helps():
            person.follow_status(self)
            return within(20, is_done, pause=2)

        if not within(PATIENCE_SECONDS, helps):
            raise Failure(f"following the status did not help: {reason}")

    def end_quarantine(self, desk):
        """Three fencings in an hour put a host into standby. Ours stand for three in a year."""
        for name in status.quarantined(status.read(desk)):
            self.attempt(desk, f"mkctl unstandby {name}")

    def find_unrest(self):
        yield from (f"{host} is off" for host in self.hosts if not host.is_on)
        if self.power.cuts and self.power.cuts[-1].time > self.judged_until:
            self.end_quarantine(next(host for host in self.hosts if host.name != self.power.cuts[-1].subject))
        yield from (f"{one.service} does not serve" for one in self.clients if not one.is_steady(STEADY_SECONDS))
        yield from self.stack.find_unrest(self.hosts)
        warnings = set()
        for host in self.hosts:
            shown = status.read(host)
            yield from status.unrest(shown)
            warnings |= status.warnings(shown)
        self.colour.old_warnings = warnings

    def is_whole(self):
        try:
            unrest = next(self.find_unrest(), None)
        except Failure as failure:
            unrest = str(failure)
        if unrest != self.unrest:
            self.note(f"waiting: {unrest}" if unrest else "the pair is whole")
        self.unrest = unrest
        return not unrest

    def settles(self):
        return within(PATIENCE_SECONDS, self.is_whole, pause=1.5)

    def recover(self):
        if not self.settles():
            self.call_person(self.unrest, self.is_whole)

    def rescue(self):
        """After a failed day that the status could not resolve, boots both hosts so that the year can continue."""
        self.note("both hosts are switched off and on")
        for request in "off", "on":
            for host in self.hosts:
                host.power(request)
        self.recover()
        self.judged_until = time.time()

    def keep_evidence(self, occasion):
        for host in self.hosts:
            with suppress(Failure):
                text = host.run("""exec 2>&1; set +e; date; cat /proc/loadavg; mkctl status --timeout 5s
                    mkctl events --timeout 5s --limit 150 -o wide; ip -brief address; ps -ef --forest""", seconds=40)
                (self.folder / f"day-{self.number}-{occasion}-{host}").write_text(text + "\n")

    def cast(self, day):
        """Returns the host of each event. A side event shares the host of the first, if that one stays up."""
        first, *sides = day.events
        host = self.host_of(first.on) if first.on else self.hosts[day.host]
        host = host.other if first.idle else host
        return [host, *(host.other if first.takes_host else host for _ in sides)]

    def play(self, day):
        """Plays a day until the pair is whole again, and returns what was played and what was seen."""
        def perform(act, delay=0):
            time.sleep(delay)
            try:
                act()
            except Failure as failure:
                seen.errors.append(" ".join(str(failure).split())[:500])

        self.number += 1
        hosts = self.cast(day)
        self.note(f"==== day {self.number}: {day.name} on {hosts}")
        played = [Played(event, host.name, self.stack.services_on(host)) for event, host in zip(day.events, hosts)]
        seen = Seen()
        each(range(len(hosts)), lambda at: perform(partial(day.events[at].play, self, hosts[at]), at * day.delay))
        # The clients have to notice the event's last step.
        perform(self.recover, delay=1.5)
        perform(lambda: seen.lost_writes.extend(lost for client in self.clients for lost in client.newly_lost()))
        perform(lambda: seen.errors.extend(self.stack.find_damage(self.hosts)))
        self.collect(seen)
        return played, seen

    def collect(self, seen):
        """Each day begins where the last one ended, so that nothing goes unjudged."""
        def new(sightings):
            return [one for one in sightings if one.time > since]

        since = self.judged_until
        self.judged_until = time.time()
        seen.since, seen.until = since, self.judged_until
        seen.outages = [outage for client in self.clients for outage in client.outages() if outage.end > since]
        seen.power_cuts = new(self.power.cuts)
        seen.twice = new(self.processes.twice)
        seen.green = new(self.colour.green)
        seen.pages = new(self.pager.pages)
        seen.calls = new(self.calls)
        seen.pinned = set(self.pinned)
