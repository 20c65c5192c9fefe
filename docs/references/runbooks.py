"""runbooks.md, from src/Shared/Runbooks, and from the code and the alerts that report each problem."""
import re

from . import sources
from .markdown import NOTICE, names, page

PAGE = "docs/operator-guide/runbooks.md"
# Every problem that a status can show is in one of these.
STATUS = ("src/Core/Api/Problems/ProblemKind.cs", "src/Shared/Model/Verdicts/Headlines.cs")
HEADING = re.compile(r"^### (MK-\S+)\n", re.M)


def codes_in(source):
    return set(re.findall(r'"(MK(?:-[A-Z0-9]+)+)"', source))


def alerts_by_code(rules):
    alerts = {}
    for rule in rules.split("- alert: ")[1:]:
        name, code = rule.split()[0], re.search(r"\bcode: (MK-[A-Z0-9-]+)", rule)
        if not code or f"runbook_url: {PAGE}#{code[1].lower()}\n" not in rule:
            raise sources.SourceError(f"the alert {name} needs a label code, and a runbook_url that leads to that code")
        alerts.setdefault(code[1], {})[name] = None
    return alerts


def reporters(product, rules):
    """Says for each code what reports it."""
    status = codes_in("".join(product[file] for file in STATUS))
    others = codes_in("".join(product.values())) - status
    obstacles = others & codes_in("".join(source for source in product.values() if "ResourceObstacle" in source))
    if others - obstacles:
        raise sources.SourceError(f"{STATUS[1]} has no headline for {', '.join(sorted(others - obstacles))}")
    ways = {code: ["by the status"] for code in status} | {code: ["as an obstacle to a takeover"] for code in obstacles}
    for code, alerts in alerts_by_code(rules).items():
        ways.setdefault(code, []).append(f"by the Prometheus alert{'s' * (len(alerts) > 1)} {names(alerts)}")
    return {code: f"*Reported {' and '.join(each)}.*" for code, each in ways.items()}


def entries(books, reported):
    written = HEADING.findall(books)
    for wrong, codes in (("no run-book for", reported.keys() - written), ("a run-book, but nothing reports", written - reported.keys()),
                         ("two run-books for", {code for code in written if written.count(code) > 1})):
        if codes:
            raise sources.SourceError(f"src/Shared/Runbooks has {wrong} {', '.join(sorted(codes))}")
    return HEADING.sub(lambda heading: f"{heading[0]}\n{reported[heading[1]]}\n", books)


def text(product):
    files = sorted(sources.ROOT.glob("src/Shared/Runbooks/*.md"))
    books = page(*(re.sub(r"\A<!--.*-->\n", "", sources.read(file)) for file in files))
    return page(
        NOTICE, "# Run-books",
        "This page explains each problem code and what to do about it. `mkctl explain CODE` prints the same, even if the "
        "cluster is down. Start with `mkctl status`, which names the affected object and suggests the next step.",
        "The logs are in `journalctl -u microkerneld` and `journalctl -u 'microkernel-driver-*'`. Add `-p warning` to see only "
        "fencing, failures and problems. A monitor is logged when its result changes; a driver with `--log-level debug` logs "
        "each one.",
        entries(books, reporters(product, sources.read("monitoring/rules/alerts.yml"))))
