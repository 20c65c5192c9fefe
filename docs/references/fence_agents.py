"""cloud-fencing.md, from the fencing driver's advice and help, and the traits that it declares."""
import json
import re

from . import sources
from .markdown import NOTICE, from_help, names, page, table


def advice(source):
    """The arms of the switch in AgentAdvice.cs."""
    for name, value in re.findall(r"const string (\w+) =(.*?);\n", source, re.S):
        source = source.replace(f"+ {name}", value)
    arms = re.findall(r'("fence:[^=]+)=>(.*?),\n', source, re.S)
    return [(", ".join(re.findall(r'"fence:(\S+)"', agents)), sources.joined(said)) for agents, said in arms]


def habits():
    """The remarks in KnownAgents.cs, each with the agents that its method names."""
    source = sources.read("src/Drivers/Fencing/Agents/KnownAgents.cs")
    for comment, method in re.findall(f"({sources.DOC_COMMENT}) +public([^;]+);", source, re.M):
        if about := sources.tagged(comment, "remarks"):
            yield about, names(re.sub("_$", "_*", name) for name in re.findall(r'"(fence_\w+)"', method))


def traits():
    """What each trait of fence agents means that is either there or not, and the agents that have it."""
    declared = {name: json.loads(values) for name, values in
                re.findall(r"^fence:(\S+) (.*)", sources.read("src/Shared/Model/Agents/shipped-traits.txt"), re.M)}
    protos = "".join(map(sources.read, sorted(sources.ROOT.glob("proto/microkernel/driver/v1/*.proto"))))
    for comment, field in re.findall(r"// For a fence agent: ((?:.*\n *//)*.*)\n *bool (\w+) =", protos):
        key = re.sub("_(.)", lambda letter: letter[1].upper(), field)
        if agents := [name for name, values in declared.items() if values.get(key)]:
            yield comment[0].upper() + comment[1:].replace("//", ""), names(agents)


def text(driver_help):
    agents = advice(sources.read("src/Drivers/Fencing/Agents/AgentAdvice.cs"))
    return page(
        NOTICE, "# Fence agents",
        "This page lists what particular fence agents need, and where their answers can mislead. [Fencing](fencing.md) has the "
        "general rules, and `mkctl agent show` lists an agent's parameters. All of it follows from the source of "
        "`fence-agents`; no agent was run against a cloud, vCenter or Proxmox VE. Test each node with "
        "`mkctl drill --real NODE`, and watch that the right machine stops.",
        *(part for agent, said in agents for part in (f"## {agent}", from_help(said))),
        "## Proxies and profiles",
        "Fence agents get a fixed environment. The option `--pass-env NAME` of `microkernel-driver-fencing` adds to it:",
        from_help(re.search(r"^  --pass-env <NAME> +(.*)", driver_help, re.M)[1]),
        "## What the cluster knows of each agent", table(["trait", "agents"], [*habits(), *traits()]))
