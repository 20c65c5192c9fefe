"""Gathers the licence notices of the SBOM's components from their packages, for packaging/supply-chain."""
import re
import sys
from pathlib import Path

PACKAGING = Path(__file__).resolve().parent
# For packages that only name their licence.
STANDARD = {"Apache-2.0": PACKAGING.parent / "LICENSE", **{file.name: file for file in PACKAGING.glob("licences/*")}}
LICENCE = re.compile(r"licen[cs]e|copying", re.I)
NOTICE = re.compile(r"(third.?party.?)?notices?(\.txt|\.md)?$|authors$", re.I)
FIRST_COMMENT = re.compile(r'(?:"use strict";)?\s*(/\*.*?\*/|(?://[^\n]*\n)+)', re.S)
RULE = "=" * 79


def read(file):
    return file.read_text(encoding="utf-8-sig", errors="replace").strip("\n")


def headers(scripts):
    """The notices at the top of scripts, which the bundler strips. Some packages of npm have no others."""
    comments = (FIRST_COMMENT.match(read(script)) for script in scripts)
    return [comment[1].strip() for comment in comments if comment and "Copyright" in comment[1]]


def expression_of(component):
    return " AND ".join(licence["expression"] for licence in component.get("licenses", []))


def texts_of(component, folder):
    files = sorted(file for file in folder.rglob("*") if file.is_file() and file.stat().st_size)
    if not files:
        sys.exit(f"{component['purl']} is not in {folder}: build first.")
    scripts = headers(file for file in files if file.suffix == ".js")
    texts = [read(file) for file in files if LICENCE.match(file.name) or NOTICE.match(file.name)] + scripts
    if any(LICENCE.match(file.name) and file.parent == folder for file in files):
        return texts
    if not (component.get("copyright") or scripts):
        sys.exit(f"{component['purl']} cannot be shipped: it has neither a licence file nor a copyright line.")
    names = expression_of(component).strip("()").split(" AND ")
    for name in names:
        if name not in STANDARD:
            sys.exit(f"{component['purl']} has no licence file, and packaging/licences has no text for '{name}'.")
    return [read(STANDARD[name]) for name in names] + texts


def document(components):
    """Takes pairs of a component and the folder of its package. A text that several have is printed once."""
    numbers, entries = {}, []
    for component, folder in components:
        own = {numbers.setdefault(text, len(numbers) + 1) for text in texts_of(component, folder)}
        fields = {"Package": component["purl"], "Copyright": component.get("copyright"),
                  "Licence": expression_of(component), "Texts": ", ".join(map(str, sorted(own)))}
        lines = [f"  {name}: {value}" for name, value in fields.items() if value]
        entries.append("\n".join([f"{component['name']} {component['version']}", *lines]))
    return "\n\n".join([
        "Microkernel is built with the following components. Their licences and notices\n"
        "follow the list as numbered texts. The packages of npm contain their source code.",
        *entries, *(f"{RULE}\nText {number}\n{RULE}\n\n{text}" for text, number in numbers.items())]) + "\n"
