"""A database's backups and archived WAL, as pgBackRest keeps them."""
import configparser
import json
import re
import shlex
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from postgres import HOME, Failure, position_of, run, write_through

SEGMENT = re.compile(r"[0-9A-F]{24}")
SIGN_SECONDS, SILENCE_SECONDS = 20, 60


@dataclass(frozen=True)
class Backup:
    label: str
    is_full: bool
    ended: int
    timeline: int
    position: int
    size: int


@dataclass(frozen=True)
class Contents:
    """Of the latest major version."""
    system: str
    archive: str
    backups: list[Backup]
    # pgBackRest completes a backup in which it has found a wrong checksum.
    damaged: list[Backup]


def ancestors_in(history: str) -> dict[int, int]:
    """The position at which the history of a timeline leaves each earlier one."""
    return {int(number): position_of(end) for number, end in re.findall(r"^(\d+)\s+(\S+)", history, re.MULTILINE)}


def require_shared(directory: Path) -> None:
    if not directory.is_dir():
        raise Failure(f"{directory} is no directory: mount the same storage there on all hosts")
    data = next(folder for folder in [HOME, *HOME.parents] if folder.exists())
    if directory.stat().st_dev in (Path("/").stat().st_dev, data.stat().st_dev):
        raise Failure(f"{directory} is on the host's own disk: mount the same storage there on all hosts")


class Repository:
    def __init__(self, name: str) -> None:
        self.name = name
        self.settings = Path("/etc/microkernel/patroni", name, "pgbackrest.conf")
        self.command = ["pgbackrest", f"--config={self.settings}", f"--stanza={name}"]

    @property
    def parameters(self) -> dict[str, Any]:
        """Those of PostgreSQL that archive its WAL here."""
        push = f"{shlex.join(self.command)} archive-push %p"
        return {"archive_mode": "on", "archive_command": push, "archive_timeout": 60}

    def run(self, *words: str, timeout: int | None = 120) -> str:
        return str(run(*self.command, "--log-level-console=off", "--log-level-stderr=warn", *words, timeout=timeout))

    def require_directory(self) -> Path | None:
        """Returns None if its settings name another kind of storage, which only pgBackRest can reach."""
        settings = configparser.ConfigParser(interpolation=None, strict=False)
        try:
            settings.read(self.settings)
            if settings["global"].get("repo1-type", "posix") not in ("posix", "cifs") or "repo1-host" in settings["global"]:
                return None
            directory = Path(settings["global"]["repo1-path"])
        except (configparser.Error, KeyError):
            raise Failure(f"{self.settings} has no repo1-path in a section [global]") from None
        require_shared(directory)
        return directory

    def read(self) -> Contents | None:
        """Returns None if it has nothing of this database yet."""
        self.require_directory()
        stanza, = json.loads(self.run("info", "--output=json"))
        if stanza["status"]["code"] == 99:
            raise Failure(" ".join(stanza["repo"][0]["status"]["message"].split()))
        if not stanza["db"]:
            return None
        latest = max(stanza["db"], key=lambda database: database["id"])
        found = {Backup(one["label"], one["type"] == "full", one["timestamp"]["stop"], int(one["archive"]["stop"][:8], 16),
                        position_of(one["lsn"]["stop"]), one["info"]["size"]): one.get("error")
                 for one in stanza["backup"] if one["database"]["id"] == latest["id"]}
        return Contents(str(latest["system-id"]), f"archive/{self.name}/{latest['version']}-{latest['id']}",
                        [one for one in found if not found[one]], [one for one in found if found[one]])

    def segments(self, contents: Contents) -> set[str]:
        names = (Path(path).name.partition("-")[0] for path in self.run("repo-ls", "--recurse", contents.archive).split())
        return {name for name in names if SEGMENT.fullmatch(name)}

    def timelines(self, contents: Contents) -> dict[int, int]:
        """When each one began, except the first."""
        files = json.loads(self.run("repo-ls", "--output=json", r"--filter=\.history$", contents.archive))
        return {int(name[:8], 16): file["time"] for name, file in files.items() if name.endswith(".history")}

    def ancestors(self, contents: Contents, timeline: int) -> dict[int, int]:
        return ancestors_in(self.run("repo-get", f"{contents.archive}/{timeline:08X}.history")) if timeline > 1 else {}

    def sign(self, system: str, timeline: int) -> None:
        """Shows other clusters that a primary archives here. An idle one writes no WAL that would show it."""
        if directory := self.require_directory():
            new = directory / f"primaries/{system}/{timeline:08X}.new"
            new.parent.mkdir(parents=True, exist_ok=True)
            write_through(new, f"{time.time():.0f}\n".encode())
            new.replace(new.with_suffix(""))

    def signs(self, contents: Contents) -> dict[int, int]:
        """When each timeline last had a primary."""
        folder = f"primaries/{contents.system}"
        names = self.run("repo-ls", "--filter=^[0-9A-F]{8}$", folder).split()
        return {int(name, 16): int(self.run("repo-get", "--raw", f"{folder}/{name}")) for name in names}
