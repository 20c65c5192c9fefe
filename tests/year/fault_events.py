"""What breaks. Nobody cleans up the failures that the cluster records."""
from time import sleep

import status
from event import A_FAILOVER, EVERY_SERVICE, event
from hardware import ADMIN, SERVICE
from waiting import until


@event(on="site", interrupts={"site": 1}, often=3)
def web_server_crash(pair, host):
    pair.do(host, "systemctl kill --signal=KILL apache2")


@event(on="shop", interrupts={"shop": 1}, unnoticed=16, often=2)
def container_crash(pair, host):
    pair.do(host, "docker kill shop-app")


@event(on="ledger", interrupts={"ledger": 1}, often=3)
def script_crash(pair, host):
    pair.do(host, "kill -KILL $(cat /run/ledger-*.pid)")


@event(often=2)
def core_crash(pair, host):
    pair.do(host, "systemctl kill --signal=KILL --kill-whom=main microkerneld")
    pair.let_monitors_run()


@event(on="ledger", interrupts={"ledger": 1}, unnoticed=21)
def script_hang(pair, host):
    """The next monitor waits five seconds for an answer."""
    pair.do(host, "kill -STOP $(cat /run/ledger-*.pid)")


@event(on="ledger", interrupts=A_FAILOVER, power=True, unnoticed=21, seconds=120, often=0)
def script_hang_for_good(pair, host):
    """No stop ends it, so this is the one event in which fencing a host that answers gains something."""
    pair.lift_bans()
    pair.do(host, "touch /run/ledger.stuck")
    script_hang(pair, host)


@event(on="site", interrupts=A_FAILOVER, power=True, often=0)
def host_hang(pair, host):
    with host.ending_its_boot():
        host.freeze()


@event(on="site", interrupts=A_FAILOVER, power=True, often=0)
def kernel_panic(pair, host):
    with host.unplugged(SERVICE, ADMIN):
        host_hang(pair, host)


@event(on="pg", interrupts=A_FAILOVER, power=True, one_page=True)
def power_cut(pair, host):
    """The BMC keeps its power, so the cluster can switch the host on again."""
    host.power("off")


@event(on="site", interrupts=A_FAILOVER, power=True, person=True, often=0)
def power_cut_with_bmc(pair, host):
    """This pair has no arbiter. ManualTests pulls the plug of one that has."""
    try:
        with host.without_bmc():
            host.power("off")
            if not pair.serves(30):
                pair.call_person("the services stay down", lambda: pair.serves(2))
    finally:
        host.power("on")


@event(on="site", interrupts=A_FAILOVER, seconds=15, often=0)
def service_cable(pair, host):
    """An address only goes to a steady link, and an earlier day may have ended with a link's return."""
    until("steady links", lambda: not status.has_unsteady_link(status.read(host)))
    with host.unplugged(SERVICE):
        sleep(20)


@event(interrupts={"pg": 1})
def admin_cable(pair, host):
    """The database may replicate over it."""
    with host.unplugged(ADMIN):
        sleep(15)


@event(interrupts=EVERY_SERVICE, often=0)
def service_switch(pair, host):
    with host.unplugged(SERVICE), host.other.unplugged(SERVICE):
        sleep(15)


@event(interrupts=EVERY_SERVICE, often=0)
def both_switches(pair, host):
    """They restart together, and the ports of one host return 12 s after the others."""
    with host.unplugged(SERVICE, ADMIN):
        with host.other.unplugged(SERVICE, ADMIN):
            sleep(15)
        sleep(12)


@event(often=0)
def bmc_outage(pair, host):
    with host.without_bmc():
        pair.attempt(host, "mkctl drill")
    pair.attempt(host, "mkctl drill")
