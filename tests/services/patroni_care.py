"""The steps for what happens to a database under Patroni after its first day."""
import json
import re
import subprocess
import time
from contextlib import contextmanager

from databases import PASSWORD, PRIMARY
from lab import FOLDER, ROOT, each, until
from patroni_trial import PatroniTrial
from trial import expect

PAGE = ROOT / "docs/operator-guide/postgresql.md"
STARTED = "select pg_postmaster_start_time()"


def blocks(heading):
    """The shell blocks of a section of the manual, for the names of this lab."""
    section = PAGE.read_text().split(f"\n## {heading}\n")[1].split("\n## ")[0]
    section = re.sub(r"\bpg\b", "patroni", section).replace("/srv/backup", "/srv/shared/backup")
    return re.findall(r"```sh\n(.*?)```", section, re.DOTALL)


class CareTrial(PatroniTrial):
    steps = [*PatroniTrial.steps, "check_tls", "hang_alone", "hang_patroni_alone", "mistype_rule", "raise_setting",
             "lower_setting", "restart_paused", "long_absence", "stale_copy", "accept_loss", "give_up_timeline",
             "put_back_older_copy", "recreate", "recreate_with_stale_copy", "recreate_with_damaged_copy",
             "recreate_with_missing_copy", "give_up_timeline_after_recreation", "cut_replica_in_copy",
             "cut_primary_in_copy", "reinstall", "major_upgrade", "restart_without_client",
             "recreate_after_deleting_manifests", "mistype_setting", "cut_primary_in_restart",
             "recreate_with_diverged_copy"]
    planned = [*PatroniTrial.planned, "raise_setting", "lower_setting", "restart_without_client", "recreate"]

    def check_tls(self, primary, _):
        plain = self.ask(primary, "select usename from pg_stat_ssl join pg_stat_activity using (pid) "
                                  "where client_addr is not null and not ssl")
        expect(not plain, f"these connect without TLS: {plain}")
        connect = f"PGPASSWORD={PASSWORD} psql -h {self.database.address} -U shop -c '' shop"
        primary.run(f"""openssl x509 -in /etc/microkernel/patroni/patroni/tls.pem >/root/pg.crt
            PGSSLMODE=verify-full PGSSLROOTCERT=/root/pg.crt {connect}""")
        expect(not primary.succeeds(f"PGSSLMODE=disable {connect}"), "a client got in without TLS")
        shown = self.status_text()
        print(shown, flush=True)
        expect(f"PostgreSQL {self.database.address}:5432" in shown and "etcd:gateway" not in shown, shown)

    def hang_alone(self, primary, replica):
        self.cluster.run(f"mkctl standby {replica} --wait")
        self.await_writes()
        primary.run("kill -STOP $(pgrep -x postgres)")
        time.sleep(1)
        self.await_writes()
        self.cluster.run(f"mkctl unstandby {replica}")

    def hang_patroni_alone(self, primary, replica):
        main_process = "pgrep -x patroni"
        self.cluster.run(f"mkctl standby {replica} --wait")
        hung, started = primary.run(main_process), self.ask(primary, STARTED)
        primary.run(f"kill -STOP {hung}")
        until("another Patroni", lambda: primary.run(main_process) != hung, pause=3)
        self.await_writes()
        self.cluster.run(f"mkctl unstandby {replica}")
        self.settle()
        expect(self.ask(primary, STARTED) == started, "PostgreSQL was restarted")

    def mistype_rule(self, primary, replica):
        good = self.declare_settings(lambda text: text.replace("samenet scram-sha-256", "samenet scrum"))
        self.await_status("cannot read rule")
        self.cluster.run("mkctl cluster stop --wait && mkctl cluster start")
        self.await_writes()
        self.declare_settings(lambda _: good)
        until("the end of the problem", lambda: not self.has_member_problem(), pause=3)

    def raise_setting(self, *_):
        self.restart_for("max_connections", 150)

    def lower_setting(self, *_):
        self.restart_for("max_connections", 90)

    def restart_without_client(self, primary, replica):
        """mkctl is killed as soon as it has started the job."""
        self.cluster.run(f"{self.database.patronictl} edit-config --force -p max_connections=200")
        self.await_status("restart pending")
        first = self.last_number()
        primary.run("""jobs() { mkctl job list | grep -c 'restart the database'; }
            before=$(jobs || :); mkctl restart patroni & client=$!
            while [ "$(jobs || :)" = "$before" ]; do sleep 0.1; done; kill -KILL $client""")
        expect(self.last_job()["state"] == "JOB_STATE_RUNNING", "the job had ended before its client")
        until("the end of the job", lambda: self.last_job()["state"] != "JOB_STATE_RUNNING")
        expect(self.last_job()["state"] == "JOB_STATE_SUCCEEDED", self.last_job())
        values = each(self.hosts, lambda host: self.ask(host, "show max_connections"))
        expect(values == ["200"] * len(values), f"max_connections is {values}")
        expect(self.database.holders() == [replica], "it has not switched over")
        self.await_writes()
        expect(self.interruptions(first) == 1, f"{self.interruptions(first)} interruptions")

    def mistype_setting(self, primary, _):
        """The replica cannot start with it, so the primary is not tried, however often the restart is repeated."""
        started = self.ask(primary, STARTED)
        self.cluster.run(f"{self.database.patronictl} edit-config --force -p shared_preload_libraries=missing")
        self.await_status("restart pending")
        for _ in range(2):
            expect(not primary.succeeds("mkctl restart patroni --timeout 20s"), "the restart has succeeded")
        expect(self.ask(primary, STARTED) == started, "the primary has restarted")
        self.cluster.run(f"{self.database.patronictl} edit-config --force -p shared_preload_libraries=")

    def cut_primary_in_restart(self, primary, replica):
        """The replica's keeper reads the request only when the replica has become the primary."""
        keeper = replica.run("pgrep -f '[k]eeper.py'")
        replica.run(f"kill -STOP {keeper}; mkctl restart patroni >/dev/null 2>&1 &")
        self.await_status("replica is being restarted")
        self.boot_ends[primary].append("power cut")
        primary.power("off")
        until("the promotion", lambda: self.database.role(replica) == PRIMARY, pause=3)
        started = self.ask(replica, STARTED)
        replica.run(f"kill -CONT {keeper}")
        self.bring_back(primary)
        self.settle()
        expect(self.ask(replica, STARTED) == started, "the only member has restarted")

    def jobs(self):
        return json.loads(self.cluster.run("mkctl job list -o json")).get("jobs", [])

    def last_job(self):
        return self.jobs()[-1]

    def restart_for(self, setting, value):
        with self.pending(setting, value):
            self.cluster.run("mkctl restart patroni")

    @contextmanager
    def pending(self, setting, value):
        """The block restarts the database, which must apply the setting everywhere with one interruption."""
        self.cluster.run(f"{self.database.patronictl} edit-config --force -p {setting}={value}")
        self.await_status("restart pending")
        first = self.last_number()
        yield
        values = each(self.hosts, lambda host: self.ask(host, f"show {setting}"))
        expect(values == [str(value)] * len(values), f"{setting} is {values}")
        self.await_writes()
        expect(self.interruptions(first) == 1, f"{self.interruptions(first)} interruptions")
        until("the end of the note", lambda: "restart pending" not in self.status_text(), pause=3)

    def restart_paused(self, primary, _):
        self.cluster.run(f"{self.database.patronictl} pause --wait; mkctl restart patroni-patroni || :")
        self.await_status("patroni.yml resume")
        state = primary.run(f"/usr/lib/postgresql/17/bin/pg_controldata {self.database.home}/patroni | grep state:")
        expect(state.endswith("shut down"), state)
        self.cluster.run(f"{self.database.patronictl} resume")

    def long_absence(self, primary, replica):
        """Patroni alone keeps 128 MB once the slot has expired."""
        config = json.loads(primary.run(f"curl --fail 10.20.1.{primary.number}:8008/config"))
        expect(config.get("member_slots_ttl", 0) > 365 * 86400, f"slots expire: {config}")
        self.cut(primary)
        self.write_wal(replica, 400)
        self.bring_back(primary)
        self.settle()
        expect(not self.copies_made(primary), "it was copied again, although its WAL was to be kept")

    def stale_copy(self, primary, replica):
        self.leave_stale_copy(primary, replica)
        self.bring_back(primary)

    def accept_loss(self, primary, replica):
        expect(not replica.succeeds(f"mkctl postgres accept-loss patroni {replica}"), "a primary was replaced")
        kept = set(self.acknowledged())
        self.leave_stale_copy(primary, replica)
        replica.run(f"mkctl postgres accept-loss patroni {replica}")
        self.await_writes()
        given_up = self.missing() - self.lost
        expect(given_up and not given_up & kept, "other writes are lost than those that the replica had missed")
        self.lost |= given_up
        self.bring_back(primary)

    def give_up_timeline(self, former, successor):
        """The stale copy has never heard of its successor's timeline, and must not begin one of the same number."""
        self.leave_successor_alone(former, successor)
        self.cut_unnoticed(successor)
        self.cluster.run(f"mkctl unstandby {former}")
        self.lead_despite_loss(former, successor)

    def give_up_timeline_after_recreation(self, former, successor):
        """Nor do the database's keys know of that timeline."""
        self.leave_successor_alone(former, successor)
        self.delete()
        self.cluster.run(f"mkctl unstandby {former}; mkctl standby {successor}")
        self.declare_again()
        self.lead_despite_loss(former, successor)

    def leave_successor_alone(self, former, successor):
        self.cluster.run(f"mkctl standby {former} --wait")
        self.await_writes()
        expect(self.database.holders() == [successor], "there was no switchover")

    def cut_unnoticed(self, host):
        self.boot_ends[host].append("power cut")
        host.power("off")
        until("its fencing", lambda: f"{host} is offline" in self.status_text(), pause=3)

    def lead_despite_loss(self, stale, other):
        self.await_status("accept-loss")
        until("the promotion", lambda: stale.succeeds(f"mkctl postgres accept-loss patroni {stale}"), pause=3)
        self.await_writes()
        self.lost |= self.missing()
        self.bring_back(other)
        self.settle()
        self.switchover(stale, other)

    def put_back_older_copy(self, primary, replica):
        """Patroni counts on the synchronous replica, whose data is replaced while the database is stopped."""
        data = f"{self.database.home}/patroni"
        self.cluster.run("mkctl disable patroni-patroni --force --wait")
        each(self.hosts, lambda host: host.run(f"cp -a {data} {data}.older"))
        self.cluster.run("mkctl enable patroni-patroni")
        self.settle()
        primary = self.database.serving()
        replica, = set(self.hosts) - {primary}
        self.cluster.run(f"mkctl disable patroni-patroni --force --wait; mkctl standby {primary}")
        replica.run(f"rm -r {data}; mv {data}.older {data}")
        primary.run(f"rm -r {data}.older")
        self.cluster.run("mkctl enable patroni-patroni")
        self.await_refusal(replica, "older than")
        self.cluster.run(f"mkctl unstandby {primary}")
        self.await_writes()
        self.cluster.run("mkctl cleanup patroni-patroni")

    def await_refusal(self, stale, words):
        """For a failed start, the status refers to the journal."""
        def reports():
            journals = each(self.hosts, lambda host: host.run("journalctl --lines 100 -u 'microkernel-patroni@*'"))
            return " ".join(self.status_text().split() + journals)

        until(f"'{words}' to be reported", lambda: self.leads(stale) or words in reports(), pause=3)
        expect(not self.leads(stale), "the stale copy leads")
        print(self.status_text(), flush=True)

    def leads(self, host):
        return host.succeeds(f"{self.database.psql} -c 'select pg_is_in_recovery()' | grep f")

    def leave_stale_copy(self, primary, replica):
        """The replica is in service again, but has not reached the primary before that loses its power."""
        self.cluster.run(f"mkctl standby {replica} --wait")
        self.write_wal(primary, 40)
        primary.run(f"echo 'host all all 10.20.1.0/24 reject' | sed 'p; s/all/replication/' >/root/rules; "
                    f"cd {self.database.home}/patroni; cat pg_hba.conf >>/root/rules; cat /root/rules >pg_hba.conf")
        self.ask(primary, "select pg_reload_conf()")
        self.cluster.run(f"mkctl unstandby {replica}")
        self.await_status("not streaming")
        self.boot_ends[primary].append("power cut")
        primary.power("off")
        shown = self.await_status("accept-loss")
        print(shown, flush=True)
        words = " ".join(shown.split())
        expect(re.search(r"stale by at least \d\d MB", words) and f"power-on {primary}" in words, shown)

    def cut_replica_in_copy(self, primary, replica):
        self.hold_new_copy(primary, replica)
        self.cut(replica)
        self.bring_back(replica)

    def cut_primary_in_copy(self, primary, replica):
        """The stale copy is put back, and does not lead."""
        self.hold_new_copy(primary, replica)
        self.boot_ends[primary].append("power cut")
        primary.power("off")
        replica.run("pkill -KILL pg_basebackup")
        self.await_status("is stale by")
        until("the stale copy", lambda: self.ask(replica, "select pg_is_in_recovery()") == "t", pause=3)
        self.bring_back(primary)

    def hold_new_copy(self, primary, replica):
        """Has the replica miss its WAL, and suspends the copy that it then begins."""
        self.cluster.run(f"mkctl standby {replica} --wait")
        self.await_writes()
        for _ in range(2):
            self.write_wal(primary, 200)
            self.ask(primary, "select pg_replication_slot_advance(slot_name, pg_current_wal_lsn()) "
                              "from pg_replication_slots; checkpoint")
        self.cluster.run(f"mkctl unstandby {replica}")
        replica.run("until pkill -STOP pg_basebackup; do sleep 0.02; done")

    def recreate(self, _, replica):
        """A refused deletion leaves nothing pending. The replica stops last, and must not be asked to take over."""
        self.cluster.run("mkctl maintenance on; ! mkctl postgres delete patroni; mkctl maintenance off")
        folder = "/run/systemd/system/microkernel-patroni@patroni.service.d"
        replica.run(f"""mkdir -p {folder}
            printf '%s\\n' '[Service]' ExecStop= 'ExecStop=sleep 5' >{folder}/slow.conf; systemctl daemon-reload""")
        before = self.promotions()
        self.delete()
        expect(self.promotions() <= before, f"the deletion led to {self.promotions() - before}")
        replica.run(f"rm {folder}/slow.conf; systemctl daemon-reload")
        print(self.declare_again(), flush=True)

    def recreate_after_deleting_manifests(self, *_):
        """All objects go at once, as with `apply --prune`."""
        self.cluster.run("""mkctl get all -l postgres=patroni -o yaml >/root/database.yaml
            mkctl delete -f /root/database.yaml --wait; mkctl delete secret patroni-passwords patroni-tls""")
        expect(not any(host.succeeds("pgrep -x 'patroni|postgres'") for host in self.hosts), "it still runs")
        expect(self.database.holders() == [], "its address is left")
        print(self.declare_again(), flush=True)

    def recreate_with_stale_copy(self, primary, replica):
        """The stale copy starts long before the other, and must not lead."""
        self.cluster.run(f"mkctl standby {replica} --wait")
        self.write_wal(primary, 20)
        self.delete()
        self.cluster.run(f"mkctl unstandby {replica}; mkctl standby {primary}")
        self.declare_again()
        self.await_refusal(replica, "compare theirs")
        self.cluster.run(f"mkctl unstandby {primary}")

    def recreate_with_diverged_copy(self, primary, _):
        """The former primary comes back with writes that nobody else has, and with the former passwords."""
        self.cut(primary)
        self.delete()
        self.bring_back(primary)
        self.declare_again()

    def recreate_with_damaged_copy(self, primary, replica):
        self.recreate_without(primary, replica, "patroni/global/pg_control", "lacks global/pg_control")
        self.cluster.run("mkctl cleanup patroni-patroni")

    def recreate_with_missing_copy(self, primary, replica):
        self.recreate_without(primary, replica, "patroni", f"{primary} has no data")
        self.cluster.run("mkctl restart patroni-patroni")

    def recreate_without(self, primary, replica, part, refusal):
        """That part of the newest copy is away at first, and the stale copy must not lead meanwhile."""
        home = self.database.home
        self.cluster.run(f"mkctl standby {replica} --wait")
        self.await_writes()
        self.delete()
        self.cluster.run(f"mkctl unstandby {replica}")
        primary.run(f"mv {home}/{part} {home}/away")
        self.declare_again()
        self.await_refusal(replica, refusal)
        primary.run(f"mv -T {home}/away {home}/{part}")

    def promotions(self):
        events = self.cluster.run("mkctl events --limit 500")
        return {line for line in events.splitlines() if "promote patroni" in line}

    def delete(self):
        answer = self.cluster.run("mkctl postgres delete patroni 2>&1")
        expect("keys remain" not in answer, answer)
        left = self.cluster.run(
            "for kind in resources files secrets locations orders; do mkctl get $kind -o json; done")
        expect("patroni" not in left.replace("patroni-tls", ""), f"objects are left: {left}")
        expect(not any(host.succeeds("pgrep -x 'patroni|postgres'") for host in self.hosts), "it still runs")

    def declare_again(self):
        return self.cluster.run(f"mkctl create postgres patroni {self.database.address}/24 --timeout 3m 2>&1")

    def reinstall(self, primary, replica):
        self.cut(replica)
        answer = primary.run(f"! mkctl node add {replica} 2>&1")
        for text in answer, self.status_text():
            expect(f"mkctl node replace {replica}" in " ".join(text.split()), text)
        self.wipe(replica)
        primary.run(f"systemd-run --unit replace-{self.last_number()} sh -c 'mkctl node replace {replica} >/root/join'")
        replica.boot()
        replica.run(until("the line", lambda: primary.run("grep 'mkctl join' /root/join && rm /root/join")))
        until("its return", self.cluster.is_idle)
        self.cluster.run(f"mkctl unstandby {replica}")

    @staticmethod
    def wipe(host):
        """The packages stay, as if they were installed again."""
        disk = FOLDER / "hosts" / host.name / "changes"
        for folder in ["etc/microkernel", "var/lib/microkernel", "var/lib/microkernel-etcd-gateway",
                       "var/lib/postgresql/patroni"]:
            subprocess.run(["find", disk / folder, "-mindepth", "1", "-delete"], check=True)

    def major_upgrade(self, primary, replica):
        """Debian 13 has only one version, so unless the hosts have a later one, pg_upgrade stays at that."""
        upgrade, start = blocks("Major upgrades")
        latest = primary.run("ls /usr/lib/postgresql | sort -n | tail -1")
        primary.run(f"OLD=17 NEW={latest}\n{upgrade}")
        replica.run(f"cd {self.database.home}; mv patroni patroni.before-upgrade")
        replica.run(start)
        self.settle()
        versions = each(self.hosts, lambda host: self.ask(host, "show server_version"))
        expect(all(version.startswith(latest) for version in versions), versions)

    def bring_back(self, host):
        """The drill puts a host in standby that was fenced three times in an hour."""
        host.boot()
        until("its return", self.cluster.is_idle)
        self.cluster.run(f"mkctl unstandby {host}")

    def ask(self, host, query):
        return host.run(f"{self.database.psql} -q shop", query)

    def write_wal(self, primary, megabytes):
        """It leaves the data as it is."""
        self.ask(primary, "select pg_logical_emit_message(true, 'lab', repeat('x', 10 << 20));" * (megabytes // 10)
                 + "checkpoint; checkpoint")

    @staticmethod
    def copies_made(host):
        return host.run("journalctl --boot -u '*patroni*'").count("replica has been created")

    def status_text(self):
        return self.cluster.run("mkctl status || :")

    def await_status(self, words):
        def shown():
            text = self.status_text()
            expect(words in " ".join(text.split()), text)
            return text

        return until(f"'{words}' in the status", shown, pause=3)

    def declare_settings(self, change):
        """Returns the text before."""
        file = json.loads(self.cluster.run("mkctl get file patroni-patroni -o json"))
        text = file["spec"]["text"]
        self.cluster.run("mkctl apply -f -", json.dumps({**file, "spec": {**file["spec"], "text": change(text)}}))
        return text


class SmallDiskTrial(CareTrial):
    steps = ["fill_primary", "fill_both", "outgrow_wal"]

    def fill(self, host, free_megabytes):
        host.run(f"""cd {self.database.home}; rm -f other
            fallocate -l $(($(df -m --output=avail . | tail -1) - {free_megabytes}))M other""")

    def make_room(self):
        each(self.hosts, lambda host: host.run(f"rm -f {self.database.home}/other"))

    def fill_primary(self, primary, replica):
        self.fill(primary, 120)
        self.await_status("nearly full")
        expect(self.database.holders() == [primary], "it has switched over for a warning")
        self.fill(primary, 1)
        until("the switchover", lambda: self.database.holders() == [replica])
        self.await_writes()
        print(self.await_status("is full"), flush=True)
        self.make_room()

    def fill_both(self, primary, replica):
        self.fill(replica, 100)
        self.await_status("nearly full")
        self.fill(primary, 40)
        print(self.await_status("so writes fail"), flush=True)
        expect(self.database.holders() == [primary], "it has switched over to a disk that is nearly as full")
        self.make_room()

    def outgrow_wal(self, primary, replica):
        """More WAL is written than the disk holds."""
        copies = self.copies_made(replica)
        self.ask(primary, "alter system set max_wal_size = '128MB'; select pg_reload_conf()")
        self.cluster.run(f"mkctl standby {replica} --wait")
        for _ in range(12):
            self.write_wal(primary, 100)
            until("the WAL to be given up", lambda: self.ask(
                primary, "select coalesce(max(pg_current_wal_lsn() - restart_lsn), 0) < 240e6 from pg_replication_slots"
            ) == "t")
        began = time.monotonic()
        self.cluster.run(f"mkctl unstandby {replica}")
        self.settle()
        print(f"it was a synchronous replica again after {time.monotonic() - began:.0f} s", flush=True)
        expect(self.copies_made(replica) == copies + 1, "it was not copied exactly once")
        until("the stale copy to go", lambda: replica.succeeds(f"! test -e {self.database.home}/patroni.stale"))


class AdoptedTrial(CareTrial):
    steps = ["check_adopted", "cut_primary", "check_adopted", "recreate", "check_adopted"]

    def check_adopted(self, primary, _):
        found = self.ask(primary, """select count(*) from old; show work_mem; show max_connections;
            show statement_timeout; show log_line_prefix""").splitlines()
        expect(found == [str(self.database.rows), "7MB", "123", "77s", "it's %m"], found)
        connect = f"PGPASSWORD={PASSWORD} psql -c ''"
        primary.run(f"{connect} -h 127.0.0.1 -U postgres")
        expect(not primary.succeeds(f"{connect} -h {self.database.address} -U shop postgres"), "its rules are wider")
