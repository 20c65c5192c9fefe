"""Looks for damage in this host's copy, which a replica would otherwise show only after its promotion."""
import contextlib
import re
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from errand import Errand
from member import Member
from postgres import Failure, Server, run, version_of

PAUSE_SECONDS_MIN, PAUSE_SECONDS_MAX = 60, 7 * 86400
PAUSE_FACTOR = 100
BLACKHOLE_SINCE = 15
BAD_PAGE = "a page has a wrong checksum"
COMPLAINT = re.compile(r"checksum (verification failed|error)|invalid page|could not (open|read) (file|block)")
# Each table has its first file. That it has more than an empty one is only what the statistics suggest.
SUSPECTS = """select path, segment = 0 and size is null as is_certain
    from pg_class, pg_control_init(),
        generate_series(0, greatest(0, relpages / blocks_per_segment - 1)) segment,
        concat(pg_relation_filepath(oid), '.' || nullif(segment, 0)) path, pg_stat_file(path, true)
    where relpersistence = 'p' and relkind in ('r', 'i', 't', 'm', 'S') and coalesce(size, -1) < (relpages > 0)::int"""


class Damage:
    def __init__(self) -> None:
        self.errand = Errand()
        self.found: tuple[int, list[str]] = (0, [])
        self.has_sound_primary = False

    def findings(self, member: Member, facts: dict[str, Any] | None) -> list[str]:
        identity, found = self.found
        has_met_bad_page = facts and not facts["is_replica"] and facts["bad_pages"]
        return [*(found if identity == member.copy_id else []), *[BAD_PAGE] * bool(has_met_bad_page)]

    def look(self, member: Member, facts: dict[str, Any]) -> None:
        self.errand.tend((member.copy_id, facts["bad_pages"]), lambda: self.verify(member, facts))

    def verify(self, member: Member, facts: dict[str, Any]) -> float:
        """What a concurrent write or DROP has caused is gone at the second reading."""
        began, identity = time.monotonic(), member.copy_id
        found = self.read(member, facts)
        if found:
            found &= self.read(member, facts)
        # A primary reads no pages, so it keeps what it has found as a replica.
        found |= {BAD_PAGE} & {*self.findings(member, None)} if not facts["is_replica"] else set()
        self.found, self.has_sound_primary = (identity, sorted(found)[:3]), False
        if found and facts["is_replica"]:
            self.verify_primary(member, facts)
        pause = 0 if found else PAUSE_FACTOR * (time.monotonic() - began)
        return min(max(PAUSE_SECONDS_MIN, pause), PAUSE_SECONDS_MAX)

    def verify_primary(self, member: Member, facts: dict[str, Any]) -> None:
        """This copy may have the only good version of a page. The primary reports what is found in it."""
        keys = member.store.read()
        if not keys.read(f"keepers/{keys.text('leader')}").get("damage"):
            if facts["has_checksums"]:
                self.read_pages(member, member.primary(keys, member.accounts["replication"]))
            self.has_sound_primary = True

    def read(self, member: Member, facts: dict[str, Any]) -> set[str]:
        found: set[str] = set()
        for name in facts["databases"]:
            with self.noting(found):
                found |= {f"{row['path']} is missing or empty" for row in member.server.rows(SUSPECTS, name, timeout=600)
                          if row["is_certain"] or (facts["is_replica"] and self.is_only_on_primary(member, row["path"]))}
        if facts["is_replica"] and facts["has_checksums"] and not found:
            with self.noting(found):
                self.read_pages(member, Server(member.programs, member.port, **member.accounts["replication"]))
        return found

    @staticmethod
    @contextlib.contextmanager
    def noting(found: set[str]) -> Iterator[None]:
        try:
            yield
        except Failure as failure:
            print(failure)
            if complaint := COMPLAINT.search(str(failure)):
                found.add(BAD_PAGE if complaint[1] else f"PostgreSQL reports: {complaint[0]}")

    @staticmethod
    def is_only_on_primary(member: Member, path: str) -> bool:
        size = f"coalesce((pg_stat_file('{path}', true)).size, 0)"
        primary = member.primary(member.store.read(), member.accounts["rewind"])
        theirs, = primary.rows(f"select {size} as size, pg_current_wal_lsn() as position")
        return bool(theirs["size"] and member.server.rows(
            f"select 1 from pg_sleep(2) where pg_last_wal_replay_lsn() >= '{theirs['position']}' and {size} = 0"))

    @staticmethod
    def read_pages(member: Member, server: Server) -> None:
        """A base backup verifies the checksums. On a primary, it also forces a checkpoint."""
        target = ["--target=blackhole"] if float(version_of(member.data)) >= BLACKHOLE_SINCE else ["-D-", "-Ft"]
        run("sh", "-c", 'exec "$@" >/dev/null', "sh", Path(member.programs, "pg_basebackup"), *target, "-w",
            "--wal-method=none", "--no-manifest", "--checkpoint=fast", "--max-rate=50M", timeout=None,
            **server.variables)
