"""PostgreSQL's programs and files on this host."""
import importlib.util
import json
import os
import pwd
import re
import shutil
import subprocess
from pathlib import Path

VERSIONS = Path("/usr/lib/postgresql")
HOME = Path("/var/lib/postgresql/patroni")
OF_A_PRIMARY = ["in production", "shutting down", "shut down", "in crash recovery"]

UNLOGGED = """select current_database() || '.' || oid::regclass as name from pg_class
    where relpersistence = 'u' and relkind = 'r' order by 1"""
# Users may give a database or a role other defaults.
OPTIONS = (r"-c search_path=pg_catalog -c statement_timeout=0 -c default_transaction_read_only=off -c role=none "
           r"-c default_transaction_isolation=read\ committed")


class Failure(Exception):
    """Its text is for the administrator."""


def installed_versions():
    return sorted((server.parts[-3] for server in VERSIONS.glob("*/bin/postgres")), key=float)


def missing_packages():
    found = {"postgresql": installed_versions(), "patroni": shutil.which("patroni"),
             "python3-etcd": importlib.util.find_spec("etcd")}
    return [f"the package {name}" for name, sign in found.items() if not sign]


def has_locale(name):
    """A child asks, because a process keeps the list of locales that it has first seen."""
    asked = subprocess.run(["locale", "charmap"], env={"LC_ALL": name}, capture_output=True, check=False)
    return not asked.stderr


def version_of(data):
    return (data / "PG_VERSION").read_text().strip() if (data / "PG_VERSION").exists() else None


def write_through(path: Path, content: bytes) -> None:
    with path.open("wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())


def run(*words, text="", timeout=60, **variables):
    """Runs a program as postgres, and returns its output."""
    user = pwd.getpwnam("postgres")
    account = {} if os.getuid() else {"user": user.pw_uid, "group": user.pw_gid,
                                      "extra_groups": os.getgrouplist("postgres", user.pw_gid)}
    done = subprocess.run(
        words, input=text, capture_output=True, text=True, errors="replace", timeout=timeout, check=False, cwd="/",
        env={"PATH": "/usr/local/bin:/usr/bin:/bin", "LC_ALL": "C.UTF-8", "HOME": user.pw_dir, **variables}, **account)
    if done.returncode:
        raise Failure(f"{Path(words[0]).name} has failed: {' '.join(done.stderr.split())[-400:]}")
    return done.stdout


class Server:
    """Each query has a connection of its own, and a time limit that holds even if the server hangs."""

    def __init__(self, programs, port, host="", username="postgres", password="", sslmode="prefer", **_):
        self.psql = Path(programs, "psql")
        self.variables = {"PGHOST": host, "PGPORT": str(port), "PGUSER": username, "PGPASSWORD": password,
                          "PGSSLMODE": sslmode, "PGAPPNAME": "microkernel", "PGOPTIONS": OPTIONS}

    def execute(self, commands, database="postgres", timeout=5):
        return run(self.psql, "-XAtqw", "-v", "ON_ERROR_STOP=1", text=commands, timeout=timeout,
                   PGDATABASE=database, **self.variables)

    def admits_replication(self):
        try:
            run(self.psql, "-XAtqw", "-d", "replication=true", "-c", "IDENTIFY_SYSTEM", timeout=5, **self.variables)
        except Failure:
            return False
        return True

    def rows(self, query, database="postgres", timeout=5):
        whole = f"select coalesce(json_agg(found), '[]') from ({query}) found"
        return json.loads(self.execute(whole, database, timeout))


def position_of(text):
    high, low = text.split("/")
    return int(high, 16) << 32 | int(low, 16)


def describe_copy(programs, data):
    """Returns how far the data has come, by its files; None if there is no complete copy."""
    if not (data / "global/pg_control").exists():
        return None
    control = dict(re.findall(r"^(.+?): +(.*)$", run(Path(programs, "pg_controldata"), data), re.MULTILINE))
    label = data / "backup_label"
    begin = re.match(r"START WAL LOCATION: (\S+)", label.read_text()) if label.exists() else None
    return {
        "system": control["Database system identifier"],
        "timeline": max(int(control["Latest checkpoint's TimeLineID"]),
                        int(control["Min recovery ending loc's timeline"])),
        # Until its first start, a base backup has the state of its source.
        "led": control["Database cluster state"] in OF_A_PRIMARY and not begin,
        "position": max(position_of(control["Latest checkpoint location"]),
                        position_of(control["Minimum recovery ending location"])),
        "next": position_of(begin[1] if begin else control["Latest checkpoint's REDO location"]),
    }


def rules_in(path):
    """The lines of pg_hba.conf or pg_ident.conf, without comments."""
    lines = path.read_text().replace("\\\n", "").splitlines() if path.exists() else []
    words = (re.findall(r'(?:"[^"]*"|[^\s"#])+|#.*', line) for line in lines)
    return [rule for rule in (" ".join(word for word in line if word[0] != "#") for line in words) if rule]
