"""Patroni's before_stop script. It leaves a process behind that ends whatever holds the server's stop up.

usage: python3 bounded_stop.py DATA REPLICATION_ROLE [ANOTHER COMMAND TO RUN FIRST...]

PostgreSQL stops only when each client has gone, each reader has confirmed all WAL, and the archiver has caught up.
Readers continue from their slots, and the next primary archives what is left. A client that has to be killed makes it
a crash, which loses no acknowledged write.
"""
import contextlib
import os
import re
import signal
import subprocess
import sys
import time
from pathlib import Path

import processes

READER_SECONDS, CLIENT_SECONDS, ARCHIVER_SECONDS = 1, 4, 5
LOOK_SECONDS = 0.1
CONNECTION = re.compile(rb" (\[local\]|\S+\(\d+\))( |$)")


def signal_for(title: bytes, role: str, waited: float) -> signal.Signals | None:
    """The members' senders are spared, because they bring the last WAL to the next primary."""
    if not CONNECTION.search(title) or re.search(rb" walsender " + re.escape(role.encode()) + rb" \S+\(", title):
        return None
    return signal.SIGKILL if waited >= CLIENT_SECONDS else signal.SIGTERM if waited >= READER_SECONDS else None


def hurry(data: Path, role: str) -> None:
    postmaster, waited = processes.postmaster_of(data), 0.0
    while postmaster and processes.postmaster_of(data) == postmaster:
        time.sleep(LOOK_SECONDS)
        # Counted in looks, so that a host under load gets more time.
        waited += LOOK_SECONDS
        with contextlib.suppress(OSError):
            if (data / "postmaster.pid").read_text().split()[-1] != "stopping":
                if waited > READER_SECONDS * 10:
                    return
                continue
            titles = processes.titles_of(postmaster)
            # A client that has connected and says nothing has no title.
            for process in {*processes.children_of(postmaster)} - {*titles} if waited >= READER_SECONDS else []:
                os.kill(process, signal.SIGTERM)
            for process, title in titles.items():
                if request := signal_for(title, role, waited):
                    os.kill(process, request)
                elif b" archiver" in title and waited >= ARCHIVER_SECONDS:
                    for command in processes.descendants_of(process):
                        os.kill(command, signal.SIGKILL)


def main(data: str, role: str, *other: str) -> None:
    if other:
        subprocess.call(other)
    if os.fork() == 0:
        os.setsid()
        hurry(Path(data), role)


if __name__ == "__main__":
    main(*sys.argv[1:])
