"""Installs the pair as docs/operator-guide/volumes-and-guests.md says, and a third host that uses its exports."""
from pathlib import Path

from hardware import ADMIN, SUBNETS
from installation import add_pager, configure_networks, form
from services.lab import each
from waiting import until

FILES = Path(__file__).parent / "files"
PACKAGES = "lvm2 drbd-utils nfs-kernel-server open-iscsi needrestart logrotate procps psmisc gawk".split()
LEDGER, SHARE, LUN, CLIENT = "10.1.4.152", "10.1.4.150", "10.1.4.151", "10.1.4.3"
# Where each service takes numbers. The third host passes them on by NFS and by iSCSI.
WRITERS = {"ledger": (LEDGER, 7000), "share": (CLIENT, 7001), "lun": (CLIENT, 7002)}
VOLUMES = {"ledger": "data", "share": "share", "lun": "lun"}
# What an administrator moves.
GROUPS = {"ledger": "books", "share": "share-ip", "lun": "lun-ip"}
INITIATOR = "iqn.2026-01.org.example:client"
TARGET = "iqn.2026-01.invalid.microkernel:lun"


def copy_programs(host, *names):
    for name in names:
        host.write(f"/usr/local/bin/{name}", (FILES / name).read_text(), 755)


def prepare(host):
    configure_networks(host)
    copy_programs(host, "ledger", "watch-host", "prepare-host")
    host.run("prepare-host")


def install_packages(host):
    host.run("apt-get update; apt-get install --yes --no-install-recommends "
             "microkernel microkernel-driver-drbd microkernel-driver-iscsi")
    host.run("systemctl mask --now nfs-server nfsdcld; rpc.nfsd 0; sync")


def try_fence_device(host):
    with host.ending_its_boot():
        host.other.run(f"mkctl fence {host} --yes")
    until("its return", lambda: host.succeeds("mkctl status | grep 'all is well'"), pause=3)


def declare_ledger(first, second):
    pool = " ".join(f"{host}=/dev/mapper/pool-ubdb --address {host}={SUBNETS[ADMIN]}.{host.number}"
                    for host in (first, second))
    for command in (
        f"create pool fast {pool}",
        "create volume data fast:300M --directory /srv/data",
        "create group books data-files",
        "create resource ledger-app systemd:ledger --group books",
        f"create resource ledger-ip ocf:heartbeat:IPaddr2 ip={LEDGER} cidr_netmask=24 --group books --wait",
        "enable books --wait",
    ):
        first.run(f"mkctl {command}")


def declare_exports(first):
    for command in (
        f"create volume share fast:100M --directory /srv/share --nfs 10.1.4.0/24 --address {SHARE}/24",
        "set share-nfs options=rw,no_root_squash --force",
        f"create volume lun fast:100M --iscsi {INITIATOR} --address {LUN}/24",
        "enable share-ip lun-ip --wait",
    ):
        first.run(f"mkctl {command}")


def use_exports(client):
    copy_programs(client, "ledger")
    client.run(f"""mount -t nfs4 {SHARE}:/ /mnt
        systemd-run ledger /mnt/numbers {WRITERS["share"][1]}
        echo InitiatorName={INITIATOR} >/etc/iscsi/initiatorname.iscsi
        sed -i '/^node.session.timeo.replacement_timeout/s/=.*/= 600/' /etc/iscsi/iscsid.conf
        modprobe --all iscsi_tcp sd_mod; systemctl restart iscsid
        iscsiadm -m node -T {TARGET} -p {LUN} -o new; iscsiadm -m node --login
        udevadm wait --timeout=60 /dev/sda
        systemd-run ledger /dev/sda {WRITERS["lun"][1]}""")


def install(site):
    each(site.hosts, prepare)
    each(site.hosts, install_packages)
    form(*site.hosts)
    add_pager(site.hosts[0])
    for host in site.hosts:
        try_fence_device(host)
    declare_ledger(*site.hosts)
    declare_exports(site.hosts[0])
    use_exports(site.servers[2])
