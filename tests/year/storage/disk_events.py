"""What happens to disks and volumes."""
from contextlib import contextmanager
from time import sleep

import status
from event import event
from services.lab import Failure
from storage.costs import A_MOVE, EVERY_CLIENT, LOST_LINK_SECONDS
from storage.installation import GROUPS
from waiting import until

FILLER = "/srv/data/filler"
SPARE = "/dev/microkernel/spare"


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


@contextmanager
def only_current_copy_lost(pair, desk):
    """Yields the primary of a new volume. It has written alone and then lost its disk, and the link has returned."""
    pair.do(desk, "mkctl create volume spare fast:8M; mkctl enable spare --wait")
    try:
        host = until("a primary", lambda: promoted(pair))[0]
        with host.apart():
            pair.do(host, f"echo alone | dd of={SPARE} bs=4k conv=sync,fsync oflag=direct")
            pair.do(host, "drbdadm detach --force spare")
            until("the demotion", lambda: not promoted(pair), pause=2)
        until("the connection", lambda: host.run("drbdadm cstate spare") == "Connected", pause=2)
        sleep(25)
        if promoted(pair):
            raise Failure("an outdated copy was promoted")
        yield host
    finally:
        pair.do(desk, "mkctl volume destroy spare --yes")


def promoted(pair):
    return [host for host in pair.hosts if host.run("drbdadm role spare").startswith("Primary")]


@event(interrupts=EVERY_CLIENT, seconds=LOST_LINK_SECONDS)
def disk_drops_out_while_apart(pair, desk):
    with only_current_copy_lost(pair, desk) as host:
        pair.do(host, "drbdadm attach spare")
        primary, = until("a primary", lambda: promoted(pair), pause=2)
        if not primary.succeeds(f"dd if={SPARE} bs=4k count=1 iflag=direct | grep -q alone"):
            raise Failure("an acknowledged write is lost")


@event(interrupts=EVERY_CLIENT, seconds=LOST_LINK_SECONDS)
def disk_dies_while_apart(pair, desk):
    """The administrator accepts the older copy."""
    with only_current_copy_lost(pair, desk) as host:
        pair.do(host.other, f"mkctl drbd resolve spare --keep {host.other}")
        until("the promotion", lambda: promoted(pair) == [host.other], pause=2)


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
