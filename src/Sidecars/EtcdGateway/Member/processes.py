"""The processes of the PostgreSQL that runs on a data directory."""
import contextlib
import os
import signal
from pathlib import Path


def status_of(process):
    try:
        lines = Path(f"/proc/{process}/status").read_text(errors="replace").splitlines()
    except OSError:
        return {}
    return {name: value.strip() for name, _, value in (line.partition(":") for line in lines)}


def postmaster_of(data):
    """Returns None unless the process that the file names works in that directory."""
    try:
        process = int((data / "postmaster.pid").read_text().split()[0])
        return process if os.path.samefile(f"/proc/{process}/cwd", data) else None
    except (OSError, ValueError, IndexError):
        return None


def children_of(parent):
    return [int(name) for name in os.listdir("/proc") if name.isdigit() and status_of(name).get("PPid") == str(parent)]


def descendants_of(parent):
    return [one for child in children_of(parent) for one in [*descendants_of(child), child]]


def patroni_of(name):
    """Returns None unless kept-patroni would run it again."""
    with contextlib.suppress(OSError, ValueError):
        process = int(Path(f"/run/postgresql/{name}.patroni.pid").read_text())
        if status_of(status_of(process).get("PPid")).get("Name") == "kept-patroni":
            return process
    return None


def standstill_of(process):
    """Returns what stays the same as long as a process does not run; None if it works, or waits for a disk."""
    status = status_of(process)
    if status.get("State", "R")[0] not in "ST":
        return None
    return process, status["voluntary_ctxt_switches"], status["nonvoluntary_ctxt_switches"]


def titles_of(postmaster):
    """By process. Those that have yet to take a title, as while they refuse a client, are left out."""
    titles = {}
    for child in children_of(postmaster):
        with contextlib.suppress(OSError):
            titles[child] = Path(f"/proc/{child}/cmdline").read_bytes().rstrip(b"\0 ")
    return {child: title for child, title in titles.items() if title.startswith(b"postgres: ")}


def last_of_shutdown(data):
    """Returns the checkpointer if the server is stopping and has no other process left."""
    postmaster = postmaster_of(data)
    if not postmaster or (data / "postmaster.pid").read_text().split()[-1] != "stopping":
        return None
    titles = list(titles_of(postmaster).items())
    return titles[0][0] if len(titles) == 1 and titles[0][1].endswith(b"checkpointer") else None


def recovery_of(data):
    """The WAL segment that the startup process replays, from its title."""
    return next((title[-24:] for title in titles_of(postmaster_of(data)).values() if b" startup" in title), None)


def kill(postmaster):
    for process in [postmaster, *descendants_of(postmaster)]:
        with contextlib.suppress(ProcessLookupError):
            os.kill(process, signal.SIGKILL)
