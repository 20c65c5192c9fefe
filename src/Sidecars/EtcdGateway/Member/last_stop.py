"""Keeps a member from starting with older data than it has stopped with, while Patroni counts on it for every write."""
from pathlib import Path

from decisions import complete_copies, has_gone_back
from postgres import Failure, describe_copy


def record(member):
    copy = describe_copy(member.programs, member.data)
    if copy:
        member.store.change(member.store.put(f"stops/{member.node}", copy))


def check(settings, store):
    node, postgres, keys = settings["name"], settings["postgresql"], store.read()
    name, data = f"stops/{node}", Path(postgres["data_dir"])
    if name not in keys.pairs:
        return
    if node.lower() in complete_copies(keys):
        copy = describe_copy(postgres["bin_dir"], data)
        if not copy:
            return
        if has_gone_back(copy, keys.read(name)):
            raise Failure(f"{data} is older than when it was stopped: put the newer data back, or let another host "
                          f"lead first. To return to it on purpose, use: mkctl postgres reset {settings['scope']}")
    store.change(store.delete(name))
