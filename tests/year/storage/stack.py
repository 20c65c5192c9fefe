"""A pool with a volume under a service, an NFS export and an iSCSI export, on hosts with kernels of their own."""
from dataclasses import replace

from applications import Applications
from draw import Day
from event import declared_in
from hardware import Site
from stack import Stack
from storage import copies, costs, disk_events, host_events, installation, link_events
from storage.clients import NumberWriter
from storage.hosts import UserModeHost
from storage.resync import count_current

# The events of the other year that need none of its services, and whom they may interrupt here.
SHARED = {
    **dict.fromkeys(["core_crash", "our_daemons_restart", "security_update", "networkd_restart", "dbus_restart",
                     "log_rotation", "bmc_outage"], {}),
    **dict.fromkeys(["reboot", "standby"], costs.A_MOVE),
    **dict.fromkeys(["host_hang", "kernel_panic", "power_cut_with_bmc", "service_switch", "both_switches"],
                    costs.EVERY_CLIENT),
}
# The third host's TCP doubles its wait after each attempt, so it can stay away as long again after a switch is back.
BACKS_OFF_SECONDS = {"service_switch": 2 * 15, "both_switches": 2 * 27}


def shared_events():
    for name, interrupts in SHARED.items():
        event = Applications.events[name]
        yield name, replace(event, on=event.on and "ledger", interrupts=interrupts,
                            unnoticed=BACKS_OFF_SECONDS.get(name, event.unnoticed))


class Storage(Stack):
    services = costs.SERVICES
    events = dict(shared_events()) | declared_in(disk_events, host_events, link_events)
    spread, gather = events.pop("spread"), events.pop("gather")
    events_in_a_year = len(events)

    def create_site(self, folder):
        return Site(folder, UserModeHost, 3, ["--user-mode", *(f"--package={one}" for one in installation.PACKAGES)])

    def create_clients(self, note):
        return [NumberWriter(service, address, note) for service, address in installation.WRITERS.items()]

    def install(self, site):
        installation.install(site)

    def services_on(self, host):
        return set(host.look()["serves"])

    def find_unrest(self, hosts):
        for host in hosts:
            if count_current(host) != len(installation.VOLUMES):
                yield f"not every volume on {host} has two current copies"

    def find_damage(self, hosts):
        return copies.find_differences(hosts, installation.VOLUMES.values())

    def interlude(self, hosts, day):
        """Both hosts have a primary, unless the day needs an idle host."""
        has_idle_host = not all(map(self.services_on, hosts))
        if has_idle_host == day.events[0].idle:
            return None
        return Day((self.spread if has_idle_host else self.gather,), host=0, delay=0)
