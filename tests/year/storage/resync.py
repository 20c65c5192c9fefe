"""Brings about a resync that lasts."""
from contextlib import contextmanager

from waiting import until

BULK = "/srv/data/bulk"


def is_resyncing(host):
    """Each volume has met its peer again, and one is being copied."""
    states = {state for state, _ in host.look()["devices"]}
    return "SyncSource" in states and "WFConnection" not in states


def count_current(host):
    return host.look()["devices"].count(["Connected", "UpToDate/UpToDate"])


@contextmanager
def resyncing(pair, source):
    """The ledger's host writes 120 MiB alone, which the other then fetches for half a minute."""
    pair.do(source, "mkctl set fast resync-max-rate=4M resync-min-rate=3M")
    try:
        with source.apart():
            until("the loss of the link", lambda: count_current(source) == 0 and pair.serves(2))
            pair.do(source, f"yes $RANDOM | dd of={BULK} bs=1M count=120 iflag=fullblock conv=fsync; rm {BULK}")
        until("the resync", lambda: is_resyncing(source))
        yield
    finally:
        usual = "mkctl set fast resync-max-rate=100M resync-min-rate=75M"
        until("the usual rates", lambda: any(pair.attempt(host, usual) for host in pair.hosts), pause=5)
