"""What happens to a host that has data."""
import json
import re
from contextlib import contextmanager
from datetime import datetime
from math import inf
from time import sleep

import host_events
import status
from event import event
from services.lab import Failure
from storage.advice import read_advice_for
from storage.costs import A_MOVE, EVERY_CLIENT, SERVICES
from storage.installation import GROUPS
from storage.resync import count_current, resyncing
from waiting import until

# Bringing about the resync pauses every client once.
TWO_PAUSES = dict.fromkeys(SERVICES, 2)
UPDATE = "NEEDRESTART_MODE=a apt-get install -qq -o Dpkg::Use-Pty=0 --reinstall"
FENCE_AGENT = "/usr/sbin/fence_ipmilan"


def events_since_fencing(survivor):
    """Returns the time and the message of the last proof that a host is off, and of the events after it."""
    events = [json.loads(line) for line in survivor.run("mkctl events --limit 100 -o json").splitlines()]
    proof = max((one["time"] for one in events if one["code"] == "FencingSucceeded"), key=datetime.fromisoformat)
    timed = sorted((datetime.fromisoformat(one["time"]).timestamp(), one["message"]) for one in events)
    return [one for one in timed if one[0] >= datetime.fromisoformat(proof).timestamp()]


@event(on="ledger", interrupts=EVERY_CLIENT, power=True, seconds=30)
def power_cut(pair, host):
    with host.other.logging() as log:
        host.power("off")
        pair.serves(60)
    (off, _), *later = events_since_fencing(host.other)
    promotion = next((time for time, message in later if message.startswith("promote ")), inf)
    if promotion > off + 1:
        raise Failure(f"the promotion began {promotion - off:.1f} s after the BMC's answer, allowed 1 s")
    before_start = "".join(log).partition("Started ledger.service")[0]
    if re.search(r"systemd\[1\]: Reloading", before_start):
        raise Failure("the service's start waited for a reload of systemd")
    until(f"the core on {host}", lambda: host.succeeds("mkctl status | grep '2 of 2 nodes online'"), pause=2)
    read_advice_for(12, pair, pause=1)


@event(on="ledger", idle=True, interrupts=EVERY_CLIENT, power=True, seconds=15)
def idle_power_cut(pair, host):
    host.power("off")
    until("its return", lambda: host.is_on and pair.serves(30))
    (off, _), *_ = events_since_fencing(host.other)
    resumed = max((outage.end for client in pair.clients for outage in client.outages()), default=off)
    if resumed > off + 3:
        raise Failure(f"writes resumed {resumed - off:.1f} s after the BMC's answer, allowed 3 s")


@event(on="ledger", interrupts=TWO_PAUSES, reboots=True)
def source_reboots_in_resync(pair, host):
    with resyncing(pair, host):
        host_events.reboot(pair, host)


@event(on="ledger", idle=True, interrupts=EVERY_CLIENT, reboots=True)
def target_reboots_in_resync(pair, host):
    with resyncing(pair, host.other):
        host_events.reboot(pair, host)


@event(on="ledger", idle=True, interrupts=TWO_PAUSES, power=True, seconds=22)
def target_cut_in_resync(pair, host):
    with resyncing(pair, host.other):
        idle_power_cut(pair, host)


@event(on="ledger", interrupts=TWO_PAUSES, power=True, seconds=150)
def source_cut_in_resync(pair, host):
    """The ledger has to wait for the only complete copy."""
    def serves():
        pair.end_quarantine(host.other)
        return pair.serves(2)

    with resyncing(pair, host):
        host.power("off")
        until("the ledger", serves)


@event(on="ledger", interrupts=TWO_PAUSES, power=True, blackout=True, seconds=240)
def blackout_while_apart(pair, host):
    """The outdated host returns first, and must not serve its old copy."""
    with host.apart():
        until("the loss of the link", lambda: count_current(host) == 0 and pair.serves(2))
        for one in pair.hosts:
            one.power("off")
    host.other.power("on")
    try:
        until(f"the core on {host.other}", lambda: host.other.succeeds("systemctl is-active microkerneld"))
        sleep(20)
        if "ledger" in host.other.look()["serves"]:
            raise Failure("an outdated copy was promoted")
    finally:
        host.power("on")


@event(on="ledger", idle=True, interrupts=TWO_PAUSES, power=True, seconds=60)
def slow_fencing_once(pair, host):
    """It must not lengthen the later failovers unnoticed."""
    host.other.run(f"mv {FENCE_AGENT} {FENCE_AGENT}.real")
    host.other.write(FENCE_AGENT, f"""#!/bin/sh
        asked=$(cat)
        case $asked in *action=off*) sleep 38 ;; esac
        echo "$asked" | {FENCE_AGENT}.real "$@"\n""", 755)
    try:
        with host.ending_its_boot():
            pair.do(host.other, f"mkctl fence {host} --yes")
    finally:
        host.other.run(f"mv {FENCE_AGENT}.real {FENCE_AGENT}; sync")
    pair.recover()
    if not re.search("once took|slowest", host.other.run("mkctl drill || :; mkctl status || :")):
        raise Failure("neither the drill nor the status says that one slow fencing has lengthened the waits")


@event(planned=True, side=True)
def lvm_update(pair, host):
    pair.do(host, f"{UPDATE} /srv/updates/lvm2_*.deb")
    pair.let_monitors_run()


@event(planned=True, side=True)
def drbd_tools_update(pair, host):
    pair.do(host, f"{UPDATE} /srv/updates/drbd-utils_*.deb")
    pair.let_monitors_run()


@event(on="share", planned=True)
def nfs_update(pair, host):
    pair.do(host, f"{UPDATE} /srv/updates/nfs-kernel-server_*.deb")
    pair.let_monitors_run()


@event(interrupts=A_MOVE, planned=True, reboots=True)
def kernel_update(pair, host):
    """The kernel itself is outside the host, so the update replaces its modules."""
    update = "sh -ec 'cd /usr/lib; cp -a modules new; mv modules old; mv new modules; rm -r old'"
    with host.ending_its_boot():
        pair.do(host.other, f"mkctl node patch --node {host} --allow-warnings --yes -- {update}")


@contextmanager
def overloaded(pair, host):
    """Each of 20 services wants all of the host's processor, so that no shell agent ends within its timeout."""
    pair.do(host, """mkdir /sys/fs/cgroup/system.slice/load{1..20}
        for group in /sys/fs/cgroup/system.slice/load*; do
            (echo 0 >$group/cgroup.procs; sleep 3; exec sha256sum /dev/zero) &>/dev/null </dev/null &
        done""")
    sleep(4)
    try:
        yield
    finally:
        pair.attempt(host, "pkill sha256sum; sleep 2; rmdir /sys/fs/cgroup/system.slice/load*")


@event(on="ledger", planned=True)
def heavy_load(pair, host):
    with overloaded(pair, host):
        sleep(70)


@event(on="share", interrupts={"share": 1}, planned=True, seconds=240)
def move_under_load(pair, host):
    with overloaded(pair, host):
        pair.do(host.other, f"mkctl move {GROUPS['share']} {host.other} --wait --timeout 6m")


@event(interrupts=EVERY_CLIENT, planned=True, seconds=120, unnoticed=120)
def cluster_stop(pair, host):
    pair.do(host, "mkctl cluster stop --wait")
    advice = " ".join(problem.get("remedy", "") for problem in status.read(host).get("problems", []))
    pair.do(host, "mkctl cluster start --wait")
    if "mkctl cluster start" not in advice:
        raise Failure(f"after 'cluster stop' the status advises: {advice}")
