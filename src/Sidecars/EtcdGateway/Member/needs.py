"""What a database needs of its host. Without it, a replica works until it is promoted."""
import glob
import os
import subprocess
from pathlib import Path
from typing import Any

from member import Member
from postgres import UNLOGGED, Failure, has_locale, version_of

DATABASES_PER_LOOK = 3
FAILURES_TO_COUNT = 3
# Earlier versions do not record the version of a database's collation.
COLLATION_VERSIONS_SINCE = 15
CONTENTS = f"""with used as materialized (select * from pg_collation where collprovider <> 'd' and oid in (
        select attcollation from pg_attribute union select unnest(indcollation::oid[]) from pg_index))
    select array(select format('extension %s %s', extname, extversion) from pg_extension
            union select 'library ' || probin from pg_proc where probin <> ''
            union select 'locale ' || collcollate from used where collprovider = 'c') as needs,
        array(select collname from used where collversion <> pg_collation_actual_version(oid)) as reordered,
        array({UNLOGGED}) as unlogged"""
REORDERED_DEFAULT = """select datname from pg_database
    where datname = current_database() and datcollversion <> pg_database_collation_actual_version(oid)"""


def library_of_host() -> str:
    return os.confstr("CS_GNU_LIBC_VERSION") or ""


def is_met(need: str, programs: Path) -> bool:
    kind, _, name = need.partition(" ")
    if kind == "locale":
        return bool(has_locale(name))
    if kind == "library":
        path = programs.parent / "lib" / name.removeprefix("$libdir/")
        return path.exists() or Path(f"{path}.so").exists()
    if kind == "extension":
        name, _, version = name.rpartition(" ")
        scripts = Path("/usr/share/postgresql", programs.parent.name, "extension").glob(f"{glob.escape(name)}--*.sql")
        return any(version in script.stem.split("--") for script in scripts)
    return need == library_of_host()


class Needs:
    """Each member reads the catalogs of its own copy, a few databases at a time, and only after a write."""

    def __init__(self) -> None:
        self.contents: dict[str, dict[str, list[str]]] = {}
        self.read_at: dict[str, tuple[int, int]] = {}
        self.failures: dict[str, int] = {}
        self.of_server: list[str] = []

    def look(self, member: Member, facts: dict[str, Any]) -> None:
        has_versions = float(version_of(member.data)) >= COLLATION_VERSIONS_SINCE
        locales = sorted({name for name in facts["locales"] if name not in ("", "C", "POSIX")})
        sorts_by_library = not has_versions and any(not name.startswith("C.") for name in locales)
        plugins = sorted({f"library {slot['plugin']}" for slot in facts["all_slots"] if slot["plugin"]})
        self.of_server = [*(f"locale {name}" for name in locales), *plugins, *[library_of_host()] * sorts_by_library]
        self.failures = {name: self.failures.get(name, 0) for name in facts["databases"]}
        self.contents = {name: found for name, found in self.contents.items() if name in facts["databases"]}
        self.read_at = {name: self.read_at.get(name, (0, 0)) for name in facts["databases"]}
        now = (facts["started"], facts["position"])
        due = sorted((name for name, then in self.read_at.items() if then != now or self.failures[name]),
                     key=self.read_at.__getitem__)
        query = f"select *, array({REORDERED_DEFAULT if has_versions else 'select null where false'}) as own from"
        for name in due[:DATABASES_PER_LOOK]:
            self.read_at[name] = now
            try:
                found, = member.server.rows(f"{query} ({CONTENTS}) contents", name)
            except (Failure, subprocess.TimeoutExpired):
                self.failures[name] += 1
            else:
                self.failures[name] = 0
                self.contents[name] = {**found, "reordered": [name] if found["own"] or found["reordered"] else []}

    def unread(self) -> list[str]:
        return sorted(name for name, count in self.failures.items() if count >= FAILURES_TO_COUNT)

    def all(self, kind: str) -> list[str]:
        return sorted({item for found in self.contents.values() for item in found[kind]})

    def unmet(self, member: Member, of_primary: list[str]) -> list[str]:
        """A replica cannot tell by itself what keeps it from starting."""
        needs = sorted({*of_primary, *self.all("needs")})
        return [need for need in needs if not is_met(need, Path(member.programs))]
