"""Stops Patroni, and then PostgreSQL, which a paused Patroni leaves running. systemd would kill it.

usage: python3 stop.py NAME [PATRONI'S PROCESS]
"""
import os
import select
import signal
import subprocess
import sys
from pathlib import Path

import last_stop
import processes
from member import Member
from postgres import Failure
from store import StoreError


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
        member = Member(Path(f"/run/patroni/{name}.yml"))
        postmaster = processes.postmaster_of(member.data)
        if postmaster:
            end(postmaster, signal.SIGINT)
        try:
            last_stop.record(member)
        except (Failure, StoreError, OSError, subprocess.TimeoutExpired) as failure:
            print(f"The state of this copy was not recorded: {failure}")


main(*sys.argv[1:])
