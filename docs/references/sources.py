"""Reads the repository's files, and the comments and strings of C#."""
import html
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
STRING = r'"(?:[^"\\\n]|\\.)*"'
DOC_COMMENT = r"(?:^ *///.*\n)+"


class SourceError(Exception):
    """The code lacks what a page needs."""


def read(file):
    return (ROOT / file).read_text(encoding="utf-8")


def product():
    """The text of each C# file of the product, by its path."""
    return {str(path.relative_to(ROOT)): path.read_text(encoding="utf-8") for path in sorted(ROOT.glob("src/**/*.cs"))}


def joined(code):
    """The text of all strings in a piece of code, one after the other."""
    return "".join(re.sub(r"\\(.)", r"\1", string[1:-1]) for string in re.findall(STRING, code))


def tagged(comment, tag):
    """What an element of a doc comment says, as Markdown."""
    found = re.search(f"<{tag}>(.*?)</{tag}>", comment.replace("///", ""), re.S)
    paragraphs = re.split("</?para>", re.sub("</?c>", "`", found[1])) if found else []
    return "\n\n".join(html.unescape(" ".join(paragraph.split())) for paragraph in paragraphs if paragraph.strip())


def remarks(source):
    """The remarks on a file's first type."""
    return tagged(source, "remarks")


def members(source):
    """The name, value and summary of each constant or enum member that has a doc comment."""
    declaration = r" +(?:public (?:const|static readonly) \w+ )?(\w+)(?: = ([^;\n]+))?[;,]$"
    return [(name, value, tagged(comment, "summary"))
            for comment, name, value in re.findall(f"({DOC_COMMENT}){declaration}", source, re.M)]
