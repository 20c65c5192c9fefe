"""The parts of a page."""
import re

NOTICE = "<!-- Written by `make docs`; do not edit. -->"


def table(headers, rows):
    """A table, or nothing without rows."""
    rows = [[" ".join(str(cell).split()).replace("|", "\\|") for cell in row] for row in rows]
    lines = [headers, ["---"] * len(headers), *rows]
    return "\n".join("| " + " | ".join(line) + " |" for line in lines) if rows else ""


def page(*parts):
    return "\n\n".join(part.strip("\n") for part in parts if part) + "\n"


def names(items):
    return ", ".join(f"`{item}`" for item in items)


def from_help(text):
    """Marks as code what a program's help quotes, and its options. Nothing else is taken for markup."""
    parts = re.split(r"((?<!\w)'[^']+'(?!\w)|(?<![\w-])--?[a-z][a-z-]*)", text)
    return "".join("`" + part.strip("'") + "`" if index % 2 else re.sub(r"([*\\\[])", r"\\\1", part).replace("<", "&lt;")
                   for index, part in enumerate(parts))
