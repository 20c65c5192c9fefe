"""Plays faults on one system under a client that writes, and counts what each of them costs."""
import sys
import time
from functools import partial
from itertools import pairwise
from pathlib import Path

import diary
import observers
from clients import PAUSE_SECONDS
from comparison.report import Cost
from comparison.system import System, prepare
from draw import Day
from services.lab import each
from storage.clients import NumberWriter
from storage.hosts import UserModeHost
from storage.installation import WRITERS
from storage.resync import count_current
from waiting import keep_doing, until, within

# A longer gap between two writes counts, in full.
GAP_SECONDS = 1
STEADY_SECONDS = 10
PATIENCE_SECONDS = 240


def seconds_without_write(times: list[float]) -> float:
    return sum(later - earlier for earlier, later in pairwise(times) if later - earlier > GAP_SECONDS)


class Trial:
    def __init__(self, system: System, hosts: list[UserModeHost], folder: Path) -> None:
        self.system = system
        self.hosts = hosts
        self.note = partial(diary.note, folder)
        self.writer = NumberWriter("ledger", WRITERS["ledger"], self.note)
        self.power = observers.Power(hosts, self.note)
        self.written: list[float] = []
        self.is_writing = True

    def install(self) -> None:
        each(self.hosts, prepare)
        self.system.install(*self.hosts)
        keep_doing(self.write, PAUSE_SECONDS)
        keep_doing(self.power.look, 0.5)
        until("the new pair's rest", self.is_whole, PATIENCE_SECONDS, pause=3)

    def write(self) -> None:
        if self.is_writing:
            self.writer.ask()
            if not self.writer.has_failed:
                self.written.append(self.writer.served)

    def stop_writing(self) -> None:
        self.is_writing = False

    def is_whole(self) -> bool:
        """The systems are asked last, so that their status commands do not slow a recovery."""
        return (self.writer.is_steady(STEADY_SECONDS) and all(count_current(host) == 1 for host in self.hosts)
                and all(map(self.system.is_at_rest, self.hosts)))

    def play(self, day: Day) -> Cost:
        fault, = day.events
        self.system.forget_failures(self.hosts[0])
        until("the pair's rest", self.is_whole, PATIENCE_SECONDS, pause=3)
        # So that no fault keeps step with a monitor or a ping.
        time.sleep(day.delay)
        server = next(host for host in self.hosts if host.look()["serves"])
        host = server.other if fault.idle else server
        first_write, first_cut = len(self.written) - 1, len(self.power.cuts)
        self.note(f"==== {fault.name} on {host}")
        fault(self, host)
        time.sleep(STEADY_SECONDS)
        needs_person = not within(PATIENCE_SECONDS, self.is_whole, pause=3)
        seconds = seconds_without_write([*self.written[first_write:], time.time()])
        needless = len(self.power.cuts) - first_cut - fault.power
        if needs_person:
            self.restart_both()
        cost = Cost(fault.name, seconds, needless, needs_person, len(self.writer.newly_lost()))
        print(f"{self.system.name}: {cost}", file=sys.stderr, flush=True)
        return cost

    def restart_both(self) -> None:
        for request in "off", "on":
            for host in self.hosts:
                host.power(request)
        until("the pair's return", self.is_whole, 2 * PATIENCE_SECONDS, pause=3)
