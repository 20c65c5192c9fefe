"""Looks after this host's member of a database, where Patroni does not. It runs as postgres, beside Patroni.

usage: python3 keeper.py NAME
"""
import re
import subprocess
import sys
import time
from pathlib import Path

import processes
import roles
from decisions import Streak, is_outdated, must_drop_slot
from member import Member
from postgres import Failure
from recopy import Recopy
from store import Keys, StoreError

LOOK_SECONDS = 5
SILENT_LOOKS, HUNG_LOOKS = 3, 6
# Patroni would drop the slot of an absent member after 30 minutes. The keeper limits its WAL instead.
SLOT_SECONDS = 10 * 365 * 86400
FACTS = """select is_replica, (here - '0/0')::bigint as position,
        (select pid from pg_stat_wal_receiver where status = 'streaming') as receiver,
        (select string_agg(name, ', ' order by name) from pg_settings where pending_restart) as pending,
        array(select json_build_object(
                'name', slot_name, 'active', active, 'lost', restart_lsn is null, 'kept', here - restart_lsn,
                'synchronous', coalesce(sync_state in ('sync', 'quorum'), false))
            from pg_replication_slots left join pg_stat_replication on pid = active_pid
            where slot_type = 'physical') as slots
    from pg_is_in_recovery() is_replica,
        lateral (select case when is_replica then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end) now (here)"""


def slot_of(node):
    """As Patroni names it."""
    return re.sub(r"[^a-z0-9_]", "_", node.lower())[:63]


class Keeper:
    def __init__(self, path):
        self.member = Member(path)
        self.keys = Keys({})
        self.facts = None
        self.silence, self.standstill, self.recopy = Streak(), Streak(), Recopy()
        self.restart_begun = self.restart_done = self.with_roles = None
        self.complaints = {}

    @property
    def is_primary(self):
        return bool(self.facts) and not self.facts["is_replica"]

    def look(self):
        if self.member.path.read_text() != self.member.text:
            self.member = Member(self.member.path)
        self.attempt(self.ask_server)
        chores = [self.end_hang, self.limit_slots, self.provide_roles]
        if self.attempt(self.read_keys):
            chores += [self.restart, self.report, self.keep_slots, self.copy_again]
        for chore in chores:
            self.attempt(chore)

    def attempt(self, chore):
        """One chore that fails does not keep the others from being done."""
        complaint = None
        try:
            chore()
        except (Failure, StoreError, OSError, subprocess.TimeoutExpired) as failure:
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
        is_watched = postmaster and not self.keys.read("config").get("pause")
        looks = self.standstill.add(processes.standstill_of(suspect) if is_watched else None)
        if looks >= (HUNG_LOOKS if self.silence.length else SILENT_LOOKS):
            print("PostgreSQL neither serves nor runs, so it is killed.")
            processes.kill(postmaster)

    def limit_slots(self):
        names = {*map(slot_of, self.member.settings["microkernel"]["hosts"]),
                 *self.keys.read("status").get("retain_slots", [])}
        for slot in self.facts["slots"] if self.facts else []:
            if slot["name"] in names and must_drop_slot(slot, self.member.disk()):
                print(f"The WAL for {slot['name']} is no longer kept, to protect the disk.")
                self.member.server.execute(f"""
                    select pg_terminate_backend(active_pid), pg_sleep(1) from pg_replication_slots
                        where slot_name = '{slot["name"]}' and active;
                    select pg_drop_replication_slot('{slot["name"]}');
                    checkpoint""", timeout=30)

    def keep_slots(self):
        config = self.keys.read("config")
        if self.is_primary and config and "member_slots_ttl" not in config:
            self.member.patronictl("edit-config", "--quiet", f"--set=member_slots_ttl={SLOT_SECONDS}")

    def provide_roles(self):
        member = self.member
        is_due = member.settings["microkernel"].get("existing_data") and self.with_roles != member.accounts
        if self.is_primary and is_due:
            roles.provide(member)
            self.with_roles = member.accounts

    def copy_again(self):
        self.recopy.look(self.member, self.keys, self.facts)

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
                  "pending": self.facts and self.facts["pending"] or "", "restarted": self.restart_done}
        if lease and (self.keys.read(name), self.keys.lease(name)) != (report, lease):
            store.change(store.put(name, report, lease))


def main(name):
    keeper = Keeper(Path(f"/run/patroni/{name}.yml"))
    while True:
        began = time.monotonic()
        keeper.look()
        time.sleep(max(0.0, began + LOOK_SECONDS - time.monotonic()))


main(*sys.argv[1:])
