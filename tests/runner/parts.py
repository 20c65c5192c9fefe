"""Reads each parts.toml below tests/, and tells which part a test belongs to."""
import fnmatch
import os
import re
import tomllib
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
QUICK = "quick"
# A part has to fit into a run of continuous integration, unless it needs virtual machines, whose setup is worth sharing.
MINUTES_MAX = 14
MACHINES_ROUND, MACHINES_MINUTES_MAX = 2, 60


@dataclass
class Preparation:
    """What parts need built beyond the solution; done once in a run."""
    name: str
    command: str
    minutes: int
    packages: list = field(default_factory=list)
    # Variables that name the folders which a pattern matches afterwards.
    folders: dict = field(default_factory=dict)


@dataclass
class Part:
    name: str
    about: str
    minutes: int
    tests: list = field(default_factory=list)
    commands: list = field(default_factory=list)
    packages: list = field(default_factory=list)
    paths: list = field(default_factory=list)
    needs: list = field(default_factory=list)
    variables: dict = field(default_factory=dict)
    round: int = 0
    # Names of tests to run in the place of its own; see release.py.
    only: list = field(default_factory=list)


@dataclass
class Skip:
    """A reason for which a test may be skipped."""
    reason: str
    unless_variable: str = ""
    unless_root: bool = False

    def excuses(self, reason):
        return (re.search(self.reason, reason) is not None
                and not os.environ.get(self.unless_variable)
                and not (self.unless_root and os.geteuid() == 0))


@dataclass
class Table:
    parts: dict
    skips: list
    preparations: dict

    def part_of(self, test):
        """`test` is PROJECT.NAMESPACE.CLASS.METHOD. The name that reaches furthest into it counts; without one it is quick."""
        claims = [(reach(name, test), len(name), part.name) for part in self.parts.values() for name in part.tests]
        furthest, _, part = max(claims, default=(0, 0, QUICK))
        return part if furthest else QUICK

    def is_chosen(self, test, part):
        return any(reach(name, test) for name in part.only) if part.only else self.part_of(test) == part.name

    def is_expected_skip(self, reason):
        return any(skip.excuses(reason) for skip in self.skips)

    def faults(self, tests):
        """What is wrong with the table, given all tests."""
        claimed = set()
        for part in self.parts.values():
            limit = MACHINES_MINUTES_MAX if part.round == MACHINES_ROUND else MINUTES_MAX
            if part.minutes > limit:
                yield f"part {part.name} takes {part.minutes} minutes; expected at most {limit}: divide it"
            for name in part.tests:
                if name in claimed:
                    yield f"'{name}' is named twice"
                if not any(reach(name, test) for test in tests):
                    yield f"part {part.name} names '{name}', and there is no such test"
                claimed.add(name)

    def stale_paths(self, files):
        """A pattern that matches no file would silently keep its part from running."""
        for part in self.parts.values():
            for pattern in part.paths:
                if not fnmatch.filter(files, pattern):
                    yield f"part {part.name} has the path '{pattern}', and there is no such file"


def reach(name, test):
    """Where a name ends in that of a test; 0 where it is not in it. Only whole words count, and the first words of a method."""
    start = max(f".{test}.".rfind(f".{name}."), f".{test}".rfind(f".{name}_"))
    return start + len(name) if start >= 0 else 0


def load():
    """The files are one table, so a part that is declared twice is an error."""
    files = [ROOT / "tests/parts.toml", *sorted(ROOT.glob("tests/*/**/parts.toml"))]
    table = parse("\n".join(file.read_text(encoding="utf-8") for file in files))
    table.parts = dict(sorted(table.parts.items(), key=lambda pair: pair[1].round))
    return table


def parse(text):
    table = tomllib.loads(text)
    preparations = {name: Preparation(name, **fields) for name, fields in table.get("preparations", {}).items()}
    parts = {}
    for name, own in table["parts"].items():
        fields = {}
        for source in [*(table["kinds"][kind] for kind in own.pop("kinds", [])), own]:
            for key, value in source.items():
                fields[key] = fields.get(key, []) + value if isinstance(value, list) else value
        fields["needs"] = [preparations[need] for need in fields.get("needs", [])]
        parts[name] = Part(name, **fields)
    return Table(parts, [Skip(**skip) for skip in table.get("skips", [])], preparations)
