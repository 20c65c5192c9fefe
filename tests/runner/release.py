"""Reads tests/release.toml, which narrows the parts to what a release must pass."""
import tomllib
from dataclasses import dataclass, replace

from .parts import ROOT, reach


@dataclass
class Check:
    parts: list

    def faults(self, tests):
        return [f"release.toml names '{name}', and there is no such test"
                for part in self.parts for name in part.only if not any(reach(name, test) for test in tests)]


def load(table):
    return parse((ROOT / "tests/release.toml").read_text(encoding="utf-8"), table)


def parse(text, table):
    fields = tomllib.loads(text)
    packaged = table.preparations["machine-code"]
    chosen = []
    for name, line in fields["parts"].items():
        part = table.parts[name]
        needs = [packaged, *(need for need in part.needs if need != packaged)]
        narrowed = line if isinstance(line, dict) else {"only": line}
        chosen.append(replace(part, needs=needs, **narrowed))
    return Check(chosen)
