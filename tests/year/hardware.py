"""Two of the lab's hosts with systemd, with their disks, cables and BMCs, as the tutorial draws them."""
import ctypes
import os
import socket
import subprocess
from contextlib import contextmanager, suppress
from pathlib import Path

from services.lab import PATH, ROOT, Failure, descendants
from waiting import until

PACKAGES = """apache2 busybox-static docker.io docker-cli postgresql patroni python3-etcd needrestart logrotate
    libpam-systemd curl procps gawk psmisc""".split()
# The clients use the first network, and the BMCs are on the second.
SERVICE, ADMIN = "service", "hb0"
SUBNETS = {SERVICE: "10.1.4", ADMIN: "10.20.1"}
DISK_BYTES = 4 << 30
COMMAND_SECONDS = 420
CLONE_NEWNS = 0x20000


def system_call(name, *arguments):
    if ctypes.CDLL(None, use_errno=True)[name](*arguments):
        raise Failure(f"{name} failed: {os.strerror(ctypes.get_errno())}")


def execute(line, text=""):
    done = subprocess.run(line, input=text, capture_output=True, text=True, errors="replace", check=False)
    if done.returncode:
        raise Failure(f"'{line[-1].strip()}' exited with {done.returncode}: {done.stdout}{done.stderr}".strip())
    return done.stdout.strip()


def control_group(process, controller=""):
    """Returns the folder of a process's group: of version 2, or of a controller of version 1. There may be none."""
    kind = ["--types=cgroup", f"--options={controller}"] if controller else ["--types=cgroup2"]
    for line in Path(f"/proc/{process}/cgroup").read_text().splitlines():
        _, controllers, path = line.split(":", 2)
        if controller in controllers.split(","):
            return Path(execute(["findmnt", "--first-only", "--noheadings", "--output=TARGET", *kind]) + path)
    return None


class Host:
    def __init__(self, site, number):
        self.site = site
        self.number = number
        self.name = f"n{number}"
        self.bmc = f"{SUBNETS[ADMIN]}.20{number}"
        self.disk = site.folder / "hosts" / self.name
        self.logs = site.folder.parent / self.name
        self.group = None

    def __repr__(self):
        return self.name

    @property
    def other(self):
        return self.site.hosts[2 - self.number]

    def insert_disk(self):
        """Gives the host a file system of its own, which can fill up. Its journal is kept outside."""
        self.logs.mkdir()
        execute(["mount", "--mkdir", "-t", "tmpfs", "-o", f"size={DISK_BYTES},mode=755", "tmpfs", str(self.disk)])
        execute(["mount", "--mkdir", "--bind", self.logs, str(self.disk / "log")])

    def connect(self):
        """Finds the booted host, and gives its BMC a port on the second network."""
        inner = control_group(self.site.first_process(self.name))
        self.group = next(group for group in inner.parents if group.name.startswith("microkernel-lab-"))
        self.site.run(f"""ip address add {self.bmc}/32 dev {ADMIN}
            cd {self.site.folder}/bmc/{self.name}; mkdir admin
            sed 's/addr [0-9.]*/addr {self.bmc}/' lan.conf >admin/lan.conf
            setsid --fork ipmi_sim -n -c admin/lan.conf -f bmc.emu -s admin >admin/log 2>&1 </dev/null""")

    def power(self, request):
        return self.site.ask_bmc(f"{request} {self}")

    @property
    def is_on(self):
        return self.power("status") == "on"

    @property
    def boot_ends(self):
        log = self.logs / "power.log"
        return log.read_text().splitlines() if log.exists() else []

    def processes(self, below="payload"):
        found = []
        for folder, _, _ in os.walk(self.group / below):
            with suppress(OSError), open(f"{folder}/cgroup.procs", encoding="ascii") as file:
                found += file.read().split()
        return found

    def run(self, script, text="", seconds=COMMAND_SECONDS):
        """Runs commands up to the first that fails, with `text` as their input, and returns their output."""
        init = self.processes("payload/init.scope")
        if not init:
            raise Failure(f"{self} is off")
        return execute(["nsenter", "--all", f"--target={init[0]}", "env", "-i", PATH, "HOME=/root", "LANG=C.UTF-8",
                        "DEBIAN_FRONTEND=noninteractive", "timeout", str(seconds), "bash", "-ec", script], text)

    def succeeds(self, script):
        try:
            self.run(script)
        except Failure:
            return False
        return True

    def write(self, path, text, mode=644):
        self.run(f"cat >/run/new.$$; install -D -m {mode} /run/new.$$ {path}; rm /run/new.$$", text)

    def freeze(self):
        (self.group / "cgroup.freeze").write_text("1")

    @contextmanager
    def ending_its_boot(self):
        before = len(self.boot_ends)
        yield
        until(f"{self} to go down", lambda: len(self.boot_ends) > before)

    @contextmanager
    def unplugged(self, *networks):
        def set_ports(state):
            # A host that is off has no ports.
            self.site.run("\n".join(f"ip link set {self}-{network} {state} || :" for network in networks))

        set_ports("down")
        try:
            yield
        finally:
            set_ports("up")

    @contextmanager
    def without_bmc(self):
        self.site.run(f"ip address delete {self.bmc}/32 dev {ADMIN}")
        try:
            yield
        finally:
            self.site.run(f"ip address add {self.bmc}/32 dev {ADMIN}")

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


class Site:
    """The lab has namespaces of its own, so several can run on one machine."""

    def __init__(self, folder):
        self.folder = folder / "lab"
        self.hosts = [Host(self, 1), Host(self, 2)]
        self.lab = None
        self.init = None

    def start(self):
        # The disks go with this process, however it ends.
        system_call("unshare", CLONE_NEWNS)
        execute(["mount", "--make-rprivate", "/"])
        for host in self.hosts:
            host.insert_disk()
        self.lab = subprocess.Popen(
            ["setpriv", "--pdeathsig=TERM", "dotnet", ROOT / "artifacts/publish/Lab/release/lab.dll", "boot",
             self.folder, "--systemd=2", *(f"--package={package}" for package in PACKAGES)],
            env={**os.environ, "MICROKERNEL_LAB_SUITE": "trixie", "MICROKERNEL_LAB_KEEP": "1"},
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        if self.lab.stdout.readline() != "up\n":
            raise Failure("the lab did not start")
        self.init = self.outer_id("1")
        for host in self.hosts:
            host.connect()

    def stop(self):
        if self.lab:
            self.lab.terminate()
            self.lab.wait()

    def outer_id(self, process):
        return next(ids[0] for ids in descendants(self.lab.pid) if ids[1:2] == [process])

    def first_process(self, name):
        return self.outer_id(self.ask_bmc(f"pid {name}"))

    def run(self, script):
        """Runs commands where the switches are."""
        return execute(["nsenter", "--net", "--pid", f"--target={self.init}", "sh", "-ec", script])

    def ask_bmc(self, request):
        with socket.socket(socket.AF_UNIX) as bmc:
            bmc.connect(f"/proc/{self.init}/cwd/bmc.sock")
            bmc.sendall(f"{request}\n".encode())
            verdict, _, text = bmc.makefile().readline().strip().partition(" ")
        if verdict != "ok":
            raise Failure(f"{request}: {text}")
        return text

    def become_client(self):
        """Moves this thread, and those that it starts from now on, into the network of the lab's client."""
        with open(f"/proc/{self.first_process('client')}/ns/net", "rb") as network:
            system_call("setns", network.fileno(), 0)
