"""This host's member of a database, as /run/patroni/NAME.yml describes it."""
import os
from pathlib import Path
from urllib.parse import urlsplit

import yaml

from decisions import Disk
from postgres import Failure, Server, run
from store import Store


class Member:
    def __init__(self, path):
        self.path = path
        self.text = path.read_text()
        self.settings = yaml.safe_load(self.text)
        self.node = self.settings["name"]
        self.store = Store(self.settings)
        postgres = self.settings["postgresql"]
        self.data, self.programs = Path(postgres["data_dir"]), postgres["bin_dir"]
        self.accounts = postgres["authentication"]
        self.port = postgres["connect_address"].rpartition(":")[2]
        self.server = Server(self.programs, self.port, **self.accounts["superuser"])

    @property
    def copy_id(self) -> int:
        """A new copy of the data has another one."""
        path = self.data / "PG_VERSION"
        return path.stat().st_mtime_ns if path.exists() else 0

    def patronictl(self, *words):
        return run("patronictl", "-c", self.path, *words, "--force", timeout=300)

    def primary(self, keys, account):
        url = urlsplit(keys.read(f"members/{keys.text('leader')}").get("conn_url", ""))
        if not url.hostname:
            raise Failure("there is no primary")
        return Server(self.programs, url.port, url.hostname, **account)

    def disk(self, of_wal=False):
        """The fullest of the file systems with its data, its WAL and its tablespaces; or that of its WAL."""
        def measure(folder):
            space = os.statvfs(folder)
            is_writable = not space.f_flag & os.ST_RDONLY and (space.f_favail > 0 or space.f_files == 0)
            return Disk((space.f_blocks - space.f_bfree) * space.f_frsize, space.f_bavail * space.f_frsize, is_writable)

        home = next(folder for folder in [self.data, *self.data.parents] if folder.exists())
        disks = [measure(folder) for folder in [home, *self.links()] if folder.exists()]
        if of_wal and (self.data / "pg_wal").exists():
            return measure(self.data / "pg_wal")
        return max(disks, key=lambda disk: ["ok", "low", "scarce", "full"].index(disk.level))

    def links(self):
        return [path for path in [self.data / "pg_wal", *self.data.glob("pg_tblspc/*")] if path.is_symlink()]
