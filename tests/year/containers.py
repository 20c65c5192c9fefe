"""Hosts that share the machine's kernel, so that their processes and control groups can be reached from outside."""
import os
from contextlib import contextmanager, suppress
from pathlib import Path

from hardware import DISK_BYTES, Host, execute
from services.lab import Failure
from waiting import until


def control_group(process, controller=""):
    """Returns the folder of a process's group: of version 2, or of a controller of version 1. There may be none."""
    kind = ["--types=cgroup", f"--options={controller}"] if controller else ["--types=cgroup2"]
    for line in Path(f"/proc/{process}/cgroup").read_text().splitlines():
        _, controllers, path = line.split(":", 2)
        if controller in controllers.split(","):
            return Path(execute(["findmnt", "--first-only", "--noheadings", "--output=TARGET", *kind]) + path)
    return None


class Container(Host):
    group = None

    def connect(self):
        inner = control_group(self.site.first_process(self.name))
        self.group = next(group for group in inner.parents if group.name.startswith("microkernel-lab-"))
        super().connect()

    def processes(self, below="payload"):
        found = []
        for folder, _, _ in os.walk(self.group / below):
            with suppress(OSError), open(f"{folder}/cgroup.procs", encoding="ascii") as file:
                found += file.read().split()
        return found

    def execute(self, line, text, _seconds):
        init = self.processes("payload/init.scope")
        if not init:
            raise Failure(f"{self} is off")
        return execute(["nsenter", "--all", f"--target={init[0]}", *line], text)

    def freeze(self):
        (self.group / "cgroup.freeze").write_text("1")

    @contextmanager
    def small_disk(self, free_bytes):
        """Shrinks the disk, so that filling it takes little of the machine's memory."""
        disk = os.statvfs(self.disk)
        used = (disk.f_blocks - disk.f_bfree) * disk.f_frsize
        execute(["mount", "-o", f"remount,size={used + free_bytes}", str(self.disk)])
        try:
            yield
        finally:
            execute(["mount", "-o", f"remount,size={DISK_BYTES}", str(self.disk)])

    @contextmanager
    def small_processor(self, cores):
        """Limits the whole host where the machine allows it, so that its load competes with its own processes."""
        def move(processes, group):
            for process in processes:
                with suppress(ProcessLookupError):
                    (group / "cgroup.procs").write_text(process)

        def remove(group):
            move((group / "cgroup.procs").read_text().split(), group.parent)
            with suppress(OSError):
                group.rmdir()
            return not group.exists()

        quota = str(int(cores * 100_000))
        limit = self.group / "cpu.max"
        version_1 = control_group("self", "cpu")
        if version_1:
            own = version_1 / self.group.name
            own.mkdir()
            (own / "cpu.cfs_quota_us").write_text(quota)
            # The group would otherwise weigh as much as one process, and get far less on a busy machine.
            (own / "cpu.shares").write_text("4096")
            move(self.processes(), own)
        elif limit.exists():
            limit.write_text(quota)
        try:
            yield
        finally:
            if version_1:
                until("the limit to end", lambda: remove(own))
            elif limit.exists():
                limit.write_text("max")
