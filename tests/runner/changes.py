"""Finds what has changed, and the parts that it touches."""
import re
import subprocess
import sys
from fnmatch import fnmatchcase
from pathlib import Path

from .parts import ROOT

# What every test is built with.
COMMON = ["Directory.*", "global.json", "packages.lock", "tests/Support/*"]
EMPTY_TREE = "4b825dc642cb6eb9a060e54bf8d69288fbee4904"


def git(*arguments):
    """The lines that it prints; none where it fails."""
    ended = subprocess.run(["git", "-c", "core.quotePath=off", *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
    return ended.stdout.splitlines() if ended.returncode == 0 else []


def default_base():
    """A commit, and why that one. On main itself nobody can tell what has been tested, other than that a release was."""
    head = git("rev-parse", "HEAD")
    fork = git("merge-base", "HEAD", "origin/main") or git("merge-base", "HEAD", "main")
    if fork and (fork != head or git("status", "--porcelain")):
        return fork[0], "where this work left main"
    releases = [folder.name for folder in (ROOT / "tests/Released").iterdir() if folder.is_dir()]
    distances = [(int(count), release) for release in releases for count in git("rev-list", "--count", f"{release}..HEAD")]
    if earlier := [distance for distance in distances if distance[0] > 0]:
        return min(earlier)[1], "the last release"
    return EMPTY_TREE, "no release is in this clone"


def require_commit(base):
    if not git("rev-parse", "--verify", f"{base}^{{tree}}"):
        sys.exit(f"--base: '{base}' is not a commit of this clone")


def weights_since(base):
    """Each file that differs from the base, with a weight: 1 if it is not committed, 1/2 for the last commit, then 1/3, ..."""
    require_commit(base)
    new = git("ls-files", "--others", "--exclude-standard")
    ages = dict.fromkeys(new + git("diff", "--name-only", "--no-renames", "HEAD"), 0)
    age = 0
    for line in git("log", "--name-only", "--no-renames", "--format=/", "HEAD" if base == EMPTY_TREE else f"{base}..HEAD"):
        if line == "/":
            age += 1
        else:
            ages.setdefault(line, age)
    return {file: 1 / (1 + ages.get(file, age)) for file in new + git("diff", "--name-only", "--no-renames", base)}


def parts_of_test_files(table, files):
    """For each source of tests among the files, the parts that its tests are in."""
    found = {}
    for file in map(Path, files):
        if file.suffix == ".cs" and file.parts[0] == "tests" and file.parts[1].endswith(".Tests") and (ROOT / file).exists():
            text = (ROOT / file).read_text(encoding="utf-8", errors="replace")
            prefix = ".".join([file.parts[1], *re.findall(r"^namespace ([\w.]+);", text, re.M), file.name.split(".")[0]])
            methods = re.findall(r"(?:Task|void) (\w+_\w+)\(", text)
            found[str(file)] = {table.part_of(f"{prefix}.{method}") for method in methods}
    return found


def touched(parts, weights, parts_of_files):
    """The parts that files touch, round by round, and in each the one with the most weight first."""
    def relevance(part):
        return sum(weight for file, weight in weights.items()
                   if part.name in parts_of_files.get(file, ()) or any(fnmatchcase(file, path) for path in part.paths + COMMON))

    ranked = [(part, relevance(part)) for part in parts if part.paths]
    return [part for part, weight in sorted(ranked, key=lambda pair: (pair[0].round, -pair[1])) if weight > 0]
