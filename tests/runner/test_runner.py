"""What the runner promises. `make test` runs these."""
import contextlib
import io
import math
import os
import subprocess
import tempfile
import time
import unittest
from pathlib import Path
from unittest import mock

from . import changes, parts, programs, release, results, session

TABLE = """
skips = [{ reason = "OLD_CASES", unless_variable = "OLD_CASES" }]
kinds.cluster = { paths = ["src/Core/*"] }
preparations.image = { command = "true", minutes = 5 }
preparations.machine-code = { command = "true", minutes = 5 }
[parts]
quick = { about = "", minutes = 3, tests = ["PowerTests.Host_Killed"] }
machines = { about = "", minutes = 9, kinds = ["cluster"], tests = ["Machines"], needs = ["image"], round = 2 }
power = { about = "", minutes = 2, kinds = ["cluster"], tests = ["PowerTests"] }
stories = { about = "", minutes = 4, kinds = ["cluster"], tests = ["Whole.Tests"], paths = ["tests/Lab/*"] }
"""


class PartsTests(unittest.TestCase):
    table = parts.parse(TABLE)

    def test_a_test_belongs_to_the_part_that_names_it_most_closely(self):
        for test, part in [("Unit.Tests.Our.NewTests.It_Works", "quick"),
                           ("Whole.Tests.Our.NewTests.It_Works", "stories"),
                           ("Whole.Tests.Our.Machines.NewTests.It_Works", "machines"),
                           ("Whole.Tests.Our.PowerTests.Host_Off_IsGone", "power"),
                           ("Whole.Tests.Our.PowerTests.Host_Killed_IsGone", "quick"),
                           ("Whole.Tests.Our.PowerTests.Host_KilledTwice_IsGone", "power"),
                           ("Whole.Tests.Our.MorePowerTests.Host_Killed_IsGone", "stories")]:
            self.assertEqual(part, self.table.part_of(test), test)

    def test_dotnet_test_chooses_the_quick_tests_unless_it_has_a_filter(self):
        with tempfile.TemporaryDirectory() as folder:
            program = Path(folder, "EndToEnd.Tests")
            program.write_text('#!/bin/sh\nprintf "%s\\n" "$*" "  A.HarmLogTests.It_Works" "  A.NewTests.It_Works"')
            program.chmod(0o755)
            for option, added in [("--list-tests", " --explicit on --filter-method A.HarmLogTests.*"),
                                  ("--filter-class=A.NewTests", "")]:
                printed = subprocess.check_output([parts.ROOT / "tests/dotnet-test", program, option], text=True)
                self.assertEqual(option + added, printed.splitlines()[0])

    def test_a_name_that_no_test_has_is_a_fault(self):
        faults = list(self.table.faults(["Whole.Tests.Our.PowerTests.Host_Killed_IsGone"]))
        self.assertEqual(["part machines names 'Machines', and there is no such test"], faults)

    def test_a_path_that_matches_no_file_is_a_fault(self):
        faults = list(self.table.stale_paths(["src/Core/Api/Admission.cs"]))
        self.assertEqual(["part stories has the path 'tests/Lab/*', and there is no such file"], faults)

    def test_the_release_check_runs_the_named_tests_with_the_packaged_programs(self):
        check = release.parse('parts = { power = [], machines = ["DiskTests.Mirror"] }', self.table)
        tests = ["A.PowerTests.Host_Off", "A.Machines.DiskTests.Mirror_Fails", "A.Machines.DiskTests.Array_Fails"]

        self.assertEqual([tests[:1], tests[1:2]], [[one for one in tests if self.table.is_chosen(one, part)] for part in check.parts])
        self.assertEqual(["machine-code", "image"], [need.name for need in check.parts[1].needs])
        self.assertEqual((0, 1), (len(check.faults(tests)), len(check.faults(tests[:1]))))

    def test_a_line_of_the_release_check_may_replace_the_command_of_its_part(self):
        part, = release.parse('parts.power = { commands = ["run --long"], minutes = 50 }', self.table).parts

        self.assertEqual((["run --long"], 50), (part.commands, part.minutes))

    def test_touched_parts_come_by_weight_and_machines_last(self):
        def touched(weights):
            return [part.name for part in changes.touched(self.table.parts.values(), weights, {})]

        self.assertEqual([], touched({"docs/a.md": 1}))
        self.assertEqual(["stories"], touched({"tests/Lab/Hosts/Host.cs": 1}))
        self.assertEqual(["stories", "power", "machines"], touched({"src/Core/A.cs": 1, "tests/Lab/Lab.cs": 0.5}))


class ReportTests(unittest.TestCase):
    @staticmethod
    def judge(result, reason=""):
        report = f'<a><test name="A.B" type="A" method="B" result="{result}"><reason>{reason}</reason></test></a>'
        return programs.judge(parts.parse(TABLE), report, ["A.B"])

    def test_a_report_with_escape_sequences_is_read(self):
        self.assertEqual("1 passed, 0 failed", self.judge("Pass", "\x1b[K").counts())

    def test_a_failure_and_an_unexpected_skip_fail(self):
        self.assertEqual("1 passed, 0 failed", self.judge("Pass").counts())
        self.assertEqual("0 passed, 1 failed", self.judge("Fail").counts())
        self.assertEqual("0 passed, 1 failed", self.judge("Skip", "etcd is not installed").counts())

    def test_a_skip_for_outside_data_is_expected_only_while_none_is_named(self):
        self.assertEqual("0 passed, 0 failed", self.judge("Skip", "OLD_CASES names no folder").counts())
        with mock.patch.dict(os.environ, OLD_CASES="/nowhere"):
            self.assertEqual("0 passed, 1 failed", self.judge("Skip", "OLD_CASES names no folder").counts())

    def test_a_program_that_skips_all_as_expected_fails_only_if_it_crashes(self):
        out = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.multiple(programs, LOGS=out, program=lambda project: out / project))
        report = '<a><test name="A.B" type="A" method="B" result="Skip"><reason>OLD_CASES</reason></test></a>'
        (out / "A").write_text(f"#!/bin/sh\necho '{report}' >{out}/power/A.xml\nexit $CODE\n")
        (out / "A").chmod(0o755)
        table = parts.parse(TABLE)
        for code, counts in [("8", "0 passed, 0 failed"), ("134", "0 passed, 1 failed")]:
            _, outcome = programs.run(table, table.parts["power"], "A", ["A.B"], ["A.B"], time.monotonic() + 600, {"CODE": code})
            self.assertEqual(counts, outcome.counts())

    def test_a_test_that_was_not_run_fails(self):
        self.assertEqual(["A.B\nwas not run"], programs.judge(parts.parse(TABLE), "<a/>", ["A.B"]).failures)


class ResultsTests(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        out = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(changes, "ROOT", self.root))
        self.enterContext(mock.patch.object(results, "FOLDER", out))
        self.enterContext(mock.patch.multiple(session, LOGS=out, ROOT=out))
        self.enterContext(mock.patch.object(session.Session, "prepare", return_value=programs.Outcome()))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.table = parts.parse(TABLE)
        changes.git("init")
        self.first = self.commit("README.md")

    def commit(self, file):
        (self.root / file).parent.mkdir(parents=True, exist_ok=True)
        (self.root / file).touch()
        changes.git("add", ".")
        changes.git("-c", "user.name=test", "-c", "user.email=test@invalid", "commit", "--no-gpg-sign", "-m", file)
        return results.clean_commit()

    def play(self, name, command="true", deadline=math.inf):
        self.table.parts[name].commands = [command]
        session.Session(self.table, results=results.Results(self.table)).run_part(self.table.parts[name], deadline)

    def missing(self, base=None):
        return [part.name for part in results.Results(self.table, base).missing(self.table.parts.values())]

    def test_a_run_continues_with_unfinished_parts_and_then_failed_ones(self):
        self.play("quick")
        self.play("machines", "false")
        self.play("power", "sleep 600", time.monotonic())
        self.assertEqual(["power", "stories", "machines"], self.missing())

    def test_a_later_commit_keeps_results_only_on_request_and_only_of_untouched_parts(self):
        for name in self.table.parts:
            self.play(name)
        self.commit("tests/Lab/Lab.cs")
        self.assertEqual(list(self.table.parts), self.missing())
        self.assertEqual(["quick", "stories"], self.missing(self.first))

    def test_uncommitted_changes_neither_use_nor_leave_results(self):
        self.play("quick")
        self.play("power", f"touch {self.root}/edited")
        self.play("stories")
        self.assertIn("quick", self.missing())
        (self.root / "edited").unlink()
        self.assertEqual(["machines", "power", "stories"], self.missing())

    def test_a_result_does_not_hold_for_other_programs(self):
        self.play("power")
        with mock.patch.dict(os.environ, MICROKERNEL_PROGRAMS="/elsewhere"):
            self.assertIn("power", self.missing())

    def test_the_report_names_a_failure_that_a_repetition_did_not_have(self):
        self.play("power", "false")
        self.play("power")
        report = results.Results(self.table).report(self.table.parts.values())
        self.assertIn(f"| `power` | passed | {self.first[:8]} | 1 | 2 |", report)
        self.assertIn(f"- `power` failed on {self.first[:8]}: false ended with 1", report)


class SessionTests(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.multiple(session, LOGS=folder, ROOT=folder))
        self.enterContext(mock.patch.object(session.Session, "build", return_value=True))
        self.output = self.enterContext(contextlib.redirect_stdout(io.StringIO()))

    def test_parts_that_do_not_fit_are_named_and_fail_nothing(self):
        table = parts.parse(TABLE)
        table.parts["power"].commands = ["true"]
        code = session.Session(table, within_minutes=10).run([], [table.parts["machines"], table.parts["power"]])
        self.assertEqual(0, code)
        self.assertEqual(['Left for lack of time: make test-full PARTS="machines"', "1 passed, 0 failed"],
                         self.output.getvalue().splitlines()[-2:])

    def test_a_part_that_the_time_runs_out_on_is_left_and_fails_nothing(self):
        run = session.Session(parts.parse(TABLE))
        self.assertFalse(run.run_part(parts.Part("slow", "", 1, commands=["sleep 600"]), time.monotonic() + 0.2))
        self.assertEqual([], run.total.failures)

    def test_a_part_that_hangs_fails(self):
        run = session.Session(parts.parse(TABLE))
        run.run_part(parts.Part("slow", "", 0.001, commands=["sleep 600"]), math.inf)
        self.assertEqual(["slow hangs: see slow"], run.total.failures)
