"""api/roles.md, from the authorization table and the comments on the roles."""
import re

from . import sources
from .markdown import NOTICE, page, table


def rules(policy):
    """The roles that may make each call; None where the caller needs no role."""
    sets = dict(re.findall(r"const Role (\w+) = ([^;]+);", policy))

    def roles(expression):
        words = [word.strip() for word in expression.split("|")]
        return set().union(*(roles(sets[word]) if word in sets else {word.removeprefix("Role.")} for word in words))

    found = re.findall(r'new\(\s*"/([^"]+)",\s*([^,)]+)([^)]*)\)', policy)
    if len(found) != policy.count('"/'):
        raise sources.SourceError("AuthorizationPolicy.cs has a rule in a form that is not understood")
    return {call: None if "Anyone: true" in rest else roles(allowed) for call, allowed, rest in found}


def text():
    source = sources.read("src/Shared/Security/Identities/Role.cs")
    about = {name: summary for name, _, summary in sources.members(source)}
    words = dict(re.findall(r'Role\.(\w+) => "([a-z-]+)"', source))
    calls = sorted(rules(sources.read("src/Core/Api/Security/AuthorizationPolicy.cs")).items())
    return page(
        NOTICE, "# Roles and calls",
        "This page lists the API calls that each role may make. Calls that are not listed are refused for everybody.",
        table(["role", "meaning"], [(f"`{word}`", about[role]) for role, word in words.items()]), sources.remarks(source),
        table(["call", *words.values(), "anyone"],
              [(f"`{call}`", *("yes" if allowed is None or role in allowed else "" for role in [*words, None]))
               for call, allowed in calls]))
