"""Lists and runs the tests of the test programs, and judges their reports."""
import re
from collections import defaultdict
from dataclasses import dataclass, field
from xml.etree import ElementTree

from . import steps
from .parts import ROOT

LOGS = ROOT / "artifacts/test"
LINES_MAX = 25
# The exit code of a test program that skipped all its tests. `judge` knows whether that was expected.
NOTHING_RAN = 8
LIST = ["--list-tests", "--explicit", "on", "--no-ansi"]
# Cores outside of the lab keep their data in /tmp, which may be a tmpfs.
VARIABLES = {"MICROKERNEL_DATA_DIR_IN_MEMORY": "false"}


@dataclass
class Outcome:
    passed: int = 0
    # Each a text whose first line names what failed.
    failures: list = field(default_factory=list)
    skips: list = field(default_factory=list)
    seconds_of_tests: list = field(default_factory=list)
    is_cut: bool = False

    def add(self, other):
        self.passed += other.passed
        self.failures += other.failures
        self.skips += other.skips
        self.seconds_of_tests += other.seconds_of_tests
        self.is_cut |= other.is_cut

    def counts(self):
        return f"{self.passed} passed, {len(self.failures)} failed"


def projects():
    return sorted(project.stem for project in ROOT.glob("tests/*/*.Tests.csproj"))


def program(project):
    return ROOT / "artifacts/bin" / project / "debug" / project


def list_methods(project, deadline):
    """Each as NAMESPACE.CLASS.METHOD; none where the program fails."""
    if not program(project).exists():
        return []
    ended = steps.run([program(project), *LIST], LOGS / "lists" / f"{project}.log", deadline)
    return methods_in(ended.output()) if ended.code == 0 else []


def methods_in(listing):
    return sorted(set(re.findall(r"^  (\w+(?:[.+]\w+)+)(?:[(<].*)?$", listing, re.M)))


def filters(chosen, methods):
    """Whole classes where that is possible: there are thousands of methods."""
    classes = defaultdict(set)
    for method in methods:
        classes[method.rpartition(".")[0]].add(method)
    chosen = set(chosen)
    return [name for type_name, own in classes.items() for name in ([f"{type_name}.*"] if own <= chosen else sorted(own & chosen))]


def run(table, part, project, chosen, methods, deadline, variables):
    folder = LOGS / part.name
    report = folder / f"{project}.xml"
    report.unlink(missing_ok=True)
    ended = steps.run(
        [program(project), "--no-ansi", "--progress", "off", "--explicit", "on", "--results-directory", folder,
         "--report-xunit-xml", "--report-xunit-xml-filename", report.name, "--filter-method", *filters(chosen, methods)],
        folder / f"{project}.log", deadline, variables)
    if ended.is_cut:
        failed = re.findall(r"^failed (.*(?:\n  .*)*)", ended.output(), re.M)
        return ended, Outcome(failures=[head(failure) for failure in failed], is_cut=True)
    outcome = judge(table, report.read_text(encoding="utf-8-sig"), chosen) if report.exists() else Outcome()
    if not outcome.failures and (ended.code not in (0, NOTHING_RAN) or not report.exists()):
        outcome.failures.append(f"{project} ended with {ended.code}\n{tail(ended.output())}")
    return ended, outcome


def judge(table, report, chosen):
    """Nothing is run again: a test that fails now and then has usually found a race."""
    outcome, ran = Outcome(), set()
    # xunit copies the escape sequences of a host's console into the report, although XML forbids them.
    report = re.sub(r"[\x00-\x08\x0b\x0c\x0e-\x1f]", "", report)
    for test in ElementTree.fromstring(report).iter("test"):
        name, result = test.get("name"), test.get("result")
        ran.add(f"{test.get('type')}.{test.get('method')}")
        outcome.seconds_of_tests.append((float(test.get("time", 0)), name))
        if result == "Pass":
            outcome.passed += 1
        elif result == "Fail":
            outcome.failures.append(f"{name}\n{head(test.findtext('failure/message', ''))}\n{head(test.findtext('failure/stack-trace', ''), 4)}")
        elif table.is_expected_skip(reason := test.findtext("reason", "no reason is given")):
            outcome.skips.append(reason)
        else:
            outcome.failures.append(f"{name}\nskipped, and tests/parts.toml does not expect that: {reason}")
    outcome.failures += [f"{method}\nwas not run" for method in chosen if method not in ran]
    return outcome


def head(text, lines=LINES_MAX):
    return "\n".join(line[:400] for line in text.splitlines()[:lines])


def tail(text):
    return "\n".join(line[:400] for line in text.splitlines()[-LINES_MAX:])
