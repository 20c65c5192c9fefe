"""What the administrator does."""
from contextlib import contextmanager
from time import sleep

from event import A_FAILOVER, event
from host_events import OUR_DAEMONS, systemctl
from installation import ADDRESSES, LEDGER_AGENT
from waiting import until



def install_ledger(pair, port="8081"):
    home = f"/opt/ledger-{next(pair.versions)}"
    pair.everywhere(f"mkdir {home}; cp /usr/bin/busybox {home}; echo {port} >{home}/port")
    return home


@contextmanager
def new_script(pair, host, group, start=":", stop=":", vouches=False):
    """Adds a home-made agent to a group. In the end, the administrator corrects it and takes it out again.

    It runs no process, so after a failed stop of what has run, only the administrator can vouch that it is gone.
    """
    def write(start, stop):
        for one in pair.hosts:
            until(f"{one} to run", lambda: one.succeeds("true"))
            one.write("/usr/lib/ocf/resource.d/office/report", f"""#!/bin/sh -e
                case $1 in
                start) {start}; touch /run/report ;;
                stop) {stop}; rm -f /run/report ;;
                monitor) test -e /run/report || exit 7 ;;
                meta-data) echo '<resource-agent name="report"><parameters/><actions/></resource-agent>' ;;
                esac\n""", 755)

    write(start, stop)
    pair.do(host, f"mkctl create resource report ocf:office:report --group {group}")
    try:
        yield
    finally:
        write(":", ":")
        # A stop of the faulty version may still be running, and fail after the first cleanup.
        cleanup = "mkctl cleanup report"
        if vouches:
            cleanup = f"rm -f /run/report; {cleanup} --node {host} --i-know-it-is-stopped; {cleanup}"
        until("its stop", lambda: pair.attempt(host, f"{cleanup}; mkctl disable report --wait"), pause=5)
        pair.do(host, f"mkctl set {group} spec.members={group}-ip,{group}-app; mkctl delete resource report --wait")


@event(on="shop", interrupts={"shop": 1}, planned=True, often=4)
def deploy_container(pair, host):
    image = f"localhost/shop:{next(pair.versions)}"
    pair.everywhere(f"docker tag localhost/shop:1 {image}")
    pair.do(host, f"mkctl set shop-app image={image}")


@event(on="ledger", interrupts={"ledger": 1}, planned=True, often=4)
def deploy_script(pair, host):
    pair.do(host, f"mkctl set ledger-app home={install_ledger(pair)}")


@event(on="ledger", interrupts={"ledger": 1}, planned=True)
def deploy_in_maintenance(pair, host):
    """The old version is stopped and removed by hand, and the new one is started by hand."""
    old = host.run("mkctl get resource ledger-app -o yaml | grep -om1 '/opt/ledger-[0-9]*'")
    new = install_ledger(pair)
    pair.do(host, f"mkctl maintenance on ledger-app; OCF_RESKEY_home={old} {LEDGER_AGENT} stop")
    pair.everywhere(f"rm -r {old}")
    pair.do(host, f"mkctl set ledger-app home={new}")
    pair.do(host, f"systemd-run --collect -p Type=forking -E OCF_RESKEY_home={new} {LEDGER_AGENT} start")
    pair.do(host, "mkctl maintenance off ledger-app")
    pair.let_monitors_run()


@event(on="ledger", interrupts={"ledger": 1})
def typo_in_settings(pair, host):
    home = install_ledger(pair, port="8o81")
    pair.do(host, f"mkctl set ledger-app home={home}")
    sleep(10)
    pair.everywhere(f"echo 8081 >{home}/port")
    pair.do(host, "mkctl cleanup ledger-app")


@event(on="site", often=0)
def typo_in_address(pair, host):
    if pair.attempt(host, "mkctl set site-ip ip=10.99.4.152"):
        sleep(8)
        pair.do(host, f"mkctl set site-ip ip={ADDRESSES['site']}; mkctl cleanup site-ip")


@event(on="ledger", interrupts={"ledger": 1}, often=0)
def new_member_cannot_start(pair, host):
    """The group may try the other host once. The retries after 15 and 45 s must leave it alone."""
    pair.lift_bans()
    with new_script(pair, host, "ledger", start="exit 1"):
        sleep(50)


@event(on="ledger", interrupts={"ledger": 1}, often=0)
def new_member_cannot_stop(pair, host):
    """It fails to start, and its stop exits with 1 because there is nothing to end."""
    pair.lift_bans()
    with new_script(pair, host, "ledger", start="exit 1", stop="rm /run/report"):
        sleep(30)


@event(on="shop", often=0)
def slow_stop_when_disabled(pair, host):
    with new_script(pair, host, "shop", stop="sleep 25", vouches=True):
        pair.do(host, "mkctl enable report --wait; mkctl disable report")
        sleep(30)


@event(on="ledger", planned=True, often=0)
def restart_during_slow_start(pair, host):
    """A driver finishes its action before it restarts, and the core must not wait for that."""
    with new_script(pair, host, "ledger", start="touch /run/report.begun; sleep 15"):
        until("the start", lambda: host.succeeds("rm /run/report.begun"))
        systemctl(pair, host, f"restart {OUR_DAEMONS}")
        pair.let_monitors_run()


@event(on="site", interrupts={"site": 1}, planned=True, often=3)
def move(pair, host):
    pair.do(host, f"mkctl move site --to {host.other} --wait")


@event(on="pg", interrupts={"pg": 1}, planned=True)
def switchover(pair, host):
    pair.do(host, f"mkctl move pg {host.other} --wait")


@event(on="ledger", interrupts={"ledger": 1}, planned=True, often=2)
def forgotten_ban(pair, host):
    """The ban stays through the following events, until planned work needs that host."""
    pair.lift_bans()
    pair.do(host, f"mkctl ban ledger {host} --wait")
    pair.pinned.add("ledger")


@event(on="shop", interrupts={"shop": 1}, often=0)
def second_ban(pair, host):
    pair.do(host, f"mkctl ban shop {host} --wait")
    pair.serves(30)
    pair.attempt(host, f"mkctl ban shop {host.other}")
    sleep(5)
    pair.do(host, "mkctl unban shop")


@event(on="site", interrupts={"site": 1}, planned=True, often=2)
def maintenance(pair, host):
    pair.do(host, "mkctl maintenance on site-web; systemctl stop apache2")
    pair.let_monitors_run()
    pair.do(host, "systemctl start apache2; mkctl maintenance off site-web")


@event(interrupts=A_FAILOVER, planned=True)
def standby(pair, host):
    pair.lift_bans()
    pair.do(host, f"mkctl standby {host} --wait")
    sleep(30)
    pair.do(host, f"mkctl unstandby {host}")


@event(interrupts=A_FAILOVER, planned=True, reboots=True, often=0)
def patch(pair, host):
    pair.lift_bans()
    with host.ending_its_boot():
        pair.do(host.other, f"mkctl node patch --node {host} --allow-warnings --yes -- dpkg --install /srv/libssl.deb")
