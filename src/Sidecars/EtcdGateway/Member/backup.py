"""Backs a database up, on the host of its primary. A backup is full once a week, and otherwise differential.

usage: python3 backup.py NAME
"""
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

from errand import Errand
from member import Member
from postgres import Failure
from repository import SEGMENT, SIGN_SECONDS, Contents, Repository

FULL_SECONDS = 6.5 * 86400
LOOK_SECONDS, RETRY_SECONDS = 60, 600


def take(member: Member) -> None:
    repository = Repository(member.settings["scope"])
    contents = repository.read()
    # After a promotion, pgBackRest fails until the first checkpoint has ended.
    member.server.execute("checkpoint", timeout=None)
    if not contents:
        repository.run("stanza-create")
        contents = repository.read()
    if not contents:
        raise Failure("pgBackRest has created no stanza")
    fill_gaps(member, repository, contents)
    has_full = any(one.is_full and time.time() - one.ended < FULL_SECONDS for one in contents.backups)
    earlier = contents.damaged
    repository.run("backup", "--no-expire-auto", f"--type={'diff' if has_full and not earlier else 'full'}", timeout=None)
    # A damaged backup must not push a good one out.
    for one in reversed(earlier):
        repository.run("expire", f"--set={one.label}", "--repo1-retention-full=9999999", timeout=None)
    if (after := repository.read()) and after.damaged:
        raise Failure(f"the backup {after.damaged[-1].label} has a page with a wrong checksum")
    repository.run("expire", timeout=None)


def fill_gaps(member: Member, repository: Repository, contents: Contents) -> None:
    """A replica takes each file as archived, although its primary may have been lost before that.

    A restore also needs the history of a timeline that is older than the backups.
    """
    wal, archived = member.data / "pg_wal", repository.segments(contents)
    timelines = repository.timelines(contents)
    for history in sorted(wal.glob("????????.history")):
        if history.stat().st_size and int(history.stem, 16) not in timelines:
            repository.run("archive-push", str(history))
    oldest = min((name[8:] for name in archived), default="G")
    for name in sorted({path.stem for path in wal.glob("archive_status/*.done")} - archived):
        if SEGMENT.fullmatch(name) and name[8:] > oldest and (wal / name).exists():
            repository.run("archive-push", str(wal / name))


class Backups:
    """Watches the backups for the keeper, and takes one at once if there is none of the primary's timeline."""

    def __init__(self) -> None:
        self.errand, self.signing = Errand(), Errand()
        self.report: dict[str, Any] = {}
        self.tried: dict[int, float] = {}

    def look(self, member: Member, facts: dict[str, Any]) -> None:
        if not Repository(member.settings["scope"]).settings.exists():
            self.report, self.errand.occasion = {}, None
            return
        self.errand.tend((facts["archives"], facts["timeline"]), lambda: self.watch(member, facts))
        if facts["timeline"] and facts["archives"] and self.report.get("state") not in (None, "foreign"):
            self.signing.tend(facts["timeline"], lambda: self.sign(member, facts))

    @staticmethod
    def sign(member: Member, facts: dict[str, Any]) -> float:
        Repository(member.settings["scope"]).sign(facts["system"], facts["timeline"])
        return float(SIGN_SECONDS)

    @staticmethod
    def reserve(member: Member, system: str, timeline: int) -> None:
        """Keeps the next promotion from taking a number under which another copy has archived its WAL."""
        keys = member.store.read()
        reserved = keys.read("timeline")
        if reserved.get("system") != system or reserved["timeline"] < timeline:
            member.store.change(member.store.put("timeline", {"system": system, "timeline": timeline}),
                                unless_changed=["timeline"], since=keys)

    def watch(self, member: Member, facts: dict[str, Any]) -> float:
        try:
            repository = Repository(member.settings["scope"])
            contents = repository.read()
            highest = max(repository.timelines(contents), default=0) if contents else 0
        except (Failure, OSError, subprocess.TimeoutExpired) as failure:
            print(failure)
            self.report = {**self.report, "state": "unreadable"}
            return LOOK_SECONDS
        if contents and contents.system != facts["system"]:
            self.report = {"state": "foreign"}
            return LOOK_SECONDS
        backups, timeline = contents.backups if contents else [], facts["timeline"]
        if timeline and highest > timeline:
            self.reserve(member, facts["system"], highest)
            backups = [one for one in backups if one.timeline <= timeline]
        is_due = bool(timeline) and all(one.timeline != timeline for one in backups)
        states = {"damaged": contents and any(one.timeline == timeline for one in contents.damaged),
                  "forked": timeline and highest > timeline,
                  "idle": timeline and not facts["archives"], "failed": is_due and timeline in self.tried, "ok": True}
        state = next(name for name, holds in states.items() if holds)
        self.report = {"state": state, "last": max((one.ended for one in backups), default=0)}
        if not is_due or state not in ("ok", "failed") or time.monotonic() < self.tried.get(timeline, 0):
            return LOOK_SECONDS
        try:
            take(member)
        except (Failure, OSError, subprocess.TimeoutExpired):
            self.tried = {timeline: time.monotonic() + RETRY_SECONDS}
            raise
        return 0


if __name__ == "__main__":
    try:
        take(Member(Path(f"/run/patroni/{sys.argv[1]}.yml")))
    except (Failure, OSError, subprocess.TimeoutExpired) as problem:
        sys.exit(str(problem))
