"""A DRBD device that is set up by hand, on a logical volume."""
from hardware import ADMIN, SUBNETS, Host
from waiting import until

DEVICE = "/dev/drbd1"
MEGABYTES = 300


def create(first: Host, second: Host, disk: str, settings: str = "") -> None:
    """Leaves it promoted on the first host. All that `settings` does not name has DRBD's defaults."""
    addresses = " ".join(f"on {host} {{ address {SUBNETS[ADMIN]}.{host.number}:7789; }}" for host in (first, second))
    for host in first, second:
        host.write("/etc/drbd.d/plain.res", f"""resource plain {{
            device {DEVICE}; disk /dev/by_hand/plain; meta-disk internal; {settings} {addresses} }}\n""")
        host.run(f"""sed -i 's/usage-count yes/usage-count no/' /etc/drbd.d/global_common.conf
            vgcreate by_hand {disk}; lvcreate --name plain --size {MEGABYTES}M by_hand
            modprobe drbd; drbdadm create-md plain; drbdadm up plain; sync""")
    until("the connection", lambda: first.run("drbdadm cstate plain") == "Connected")
    first.run("drbdadm --clear-bitmap new-current-uuid plain/0; drbdadm primary plain")
