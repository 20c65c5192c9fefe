"""What a host does by itself."""
from time import sleep

from event import A_FAILOVER, ITS_SERVICES, event
from person import LARGE_FILE
from waiting import until

OUR_DAEMONS = "$(systemctl list-units --quiet --plain --state=running 'microkernel*' | cut -d' ' -f1 | grep -v @)"


def systemctl(pair, host, words):
    """An overlapping update makes systemd execute itself again. That ends the wait for a job, but not the job."""
    pair.do(host, f'said=$(systemctl {words} 2>&1) || {{ echo "$said"; [[ $said = *"Connection reset"* ]]; }}')


@event(planned=True, side=True, often=3)
def security_update(pair, host):
    pair.do(host, "NEEDRESTART_MODE=a apt-get install -qq -o Dpkg::Use-Pty=0 --reinstall /srv/libssl.deb")
    pair.let_monitors_run()


@event(planned=True, often=2)
def our_daemons_restart(pair, host):
    systemctl(pair, host, f"restart {OUR_DAEMONS}")
    pair.let_monitors_run()


@event(on="site", interrupts={"site": 1})
def restart_with_slow_unit(pair, host):
    """One command restarts our daemons and a managed unit that needs 15 s to stop."""
    slow = "/run/systemd/system/apache2.service.d/slow.conf"
    host.write(slow, "[Service]\nExecStop=sleep 15\n")
    pair.attempt(host, f"systemctl daemon-reload; systemctl restart apache2 {OUR_DAEMONS}")
    pair.attempt(host, f"rm {slow}; systemctl daemon-reload")


@event(on="shop", interrupts={"shop": 1}, unnoticed=16, often=2)
def docker_restart(pair, host):
    systemctl(pair, host, "restart docker")


@event(on="shop", interrupts={"shop": 1}, unnoticed=16)
def docker_upgrade(pair, host):
    """The daemon is away for longer than the interval of a monitor."""
    systemctl(pair, host, "stop docker.socket docker containerd")
    sleep(12)
    systemctl(pair, host, "start docker")


@event(planned=True, side=True, often=2)
def networkd_restart(pair, host):
    pair.do(host, "systemctl restart systemd-networkd")
    pair.let_monitors_run()


@event(on="site", interrupts={ITS_SERVICES: 1}, seconds=5, planned=True)
def networkd_drops_addresses(pair, host):
    """With this setting, a restart removes the services' addresses, and the cluster puts them back."""
    setting = "/run/systemd/network/service.network.d/default.conf"
    host.write(setting, "[Network]\nKeepConfiguration=no\n")
    pair.do(host, f"systemctl restart systemd-networkd; rm {setting}")
    pair.let_monitors_run()
    systemctl(pair, host, "restart systemd-networkd")


@event(on="site", planned=True, side=True, often=2)
def dbus_restart(pair, host):
    pair.do(host, "systemctl restart dbus")
    pair.let_monitors_run()


@event(on="site", planned=True, side=True, often=4)
def log_rotation(pair, host):
    pair.attempt(host, "logrotate --force /etc/logrotate.conf")


@event(interrupts=A_FAILOVER, planned=True, reboots=True)
def reboot(pair, host):
    pair.lift_bans()
    with host.ending_its_boot():
        pair.attempt(host, "systemctl reboot")


@event(on="shop", interrupts=A_FAILOVER, planned=True, reboots=True)
def reboot_with_container(pair, host):
    reboot(pair, host)


@event(person=True)
def disk_nearly_full(pair, host):
    with host.small_disk(free_bytes=400 << 20):
        pair.do(host, f"fallocate --length 250M {LARGE_FILE}")
        until("a warning", lambda: host.succeeds("mkctl status | grep MK-DISK-FULL"), pause=3)
        pair.call_person("the status has a warning", lambda: host.succeeds(f"test ! -e {LARGE_FILE}"))


@event(on="pg", interrupts=A_FAILOVER, power=True, unnoticed=16, often=0)
def disk_full(pair, host):
    """A job's temporary file takes all space for 30 s. A core that cannot write exits, and its host is fenced."""
    with host.small_disk(free_bytes=50 << 20):
        pair.attempt(host, f"exec 3>{LARGE_FILE}; rm {LARGE_FILE}; "
                           "for _ in {1..30}; do cat /dev/zero >&3 2>/dev/null || sleep 1; done; df /")


@event(planned=True, side=True, often=0)
def heavy_load(pair, host):
    """For two minutes, the host has five times as much work as its processor can do."""
    with host.small_processor(cores=0.6):
        pair.do(host, "for _ in 1 2 3; do systemd-run --collect timeout 120 sha256sum /dev/zero; done")
        sleep(120)
