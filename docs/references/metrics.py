"""metrics.md, from the calls that create the instruments. A running program shows many of them only after a failure.

A line such as `// Labels: resource, node.` above a call names the labels, which .NET learns only with each measurement.
"""
import re

from . import sources
from .markdown import NOTICE, from_help, names, page, table

NAME = r'"((?:microkernel|process|dotnet)_[a-z0-9_]+)"'
# Its labels, the method that is called, the name, and the rest of the statement.
CREATION = re.compile(rf'(?:// Labels: (.*)\.\n.*?)?(\w+)(?:<\w+>)?\(\s*{NAME},((?:{sources.STRING}|[^";])*);')
# A label is the first of a pair, as in new("node", name) or Tag("node", name).
LABEL = re.compile(r'(?:\bnew|Tag|Create|>|[ (\[])\(\s*"([a-z]+)",')
OWNERS = (("src/Sdk/", "Every driver and sidecar"), (r"src/Drivers/(\w+)/", "The driver {}"), (r"src/Sidecars/(\w+)/", "The sidecar {}"),
          ("src/Core/Consensus/", "Consensus"), ("src/Core/Store/", "The store"), ("src/", "The core"))


def instruments(file, source):
    """The name, type, labels and description of each metric that a file creates."""
    found = []
    for labels, method, name, arguments in CREATION.findall(source):
        texts = map(sources.joined, re.findall(rf"{sources.STRING}(?:\s*\+\s*{sources.STRING})*", arguments))
        about = [said for said in texts if said.endswith(".")]
        if len(about) != 1:
            raise sources.SourceError(f"{file}: {name} needs one description that ends with a full stop")
        kind = "histogram" if "Histogram" in method else "counter" if "Counter" in method else "gauge"
        found.append((name, kind, labels.split(", ") if labels else [], about[0]))
    if missed := set(re.findall(NAME, source)) - {name for name, *_ in found}:
        raise sources.SourceError(f"{file} creates {', '.join(sorted(missed))} in a form that is not understood")
    named = {label for _, _, labels, _ in found for label in labels}
    if wrong := set(LABEL.findall(source)) - named | {label for label in named if f'"{label}"' not in source}:
        raise sources.SourceError(f"{file}: the code and its '// Labels:' lines differ in {', '.join(sorted(wrong))}")
    return found


def owner(file):
    return next(title.format(*map(str.lower, found.groups())) for folder, title in OWNERS if (found := re.match(folder, file)))


def text(product):
    sections = {"The core": [], "Consensus": [], "The store": []}
    for file, source in product.items():
        if not re.search(r"\.Create\w*(Counter|Gauge|Histogram)\b", source):
            continue
        for name, kind, labels, about in instruments(file, source):
            sections.setdefault(owner(file), []).append((f"`{name}`", kind, names(labels), from_help(about)))
    return page(
        NOTICE, "# Metrics",
        "This page lists the metrics that each node serves at `/metrics` on its `metrics-listen` address. Those of drivers and "
        "sidecars also have the label `driver`. [Alerts](alerts.md) describes how to collect them.",
        *(part for title, rows in sections.items()
          for part in (f"## {title}", table(["metric", "type", "labels", "meaning"], rows))))
