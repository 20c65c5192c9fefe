"""Writes recorded calls as a trace, and finds the differences between two traces.

A trace has a line for each step: the action, its hosts, and the lists of a notification. Below a step stand the other
variables and the tools' answers, where they differ from the step before.
"""
import itertools
import re
from collections import namedtuple
from pathlib import Path
from xml.etree import ElementTree

HERE = Path(__file__).resolve().parent
MANUAL = HERE.parent.parent / "docs/migrating/README.md"
LISTS = ["active", "promoted", "unpromoted", "demote", "stop", "start", "promote"]
UNSET = "(unset)"

Call = namedtuple("Call", "host action lists facts")


def read_page(xml, resource):
    page = ElementTree.fromstring(xml.replace("|", "\n"))
    nodes = [" ".join([node.get("name"),
                       *(flag for flag in ["online", "standby", "unclean"] if node.get(flag) == "true")])
             for node in page.findall("nodes/node")]
    roles = [f"{node.get('name')} {found.get('role')}{' failed' * (found.get('failed') == 'true')}"
             for found in page.findall(f".//resource[@id='{resource}']") for node in found.findall("node")]
    return {"crm_mon nodes": ", ".join(nodes), "crm_mon roles": ", ".join(sorted(roles))}


def read_call(text):
    head, *lines = text.splitlines()
    host, resource, action, code = head.split()
    facts = {}
    for line in lines:
        if line.startswith("$ crm_mon"):
            facts.update(read_page(line.split("] ", 1)[1], resource))
        elif line.startswith("$"):
            command, status, answer = re.fullmatch(r"\$ (.*?)=(\[\d+\]) (.*)", line).groups()
            facts[command] = f"{status} {'|'.join(sorted(answer.split('|')))}".strip()
        else:
            name, value = line.removeprefix("OCF_RESKEY_").split("=", 1)
            facts[name] = " ".join(sorted(value.split()))
    lists = {name: facts.pop(f"CRM_meta_notify_{name}_uname", "").replace(" ", ",") for name in LISTS}
    return Call(host, action if code == "0" else f"{action}({code})",
                "".join(f" {name}={hosts}" for name, hosts in lists.items() if hosts), facts)


def write(scenarios):
    lines, before = [], {}
    for name, texts in scenarios:
        lines.append(f"== {name}")
        # Monitors and probes come in no fixed order, so they stand last.
        calls = sorted(map(read_call, texts),
                       key=lambda call: call.action * call.action.startswith(("monitor", "probe")))
        for (action, lists), group in itertools.groupby(calls, lambda call: (call.action, call.lists)):
            step = sorted(group, key=lambda call: call.host)
            lines.append(f"{action} {','.join(call.host for call in step)}{lists}")
            facts = step[0].facts
            lines += [f"    {fact}: {facts[fact]}".rstrip()
                      for fact in sorted(facts) if facts[fact] != before.get(fact)]
            if before.keys() - facts.keys():
                lines.append(f"    {UNSET}: {', '.join(sorted(before.keys() - facts.keys()))}")
            before = facts
    return "\n".join(lines) + "\n"


def read(trace):
    """Returns the steps of each scenario, each with all that its first host saw."""
    scenarios, steps, facts = {}, [], {}
    for line in trace.splitlines():
        fact, _, value = (part.strip() for part in line.partition(":"))
        if line.startswith("== "):
            steps = scenarios[line[3:]] = []
        elif not line.startswith(" "):
            facts = dict(facts)
            steps.append((line, facts))
        elif fact == UNSET:
            for name in value.split(", "):
                del facts[name]
        else:
            facts[fact] = value
    return scenarios


def differences(theirs, ours):
    """Returns an example for each scenario, variable or command in which two traces differ."""
    found = {}
    our_scenarios = read(ours)
    for name, their_steps in read(theirs).items():
        our_steps = our_scenarios[name]
        for key, is_monitor in [(name, False), ("monitor", True)]:
            there, here = ([step for step, _ in steps if step.startswith("monitor ") == is_monitor]
                           for steps in (their_steps, our_steps))
            if there != here:
                found[key] = f"{there} under Pacemaker, {here} here"
        for step, their_facts in their_steps:
            our_facts = dict(our_steps).get(step, their_facts)
            for fact, _ in sorted(their_facts.items() ^ our_facts.items()):
                found.setdefault(fact, f"{their_facts.get(fact, UNSET)!r} under Pacemaker, "
                                       f"{our_facts.get(fact, UNSET)!r} here, at {step.split()[0]} in '{name}'")
    return found


def recorded(manager):
    return HERE / "traces" / f"{manager}.txt"


def documented():
    """Returns the patterns in the first column of the manual's table of differences."""
    table = MANUAL.read_text().split("## Differences from Pacemaker")[1].split("\n## ")[0]
    return [name for cell in re.findall(r"^\| (.*?) \|", table, re.MULTILINE) for name in re.findall("`(.*?)`", cell)]


def undocumented(ours):
    patterns = "|".join(re.escape(name).replace(r"\*", ".*") for name in documented())
    return {name: example for name, example in differences(recorded("pacemaker").read_text(), ours).items()
            if not re.fullmatch(patterns, name)}
