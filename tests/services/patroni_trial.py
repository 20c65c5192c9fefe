"""The further steps for Patroni, whose state is in the cluster's store."""
import json
import re
import time

from databases import PRIMARY
from lab import each, until
from trial import Trial, expect

REPORT_SECONDS_MAX = 60
NETWORKS = ["10.20.1", "10.20.2", "10.1.4"]
EVERYTHING = [f"{network}.{half}/25" for network in NETWORKS for half in (0, 128)]
# Takes PostgreSQL's port as soon as it is free.
SQUATTER = """
import contextlib, signal, socket, time
while True:
    with contextlib.suppress(OSError), socket.create_server(("", 5432), family=socket.AF_INET6, dualstack_ipv6=True):
        signal.pause()
    time.sleep(0.02)
"""


class PatroniTrial(Trial):
    steps = [*Trial.steps, "drain", "patronictl", "restart_core", "change_password", "break_replication", "patch",
             "mistype_settings", "hang_primary", "cut_replication", "split", "isolate_primary", "isolate_replica",
             "restore", "delay_new_copy"]
    planned = [*Trial.planned, "drain", "patronictl", "restart_core", "change_password", "patch"]
    drain_order = ["demote patroni", "start patroni-ip", "stop patroni-patroni", "stop patroni"]

    def cut_primary(self, primary, replica):
        def ended_leases():
            return replica.run("journalctl -u microkernel-etcd-gateway").count(f"{primary} is verified off")

        before = ended_leases()
        super().cut_primary(primary, replica)
        expect(ended_leases() == before + 1, "the lease of the lost host was left to expire")

    def drain(self, primary, replica):
        self.cluster.run(f"mkctl standby {primary} --wait")
        expect(self.database.holders() == [replica], "the command has ended before the address had moved")
        ends = re.findall(r"(?:(?:demote|stop) patroni(?:-patroni)?|start patroni-ip)(?= succeeded)", self.cluster.run("mkctl events"))
        expect(ends[-len(self.drain_order):] == self.drain_order, f"the drain went {ends}")
        self.cluster.run(f"mkctl unstandby {primary}")

    def delay_new_copy(self, _, replica):
        """Its first starts fail, because its port is taken. It must not fork from the primary meanwhile."""
        def logged(words):
            return replica.run("journalctl --boot -u '*patroni*'").count(words)

        before = logged("could not create any TCP/IP sockets")
        replica.run("systemd-run --unit squatter python3 -c \"$(cat)\"", SQUATTER)
        replica.run(f"{self.database.patronictl} reinit --force $(sed -n 's/^scope: //p' {self.database.config}) "
                    f"{replica}")
        until("two failed starts", lambda: logged("could not create any TCP/IP sockets") >= before + 2)
        replica.run("systemctl stop squatter")
        self.settle()
        self.switchover(self.database.serving(), replica)

    def patronictl(self, _, replica):
        before = self.timeline()
        self.database.switch_over_itself(replica)
        self.settle()
        expect(self.timeline() == before + 1, "the cluster has undone the switchover")

    def restart_core(self, primary, _):
        first = self.last_number()
        primary.run("systemctl restart microkerneld")
        self.settle()
        expect(self.interruptions(first) == 0, "the client's writes failed while the core restarted")

    def change_password(self, primary, replica):
        first = self.last_number()
        password = f"store-{first}"
        each(self.hosts, lambda host: host.run(f"cp {self.database.config} /root/old.yml"))
        self.cluster.run(f"mkctl set secret/patroni-passwords spec.values.store={password}")
        for host in self.hosts:
            until("the old password to end", lambda: not host.succeeds("patronictl -c /root/old.yml list"), pause=3)
            host.run(f"{self.database.patronictl} list")
        self.switchover(primary, replica)
        self.settle()
        expect(self.interruptions(first) == 1, "the change has interrupted the client")

    def break_replication(self, primary, replica):
        psql, rules = self.database.psql, f"{self.database.home}/patroni/pg_hba.conf"
        primary.run(f"sed -i '1i host replication all all reject' {rules}")
        primary.run(psql, "select pg_reload_conf(), pg_sleep(1); select pg_terminate_backend(pid) from pg_stat_replication")
        began = time.monotonic()
        until("the problem", self.has_member_problem)
        took = time.monotonic() - began
        print(f"broken replication was reported after {took:.0f} s", flush=True)
        expect(took < REPORT_SECONDS_MAX, "that is too late")
        for command in [f"standby {primary} --wait", f"move {self.database.promotable} {replica}",
                        f"ban patroni-patroni {primary}", "node patch --yes --allow-warnings -- true"]:
            answer = self.cluster.run(f"! mkctl {command} 2>&1")
            expect("does not stream" in answer, f"mkctl {command}: {answer}")
        expect(self.database.holders() == [primary], "the primary has lost its address")
        primary.run(f"sed -i 1d {rules}; {psql} -c 'select pg_reload_conf()'")

    def mistype_settings(self, primary, replica):
        """A rule of pg_hba is indented too little. Patroni must still start."""
        def declare(text):
            primary.run("mkctl apply -f -", json.dumps({**file, "metadata": {"name": name}, "spec": {**spec, "text": text}}))

        name = "patroni-patroni"
        file = json.loads(self.cluster.run(f"mkctl get file {name} -o json"))
        spec = file["spec"]
        declare(spec["text"].replace("    - local replication", "   - local replication"))
        until("the problem", lambda: "is not valid YAML" in self.cluster.run("mkctl status || true"))
        self.cluster.run(f"mkctl standby {replica} --wait && mkctl unstandby {replica}")
        until("the replica", lambda: " synchronous replica" in self.cluster.run("mkctl status || true"), pause=3)
        declare(spec["text"])
        until("the end of the problem", lambda: not self.has_member_problem())

    def patch(self, primary, _):
        first, timeline = self.last_number(), self.timeline()
        for host in self.hosts:
            self.boot_ends[host].append("reboot")
        primary.run("systemd-run --unit patch mkctl node patch --yes -- touch /root/patched")
        for host in self.hosts:
            until(f"{host} to reboot", lambda: host.boot_ends == self.boot_ends[host], pause=3)
        each(self.hosts, lambda host: host.boot())
        until("the job to end", lambda: "SUCCEEDED" in self.cluster.run("mkctl job list -o json"), pause=3)
        each(self.hosts, lambda host: host.run("rm /root/patched"))
        switchovers = self.timeline() - timeline
        print(f"the patch took {switchovers} switchovers", flush=True)
        expect(self.interruptions(first) == switchovers <= 2, f"{self.interruptions(first)} interruptions")

    def hang_primary(self, primary, replica):
        primary.run("pkill -STOP -x patroni")
        until("the address to move", lambda: self.database.holders() == [replica], pause=3)

    def cut_replication(self, primary, replica):
        """The other rings still work, so nobody is fenced."""
        primary.run(f"ip route add blackhole 10.20.1.{replica.number}")
        until("the problem", self.has_member_problem, pause=3)
        self.await_writes()
        primary.run("ip route flush type blackhole")

    def split(self, primary, replica):
        """The client still reaches both hosts, and each host the other's BMC."""
        self.disconnect(primary, [f"{network}.{replica.number}" for network in NETWORKS])

    def isolate_primary(self, primary, _):
        self.disconnect(primary, EVERYTHING)

    def isolate_replica(self, _, replica):
        self.disconnect(replica, EVERYTHING)

    def restore(self, former, primary):
        """Restores a backup whose keys name a former primary, which has missed writes since."""
        unit = self.database.unit
        backup = former.run("rm -f /root/store.mkb; mkctl backup /root/store.mkb >&2; base64 /root/store.mkb")
        primary.run("base64 --decode >/root/store.mkb", backup)
        # In maintenance the promoted role stays on the former primary.
        self.cluster.run("mkctl maintenance on")
        self.database.switch_over_itself(primary)
        until("the new primary", lambda: self.database.role(primary) == PRIMARY)
        former.run(f"systemctl stop {unit}")
        missed = -self.last_number()
        primary.run(f"{self.database.psql} shop", f"insert into numbers values ({missed})")
        self.restore_store()
        until("the former primary's Patroni", lambda: former.succeeds(f"systemctl is-active {unit}"))
        until("the held gateway", lambda: "MK-GATEWAY-HELD" in str(self.cluster.status()))
        resume = f"mkctl gateway resume {self.database.promotable} --leader"
        expect(not former.succeeds(f"{resume} {former}"), "the former primary was accepted as the leader")
        self.cluster.run(f"{resume} {primary}")
        until("the missed write on the former primary", lambda: self.database.has(former, missed))

    def restore_store(self):
        each(self.hosts, lambda host: host.run("mkctl restore /root/store.mkb --hold"))
        until("the cluster to resume", lambda: self.cluster.run("mkctl resume --yes 2>&1"), pause=3)

    def has_member_problem(self):
        return any(problem["code"] == "MK-PATRONI-MEMBER" for problem in self.cluster.status().get("problems", []))

    def disconnect(self, host, targets):
        host.run(";".join(f"ip route add blackhole {target}" for target in targets))
        fenced = until("a fencing", lambda: [one for one in self.hosts if one.boot_ends != self.boot_ends[one]])[0]
        self.boot_ends[fenced].append("power cut")
        if fenced != host:
            host.run("ip route flush type blackhole")
        self.await_writes()
        fenced.boot()
        until("its return", self.cluster.is_idle)
        # The drill puts a host in standby that was fenced three times in an hour.
        self.cluster.run(f"mkctl unstandby {fenced}")

    def timeline(self):
        return int(self.database.serving().run(self.database.psql, "select pg_walfile_name(pg_current_wal_lsn())")[:8], 16)

    def last_number(self):
        return int(self.acknowledged().popitem()[0])

    def interruptions(self, first):
        """Counts the runs of failed writes since that number."""
        numbers = [number for number in map(int, self.acknowledged()) if number >= first]
        return sum(later - earlier > 1 for earlier, later in zip(numbers, numbers[1:]))


class SampleTrial(PatroniTrial):
    steps = ["switchover", "drain", "cut_primary", "delay_new_copy", "restore"]
    drain_order = ["stop patroni", "start patroni-ip"]

    def restore_store(self):
        """Without a hold, the cluster acts at once."""
        each(self.hosts, lambda host: host.run("systemctl stop microkerneld"))
        each(self.hosts, lambda host: host.run("rm -r /var/lib/microkernel/raft; mkctl restore /root/store.mkb"))
        each(self.hosts, lambda host: host.run("systemctl start microkerneld"))
