"""Pacemaker with ocf:linbit:drbd and LINBIT's fence handlers, as the DRBD user's guide sets them up."""
from pathlib import Path
from xml.etree import ElementTree

from comparison import plain_drbd
from comparison.system import System
from hardware import Host
from waiting import until

FILES = Path(__file__).parent / "files"
FENCING = """disk { fencing resource-and-stonith; }
    handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh"; }"""
# Debian 13's handler expects words in two attributes where Pacemaker 3 writes times, and would wait 90 s each time.
REPAIR_HANDLER = r"""sed -i \
    -e 's/in_ccm=$x ;;/case $x in 0) x=false ;; [1-9]*) x=true ;; esac; &/' \
    -e 's/crmd=$x ;;/case $x in 0) x=offline ;; [1-9]*) x=online ;; esac; &/' /usr/lib/drbd/crm-fence-peer.sh"""
# Well below those 90 s.
HANDLER_SECONDS = 45


def has_fence_constraint(host: Host) -> bool:
    return "drbd-fence-by-handler" in host.run("cibadmin --query --scope constraints")


class Pacemaker(System):
    name = "Pacemaker"

    def install(self, first: Host, second: Host) -> None:
        plain_drbd.create(first, second, "/dev/mapper/pool-ubdb", FENCING)
        first.run(f"mkfs.ext4 -q {plain_drbd.DEVICE}; drbdadm secondary plain")
        key = first.run("head -c 256 /dev/urandom | base64")
        for host in first, second:
            host.write("/etc/corosync/authkey", key, 400)
            host.write("/etc/corosync/corosync.conf", (FILES / "corosync.conf").read_text())
            host.run(f"{REPAIR_HANDLER}; mkdir /srv/data; systemctl enable --now corosync pacemaker; sync")
        until("both nodes", lambda: self.is_at_rest(first), pause=3)
        first.run("cibadmin --modify --allow-create --scope configuration --xml-pipe",
                  (FILES / "cluster.xml").read_text())
        # In this order the service ends up on the host that the delay protects.
        for host in first, second:
            self.settle(host.other)
            with host.ending_its_boot():
                host.other.run(f"stonith_admin --reboot {host}")
        self.settle(first)
        self.try_handlers(first)

    def is_at_rest(self, host: Host) -> bool:
        shown = ElementTree.fromstring(host.run("crm_mon --output-as=xml", seconds=30))
        online = shown.findall("nodes/node[@online='true'][@unclean='false'][@pending='false'][@standby='false']")
        leader = shown.find("summary/current_dc[@with_quorum='true']")
        return (len(online) == 2 and leader is not None and not has_fence_constraint(host)
                and "S_IDLE" in host.run(f"crmadmin --quiet --status {leader.get('name')} 2>&1", seconds=30))

    def drain(self, host: Host) -> None:
        host.run(f"crm_standby --node {host} --update on")

    def undrain(self, host: Host) -> None:
        host.run(f"crm_standby --node {host} --delete")

    def forget_failures(self, host: Host) -> None:
        host.run("crm_resource --cleanup")

    def settle(self, host: Host) -> None:
        until("Pacemaker's rest", lambda: host.look()["devices"] == [["Connected", "UpToDate/UpToDate"]]
              and self.is_at_rest(host), seconds=300, pause=3)

    def try_handlers(self, primary: Host) -> None:
        with primary.apart():
            until("the handler's constraint", lambda: has_fence_constraint(primary), HANDLER_SECONDS, pause=2)
            primary.run("touch /srv/data/alone; sync /srv/data", seconds=HANDLER_SECONDS)
        self.settle(primary)
