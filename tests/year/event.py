"""What an event is, and what it may cost."""
from collections import Counter
from dataclasses import dataclass, field
from typing import Callable

SERVICES = ("site", "shop", "ledger", "portal", "pg")
EVERY_SERVICE = dict.fromkeys(SERVICES, 1)
# In `interrupts`, this stands for each service that runs on the event's host when it begins.
ITS_SERVICES = "its services"
# A commit waits for the replica, so the database pauses whichever host goes.
A_FAILOVER = {ITS_SERVICES: 1, "pg": 1}


@dataclass(frozen=True)
class Event:
    name: str
    play: Callable = None
    # The service on whose host it happens; by default, the host is drawn.
    on: str = None
    # Whether it happens on the other host instead, while that runs nothing.
    idle: bool = False

    # How often it may interrupt each service, and for how many seconds in all.
    interrupts: dict = field(default_factory=dict)
    seconds: int = 90
    # Whether its host may lose its power, once.
    power: bool = False
    # Whether the other host loses its power too.
    blackout: bool = False
    person: bool = False
    # Planned work may page nobody, and sends at most one message.
    planned: bool = False
    # Whether it is one power cut, which sends one page and one all-clear.
    one_page: bool = False
    # For how many seconds of an outage the status may stay green. A brief disturbance is tolerated for five.
    unnoticed: int = 6
    # The checks that this version is known to fail, each with the subject of the missing repair.
    expected: dict = field(default_factory=dict)

    # Its weight among the events that are drawn after each has had its turn.
    often: int = 1
    # A side event can happen during another one.
    side: bool = False
    # Whether it shuts its host down.
    reboots: bool = False

    def __call__(self, pair, host):
        self.play(pair, host)

    @property
    def takes_host(self):
        return self.power or self.reboots

    def interruptions(self, its_services):
        named = Counter(self.interrupts)
        each = named.pop(ITS_SERVICES, 0)
        return named | Counter(dict.fromkeys(its_services, each))


def event(**fields):
    """Turns a function into an event, which can still be called as a part of another."""
    return lambda play: Event(play.__name__, play, **fields)


def declared_in(*modules):
    return {one.name: one for module in modules for one in vars(module).values() if isinstance(one, Event)}
