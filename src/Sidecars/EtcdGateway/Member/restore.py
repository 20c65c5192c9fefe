"""The steps of `mkctl postgres restore` on a host. Each may be repeated, and none deletes the database's data.

usage: python3 restore.py NAME STAMP check|prepare [TIME [TIMELINE]]
       python3 restore.py NAME STAMP set-aside|install

STAMP is the job's beginning, a dash, and its number. TIME is empty, or as in 2027-01-03 08:15:00.000000+00:00.
"""
import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from datetime import UTC, datetime
from pathlib import Path

import processes
from adoption import move
from postgres import HOME, VERSIONS, Failure, Server, describe_copy, position_of, run, version_of
from repository import SILENCE_SECONDS, Backup, Contents, Repository, ancestors_in

TARGET_MISSED = "recovery ended before configured recovery target was reached"
ARCHIVING_SECONDS, JOB_LOOK_SECONDS = 30, 2
LAST_COMMIT = re.compile(r"last completed transaction was at log time (.*)")
LAST_RECORD = re.compile(r"redo done at (\S+)")


def rivals_in(began: dict[int, int], signs: dict[int, int]) -> set[int]:
    """The timelines that a restored copy began while an earlier one still had a primary."""
    return {number for number, since in began.items()
            if any(earlier < number and since + SILENCE_SECONDS < last for earlier, last in signs.items())}


def foreign_to(own: int, rivals: set[int], ancestors: dict[int, set[int]]) -> set[int]:
    """The timelines of other copies, with all that have come of them."""
    ours = rivals & {own, *ancestors.get(own, [])}
    return {number for number, earlier in ancestors.items()
            if rivals & {number, *earlier} != {fork for fork in ours if fork <= number}}


def timeline_at(moment: float, began: dict[int, int], backups: list[Backup]) -> int:
    """Numbers only rise, but may have gaps, at which PostgreSQL's own search for the latest would stop."""
    return max([1, *(number for number, since in began.items() if since <= moment),
                *(one.timeline for one in backups if one.ended <= moment)])


def backup_for(moment: float, timeline: int, ancestors: dict[int, int], backups: list[Backup]) -> Backup | None:
    """The latest that leads to that timeline. Its time is rounded down to seconds."""
    usable = [one for one in backups if one.ended + 1 <= moment
              and (one.timeline == timeline or one.position <= ancestors.get(one.timeline, -1))]
    return max(usable, key=lambda one: one.ended, default=None)


class Restore:
    def __init__(self, name: str, stamp: str, target: str = "", line: str = "0") -> None:
        self.name, self.target, self.repository = name, target, Repository(name)
        self.line, self.replayed = int(line), 0
        self.moment = datetime.fromisoformat(target).timestamp() if target else float("inf")
        self.data: Path = HOME / name
        self.aside: Path = HOME / f"{name}.before-{stamp}"
        self.restored: Path = HOME / f"{name}.restored-{stamp}"

    def own_timeline(self, contents: Contents) -> int:
        """That of the present data; 0 if it is unreadable, or of another database."""
        with contextlib.suppress(Failure, OSError):
            copy = describe_copy(VERSIONS / str(version_of(self.data)) / "bin", self.data)
            if copy and copy["system"] == contents.system:
                return int(copy["timeline"])
        return 0

    def timelines(self, contents: Contents) -> tuple[dict[int, int], list[Backup]]:
        """When each timeline of this database began, and their backups."""
        began, signs = self.repository.timelines(contents), self.repository.signs(contents)
        if self.line not in (0, 1, *began):
            raise Failure(f"the backups have no timeline {self.line}")
        foreign, own = set(), self.line or self.own_timeline(contents)
        if rivals := rivals_in(began, signs):
            used = ", ".join(f"{number} until {datetime.fromtimestamp(last, UTC):%F %R} UTC"
                             for number, last in sorted(signs.items())[-6:])
            if not own:
                raise Failure(f"two copies have written to these backups, so choose one with --timeline: {used}")
            ancestors = {number: {*self.repository.ancestors(contents, number)} for number in began}
            # The present timeline is missing from the archive while its history cannot be written there.
            history = self.data / f"pg_wal/{own:08X}.history"
            if own not in ancestors and history.exists():
                ancestors[own] = {*ancestors_in(history.read_text())}
            foreign = foreign_to(own, rivals, ancestors)
            print(f"Two copies have written to these backups. This is that of timeline {own}; to choose another, use "
                  f"--timeline: {used}.", flush=True)
        elif self.line:
            raise Failure("only one copy is known to have written to these backups, so choose a time and no timeline")
        return ({number: since for number, since in began.items() if number not in foreign},
                [one for one in contents.backups if one.timeline not in foreign])

    def choose(self) -> tuple[Contents, Backup, int]:
        contents = self.repository.read()
        if not contents or not contents.backups:
            raise Failure(f"the directory in {self.repository.settings} has no backup of {self.name}")
        began, backups = self.timelines(contents)
        timeline = timeline_at(self.moment, began, backups)
        backup = backup_for(self.moment, timeline, self.repository.ancestors(contents, timeline), backups)
        if not backup:
            first = datetime.fromtimestamp(contents.backups[0].ended, UTC)
            raise Failure(f"no backup leads to that time; the oldest ended at {first:%F %T} UTC")
        return contents, backup, timeline

    def check(self) -> None:
        if self.target and self.moment > time.time():
            raise Failure("that time is in the future")
        contents, backup, _ = self.choose()
        self.require_no_other_primary(contents)
        run("mkdir", "-p", HOME)
        self.remove_leftovers()
        if os.path.ismount(self.data) or self.data.is_symlink():
            raise Failure(f"{self.data} is a mount point or a link, so it cannot be set aside")
        for link in self.data.glob("pg_tblspc/*"):
            if any(link.glob("*")):
                raise Failure(f"the tablespace in {link.resolve()} is in the way: stop the database, and move its "
                              f"contents away on all hosts")
        if shutil.disk_usage(HOME).free < backup.size * 1.1:
            raise Failure(f"{HOME} has no room for the {backup.size >> 20} MB of the backup beside the present data")
        if not self.archive_present(contents) and not self.target:
            raise Failure(f"its latest writes are not archived, and would be lost: repair the archiving, or give them "
                          f"up with 'mkctl disable {self.name}-patroni'")

    def require_no_other_primary(self, contents: Contents) -> None:
        """Two copies would begin timelines of the same number, and expire each other's backups."""
        own, first, began = self.own_timeline(contents), self.repository.signs(contents), time.time()
        others = {number: min(last, began) for number, last in first.items() if number > own}
        while time.time() < max(others.values(), default=0) + SILENCE_SECONDS:
            time.sleep(JOB_LOOK_SECONDS)
            if any(number > own and last != first.get(number) for number, last in self.repository.signs(contents).items()):
                raise Failure(f"another copy of {self.name} is running, and writes to these backups: stop it, or "
                              f"rehearse with a copy of the backups")

    def archive_present(self, contents: Contents) -> bool:
        """Returns False if a primary with the same data runs here, and does not archive its WAL.

        The commit is for a restore to a time, which stops only at a later one.
        """
        try:
            port = (self.data / "postmaster.pid").read_text().splitlines()[3]
            server = Server(VERSIONS / version_of(self.data) / "bin", port)
            system = server.execute("select system_identifier from pg_control_system() where not pg_is_in_recovery()")
        except (Failure, OSError, subprocess.TimeoutExpired):
            return True
        if system.strip() != contents.system:
            return True
        _, segment = server.execute("""set synchronous_commit = local; select txid_current();
            select pg_walfile_name(pg_switch_wal())""", timeout=ARCHIVING_SECONDS).split()
        for _ in range(ARCHIVING_SECONDS):
            if not (self.data / f"pg_wal/archive_status/{segment}.ready").exists():
                return True
            time.sleep(1)
        return False

    def remove_leftovers(self) -> None:
        for folder in HOME.glob(f"{self.name}.restored-*"):
            if postmaster := processes.postmaster_of(folder):
                processes.kill(postmaster)
            shutil.rmtree(folder)

    def prepare(self) -> None:
        self.remove_leftovers()
        try:
            self.recover_backup(*self.choose())
        except BaseException:
            self.remove_leftovers()
            raise

    def recover_backup(self, contents: Contents, backup: Backup, timeline: int) -> None:
        target = ["--type=time", f"--target={self.target}", "--target-action=promote"] if self.target else []
        self.repository.run("restore", f"--pg1-path={self.restored}", f"--set={backup.label}",
                            f"--target-timeline={timeline}", *target, timeout=None)
        began = self.repository.timelines(contents)
        # The recovery takes the first number without a history file for its own timeline.
        for number in sorted({*range(timeline + 1, max(began, default=0))} - {*began}):
            run("touch", self.restored / f"pg_wal/{number:08X}.history")
        # If nothing was committed between the target and a failover, the recovery stops only after that failover.
        later, has_target = sorted(self.timelines(contents)[0]), bool(self.target)
        while not (reached := self.recover(timeline, has_target)):
            if not any(number > timeline for number in later):
                raise Failure("the archive has no commit after that time: restore to the newest state instead")
            successors = [number for number in later
                          if self.repository.ancestors(contents, number).get(timeline, -1) >= self.replayed]
            # Without one, an earlier restore has left this timeline, whose end is then the state at that time.
            timeline, has_target = min(successors, default=timeline), bool(successors)
        last = max((name for name in self.repository.segments(contents) if int(name[:8], 16) == timeline), default="")
        if not self.target and reached[8:] < last[8:]:
            raise Failure(f"the archive has a gap at {reached[8:]}, before its last segment {last}: restore to a time")

    def recover(self, timeline: int, has_target: bool) -> str | None:
        """Recovers where no client finds it. Returns the segment reached; None if the WAL ends before the target."""
        programs = VERSIONS / version_of(self.restored) / "bin"
        if not programs.exists():
            raise Failure(f"the backup is of PostgreSQL {programs.parent.name}, which this host lacks")
        with tempfile.TemporaryDirectory() as folder:
            shutil.chown(folder, "postgres")
            log, rules, maps = Path(folder, "log"), Path(folder, "rules"), Path(folder, "maps")
            run("dd", f"of={rules}", text="local all postgres peer\n")
            run("touch", maps)
            private = {"listen_addresses": "", "unix_socket_directories": folder, "port": 5432, "ssl": "off",
                       "hba_file": rules, "ident_file": maps, "archive_mode": "off", "hot_standby": "off",
                       "synchronous_standby_names": "", "max_logical_replication_workers": 0,
                       "logging_collector": "off", "log_destination": "stderr", "lc_messages": "C",
                       "recovery_target_timeline": timeline, **({} if has_target else {"recovery_target_time": ""})}
            options = " ".join(f"-c {name}='{value}'" for name, value in private.items())
            pg_ctl, server = [programs / "pg_ctl", "--timeout=86400", "-D", self.restored], Server(programs, 5432, folder)
            with contextlib.suppress(Failure):
                run(*pg_ctl, "-l", log, "-o", options, "start", timeout=None)
            while processes.postmaster_of(self.restored):
                if "ready" in (self.restored / "postmaster.pid").read_text().split():
                    reached = server.execute("select pg_walfile_name(pg_current_wal_lsn())", timeout=60)
                    run(*pg_ctl, "stop", timeout=None)
                    for moment in LAST_COMMIT.findall(log.read_text(errors="replace")):
                        print(f"Its last commit is of {moment}.")
                    return str(reached).strip()
                time.sleep(0.5)
            lines = log.read_text(errors="replace").splitlines()
        reason = next((line for line in lines if re.search("FATAL|PANIC", line) and "database system is" not in line), "")
        self.replayed = max(map(position_of, LAST_RECORD.findall("\n".join(lines))), default=self.replayed)
        if TARGET_MISSED not in reason or not has_target:
            raise Failure(f"PostgreSQL cannot recover the backup: {reason or ' '.join(lines[-1:])}")
        return None

    def set_aside(self) -> None:
        if processes.postmaster_of(self.data):
            raise Failure(f"PostgreSQL still runs in {self.data}")
        shutil.rmtree(f"{self.data}.stale", ignore_errors=True)
        if self.data.exists():
            move(self.data, self.aside)

    def install(self) -> None:
        if self.restored.exists():
            self.set_aside()
            move(self.restored, self.data)


def end_with_job(job: str) -> None:
    """A recovery that nobody waits for would fill the disk, and keep the next one from beginning."""
    while True:
        time.sleep(JOB_LOOK_SECONDS)
        with contextlib.suppress(OSError, ValueError, subprocess.SubprocessError):
            jobs = json.loads(subprocess.check_output(["mkctl", "job", "list", "-o", "json"], stderr=subprocess.DEVNULL))
            if any(str(one["id"]) == job and one["state"] != "JOB_STATE_RUNNING" for one in jobs.get("jobs", [])):
                os.kill(os.getpid(), signal.SIGTERM)
                return


def main(name: str, stamp: str, step: str, *target: str) -> None:
    if step == "prepare":
        signal.signal(signal.SIGTERM, lambda *_: sys.exit("the restore was cancelled"))
        threading.Thread(target=end_with_job, args=[stamp.rpartition("-")[2]], daemon=True).start()
    restore = Restore(name, stamp, *target)
    steps = {"check": restore.check, "prepare": restore.prepare, "set-aside": restore.set_aside,
             "install": restore.install}
    try:
        steps[step]()
    except (Failure, OSError, subprocess.TimeoutExpired) as failure:
        sys.exit(str(failure))


if __name__ == "__main__":
    main(*sys.argv[1:])
