"""Stops Patroni, and then PostgreSQL, which a paused Patroni leaves running. systemd would kill it.

usage: python3 stop.py NAME [PATRONI'S PROCESS]
"""
import os
import select
import signal
import sys
from pathlib import Path

import processes
from member import Member


def end(process, request):
    try:
        handle = os.pidfd_open(process)
        for number in request, signal.SIGCONT:
            signal.pidfd_send_signal(handle, number)
    except ProcessLookupError:
        return
    select.select([handle], [], [])


def main(name, patroni=None):
    # If Patroni has died, another member may soon be promoted, so there is no time for a checkpoint.
    if patroni:
        end(int(patroni), signal.SIGTERM)
        postmaster = processes.postmaster_of(Member(Path(f"/run/patroni/{name}.yml")).data)
        if postmaster:
            end(postmaster, signal.SIGINT)


main(*sys.argv[1:])
