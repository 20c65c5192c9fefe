"""The person on call, who knows nothing of the event and does only what the status says."""
import re
from contextlib import suppress

import status
from services.lab import Failure

LARGE_FILE = "/var/tmp/export"
REMEDY = re.compile(r"mkctl (fence confirm|node power-on|node up|unstandby|cleanup|refresh|maintenance off) ([\w-]+)")


def steps(shown, desk):
    """Yields the host and the command of each next step in the status that `desk` shows."""
    hosts = {host.name: host for host in (desk, desk.other)}
    for problem in shown.get("problems", []):
        if problem["code"] == "MK-DISK-FULL":
            yield hosts[problem["about"]["name"]], f"rm -f {LARGE_FILE}"
        for remedy in REMEDY.finditer(problem.get("remedy", "")):
            if remedy[1] != "fence confirm":
                yield desk, remedy[0]
            elif remedy[2] == desk.other.name and not desk.other.is_on:
                yield desk, f"{remedy[0]} --i-know-it-is-off"
    yield from ((desk, request["undo"]) for request in shown.get("pending", []) if request.get("undo"))


def follow_status(pair):
    for desk in pair.hosts:
        with suppress(Failure):
            for host, command in dict.fromkeys(steps(status.read(desk), desk)):
                pair.attempt(host, command)
