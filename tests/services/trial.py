"""Takes a database through planned work and faults under a writing client."""
import os
import signal
import subprocess
import time
from contextlib import contextmanager

from databases import PASSWORD, PRIMARY, REPLICA
from lab import FOLDER, HERE, Failure, Host, until


def expect(holds, complaint):
    if not holds:
        raise Failure(complaint)


class Trial:
    steps = ["switchover", "kill_replica", "kill_primary", "cut_replica", "cut_primary", "reboot_primary",
             "stop_and_start"]
    planned = ["switchover", "reboot_primary", "stop_and_start"]

    def __init__(self, database):
        self.database = database
        self.cluster = database.cluster
        self.hosts = self.cluster.hosts
        self.boot_ends = {host: host.boot_ends for host in self.hosts}
        self.lost = set()
        self.log = FOLDER / f"acknowledged-{database.name}"
        self.client = [*Host("client").enter(), "/usr/bin/python3", HERE / "client.py",
                       database.protocol, database.address, PASSWORD]

    @contextmanager
    def writing(self):
        with self.log.open("w") as log:
            writer = subprocess.Popen(
                [*self.client, "write", str(time.time_ns() // 10**6)], stdout=log, process_group=0)
        try:
            yield
        finally:
            os.killpg(writer.pid, signal.SIGKILL)

    def play(self, steps):
        with self.writing():
            self.settle()
            for step in steps:
                self.take(step)
            # The kills have left failures on record.
            self.cluster.run("mkctl cleanup")
            until("a healthy status", self.check_healthy, pause=3)
            print(f"{self.database.name}: {len(self.lost)} of {len(self.acknowledged())} acknowledged writes lost")

    def take(self, step):
        before = len(self.acknowledged()) - 1
        failures = self.failures()
        primary = self.database.serving()
        getattr(self, step)(primary, next(host for host in self.hosts if host != primary))
        self.settle()
        lost = self.missing() - self.lost
        self.lost |= lost
        print(f"{self.database.name} {step}: {primary} -> {self.database.serving()}, "
              f"longest pause {self.longest_pause(before):.1f} s, "
              f"{len(lost)} of {len(self.acknowledged()) - before - 1} writes lost", flush=True)
        expect(not (lost and self.database.is_synchronous), f"acknowledged writes are lost: {sorted(lost)}")
        failed = self.failures() - failures
        expect(step not in self.planned or not failed, f"planned work failed: {failed}")

    def missing(self):
        return self.acknowledged().keys() - subprocess.check_output([*self.client, "read"], text=True).split()

    def longest_pause(self, first):
        times = list(self.acknowledged().values())[first:]
        return max(later - earlier for earlier, later in zip(times, times[1:]))

    def await_writes(self):
        count = len(self.acknowledged())
        until("two more writes", lambda: len(self.acknowledged()) > count + 1)

    def acknowledged(self):
        return {number: float(at) for number, at in map(str.split, self.log.read_text().split("\n")[:-1])}

    def failures(self):
        return {line for line in self.cluster.run("mkctl events").splitlines() if " failed" in line}

    def settle(self):
        """Waits until the client's writes reach every host that is on, and the status says what the hosts show."""
        self.await_writes()
        until("the database to be whole", self.check_whole, pause=3)
        ends = {host: host.boot_ends for host in self.hosts}
        expect(ends == self.boot_ends, f"a host was fenced: {ends}")

    def check_whole(self):
        database = self.database
        number, at = self.acknowledged().popitem()
        expect(time.time() - at < 1, "the client cannot write")
        roles = {host.name: database.role(host) for host in self.hosts if host.is_on}
        primaries = min(database.primary_count, len(roles))
        expect(sorted(roles.values()) == [PRIMARY] * primaries + [REPLICA] * (len(roles) - primaries), roles)
        expect(all(database.has(host, number) for host in self.hosts if host.is_on), "a replica is behind")
        status = self.cluster.status()
        resources = {resource["name"]: resource for resource in status.get("resources", [])}
        expect(resources and self.cluster.shows_idle(status), "the cluster is busy")
        instances = resources[database.promotable].get("instances", [])
        shown = {one["node"]: PRIMARY if one.get("promoted") else REPLICA for one in instances}
        expect(shown == roles, f"the status has {shown}, and the hosts {roles}")
        holders = [host.name for host in database.holders()]
        expect(resources[f"{database.name}-ip"].get("nodes") == holders
               and [roles[name] for name in holders] == [PRIMARY],
               f"the address is on {holders}")
        expect(database.is_ready(instances), f"no replica may take over: {instances}")
        verdict = resources[database.promotable]["verdict"]
        # A host that was fenced three times in an hour is in standby, and so not missed.
        missed = [node for node in status["nodes"] if node["name"] not in roles and not node.get("standby")]
        expected = "DEGRADED" if missed else "AVAILABLE"
        expect(verdict["availability"] == f"AVAILABILITY_{expected}", f"the verdict is {verdict}")
        return True

    def check_healthy(self):
        status = self.cluster.status()
        expect(status.get("health", {}).get("allWell"), f"the status has {status.get('problems')}")
        return True

    def switchover(self, primary, replica):
        self.database.switch_over(replica)
        until("the address to move", lambda: self.database.serving() not in (primary, None))

    def kill_replica(self, _, replica):
        self.kill(replica)

    def kill_primary(self, primary, _):
        self.kill(primary)

    def cut_replica(self, _, replica):
        self.cut(replica)
        replica.boot()

    def cut_primary(self, primary, _):
        self.cut(primary)
        self.database.return_as_former_primary(primary)

    def reboot_primary(self, primary, _):
        self.boot_ends[primary].append("reboot")
        primary.run("systemctl reboot >/dev/null 2>&1 &")
        until("the reboot", lambda: len(primary.boot_ends) == len(self.boot_ends[primary]))
        primary.boot()

    def stop_and_start(self, *_):
        self.cluster.run("mkctl cluster stop --wait")
        expect(not any(host.succeeds(f"pgrep -x '{self.database.processes}'") for host in self.hosts), "it still runs")
        self.cluster.run("mkctl cluster start")

    def kill(self, host):
        """The host has process ids of its own, so this finds only its database."""
        host.run(f"found=$(pgrep -x '{self.database.processes}'); kill -KILL $found || :")

    def cut(self, host):
        self.boot_ends[host].append("power cut")
        host.power("off")
        self.settle()
