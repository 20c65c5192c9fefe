"""One run: the build, then part after part, then the sum."""
import math
import os
import shutil
import signal
import textwrap
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

from . import changes, programs, steps
from .parts import QUICK, ROOT
from .programs import LOGS, Outcome

BUILD = "dotnet build Microkernel.sln -nologo -verbosity:quiet"
BUILD_MINUTES = 10
# What has not ended after so many times its minutes hangs, even on a busy machine.
PATIENCE = 4
SLOWEST = 5


class Session:
    def __init__(self, table, within_minutes=None, results=None, release_check=None):
        self.table = table
        self.results = results
        self.release_check = release_check
        self.played_seconds = 0
        self.began = time.monotonic()
        self.deadline = self.began + 60 * within_minutes if within_minutes else math.inf
        self.total = Outcome()
        self.methods = {}
        self.table_faults = []
        # For each preparation that was tried, whether it worked.
        self.prepared = {}
        self.summary = []

    def run(self, named, further):
        """Runs all parts that are named, and of the further ones those that fit. Returns the exit code."""
        os.environ.update(MSBUILDDISABLENODEREUSE="1", DOTNET_CLI_TELEMETRY_OPTOUT="1", DOTNET_NOLOGO="1")
        os.environ.update(programs.VARIABLES)
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            signal.signal(number, self.interrupt)
        left = []
        if (named or further) and self.build():
            for part in named:
                self.run_part(part, math.inf)
            for part in further:
                if not self.fits(part) or not self.run_part(part, self.deadline):
                    left.append(part.name)
        print(f"== all: {steps.duration(time.monotonic() - self.began)}, of which tests: {steps.duration(self.played_seconds)}",
              *self.summary, sep="\n")
        for reason, count in Counter(self.total.skips).items():
            print(f"{count} skipped as expected: {reason}")
        if left:
            print(f'Left for lack of time: make test-full PARTS="{" ".join(left)}"')
        for failure in self.total.failures:
            print(f"FAILED: {failure.splitlines()[0]}")
        print(self.total.counts())
        return 1 if self.total.failures else 0

    @staticmethod
    def interrupt(number, _):
        steps.end_all()
        os._exit(128 + number)

    def fits(self, part):
        minutes = part.minutes + sum(need.minutes for need in part.needs if need.name not in self.prepared)
        return time.monotonic() + 60 * minutes <= self.deadline

    def build(self):
        print("== build")
        began = time.monotonic()
        deadline = began + 60 * PATIENCE * BUILD_MINUTES
        for name, command in [("solution", BUILD), ("programs", "packaging/publish --built")]:
            outcome = self.command("build", name, command, deadline)
            if outcome.failures or outcome.is_cut:
                self.total.failures += outcome.failures or [f"{command} has not ended in time"]
                return False
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            lists = {project: pool.submit(programs.list_methods, project, deadline) for project in programs.projects()}
        self.methods = {project: listed.result() for project, listed in lists.items()}
        self.check_table()
        self.summary.append(f"  {'build':24} {steps.duration(time.monotonic() - began)}")
        return True

    def check_table(self):
        """Each test that a program lists is in one part, by `part_of`. So all is run if every program lists its tests."""
        faults = [f"{project} lists no tests: is it in Microkernel.sln?" for project, methods in self.methods.items() if not methods]
        tests = [f"{project}.{method}" for project, methods in self.methods.items() for method in methods]
        faults += self.table.faults(tests)
        faults += self.table.stale_paths(changes.git("ls-files", "--cached", "--others", "--exclude-standard"))
        faults += self.release_check.faults(tests) if self.release_check else []
        self.table_faults = faults
        self.total.add(Outcome(failures=[f"parts.toml: {fault}" for fault in faults], passed=0 if faults else 1))

    def run_part(self, part, deadline):
        """Returns whether it came to its end before the deadline of the run."""
        print(f"== {part.name}: {part.about}")
        outcome = self.prepare(part, deadline)
        began = time.monotonic()
        limit = began + 60 * PATIENCE * part.minutes
        if not outcome.failures and not outcome.is_cut:
            outcome = self.play(part, min(deadline, limit))
        seconds = time.monotonic() - began
        self.played_seconds += seconds
        is_left = outcome.is_cut and time.monotonic() >= deadline
        if outcome.is_cut and not is_left:
            outcome.failures.append(f"{part.name} hangs: see {(LOGS / part.name).relative_to(ROOT)}")
        for test_seconds, name in sorted(outcome.seconds_of_tests, reverse=True)[:SLOWEST]:
            print(f"  {steps.duration(test_seconds):>9}  {name[:160]}")
        result = "not finished" if is_left else outcome.counts()
        self.summary.append(f"  {part.name:24} {steps.duration(seconds)} of {part.minutes} min stated; {result}")
        self.total.add(outcome)
        # With a faulty table, some of the part's tests may not have been found.
        if self.results and not self.table_faults and (outcome.failures or not is_left):
            self.results.record(part, outcome, seconds)
        return not is_left

    def prepare(self, part, deadline):
        """Installs the packages of a part, and builds what it needs."""
        packages = [*part.packages, *(package for need in part.needs for package in need.packages)]
        minutes = BUILD_MINUTES + sum(need.minutes for need in part.needs)
        deadline = min(deadline, time.monotonic() + 60 * PATIENCE * minutes)
        outcome = self.command(part.name, "packages", ["packaging/deps", *packages], deadline)
        for need in part.needs:
            if not outcome.passed:
                break
            if need.name not in self.prepared:
                outcome = self.command(part.name, need.name, need.command, deadline)
                self.prepared[need.name] = bool(outcome.passed)
            elif not self.prepared[need.name]:
                outcome = Outcome(failures=[f"{part.name} needs {need.name}, which failed"])
        return Outcome(failures=outcome.failures, is_cut=outcome.is_cut)

    def play(self, part, deadline):
        """The quick tier has its programs and commands side by side; the other parts have the machine to themselves."""
        host_logs = LOGS / part.name / "hosts"
        shutil.rmtree(host_logs, ignore_errors=True)
        variables = {**part.variables, "MICROKERNEL_LAB_LOGS": str(host_logs)}
        for need in part.needs:
            variables |= {name: ":".join(map(str, sorted(ROOT.glob(pattern)))) for name, pattern in need.folders.items()}
        # Stories mostly wait, and take longest.
        projects = sorted(self.methods, key=lambda project: project != "EndToEnd.Tests")
        with ThreadPoolExecutor(os.cpu_count() + 1 if part.name == QUICK else 1) as pool:
            jobs = [pool.submit(self.tests, part, project, deadline, variables) for project in projects]
            jobs += [pool.submit(self.command, part.name, command, command, deadline, variables) for command in part.commands]
        outcome = Outcome()
        for job in jobs:
            outcome.add(job.result())
        if outcome.failures and host_logs.exists():
            print(f"  Logs of the labs' hosts: {host_logs.relative_to(ROOT)}")
        return outcome

    def tests(self, part, project, deadline, variables):
        methods = self.methods[project]
        chosen = [method for method in methods if self.table.is_chosen(f"{project}.{method}", part)]
        if not chosen:
            return Outcome()
        ended, outcome = programs.run(self.table, part, project, chosen, methods, deadline, variables)
        self.report(project, ended, outcome, outcome.counts())
        return outcome

    def command(self, folder, name, command, deadline, variables=None):
        ended = steps.run(command, LOGS / folder / f"{name.replace('/', '-').replace(' ', '-')}.log", deadline, variables)
        outcome = Outcome(passed=int(ended.code == 0), is_cut=ended.is_cut)
        if ended.code != 0 and not ended.is_cut:
            outcome.failures.append(f"{name} ended with {ended.code}\n{programs.tail(ended.output())}")
        self.report(name, ended, outcome, "failed" if outcome.failures else "ok")
        return outcome

    @staticmethod
    def report(name, ended, outcome, result):
        lines = [f"  {name}: {'out of time' if ended.is_cut else result} ({ended.times()})"]
        lines += [textwrap.indent(f"FAILED: {failure}", "    ") for failure in outcome.failures]
        if outcome.failures:
            lines.append(f"    All output: {ended.log.relative_to(ROOT)}")
        print("\n".join(lines) + "\n", end="")
