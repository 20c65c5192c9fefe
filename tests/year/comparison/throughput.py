"""Times writes to a volume and to a DRBD device with default settings, in turns, on the same two hosts."""
import re
from statistics import median

from comparison import plain_drbd
from comparison.report import Speed
from hardware import Host
from waiting import until

ROUNDS = 9
VOLUME = "/dev/microkernel/raw"
# The options of dd, and how many units it then writes.
LOADS = {
    "synced writes of 4 KiB, per second": ("bs=4k count=2000 oflag=direct,dsync", 2000),
    "sequential writes, in MiB per second": ("bs=1M count=280 oflag=direct conv=fsync", 280),
}


def seconds_of(host: Host, device: str, options: str) -> float:
    said = host.run(f"dd if=/dev/zero of={device} {options} conv=nocreat 2>&1")
    return float(re.findall(r"copied, (\S+) s", said)[0])


def compare(hosts: list[Host]) -> list[Speed]:
    hosts[0].run(f"mkctl create volume raw fast:{plain_drbd.MEGABYTES}M; mkctl enable raw --wait")
    primary, = until("a primary", lambda: [host for host in hosts if "Primary/" in host.run("drbdadm role raw")])
    for host in hosts:
        host.run("echo ubdc >/etc/lab-disk; lab-disk insert")
    plain_drbd.create(primary, primary.other, "/dev/mapper/pool-ubdc")
    speeds = []
    for load, (options, units) in LOADS.items():
        rounds = [[units / seconds_of(primary, device, options) for device in (VOLUME, plain_drbd.DEVICE)]
                  for _ in range(ROUNDS)]
        speeds.append(Speed(load, *map(median, zip(*rounds, strict=True))))
    return speeds
