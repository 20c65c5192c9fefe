"""Keeps a member from starting with older data than it has had, while Patroni counts on it for every write."""
import os
from pathlib import Path

from decisions import complete_copies, has_gone_back
from postgres import Failure, describe_copy

MARK = "microkernel.mark"


def mark_of(data):
    try:
        return int((data / MARK).read_text())
    except (FileNotFoundError, ValueError):
        return 0


def leave_mark(member, keys, facts):
    """A crash leaves no record of a stop. The copy gets each mark before the store does, so it never has a lower one."""
    name, mark = f"marks/{member.node}", {"system": facts["system"], "position": facts["position"]}
    if mark_of(member.data) != mark["position"]:
        with open(os.open(member.data / MARK, os.O_WRONLY | os.O_CREAT | os.O_SYNC, 0o600), "w") as file:
            file.write(f"{mark['position']:20}\n")
    if keys.read(name) != mark:
        member.store.change(member.store.put(name, mark))


def record(member):
    copy = describe_copy(member.programs, member.data)
    if copy:
        member.store.change(member.store.put(f"stops/{member.node}", copy))


def check(settings, store):
    node, postgres, keys = settings["name"], settings["postgresql"], store.read()
    name, data = f"stops/{node}", Path(postgres["data_dir"])
    mark = keys.read(f"marks/{node}")
    if node.lower() in complete_copies(keys):
        copy = describe_copy(postgres["bin_dir"], data)
        if not copy:
            return
        lacks_mark = mark.get("system") == copy["system"] and mark_of(data) < mark["position"]
        if lacks_mark or has_gone_back(copy, keys.read(name)):
            raise Failure(f"{data} is older than when it was stopped: put the newer data back, or let another host "
                          f"lead first. To return to it on purpose, use: mkctl postgres reset {settings['scope']}")
    if name in keys.pairs:
        store.change(store.delete(name))
