"""The lab's hosts with systemd, with their disks, cables and BMCs, as the tutorial draws them."""
import ctypes
import os
import socket
import subprocess
from contextlib import contextmanager

from services.lab import PATH, ROOT, Failure, descendants
from waiting import until

# The clients use the first network, and the BMCs are on the second.
SERVICE, ADMIN = "service", "hb0"
SUBNETS = {SERVICE: "10.1.4", ADMIN: "10.20.1"}
DISK_BYTES = 4 << 30
COMMAND_SECONDS = 420
CLONE_NEWNS = 0x20000


def system_call(name, *arguments):
    if ctypes.CDLL(None, use_errno=True)[name](*arguments):
        raise Failure(f"{name} failed: {os.strerror(ctypes.get_errno())}")


def execute(line, text="", about=None):
    done = subprocess.run(line, input=text, capture_output=True, text=True, errors="replace", check=False)
    if done.returncode:
        command = (about or line[-1]).strip()
        raise Failure(f"'{command}' exited with {done.returncode}: {done.stdout}{done.stderr}".strip())
    return done.stdout.strip()


class Host:
    """Each kind of host adds `execute` and `freeze`."""

    # The states of a switch's port for ip-link(8).
    UNPLUGGED, PLUGGED = "down", "up"

    def __init__(self, site, number):
        self.site = site
        self.number = number
        self.name = f"n{number}"
        self.bmc = f"{SUBNETS[ADMIN]}.20{number}"
        self.disk = site.folder / "hosts" / self.name
        self.logs = site.folder.parent / self.name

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
        """Gives the BMC of the booted host a port on the second network."""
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

    def run(self, script, text="", seconds=COMMAND_SECONDS):
        """Runs commands up to the first that fails, with `text` as their input, and returns their output."""
        return self.execute(["env", "-i", PATH, "HOME=/root", "LANG=C.UTF-8", "DEBIAN_FRONTEND=noninteractive",
                             "timeout", str(seconds), "bash", "-ec", script], text, seconds)

    def succeeds(self, script):
        try:
            self.run(script)
        except Failure:
            return False
        return True

    def write(self, path, text, mode=644):
        self.run(f"cat >/run/new.$$; install -D -m {mode} /run/new.$$ {path}; rm /run/new.$$", text)

    @contextmanager
    def ending_its_boot(self):
        before = len(self.boot_ends)
        yield
        until(f"{self} to go down", lambda: len(self.boot_ends) > before)

    @contextmanager
    def unplugged(self, *networks):
        def set_ports(state):
            # A host that is off has no ports.
            self.site.run("\n".join(f"ip link set {self}-{network} {state.format(network)} || :"
                                    for network in networks))

        set_ports(self.UNPLUGGED)
        try:
            yield
        finally:
            set_ports(self.PLUGGED)

    @contextmanager
    def without_bmc(self):
        self.site.run(f"ip address delete {self.bmc}/32 dev {ADMIN}")
        try:
            yield
        finally:
            self.site.run(f"ip address add {self.bmc}/32 dev {ADMIN}")


class Site:
    """The lab has namespaces of its own, so several can run on one machine."""

    def __init__(self, folder, kind, count, options):
        """The first two hosts are the pair. The options are those of `lab boot`."""
        self.folder = folder / "lab"
        self.servers = [kind(self, number) for number in range(1, count + 1)]
        self.hosts = self.servers[:2]
        self.options = [f"--systemd={count}", *options]
        self.lab = None
        self.init = None

    def start(self):
        # The disks go with this process, however it ends.
        system_call("unshare", CLONE_NEWNS)
        execute(["mount", "--make-rprivate", "/"])
        for host in self.servers:
            host.insert_disk()
        self.lab = subprocess.Popen(
            ["setpriv", "--pdeathsig=TERM", "dotnet", ROOT / "artifacts/publish/Lab/release/lab.dll", "boot",
             self.folder, *self.options],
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
