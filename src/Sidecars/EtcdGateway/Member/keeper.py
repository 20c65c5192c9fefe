"""Looks after this host's member of a database, where Patroni does not. It runs as postgres, beside Patroni.

usage: python3 keeper.py NAME
"""
import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

import last_stop
import processes
import roles
import slots
from backup import Backups
from damage import BAD_PAGE, Damage
from decisions import Streak, complete_copies, is_held, is_outdated, may_be_replaced, must_drop_slot
from member import Member
from needs import Needs
from postgres import installed_versions, version_of
from recopy import Recopy
from store import Keys

LOOK_SECONDS = 5
SILENT_LOOKS, HUNG_LOOKS = 3, 6
NAMES_MAX = 20
DROP_REPORT_SECONDS = 86400
# Patroni would drop the slot of an absent member after 30 minutes, and a user's at once. The keeper limits their WAL.
SLOT_SECONDS = 10 * 365 * 86400
FACTS = f"""select is_replica, (here - '0/0')::bigint as position,
        (select pid from pg_stat_wal_receiver where status = 'streaming') as receiver,
        (select string_agg(name, ', ' order by name) from pg_settings where pending_restart) as pending,
        array(select json_build_object(
                'name', slot_name, 'active', active, 'lost', restart_lsn is null, 'kept', here - restart_lsn,
                'synchronous', coalesce(sync_state in ('sync', 'quorum'), false))
            from pg_replication_slots left join pg_stat_replication on pid = active_pid
            where slot_type = 'physical') as slots,
        {slots.ALL} as all_slots,
        array(select lower(name) from pg_file_settings) as written,
        current_setting('hot_standby_feedback')::bool as has_feedback,
        current_setting('synchronized_standby_slots', true) as awaited,
        current_setting('wal_level') = 'logical' as decodes,
        (select count(*) from pg_replication_slots) < current_setting('max_replication_slots')::int as takes_slot,
        system_identifier::text as system, bytes_per_wal_segment as segment_size,
        case when is_replica then 0 else ('x' || left(pg_walfile_name(here), 8))::bit(32)::int end as timeline,
        extract(epoch from pg_postmaster_start_time())::bigint as started,
        array(select datname from pg_database where datallowconn and not datistemplate and datconnlimit <> -2)
            as databases,
        array(select unnest(array[datcollate::text, datctype::text]) from pg_database
            union select reset_val from pg_settings where name like 'lc\\_%') as locales,
        (select json_object_agg(rolname, rolpassword) from pg_authid where rolcanlogin and rolconnlimit = -1
            and coalesce(rolvaliduntil, 'infinity') = 'infinity' and (rolreplication or rolname = 'patroni_rewind'))
            as verifiers,
        data_page_checksum_version > 0 as has_checksums,
        (select coalesce(sum(checksum_failures), 0) from pg_stat_database
            where checksum_last_failure > now() - interval '1 day') as bad_pages,
        current_setting('archive_mode') <> 'off' as archives,
        exists(select from pg_ls_archive_statusdir(), pg_stat_archiver
            where name like '%.ready' and not is_replica and current_setting('archive_mode') <> 'off'
                and greatest(modification, last_archived_time) < now() - case
                    when last_failed_time > modification then interval '30 s' else interval '5 min' end) as unarchived
    from pg_is_in_recovery() is_replica, pg_control_system(), pg_control_init(),
        lateral (select case when is_replica then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end) now (here)"""


def recent(gone_at, present):
    return sorted(name for name, when in gone_at.items()
                  if name not in present and time.monotonic() - when < DROP_REPORT_SECONDS)


class Keeper:
    def __init__(self, path):
        self.member = Member(path)
        self.keys = Keys({})
        self.facts = None
        self.silence, self.standstill, self.recopy = Streak(), Streak(), Recopy()
        self.needs, self.damage, self.backups, self.copies = Needs(), Damage(), Backups(), slots.Copies()
        self.patroni_standstill, self.omission, self.mismatch = Streak(), Streak(), Streak()
        self.restart_begun = self.restart_done = self.with_roles = None
        self.complaints, self.dropped_at, self.lost_at = {}, {}, {}

    @property
    def is_primary(self):
        return bool(self.facts) and not self.facts["is_replica"]

    @property
    def users_slots(self):
        return slots.of_users(self.facts["all_slots"] if self.facts else [], self.member, self.keys)

    @property
    def primary_report(self):
        return self.keys.read(f"keepers/{self.keys.text('leader')}")

    def look(self):
        if self.member.path.read_text() != self.member.text:
            self.member = Member(self.member.path)
        self.attempt(self.ask_server)
        chores = [self.end_hang, self.match_programs, self.limit_slots, self.provide_roles, self.examine]
        if self.attempt(self.read_keys):
            chores += [self.end_hang_of_patroni, self.leave_mark, self.restart, self.report, self.keep_slots,
                       self.copy_slots, self.copy_again]
        for chore in chores:
            self.attempt(chore)

    def attempt(self, chore):
        """One chore that fails does not keep the others from being done."""
        complaint = None
        try:
            chore()
        except Exception as failure:
            complaint = f"{chore.__name__}: {failure}"
            if complaint != self.complaints.get(chore):
                print(complaint)
        self.complaints[chore] = complaint
        return complaint is None

    def read_keys(self):
        self.keys = self.member.store.read()

    def ask_server(self):
        """A refusal is an answer too."""
        self.facts, is_silent = None, None
        try:
            self.facts, = self.member.server.rows(FACTS)
        except subprocess.TimeoutExpired:
            is_silent = True
        finally:
            self.silence.add(is_silent)

    def end_hang(self):
        """A postmaster under load still runs now and then. Patroni restarts one that was killed."""
        postmaster = processes.postmaster_of(self.member.data)
        # A stop that arrives just after a crash, as on a full disk, can wait for an idle checkpointer forever.
        suspect = postmaster if self.silence.length else processes.last_of_shutdown(self.member.data)
        is_watched = postmaster and not is_held(self.member.node, self.keys)
        looks = self.standstill.add(processes.standstill_of(suspect) if is_watched else None)
        if looks >= (HUNG_LOOKS if self.silence.length else SILENT_LOOKS):
            print("PostgreSQL neither serves nor runs, so it is killed.")
            processes.kill(postmaster)

    def match_programs(self):
        """A host without data takes its latest PostgreSQL. Its next start takes that of the data that it has copied."""
        member, version = self.member, version_of(self.member.data)
        has_others = member.settings["microkernel"].get("chooses_programs") and version in installed_versions() \
            and Path(member.programs).parent.name != version
        is_down = (member.data / "global/pg_control").exists() and not processes.postmaster_of(member.data)
        patroni = processes.patroni_of(member.settings["scope"]) if has_others and is_down else None
        if self.mismatch.add(patroni) >= SILENT_LOOKS and not is_held(member.node, self.keys):
            print(f"The data is of PostgreSQL {version}, so Patroni ends, and the cluster starts it with that version.")
            os.kill(patroni, signal.SIGTERM)

    def end_hang_of_patroni(self):
        """When its lease ends, the cluster would restart PostgreSQL too, although no replica could take over."""
        node, config = self.member.node, self.keys.read("config")
        is_alone = self.is_primary and complete_copies(self.keys) == {node.lower()} and not is_held(node, self.keys)
        patroni = processes.patroni_of(self.member.settings["scope"]) if is_alone else None
        looks = self.patroni_standstill.add(processes.standstill_of(patroni) if patroni else None)
        if (looks - 1) * LOOK_SECONDS > float(config.get("loop_wait", 10)) + float(config.get("retry_timeout", 10)):
            print("Patroni hangs, so it is restarted. PostgreSQL keeps running.")
            for request in signal.SIGUSR1, signal.SIGCONT:
                os.kill(patroni, request)

    def limit_slots(self):
        if not self.facts:
            return
        names, disk = slots.of_members(self.member, self.keys), self.member.disk(of_wal=True)
        spent = [slot["name"] for slot in self.facts["slots"] if slot["name"] in names and must_drop_slot(slot, disk)]
        for name in spent:
            print(f"The WAL for {name} is no longer kept, to protect the disk.")
            slots.drop(self.member, name)
        if not spent:
            dropped = slots.limit(self.member, self.users_slots, self.facts["position"], disk)
            self.dropped_at.update(dict.fromkeys(dropped, time.monotonic()))

    def keep_slots(self):
        config = self.keys.read("config")
        wanted = {"member_slots_ttl": config.get("member_slots_ttl", SLOT_SECONDS), "ignore_slots": slots.IGNORED}
        if self.is_primary and config and not wanted.items() <= config.items():
            self.member.patronictl(
                "edit-config", "--quiet", *(f"--set={name}={json.dumps(value)}" for name, value in wanted.items()))
        if self.facts:
            slots.tune(self.member, self.keys, self.facts, self.users_slots)

    def copy_slots(self):
        if self.is_primary:
            self.lost_at.update(dict.fromkeys(self.copies.missing, time.monotonic()))
            self.copies = slots.Copies()
        elif self.facts and self.facts["receiver"]:
            self.copies.follow(self.member, self.keys, self.facts, self.users_slots)

    def provide_roles(self):
        """Patroni creates them in a new database, and would fail if they changed meanwhile."""
        member = self.member
        is_settled = member.settings["microkernel"].get("existing_data") or self.keys.text("initialize")
        if self.is_primary and is_settled and (
                self.with_roles != member.accounts or not roles.are_usable(member, self.facts["verifiers"] or {})):
            roles.provide(member)
            self.with_roles = member.accounts

    def examine(self):
        for watch in [self.needs, self.damage, self.backups] if self.facts else []:
            watch.look(self.member, self.facts)

    def leave_mark(self):
        if self.facts:
            last_stop.leave_mark(self.member, self.keys, self.facts)

    def copy_again(self):
        member = self.member
        self.recopy.look(member, self.keys, self.facts)
        is_damaged = self.facts and self.facts["is_replica"] and self.damage.findings(member, self.facts)
        if is_damaged and self.damage.has_sound_primary and may_be_replaced(member.node, self.keys, is_damaged=True):
            self.recopy.replace(member, is_usable=True, is_damaged=True)

    def restart(self):
        """Carries out this member's part of `mkctl restart`."""
        node, store = self.member.node, self.member.store
        request = f"restarts/{node}"
        self.restart_done = self.restart_done or self.keys.read(f"keepers/{node}").get("restarted", "none")
        wanted = self.keys.text(request)
        if wanted in ("", self.restart_done):
            return
        if self.restart_begun != wanted:
            if is_outdated(request, self.keys):
                print("The requested restart is dropped, because the primary has changed.")
                store.change(store.delete(request), unless_changed=[request], since=self.keys)
                return
            answer = self.member.patronictl("restart", self.member.settings["scope"], node).splitlines()[-1]
            print(answer)
            if "Success" not in answer and "still starting" not in answer:
                return
            self.restart_begun = wanted
            self.ask_server()
        if self.facts:
            self.restart_done = wanted

    def report(self):
        """The gateway turns this into the status. It ends with the member's lease."""
        node, store = self.member.node, self.member.store
        name, lease = f"keepers/{node}", self.keys.lease(f"members/{node}")
        report = {"disk": self.member.disk().level, "silent": self.silence.length >= SILENT_LOOKS,
                  "pending": self.facts and self.facts["pending"] or "", "restarted": self.restart_done,
                  **self.findings()}
        if lease and (self.keys.read(name), self.keys.lease(name)) != (report, lease):
            store.change(store.put(name, report, lease))

    def ignored_parameters(self):
        """Patroni leaves out those whose name or value is wrong, and converts the one of version 12."""
        wanted = (self.keys.read("config").get("postgresql") or {}).get("parameters") or {}
        names = sorted({name.lower() for name in wanted} - {*self.facts["written"], "wal_keep_segments"}) \
            if self.is_primary and not self.keys.read("config").get("pause") else []
        return names if self.omission.add(names) >= SILENT_LOOKS else []

    def findings(self):
        member, facts, disk = self.member, self.facts, self.member.disk(of_wal=True)
        own = self.users_slots
        lists = {
            "needs": self.needs.of_server, "lacks": self.needs.unmet(member, self.primary_report.get("needs", [])),
            "reordered": self.needs.all("reordered"), "unlogged": self.needs.all("unlogged")[:NAMES_MAX],
            "damage": self.damage.findings(member, facts) or [BAD_PAGE] * (self.backups.report.get("state") == "damaged"),
            "unread": self.needs.unread(), "ignored": self.ignored_parameters(),
            "dropped_slots": recent(self.dropped_at, own), "lost_slots": recent(self.lost_at, own),
            "slots": slots.intact(own) if self.is_primary else self.copies.usable(member, facts, own),
            "uncopyable_slots": slots.uncopyable(member, own),
            "costly_slots": sorted(name for name, slot in own.items()
                                   if slots.kept_by(slot, facts["position"]) > (disk.used + disk.free) / 8)}
        found = {**lists, "backup": self.backups.report, "unarchived": facts and facts["unarchived"]}
        return {name: value for name, value in found.items() if value}


def main(name):
    keeper = Keeper(Path(f"/run/patroni/{name}.yml"))
    while True:
        began = time.monotonic()
        keeper.look()
        time.sleep(max(0.0, began + LOOK_SECONDS - time.monotonic()))


main(*sys.argv[1:])
