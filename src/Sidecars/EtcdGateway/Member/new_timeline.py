"""Patroni's pre_promote script. It has PostgreSQL begin a timeline whose number no other copy has used.

usage: python3 new_timeline.py PATRONI'S SETTINGS [ANOTHER COMMAND THAT MUST SUCCEED FIRST...]

PostgreSQL takes the first number that it has no history file for, so a stale copy can take that of the primary which it
replaces. Patroni would then not rewind that primary, and make it the synchronous replica although it cannot follow.
An empty history file keeps a number from being taken, and must stay, because replicas fetch each one.
"""
import contextlib
import subprocess
import sys
from pathlib import Path

from decisions import last_used_timeline
from member import Member
from postgres import Failure, describe_copy
from store import StoreError


def reserve(member):
    copy, keys, wal = describe_copy(member.programs, member.data), member.store.read(), member.data / "pg_wal"
    histories = [int(path.stem, 16) for path in wal.glob("????????.history") if path.stat().st_size]
    own = max([copy["timeline"], *histories])
    used = last_used_timeline(member.node, {**copy, "timeline": own}, keys)
    member.store.change(member.store.put("timeline", {"system": copy["system"], "timeline": used + 1}))
    for number in range(own + 1, used + 1):
        (wal / f"{number:08X}.history").touch(0o600)


def end_readers(member):
    """A query on the replica can hold up the replay of the last WAL, and with it the promotion."""
    with contextlib.suppress(Failure, subprocess.TimeoutExpired):
        member.server.execute("""select pg_terminate_backend(pid) from pg_stat_activity
            where pg_last_wal_replay_lsn() < pg_last_wal_receive_lsn() and backend_type = 'client backend'
                and xact_start is not null and pid <> pg_backend_pid() and application_name not like 'Patroni%'""",
                              timeout=2)


def main(settings, *other):
    if other and subprocess.call(other):
        sys.exit(1)
    try:
        member = Member(Path(settings))
        reserve(member)
        end_readers(member)
    except (Failure, StoreError, OSError, subprocess.TimeoutExpired) as failure:
        sys.exit(f"No timeline could be reserved, so Patroni has to try again: {failure}")


main(*sys.argv[1:])
