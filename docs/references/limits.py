"""limits.md, from the constants of Limits.cs, and from any other constant below a line `// Limit: WHAT.`"""
import re

from . import sources
from .markdown import NOTICE, page, table

UNITS = {"MiB": 1024 * 1024, "KiB": 1024}


def amount(expression, about):
    if duration := re.fullmatch(r"TimeSpan\.From(\w+)\((\d+)\)", expression):
        return f"{duration[2]} {duration[1].lower()}"
    value = eval(expression.replace("/", "//"), {"__builtins__": {}}, UNITS)
    rounded = [f"{value // size:,} {unit}" for unit, size in UNITS.items() if value % size == 0]
    return rounded[0] if rounded and about.startswith("Bytes") else f"{value:,}"


def marked(source):
    """The limits that are kept beside the code that enforces them."""
    found = re.findall(r"// Limit: (.*)\n[^=\n]+ = ([^;,]+);", source)
    if len(found) != source.count("// Limit: "):
        raise sources.SourceError("a line '// Limit:' does not stand directly above a single constant")
    return [(amount(value, about), about) for about, value in found]


def text(product):
    source = sources.read("src/Shared/Model/Limits.cs").split("// The manual leaves out what follows.")[0]
    return page(
        NOTICE, "# Limits",
        "This page lists the largest sizes that the cluster accepts, and how much it lets a caller do.",
        "## Sizes", "Anything larger is refused before it changes anything, and the message names the field.",
        table(["limit", "what it limits"], [(amount(value, about), about) for _, value, about in sources.members(source)]),
        sources.remarks(source),
        "## Connections, calls and sign-ins", table(["limit", "what it limits"], marked("".join(product.values()))))
