"""Runs one command with its output in a file, and measures it."""
import contextlib
import os
import signal
import subprocess
import threading
import time
from dataclasses import dataclass
from pathlib import Path

SECONDS_TO_END = 20
_running = set()


@dataclass
class Ended:
    code: int
    seconds: float
    processor_seconds: float
    is_cut: bool
    log: Path

    def output(self):
        return self.log.read_text(encoding="utf-8", errors="replace")

    def times(self):
        return f"{duration(self.seconds)}, processor {duration(self.processor_seconds)}"


def duration(seconds):
    return f"{seconds:.0f} s" if seconds < 100 else f"{seconds / 60:.1f} min"


def run(command, log, deadline, variables=None):
    """At the deadline (time.monotonic) the command is asked to end, and then killed, with its process group."""
    log.parent.mkdir(parents=True, exist_ok=True)
    began = time.monotonic()
    with open(log, "wb") as output:
        process = subprocess.Popen(
            command, shell=isinstance(command, str), stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT,
            env={**os.environ, **(variables or {})}, start_new_session=True)
    _running.add(process.pid)
    timers = [threading.Timer(max(0, deadline - began) + later, _signal, [process.pid, number])
              for later, number in [(0, signal.SIGTERM), (SECONDS_TO_END, signal.SIGKILL)]]
    for timer in timers:
        timer.daemon = True
        timer.start()
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    for timer in timers:
        timer.cancel()
    _running.discard(process.pid)
    now = time.monotonic()
    return Ended(process.returncode, now - began, usage.ru_utime + usage.ru_stime, now >= deadline and process.returncode != 0, log)


def end_all():
    for group in list(_running):
        _signal(group, signal.SIGTERM)


def _signal(group, number):
    with contextlib.suppress(ProcessLookupError):
        os.killpg(group, number)
