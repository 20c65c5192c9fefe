"""Keeps each part's result with its commit, so that a long run can be continued and reported."""
import json
import os
from collections import Counter
from dataclasses import asdict, dataclass

from . import changes
from .parts import ROOT

FOLDER = ROOT / "artifacts/test-results"
# These choose what is tested, so a result holds only for the values that it was made with.
VARIABLES = ["MICROKERNEL_PROGRAMS", "MICROKERNEL_LAB_SUITE", "MICROKERNEL_LAB_KERNEL", "Configuration",
             "PACEMAKER_CASES", "SITE_CONFIGURATIONS"]


@dataclass
class Result:
    part: str
    commit: str
    variables: dict
    seconds: int
    passed: int
    failures: list
    skips: list


def clean_commit():
    """The commit that is checked out; None if any file differs from it."""
    return None if changes.git("status", "--porcelain") else next(iter(changes.git("rev-parse", "HEAD")), None)


class Results:
    """The results of the commit that is checked out and, given a base, of the commits from that one on."""

    def __init__(self, table, base=None):
        self.table = table
        self.commit = clean_commit()
        self.variables = {name: os.environ[name] for name in VARIABLES if name in os.environ}
        self.commits = {self.commit}
        if base:
            changes.require_commit(base)
            self.commits.update(changes.git("rev-parse", f"{base}^{{commit}}"))
            self.commits.update(changes.git("rev-list", f"{base}..HEAD"))

    def record(self, part, outcome, seconds):
        """Tests read scripts and pages as they run, so nothing is recorded once the checkout has changed."""
        if self.commit is None or clean_commit() != self.commit:
            return
        failures = [failure.splitlines()[0] for failure in outcome.failures]
        result = Result(part.name, self.commit, self.variables, round(seconds), outcome.passed, failures, outcome.skips)
        FOLDER.mkdir(parents=True, exist_ok=True)
        new = FOLDER / f"{part.name}.new"
        with open(new, "w", encoding="utf-8") as file:
            json.dump([asdict(one) for one in [*read(part), result]], file, indent=1)
            file.flush()
            os.fsync(file.fileno())
        new.replace(new.with_suffix(".json"))

    def runs(self, part):
        return [one for one in read(part) if one.commit in self.commits and one.variables == self.variables]

    def state(self, part):
        runs = self.runs(part)
        if not runs:
            return "not run"
        if runs[-1].failures:
            return "failed"
        return "outdated" if self.is_touched_since(part, runs[-1].commit) else "passed"

    def is_touched_since(self, part, commit):
        if commit == self.commit:
            return False
        weights = changes.weights_since(commit)
        # A part without paths, such as the quick tier, does not say what it depends on.
        if not part.paths or any(file.endswith("/parts.toml") for file in weights):
            return True
        return bool(changes.touched([part], weights, changes.parts_of_test_files(self.table, weights)))

    def missing(self, parts):
        """Failed parts come last, so that one lasting failure does not hold up each continuation."""
        states = {part.name: self.state(part) for part in parts}
        left = [part for part in parts if states[part.name] != "passed"]
        return sorted(left, key=lambda part: states[part.name] == "failed")

    def report(self, parts):
        """The lines of a Markdown table, followed by all failures and the skips of each part's last run."""
        rows = ["| part | result | commit | tests passed | runs |", "| --- | --- | --- | --- | --- |"]
        notes = [f"- `{name}` was set." for name in self.variables]
        for part in parts:
            runs = self.runs(part)
            last = f"{runs[-1].commit[:8]} | {runs[-1].passed}" if runs else "- | -"
            rows.append(f"| `{part.name}` | {self.state(part)} | {last} | {len(runs)} |")
            notes += [f"- `{part.name}` failed on {run.commit[:8]}: {name}" for run in runs for name in run.failures]
            skips = Counter(runs[-1].skips if runs else [])
            notes += [f"- `{part.name}` skipped {count}: {reason}" for reason, count in skips.items()]
        return [*rows, "", *notes]


def read(part):
    file = FOLDER / f"{part.name}.json"
    return [Result(**fields) for fields in json.loads(file.read_text(encoding="utf-8"))] if file.exists() else []
