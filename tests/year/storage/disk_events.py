"""What happens to disks and volumes."""
from time import sleep

import status
from event import event
from services.lab import Failure
from storage.costs import A_MOVE, EVERY_CLIENT
from storage.installation import GROUPS
from waiting import until

FILLER = "/srv/data/filler"


def await_problem(host, code):
    until(f"{code} in the status", lambda: code in (one["code"] for one in status.read(host).get("problems", [])),
          seconds=90, pause=3)


def replace_disk(pair, host):
    new = "ubdc" if host.run("cat /etc/lab-disk") == "ubdb" else "ubdb"
    pair.do(host, f"""dmsetup remove --force pool-{new} 2>/dev/null || :
        dd if=/dev/zero of=/dev/{new} bs=1M count=8 oflag=direct; echo {new} >/etc/lab-disk; sync; lab-disk insert""")
    pair.do(host, f"mkctl pool replace fast {host}=/dev/mapper/pool-{new}")


@event(on="ledger", interrupts=A_MOVE)
def disk_fails(pair, host):
    """Its services move to the host that still has a copy, and it gets a new disk."""
    pair.do(host, "lab-disk error")
    try:
        await_problem(host, "MK-DRBD-DISKLESS")
    finally:
        replace_disk(pair, host)


@event(on="ledger", idle=True)
def idle_disk_fails(pair, host):
    disk_fails(pair, host)


@event(on="ledger", interrupts=EVERY_CLIENT, seconds=70, unnoticed=26)
def disk_hangs(pair, host):
    """For a minute it neither answers nor fails, as while its controller resets."""
    pair.do(host, "dmsetup suspend --nolockfs pool-$(cat /etc/lab-disk)")
    try:
        sleep(60)
    finally:
        pair.attempt(host, "dmsetup resume pool-$(cat /etc/lab-disk)")


@event(on="ledger", idle=True, interrupts=EVERY_CLIENT, seconds=70, unnoticed=26)
def idle_disk_hangs(pair, host):
    disk_hangs(pair, host)


@event(side=True)
def disk_is_slow(pair, host):
    """Each request takes 150 ms."""
    pair.do(host, "lab-disk delay 150")
    try:
        sleep(40)
    finally:
        pair.do(host, "lab-disk linear")


@event(on="ledger", interrupts={"ledger": 1}, unnoticed=16)
def volume_fills(pair, host):
    pair.do(host, f"fallocate --length 10G {FILLER} || :; cat /dev/zero >>{FILLER} || :")
    try:
        await_problem(host, "MK-VOLUME-FULL")
        sleep(10)
    finally:
        pair.do(pair.host_of("ledger"), f"rm {FILLER}")


@event(planned=True)
def volumes_grow(pair, host):
    for volume in "data", "share", "lun":
        megabytes = int(host.run(f"blockdev --getsize64 /dev/mk_fast/{volume}")) >> 20
        pair.do(host, f"mkctl volume grow {volume} {megabytes + 40}M")


@event(on="ledger", interrupts={"ledger": 1}, planned=True, seconds=25)
def shell_on_volume(pair, host):
    """A login shell ignores SIGTERM."""
    pair.do(host, "systemd-run --collect --working-directory=/srv/data python3 -c '"
                  'import os, pty; pty.fork()[0] or os.execlp("bash", "bash", "-i"); os.wait()\'; sleep 3')
    pair.do(host, f"mkctl move books {host.other} --wait")
    if "bash" not in host.run("mkctl events --about resource/data-files --limit 20 -o wide"):
        raise Failure("no event names the process that held the mount")


@event(on="ledger", interrupts={"ledger": 1})
def ledger_crash(pair, host):
    pair.do(host, "systemctl kill --signal=KILL ledger")


@event(on="ledger", idle=True, interrupts={"share": 1}, planned=True)
def spread(pair, host):
    """Gives both hosts a primary."""
    pair.do(host, f"mkctl move {GROUPS['share']} {host} --wait")


@event(on="ledger", idle=True, interrupts=A_MOVE, planned=True)
def gather(pair, host):
    """Leaves a host idle."""
    for service in host.look()["serves"]:
        pair.do(host, f"mkctl move {GROUPS[service]} {host.other} --wait")
