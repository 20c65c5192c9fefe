"""Prepares the keys of a database that has none. Without them, Patroni would promote whichever copy starts first."""
from pathlib import Path

import adoption
from decisions import newest
from postgres import Failure, describe_copy, version_of
from store import UNDECIDED


def prepare(settings, store):
    """Returns False if another host has changed the keys meanwhile, and it has to be repeated."""
    own, keys = settings["microkernel"], store.read()
    if own.get("id") and keys.text("id") != own["id"] and not keys.lease("leader"):
        # They were left by an earlier database of this name.
        store.change(*[store.delete(name) for name in keys.pairs if name != "id"], store.put("id", own["id"]),
                     unless_changed=["id", "leader"], since=keys)
        return False
    if "initialize" in keys.pairs or keys.text("leader") not in ("", UNDECIDED):
        return True

    node, postgres = settings["name"], settings["postgresql"]
    if adoption.is_due(settings):
        # The cluster repeats a failed start, and each attempt would restart the old database.
        if "adoption" in keys.pairs:
            raise Failure("the adoption has failed before: remove its cause, delete the database, and create it again")
        store.change(store.put("adoption", "begun"))
        adoption.adopt(settings)
        return elect(node, store, store.read())

    data = Path(postgres["data_dir"])
    copy = describe_copy(postgres["bin_dir"], data)
    # A base backup writes its label first and pg_control last.
    if not copy and version_of(data) and not (data / "backup_label").exists():
        raise Failure(f"{data} lacks global/pg_control, and may be the newest copy: repair it, or rename it")
    changes = [store.put(f"copies/{node}", copy or {})]
    if copy or own.get("existing_data"):
        changes.append(store.put("leader", UNDECIDED))
    if not store.change(*changes, unless_changed=["initialize", "leader"], since=keys):
        return False

    keys = store.read()
    if keys.text("leader") != UNDECIDED or any(f"copies/{host}" not in keys.pairs for host in own["hosts"]):
        return True
    copies = {host: keys.read(f"copies/{host}") for host in own["hosts"]}
    if not any(copies.values()) and not own.get("existing_data"):
        return store.change(store.delete("leader"), unless_changed=["leader"], since=keys)
    leader = newest(copies, is_reset="reset" in keys.pairs)
    return leader is None or elect(leader, store, keys)


def elect(node, store, keys):
    """A leader key without a lease waits for that member, and "sync" keeps the others out if it fails to start."""
    announced = [store.delete(name) for name in keys.pairs if name.startswith("copies/") or name == "reset"]
    return store.change(store.put("leader", node), store.put("sync", {"leader": node}), *announced,
                        unless_changed=["initialize", "leader"], since=keys)
