"""The faults of the comparison. Each is an event of which only the host and its power count."""
from time import sleep
from typing import TYPE_CHECKING

from event import event
from hardware import ADMIN
from storage.hosts import UserModeHost
from waiting import until

if TYPE_CHECKING:
    from comparison.trial import Trial

OUTAGE_SECONDS = 40


@event(on="ledger")
def replication_link_dies(trial: "Trial", host: UserModeHost) -> None:
    with host.apart():
        sleep(OUTAGE_SECONDS)


@event(on="ledger", idle=True, power=True)
def idle_host_loses_power(trial: "Trial", host: UserModeHost) -> None:
    host.power("off")


@event(on="ledger", power=True)
def serving_host_loses_power(trial: "Trial", host: UserModeHost) -> None:
    host.power("off")


@event(on="ledger")
def replication_switch_restarts(trial: "Trial", host: UserModeHost) -> None:
    with host.unplugged(ADMIN), host.other.unplugged(ADMIN):
        sleep(OUTAGE_SECONDS)


@event(on="ledger", power=True)
def serving_host_hangs(trial: "Trial", host: UserModeHost) -> None:
    with host.ending_its_boot():
        host.freeze()


@event(on="ledger")
def serving_host_is_drained(trial: "Trial", host: UserModeHost) -> None:
    trial.system.drain(host)
    until("the move", lambda: host.other.look()["serves"] and trial.writer.is_steady(3))
    trial.system.undrain(host)
