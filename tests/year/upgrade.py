"""A year that begins with the packages of a released version, and whose first day is the upgrade to today's."""
import shutil
from dataclasses import replace

from draw import Day
from event import Event
from host_events import reboot
from services.lab import Failure

SOURCES = "/etc/apt/sources.list.d/microkernel.list"
CORE = "/usr/sbin/microkerneld"
POLICY = "/usr/sbin/policy-rc.d"


def offer_old_packages(site, folder):
    name = folder.name.removesuffix("-deb")
    shutil.copytree(folder, site.folder / "shared-disk" / name)
    for host in site.hosts:
        host.run(f"mv {SOURCES} /root/today.list")
        host.write(SOURCES, f"deb [trusted=yes] file:/srv/shared/{name} ./\n")


def keep_drivers(pair):
    """apt then restarts nothing, as if it had been interrupted after the core's package."""
    for host in pair.hosts:
        host.write(POLICY, "#!/bin/sh\nexit 101\n")
        host.run(f"chmod +x {POLICY}")


def upgrade(pair, desk):
    """Follows docs/operator-guide/installing.md."""
    # Where the old package has a link to its program, the path of the running core is not replaced.
    program = f"--program {CORE}" if desk.succeeds(f"test -L {CORE}") else ""
    old = versions(pair)
    pair.do(desk, "mkctl backup /var/backups/before-upgrade.mkb")
    for host in desk, desk.other:
        pair.do(host, f"mv /root/today.list {SOURCES}; apt-get update; "
                      "apt-get install -qq -o Dpkg::Use-Pty=0 --only-upgrade 'microkernel*' mkctl")
    pair.do(desk, f"mkctl node upgrade --dry-run {program}")
    pair.do(desk, f"mkctl node upgrade {program}")
    pair.let_monitors_run()
    if left := old & versions(pair):
        raise Failure(f"a core of {left.pop()} still runs")
    pair.stack.modernise(desk)


def versions(pair):
    return {host.run("/proc/$(systemctl show --value -p MainPID microkerneld)/exe --version") for host in pair.hosts}


DAY = Day((Event("upgrade", upgrade, planned=True),), host=0, delay=0)
REBOOT_WITH_UNIT = Day((replace(reboot, on="site"),), host=0, delay=0)
