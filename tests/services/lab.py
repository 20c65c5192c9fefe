"""The lab's hosts with systemd, Debian 13 and its databases."""
import os
import shutil
import signal
import socket
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
FOLDER = ROOT / "artifacts" / os.environ.get("SERVICES_LAB", "services")
SHARED = FOLDER / "shared-disk"
PACKAGES = """postgresql resource-agents-paf patroni python3-etcd pgbackrest mariadb-server redis-server
    pacemaker pacemaker-cli-utils libpam-systemd libxml2-utils rsync curl procps""".split()
UNITS = "pacemaker corosync postgresql patroni mariadb redis-server"
PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
PATIENCE_SECONDS = 300


class Failure(Exception):
    """A command failed, or something expected did not happen."""


def until(expected, condition, pause=1):
    """Returns the first result of `condition` that is true and no Failure."""
    end = time.monotonic() + PATIENCE_SECONDS
    while time.monotonic() < end:
        try:
            last = condition()
            if last:
                return last
        except Failure as failure:
            last = failure
        time.sleep(pause)
    raise Failure(f"waited {PATIENCE_SECONDS} s for {expected}; last seen: {last}")


def each(hosts, act):
    with ThreadPoolExecutor() as pool:
        return list(pool.map(act, hosts))


def descendants(process):
    """Yields each process below one, with its ids from the outermost namespace inwards."""
    try:
        lists = [path.read_text() for path in Path(f"/proc/{process}/task").glob("*/children")]
        status = Path(f"/proc/{process}/status").read_text()
    except OSError:
        return
    ids = status.split("NSpid:")[1].splitlines()[0].split()
    yield ids
    for child in " ".join(lists).split():
        yield from descendants(child)


class Host:
    def __init__(self, name):
        self.name = name
        self.number = name[1:]
        self.address = f"10.1.4.{self.number}"
        self.first_process = None

    def __repr__(self):
        return self.name

    def power(self, request):
        """Asks the BMC: status, on, off, or pid."""
        with socket.socket(socket.AF_UNIX) as bmc:
            bmc.connect(os.path.relpath(FOLDER / "bmc.sock"))
            bmc.sendall(f"{request} {self.name}\n".encode())
            verdict, text = bmc.makefile().readline().strip().split(" ", 1)
        if verdict != "ok":
            raise Failure(f"{request} {self.name}: {text}")
        return text

    @property
    def is_on(self):
        return self.power("status") == "on"

    @property
    def boot_ends(self):
        log = FOLDER / "hosts" / self.name / "log/power.log"
        return log.read_text().splitlines() if log.exists() else []

    def boot(self):
        self.power("on")
        until(f"{self} to boot", lambda: self.succeeds("systemctl is-active lab-network"))

    def find_first_process(self):
        if not Path(f"/proc/{self.first_process}").exists():
            in_site = self.power("pid")
            found = [ids[0] for ids in descendants((FOLDER / "pid").read_text()) if ids[1:2] == [in_site]]
            if not found:
                raise Failure(f"{self} is off")
            self.first_process = found[0]
        return self.first_process

    def enter(self):
        """Returns the words that run a command on this host."""
        own_root = [] if self.name == "client" else ["--user", "--cgroup"]
        return ["nsenter", f"--target={self.find_first_process()}", "--net", "--pid", "--mount", "--uts", "--ipc",
                *own_root, "env", "-i", PATH, "HOME=/root", "LANG=C.UTF-8"]

    def enter_network(self):
        """Returns the words that run a program of this machine with this host's addresses."""
        return ["nsenter", f"--target={self.find_first_process()}", "--net"]

    def run(self, script, text=""):
        """Runs commands up to the first that fails, with `text` as their input, and returns their output."""
        done = subprocess.run([*self.enter(), "timeout", str(PATIENCE_SECONDS), "bash", "-ec", script],
                              input=text, capture_output=True, text=True, check=False)
        if done.returncode:
            raise Failure(f"{self}: {script}\nexit {done.returncode}: {done.stdout}{done.stderr}")
        return done.stdout.strip()

    def succeeds(self, script):
        try:
            self.run(script)
        except Failure:
            return False
        return True


def hosts():
    return [Host(home.name) for home in sorted(FOLDER.glob("hosts/n?"))]


def up(count):
    """Boots hosts on which no database and no cluster manager runs, and leaves them on until `down`."""
    down()
    FOLDER.mkdir(parents=True)
    with open(FOLDER / "errors", "w", encoding="utf-8") as errors:
        lab = subprocess.Popen(
            ["dotnet", ROOT / "artifacts/publish/Lab/release/lab.dll", "boot", FOLDER, f"--systemd={count}",
             *(f"--package={package}" for package in PACKAGES)],
            env={**os.environ, "MICROKERNEL_LAB_SUITE": "trixie", "MICROKERNEL_LAB_KEEP": "1"},
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors, text=True)
    (FOLDER / "pid").write_text(str(lab.pid))
    if lab.stdout.readline() != "up\n":
        raise Failure((FOLDER / "errors").read_text())
    each(hosts(), lambda host: host.run(f"""
        systemctl is-system-running --wait || :
        systemctl stop {UNITS} postgresql@17-main
        SYSTEMCTL_SKIP_SYSV=1 systemctl disable {UNITS}"""))
    return hosts()


def offer_packages(release=None):
    """Has apt on the hosts take the packages of a released commit, or else today's."""
    if release:
        shutil.copytree(ROOT / f"artifacts/released/{release}-deb", SHARED / release)
    source = f"deb [trusted=yes] file:/srv/{f'shared/{release}' if release else 'packages'} ./"
    each(hosts(), lambda host: host.run("cat >/etc/apt/sources.list.d/microkernel.list", source + "\n"))


def down(keep_logs=False):
    def runs():
        try:
            return bytes(FOLDER) in Path("/proc", (FOLDER / "pid").read_text(), "cmdline").read_bytes()
        except OSError:
            return False

    if runs():
        os.kill(int((FOLDER / "pid").read_text()), signal.SIGTERM)
        until("the lab to end", lambda: not runs(), pause=0.2)
    if FOLDER.exists() and not keep_logs:
        shutil.rmtree(FOLDER)
