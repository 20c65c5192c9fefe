"""What the generators make of code, and what they refuse. `docs/generate check` compares the real pages."""
import unittest

from . import fence_agents, limits, metrics, roles, runbooks, settings
from .markdown import from_help
from .sources import SourceError

KINDS, HEADLINES = runbooks.STATUS
ALERT = """
      - alert: DiskSlow
        labels: { severity: warning, code: MK-DISK }
        annotations:
          runbook_url: docs/operator-guide/runbooks.md#mk-disk
"""


class Runbooks(unittest.TestCase):
    def test_each_code_says_what_reports_it(self):
        product = {KINDS: '"MK-DISK"', HEADLINES: '["MK-LINK"]', "Check.cs": 'new ResourceObstacle("MK-HOST")'}
        self.assertEqual({"MK-DISK": "*Reported by the status and by the Prometheus alert `DiskSlow`.*",
                          "MK-LINK": "*Reported by the status.*", "MK-HOST": "*Reported as an obstacle to a takeover.*"},
                         runbooks.reporters(product, ALERT))

    def test_a_problem_of_a_driver_needs_a_headline(self):
        with self.assertRaisesRegex(SourceError, "no headline for MK-NEW"):
            runbooks.reporters({KINDS: "", HEADLINES: "", "Agent.cs": 'new ResourceProblem("MK-NEW")'}, "")

    def test_an_alert_must_lead_to_its_own_code(self):
        with self.assertRaisesRegex(SourceError, "DiskSlow"):
            runbooks.alerts_by_code(ALERT.replace("#mk-disk", "#mk-disk-full"))

    def test_codes_and_runbooks_must_match_one_to_one(self):
        book = "### MK-DISK\n\nText.\n"
        for books, codes, said in (("", ["MK-DISK"], "no run-book for"), (book, [], "nothing reports"),
                                   (book * 2, ["MK-DISK"], "two run-books for")):
            with self.subTest(said), self.assertRaisesRegex(SourceError, f"{said} MK-DISK"):
                runbooks.entries(books, dict.fromkeys(codes, ""))


class Metrics(unittest.TestCase):
    SOURCE = """
        // Labels: node.
        _calls = _meter.CreateCounter<long>("microkernel_calls_total", "{call}", "Calls; by " + "node.");
        Gauge("microkernel_keys", "Keys.", () => keys);
        _calls.Add(1, Tag("node", node));
    """

    def test_a_call_gives_name_type_labels_and_description(self):
        self.assertEqual([("microkernel_calls_total", "counter", ["node"], "Calls; by node."), ("microkernel_keys", "gauge", [], "Keys.")],
                         metrics.instruments("A.cs", self.SOURCE))

    def test_what_would_make_the_page_wrong_is_refused(self):
        for old, new, said in (('Tag("node"', 'Tag("peer"', "differ in node, peer"), ('"Keys.", ', "", "needs one description"),
                               ('Gauge("microkernel_keys"', 'Gauge(name: "microkernel_keys"', "not understood")):
            with self.subTest(said), self.assertRaisesRegex(SourceError, said):
                metrics.instruments("A.cs", self.SOURCE.replace(old, new))


class Roles(unittest.TestCase):
    def test_sets_of_roles_are_resolved(self):
        policy = """const Role Operate = Role.Operator
            | Role.Admin;
            new("/a.B/Move", Operate | Role.Node, Changes: true), new("/a.B/Join", Operate, Anyone: true),"""
        self.assertEqual({"a.B/Move": {"Operator", "Admin", "Node"}, "a.B/Join": None}, roles.rules(policy))

    def test_a_rule_is_never_skipped(self):
        with self.assertRaises(SourceError):
            roles.rules('new(Method: "/a.B/Move", Roles: Role.Admin)')


class Settings(unittest.TestCase):
    def test_the_help_gives_default_and_meaning(self):
        rows = [("`listen`", "`0.0.0.0:7400`", "Address."), ("`node`", "required", "Name."), ("`tls-ca`", "none", "CAs.")]
        self.assertEqual(rows, settings.rows(
            "  --node <node>  Name. Required. Environment: MICROKERNEL_NODE.\n"
            "  --listen <listen>  Address. Default: 0.0.0.0:7400. Environment: MICROKERNEL_LISTEN.\n"
            "  --tls-ca <tls-ca>  CAs. Not set by default. Environment: MICROKERNEL_TLS_CA.\n"))

    def test_a_setting_is_never_skipped(self):
        with self.assertRaises(SourceError):
            settings.rows("  --node <node>  Name. Required.\n    Environment: MICROKERNEL_NODE.\n")


class Texts(unittest.TestCase):
    def test_only_bytes_get_a_unit(self):
        self.assertEqual(["1,536 KiB", "131,059", "65,536"], [
            limits.amount("3 * MiB / 2", "Bytes"), limits.amount("128 * KiB - 13", "Bytes"), limits.amount("64 * KiB", "Characters")])

    def test_a_marked_constant_is_a_limit(self):
        self.assertEqual([("2,000", "Calls.")], limits.marked("// Limit: Calls.\n    const int PerSecond = 2_000;"))
        with self.assertRaises(SourceError):
            limits.marked("// Limit: Calls.\n    const int PerSecond = 2_000, Burst = 10_000;")

    def test_advice_includes_what_agents_share(self):
        source = 'const string Slow =\n" It is slow; " + "wait.";\n"fence:a" or "fence:b" =>\n"Says \\"on\\", "\n+ "always." + Slow,\n'
        self.assertEqual([("a, b", 'Says "on", always. It is slow; wait.')], fence_agents.advice(source))

    def test_help_is_not_taken_for_markup(self):
        self.assertEqual(r"The node's \*.yaml, `mkctl get` or `--dry-run`; read-only \[a](b)",
                         from_help("The node's *.yaml, 'mkctl get' or --dry-run; read-only [a](b)"))
