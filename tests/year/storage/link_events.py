"""What happens to the link that replicates. None of it may cost a host its power."""
import re
from time import sleep

from event import event
from hardware import ADMIN
from services.lab import Failure
from storage.advice import read_advice_for
from storage.costs import EVERY_CLIENT, LOST_LINK_SECONDS
from storage.resync import resyncing

a_lost_link = event(interrupts=EVERY_CLIENT, seconds=LOST_LINK_SECONDS)


@a_lost_link
def link_dead_briefly(pair, host):
    with host.apart():
        sleep(5)


@a_lost_link
def link_dead(pair, host):
    with host.apart():
        read_advice_for(40, pair)


@a_lost_link
def link_dead_for_minutes(pair, host):
    with host.apart():
        read_advice_for(130, pair)


@a_lost_link
def replication_switch(pair, host):
    """The BMCs are behind it too."""
    with host.unplugged(ADMIN), host.other.unplugged(ADMIN):
        read_advice_for(45, pair)


@event(on="ledger", interrupts=EVERY_CLIENT, seconds=LOST_LINK_SECONDS)
def link_saturated(pair, host):
    """A resync fills a narrow link. Only the cut that makes the resync necessary may pause the writes."""
    with resyncing(pair, host), host.logging() as log, host.narrow_link(megabits=20):
        pair.do(host, "mkctl set fast resync-max-rate=100M")
        sleep(25)
    if lost := [line for line in log if re.search(r"drbd.*conn\( \w+ -> (NetworkFailure|Timeout|BrokenPipe)", line)]:
        raise Failure(f"a saturated link was called dead: {lost[0]}")
