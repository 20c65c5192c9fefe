"""The steps for what people do with a database: subscribe to it, extend it, change it, back it up and restore it."""
import json
import re
import time

from databases import PASSWORD
from lab import each, offer_packages, until
from patroni_care import STARTED, CareTrial, blocks
from trial import expect

SUBSCRIBER = "runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 -p 5433"
SWITCHOVER_SECONDS_MAX = 10
EXTENSIONS = "/usr/share/postgresql/17/extension"


class UseTrial(CareTrial):
    steps = ["open_psql", "declare_setting", "warn_of_unlogged_table", "lack_extension", "change_passwords",
             "follow_with_subscriber", "hold_switchover_up", "damage_replica", "revert_after_crash",
             "hang_in_maintenance", "tighten_rules", "keep_slot_without_alter_system", "keep_idle_slots", "lose_slot",
             "back_up", "hang_archiver", "rehearse", "cancel_restore", "restore_to_a_time", "restore_to_a_downtime",
             "restore_after_failover", "restore_beside_a_copy", "restore_the_other_copy", "rebuild"]
    planned = [*CareTrial.planned, "declare_setting", "hold_switchover_up", "tighten_rules", "hang_archiver"]

    def open_psql(self, *_):
        answers = each(self.hosts, lambda host: host.run(
            "mkctl postgres psql patroni -- -Atc 'select current_user, pg_is_in_recovery()'"))
        expect(set(answers) == {"postgres|f"}, answers)

    def declare_setting(self, primary, replica):
        self.cluster.run(f"{self.database.patronictl} edit-config --force -p work_mem=9MB")
        until("the File", lambda: "9MB" in self.cluster.run("mkctl get file patroni-settings -o yaml"))
        self.cluster.run("mkctl get file patroni-settings --export | sed s/9MB/11MB/ | mkctl apply -f -")
        until("the setting", lambda: {self.ask(host, "show work_mem") for host in (primary, replica)} == {"11MB"})

    def warn_of_unlogged_table(self, primary, replica):
        self.ask(primary, "create unlogged table sessions (n int)")
        until("the warning", lambda: "unlogged tables shop.public.sessions" in self.preview(replica))
        self.ask(primary, "drop table sessions")

    def preview(self, target):
        return " ".join(self.cluster.run(f"mkctl move patroni {target} --dry-run 2>&1 || :").split())

    def lack_extension(self, primary, replica):
        replica.run(f"mkdir /root/away; mv {EXTENSIONS}/pg_trgm* /root/away")
        self.ask(primary, "create extension pg_trgm")
        self.await_status("lacks the extension pg_trgm")
        expect("pg_trgm" in self.cluster.run("mkctl drill 2>&1 || :"), "the drill passes")
        expect("pg_trgm" in self.cluster.run(f"! mkctl move patroni {replica} 2>&1"), "the move is not refused")
        replica.run(f"mv /root/away/* {EXTENSIONS}; rmdir /root/away")
        until("the end of the problem", lambda: "pg_trgm" not in self.status_text())

    def change_passwords(self, primary, _):
        """The former primary has WAL that nobody else has, so it needs a rewind."""
        self.ask(primary, """alter role postgres password 'own'; alter role replication valid until '2020-01-01';
            alter role patroni_rewind password 'own'""")
        until("the roles", lambda: self.ask(primary, "select count(*) from pg_authid where rolvaliduntil < now()") == "0")
        self.settle()
        primary.run("pkill -STOP -f '[w]alsender replication'")
        self.ask(primary, "set synchronous_commit = local; create table scratch (); drop table scratch; checkpoint")
        self.cut(primary)
        self.bring_back(primary)
        self.settle()
        expect(not self.copies_made(primary), "it was copied again")

    def follow_with_subscriber(self, primary, replica):
        """The subscriber is a server of its own on the host that keeps its power."""
        self.restart_for("wal_level", "logical")
        self.settle()
        primary, replica = replica, primary
        self.ask(primary, "alter role shop replication; create publication numbers for table numbers")
        replica.run("pg_createcluster 17 subscriber --port 5433 --start")
        replica.run(SUBSCRIBER, f"""create table numbers (n bigint primary key); create subscription numbers
            connection 'host={self.database.address} user=shop password={PASSWORD} connect_timeout=2
                tcp_user_timeout=3000 keepalives_idle=1 keepalives_interval=1'
            publication numbers with (failover = true)""")
        for target in replica, primary:
            self.await_slot()
            self.switchover(self.database.serving(), target)
            self.await_subscriber(replica)
        self.await_slot()
        self.cut(primary)
        self.await_subscriber(replica)
        self.bring_back(primary)
        self.await_slot()
        replica.run(SUBSCRIBER, "alter subscription numbers disable")
        self.write_wal(replica, 300)
        self.cluster.run("mkctl restart patroni")
        self.await_slot()
        replica.run(SUBSCRIBER, "alter subscription numbers enable")
        self.await_subscriber(replica)
        replica.run(f"{SUBSCRIBER} -c 'drop subscription numbers'; pg_dropcluster 17 subscriber --stop")
        until("the slot to go", lambda: not any(map(self.logical_slots, self.hosts)))

    def logical_slots(self, host):
        return self.ask(host, "select slot_name from pg_replication_slots where slot_type = 'logical'")

    def await_slot(self):
        until("the slot's copy", lambda: all(self.logical_slots(host) == "numbers" for host in self.hosts))
        self.settle()
        replica, = set(self.hosts) - {self.database.serving()}
        until("a preview without losses", lambda: "slot" not in self.preview(replica))

    def await_subscriber(self, host):
        self.await_writes()
        wanted = self.acknowledged().keys() - self.lost
        until("every row at the subscriber", lambda: wanted <= {*host.run(SUBSCRIBER, "table numbers").split()})

    def hold_switchover_up(self, primary, replica):
        """A reader of the WAL and a client hang, another is silent, and a query on the replica holds its replay up."""
        primary.run(f"""as() {{ runuser -u postgres -- "$@" >/dev/null 2>&1 & }}
            as psql -c 'select pg_sleep(600)'
            as env PGPASSWORD={PASSWORD} pg_recvlogical -h {self.database.address} -U shop -d shop --slot stuck \\
                --create-slot --start --no-loop -f /dev/null""")
        until("the reader's copy", lambda: all(self.logical_slots(host) == "stuck" for host in self.hosts))
        self.settle()
        primary.run("pkill -STOP -x pg_recvlogical; pkill -STOP -f '^postgres: .*local. SELECT'")
        self.ask(primary, "create table report ()")
        until("the table", lambda: self.ask(replica, "select count(*) from report"))
        replica.run("runuser -u postgres -- psql shop -c 'begin; table report; select pg_sleep(600)' >/dev/null 2>&1 &")
        until("the query", lambda: self.ask(replica, "select 1 from pg_stat_activity where wait_event = 'PgSleep'"))
        self.ask(primary, "drop table report")
        primary.run("sleep 60 </dev/tcp/127.0.0.1/5432 >/dev/null 2>&1 &")
        self.switch_over_in_time(primary, replica)
        primary.run("pkill -KILL -x pg_recvlogical")
        self.ask(replica, "select pg_drop_replication_slot('stuck')")

    def switch_over_in_time(self, primary, replica):
        first = len(self.acknowledged())
        self.switchover(primary, replica)
        self.await_writes()
        expect(self.longest_pause(first) < SWITCHOVER_SECONDS_MAX, f"writes paused for {self.longest_pause(first)} s")

    def tighten_rules(self, primary, replica):
        """The user's rules admit the application, and nobody else."""
        rules = "  pg_hba: [hostssl shop shop samenet scram-sha-256, local all all reject, host all all all reject]\n"
        good = self.declare_settings(lambda text: re.sub(r"  pg_hba:\n( +- .*\n)+", rules, text))
        until("the rules", lambda: all(
            self.ask(host, "select 1 from pg_hba_file_rules where auth_method = 'reject'") for host in self.hosts))
        self.switch_over_in_time(primary, replica)
        self.settle()
        self.declare_settings(lambda _: good)

    def keep_slot_without_alter_system(self, *_):
        """A move has to wait for the slot's copy."""
        for host in self.hosts:
            self.ask(host, "alter system reset hot_standby_feedback; select pg_reload_conf()")
        self.cluster.run(f"{self.database.patronictl} edit-config --force -p allow_alter_system=off")
        until("the setting", lambda: {self.ask(host, "show allow_alter_system") for host in self.hosts} == {"off"})
        primary = self.database.serving()
        replica, = set(self.hosts) - {primary}
        keeper = replica.run("pgrep -f '[k]eeper.py'")
        replica.run(f"kill -STOP {keeper}")
        self.ask(primary, "select pg_create_logical_replication_slot('numbers', 'pgoutput', failover => true)")
        until("the refusal", lambda: "cannot take it over" in self.preview(replica))
        expect("slots numbers" in " ".join(self.cluster.run(f"! mkctl move patroni {replica} 2>&1").split()), "it moved")
        replica.run(f"kill -CONT {keeper}")
        self.await_slot()
        self.switchover(primary, replica)
        self.ask(replica, """select count(*) from pg_logical_slot_peek_binary_changes(
            'numbers', null, 1, 'proto_version', '1', 'publication_names', 'numbers')""")
        self.ask(replica, "select pg_drop_replication_slot('numbers')")
        self.cluster.run(f"{self.database.patronictl} edit-config --force -p allow_alter_system=")

    def keep_idle_slots(self, primary, replica):
        """The replica is copied again, and so has neither the slots nor their WAL."""
        slots = "select slot_name, restart_lsn from pg_replication_slots where slot_name like 'idle%' order by 1"
        self.ask(primary, """select pg_create_logical_replication_slot('idle', 'test_decoding');
            select pg_create_physical_replication_slot('idle_files', true); create table early as select 1 as n""")
        self.write_wal(primary, 300)
        copies, before = self.copies_made(replica), self.ask(primary, slots)
        until("the first copies", lambda: self.ask(replica, slots) == before and "slot" not in self.preview(replica))
        replica.run(f"{self.database.patronictl} reinit --force patroni {replica}")
        until("a new copy", lambda: self.copies_made(replica) > copies and self.ask(replica, slots) == before, pause=3)
        self.settle()
        until("a preview without losses", lambda: "slot" not in self.preview(replica), pause=3)
        self.cut(primary)
        expect(self.ask(replica, slots) == before, self.ask(replica, slots))
        changes = self.ask(replica, "select data from pg_logical_slot_peek_changes('idle', null, 5000)")
        expect("public.early: INSERT" in changes, changes[:500])
        self.ask(replica, "select pg_drop_replication_slot('idle'), pg_drop_replication_slot('idle_files')")
        self.bring_back(primary)

    def lose_slot(self, primary, replica):
        """The replica cannot store its copy. The report ends when the slot has been created again."""
        obstacle = f"{self.database.home}/patroni/pg_replslot/unlucky.tmp"
        replica.run(f"touch {obstacle}")
        self.ask(primary, "select pg_create_physical_replication_slot('unlucky', true)")
        until("an attempt to copy it", lambda: "slot unlucky" in replica.run("journalctl -u '*keeper*'"))
        self.boot_ends[primary].append("power cut")
        primary.power("off")
        self.await_status("has lost the replication slots unlucky")
        replica.run(f"rm {obstacle}")
        self.ask(replica, "select pg_create_physical_replication_slot('unlucky')")
        self.bring_back(primary)

    def damage_replica(self, primary, replica):
        self.ask(primary, "create table cold as select generate_series(1, 10000); vacuum freeze analyze; checkpoint")
        path = f"{self.database.home}/patroni/" + self.ask(primary, "select pg_relation_filepath('cold')")
        for harm in f"echo damaged | dd of={path} bs=1 seek=12000 conv=notrunc", f"rm {path}":
            until("the table", lambda: self.ask(replica, "checkpoint; select count(*) from cold") == "10000")
            copies = self.copies_made(replica)
            replica.run(harm)
            began = time.monotonic()
            until("a new copy", lambda copies=copies: self.copies_made(replica) > copies, pause=3)
            print(f"it was copied again {time.monotonic() - began:.0f} s after the damage", flush=True)
            self.settle()
        expect(self.ask(replica, "select count(*) from cold") == "10000", "the table is not whole")

    def revert_after_crash(self, primary, replica):
        """The replica's copy lacks a few rows when it starts alone."""
        data = f"{self.database.home}/patroni"
        replica.run(f"pkill -STOP -x postgres; cp -a {data} {data}.older; pkill -CONT -x postgres")
        older = replica.run(f"cat {data}.older/microkernel.mark")
        until("two later marks", lambda: replica.run(f"cat {data}/microkernel.mark") != older)
        self.settle()
        self.cluster.run("mkctl maintenance on")
        each(self.hosts, lambda host: host.run("pkill -STOP -x 'patroni|postgres'"))
        each(self.hosts, lambda host: host.run(f"systemctl kill --signal=KILL {self.database.unit}"))
        replica.run(f"rm -r {data}; mv {data}.older {data}; ! systemctl restart {self.database.unit}")
        self.await_refusal(replica, "older than")
        self.cluster.run("mkctl maintenance off")
        self.await_writes()
        self.cluster.run("mkctl cleanup")

    def hang_in_maintenance(self, primary, _):
        started = self.ask(primary, STARTED)
        self.cluster.run("mkctl maintenance on")
        # The keeper would kill it after 30 s.
        primary.run(f"server=$(head -1 {self.database.home}/patroni/postmaster.pid); kill -STOP $server; sleep 55; "
                    "kill -CONT $server")
        self.cluster.run("mkctl maintenance off")
        expect(self.ask(primary, STARTED) == started, "PostgreSQL was restarted")

    def back_up(self, primary, _):
        refusal = primary.run("! mkctl postgres backup patroni --to /var/lib/postgresql 2>&1")
        expect("own disk" in refusal, refusal)
        primary.run("install -d -o postgres /srv/shared/backup")
        primary.run(blocks("Backups")[0].replace("mkctl restart", "until mkctl status | grep -q 'restart pending'; "
                                                 "do sleep 1; done; mkctl restart"))
        self.await_backup()
        primary = self.database.serving()
        primary.run("chmod -R a-w /srv/shared/backup/archive")
        self.ask(primary, "select pg_switch_wal()")
        print(self.await_status("MK-POSTGRES-BACKUP"), flush=True)
        refusal = primary.run("! mkctl postgres restore patroni --yes 2>&1")
        expect("are not archived" in " ".join(refusal.split()), refusal)
        primary.run("chmod -R u+w /srv/shared/backup/archive")
        before = len(self.backups())
        self.cluster.run("mkctl agent run patroni-backup run --yes")
        until("the job's backup", lambda: len(self.backups()) > before, pause=3)

    def hang_archiver(self, primary, replica):
        self.ask(primary, "alter system set archive_command = 'sleep 600'; select pg_reload_conf()")
        until("the command", lambda: self.ask(primary, "select txid_current(); select pg_switch_wal()")
              and primary.succeeds("pgrep -f '^sleep 600'"))
        self.switch_over_in_time(primary, replica)
        self.settle()
        self.ask(primary, "alter system reset archive_command; select pg_reload_conf()")
        self.await_backup()

    def rehearse(self, _, replica):
        """The check of a restore sees a host without data, as in another cluster, and then one without the storage."""
        for hidden, words in (self.database.home, "another copy"), ("/srv/shared", "mount the same storage"):
            refusal = replica.run(f"""! unshare --mount sh -ec 'mount -t tmpfs none {hidden}
                python3 -B /usr/share/microkernel/patroni/restore.py patroni 0 check' 2>&1""")
            expect(words in refusal, refusal)

    def cancel_restore(self, primary, _):
        """The recovery ends with its job, and the database starts again with the data that it had."""
        primary.run("""mkctl postgres restore patroni --yes >/dev/null 2>&1 &
            until pkill -STOP -f '[p]gbackrest .* archive-get'; do sleep 0.02; done""")
        answer = self.cluster.run(f"mkctl job cancel {self.last_job()['id']} 2>&1")
        expect("mkctl enable patroni-patroni" in " ".join(answer.split()), answer)
        until("the recovery to end", lambda: primary.succeeds(
            f"! pgrep -x 'postgres|pgbackrest' && ! ls {self.database.home} | grep restored"))
        self.cluster.run("mkctl enable patroni-patroni")
        self.await_backup()

    def backups(self):
        stanzas = json.loads(self.cluster.run(
            "pgbackrest --config=/etc/microkernel/patroni/patroni/pgbackrest.conf info --output=json"))
        return [one for stanza in stanzas for one in stanza["backup"]]

    def await_backup(self):
        self.settle()
        until("a backup of this timeline",
              lambda: any(int(one["archive"]["stop"][:8], 16) == self.timeline() for one in self.backups()), pause=3)
        self.await_status("last backup")

    def restore_to_a_time(self, primary, _):
        """The first attempt goes back too far."""
        def moment():
            return self.ask(self.database.serving(), "select pg_sleep(1); select now(); select pg_sleep(1)")

        refusal = primary.run("! mkctl postgres restore patroni --to 2020-01-01 --yes 2>&1")
        expect("no backup leads" in " ".join(refusal.split()), refusal)
        early = moment()
        self.ask(primary, "create table precious as select generate_series(1, 1000)")
        kept, right = set(self.acknowledged()), moment()
        self.ask(primary, "drop table precious")
        for target, rows in (early, ""), (right, "precious"):
            print(primary.run(f"mkctl postgres restore patroni --to '{target}' --yes 2>&1"), flush=True)
            self.await_backup()
            expect(self.ask(primary, "select to_regclass('precious')") == rows, f"it is not as at {target}")
        expect(not (self.missing() - self.lost) & kept, "writes from before that time are lost")
        self.lost |= self.missing()

    def restore_to_a_downtime(self, primary, _):
        """At that time an earlier restore had stopped the database, so its last state before is the right one."""
        refusal = primary.run("! mkctl postgres restore patroni --timeline 1 --yes 2>&1")
        expect("only one copy" in " ".join(refusal.split()), refusal)
        early = self.ask(primary, "select pg_sleep(1); select now(); select pg_sleep(1)")
        self.ask(primary, "create table late ()")
        kept = set(self.acknowledged())
        downtime = primary.run(f"""mkctl postgres restore patroni --to '{early}' --yes >&2 &
            until pgrep -f '[r]estore.py .* prepare' >/dev/null; do sleep 0.1; done; date --rfc-3339=ns; wait $!""")
        self.await_backup()
        expect(self.ask(primary, "select to_regclass('late')") == "", f"it is not as at {early}")
        primary.run(f"mkctl postgres restore patroni --to '{downtime[:26]}+00' --yes")
        self.await_backup()
        expect(self.ask(primary, "select to_regclass('late')") == "late", f"it is not as at {downtime}")
        expect(not (self.missing() - self.lost) & kept, "writes from before that time are lost")
        self.lost |= self.missing()

    def restore_after_failover(self, primary, replica):
        """The primary has not archived its last segments, and the promotion skips some timelines."""
        primary.run("pkill -STOP -f '^postgres: .*archiver'")
        self.ask(primary, "select pg_switch_wal(); select txid_current(); select pg_switch_wal()")
        own = self.timeline()
        replica.run(f"cd {self.database.home}/patroni/pg_wal; for n in $(seq {own + 1} {own + 3}); do "
                    "install -o postgres /dev/null $(printf %08X.history $n); done")
        before = {one["label"] for one in self.backups()}
        self.cut(primary)
        self.bring_back(primary)
        self.await_backup()
        expect(self.timeline() > own + 3, "no timeline was skipped")
        for one in self.backups():
            if one["label"] not in before:
                replica.run("runuser -u postgres -- pgbackrest --config=/etc/microkernel/patroni/patroni/pgbackrest.conf"
                            f" --stanza=patroni expire --set={one['label']}")
        self.cluster.run("mkctl postgres restore patroni --yes")

    def restore_beside_a_copy(self, primary, replica):
        """A copy that pgBackRest has restored writes to the archive. The hosts have a newer PostgreSQL too."""
        copy = "/var/lib/postgresql/copy"
        self.await_backup()
        replica.run(f"""as() {{ runuser -u postgres -- "$@"; }}; cd /
            backrest="pgbackrest --config=/etc/microkernel/patroni/patroni/pgbackrest.conf --stanza=patroni --pg1-path={copy}"
            as $backrest restore --target-timeline=current
            as /usr/lib/postgresql/17/bin/pg_ctl -D {copy} -l {copy}.log start -o "-p 5433 -c hot_standby=off \\
                -c hba_file={copy}/pg_hba.conf -c synchronous_standby_names= -c archive_command='$backrest archive-push %p'"
            until {SUBSCRIBER} shop -c 'create table of_copy (); select pg_switch_wal()'; do sleep 1; done
            {SUBSCRIBER} -c 'select timeline_id from pg_split_walfile_name(pg_walfile_name(pg_current_wal_lsn()))' \\
                >/srv/shared/timeline-of-copy
            as /usr/lib/postgresql/17/bin/pg_ctl -D {copy} stop; rm -r {copy}""")
        self.await_status("Another copy")
        self.await_rival(replica)
        self.switchover(primary, replica)
        self.await_backup()
        each(self.hosts, lambda host: host.run("""cd /usr/lib/postgresql; mkdir -p 99/bin; ln -s $PWD/17/bin/* 99/bin
            ln -sf /bin/false 99/bin/postgres"""))
        print(self.cluster.run("mkctl postgres restore patroni --yes 2>&1"), flush=True)
        each(self.hosts, lambda host: host.run("rm -r /usr/lib/postgresql/99"))
        expect(self.ask(replica, "select to_regclass('of_copy')") == "", "the copy was restored")
        expect("The data is of" in primary.run("journalctl -u '*keeper*'"), "the replica did not try the newer version")

    def restore_the_other_copy(self, primary, _):
        """Follows restore_beside_a_copy."""
        print(primary.run("mkctl postgres restore patroni --timeline $(cat /srv/shared/timeline-of-copy) --yes 2>&1"))
        self.await_backup()
        expect(self.ask(primary, "select to_regclass('of_copy')") == "of_copy", "the copy was not restored")
        self.lost |= self.missing()

    def await_rival(self, host):
        """A host without data cannot tell the copies apart."""
        until("the question", lambda: "--timeline" in host.run(f"""! unshare --mount sh -ec '
            mount -t tmpfs none {self.database.home}
            python3 -B /usr/share/microkernel/patroni/restore.py patroni 0 check' 2>&1"""), pause=5)

    def rebuild(self, primary, _):
        """Its backups are in a new directory, and so begin on a late timeline."""
        primary.run("install -d -o postgres /srv/shared/backup2; "
                    "mkctl get file patroni-pgbackrest --export | sed s,/backup$,/backup2, | mkctl apply --wait -f -")
        manifests = self.cluster.run("mkctl get all -l postgres=patroni --export")
        secrets = {"passwords": {key: f"new-{key}" for key in ("store", "api", "superuser", "replication")},
                   "tls": {"pem": primary.run("cat /etc/microkernel/patroni/patroni/tls.pem")}}
        for name, values in secrets.items():
            manifests += "\n---\n" + json.dumps(
                {"kind": "Secret", "metadata": {"name": f"patroni-{name}"}, "spec": {"values": values}})
        self.await_backup()
        archived = set(self.acknowledged())
        primary.run("runuser -u postgres -- pgbackrest --config=/etc/microkernel/patroni/patroni/pgbackrest.conf"
                    " --stanza=patroni check")
        for host in self.hosts:
            host.power("off")
        for host in self.hosts:
            self.wipe(host)
            host.boot()
        self.boot_ends = {host: host.boot_ends for host in self.hosts}
        self.cluster.found(*self.database.packages)
        self.cluster.run("mkctl apply --wait --timeout 3m -f -", manifests)
        print(self.cluster.run("mkctl postgres restore patroni --yes 2>&1"), flush=True)
        self.await_writes()
        expect(not (self.missing() - self.lost) & archived, "archived rows are lost")
        self.lost |= self.missing()


class UpgradedTrial(UseTrial):
    steps = ["upgrade", "delay_new_copy", "raise_setting", "hang_alone", "long_absence", "stale_copy", "recreate"]
    planned = [*UseTrial.planned, "upgrade"]

    def upgrade(self, primary, _):
        first, started = self.last_number(), self.ask(primary, "select pg_postmaster_start_time()")
        offer_packages()
        for host in self.hosts:
            host.run("apt-get update && apt-get install --yes --only-upgrade 'microkernel*' mkctl")
        # The old packages have links to their programs, so the path of the running core has not been replaced.
        print(self.cluster.run("mkctl node upgrade --program /usr/sbin/microkerneld 2>&1"), flush=True)
        print(self.await_status(f"PostgreSQL {self.database.address}:5432"), flush=True)
        self.await_writes()
        expect(self.ask(primary, "select pg_postmaster_start_time()") == started, "PostgreSQL was restarted")
        expect(self.interruptions(first) == 0, "the upgrade has interrupted the client")
