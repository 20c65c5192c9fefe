"""Hosts under User-Mode Linux, which have DRBD, LVM and NFS, and lose unsynced data when their power goes."""
import json
import os
import shlex
import signal
from contextlib import contextmanager, suppress

from hardware import ADMIN, Host, execute
from services.lab import Failure, descendants

# A hanging kernel does not even end a command that is out of time.
HANG_SECONDS = 15


class UserModeHost(Host):
    # A card that has sent to a port which was down never sends again.
    UNPLUGGED, PLUGGED = "nomaster", "master {}"

    def execute(self, line, text, seconds):
        if not self.is_on:
            raise Failure(f"{self} is off")
        return execute(["nsenter", "--net", "--pid", "--wd", f"--target={self.site.init}",
                        "timeout", str(seconds + HANG_SECONDS),
                        "ssh", "-F", f"hosts/{self}/ssh", self.name, shlex.join(line)], text, about=line[-1])

    def freeze(self):
        for process, *_ in descendants(self.site.first_process(self.name)):
            with suppress(ProcessLookupError):
                os.kill(int(process), signal.SIGSTOP)

    def look(self):
        """Returns what files/watch-host has last seen in this boot."""
        try:
            return json.loads((self.disk / "run/seen").read_text())
        except FileNotFoundError:
            return {"serves": [], "devices": []}

    @contextmanager
    def logging(self):
        """Yields a list that gets the lines which the host logs meanwhile."""
        lines = []
        with open(self.logs / "console.log", encoding="utf-8", errors="replace") as console:
            console.seek(0, os.SEEK_END)
            yield lines
            lines += console

    @contextmanager
    def apart(self):
        """The pair's hosts lose each other on the network that replicates. Both still reach the BMCs there."""
        def isolate(state):
            self.site.run("\n".join(f"bridge link set dev {host}-{ADMIN} isolated {state}" for host in self.site.hosts))

        isolate("on")
        try:
            yield
        finally:
            isolate("off")

    @contextmanager
    def narrow_link(self, megabits):
        """Limits what this host sends to the other, with a queue as long as a cheap switch has."""
        self.run(f"tc qdisc add dev {ADMIN} root tbf rate {megabits}mbit burst 128k latency 100ms")
        try:
            yield
        finally:
            self.run(f"tc qdisc delete dev {ADMIN} root")
