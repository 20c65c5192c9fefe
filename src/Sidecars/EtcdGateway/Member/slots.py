"""Keeps a copy of each of the users' replication slots on a replica, so that their readers can follow a failover.

Patroni's permanent slots would not do. It creates one again that a user has dropped or that was not copied in time,
and its reader would then miss changes without an error.
"""
import contextlib
import re
import shutil
import time
from typing import Any

from decisions import Disk, complete_copies, is_held, must_drop_users_slot, segment_number, slot_of
from member import Member
from postgres import Server, position_of, version_of, write_through
from store import Keys

Slots = dict[str, dict[str, Any]]

ALL = "array(select to_jsonb(slot) from pg_replication_slots slot where not temporary)"
IGNORED = [{"type": "logical"}, {"type": "physical"}]
# Earlier versions do not notice that a replica's slot has lost catalog rows that it needs.
LOGICAL_COPIES_SINCE = 16
RESTART_PAUSE_SECONDS = 600
SEGMENTS_PER_LOOK = 8
# A subscription has these only while it copies a table.
OF_TABLE_COPY = re.compile(r"pg_\d+_sync_\d+_\d+")


def of_members(member: Member, keys: Keys) -> set[str]:
    return {*map(slot_of, member.settings["microkernel"]["hosts"]), *keys.read("status").get("retain_slots", [])}


def of_users(slots: list[dict[str, Any]], member: Member, keys: Keys) -> Slots:
    members = of_members(member, keys)
    return {slot["slot_name"]: slot for slot in slots
            if slot["slot_name"] not in members and not OF_TABLE_COPY.fullmatch(slot["slot_name"])}


def kept_by(slot: dict[str, Any], position: int) -> int:
    return position - int(position_of(slot["restart_lsn"])) if slot["restart_lsn"] else 0


def drop(member: Member, name: str) -> None:
    member.server.execute(f"""
        select pg_terminate_backend(active_pid), pg_sleep(1) from pg_replication_slots
            where slot_name = '{name}' and active;
        select pg_drop_replication_slot('{name}');
        checkpoint""", timeout=30)


def limit(member: Member, slots: Slots, position: int, disk: Disk) -> list[str]:
    """Returns those that it has dropped."""
    spent = [name for name, slot in slots.items() if must_drop_users_slot(kept_by(slot, position), slot["active"], disk)]
    for name in spent:
        print(f"The replication slot {name} is dropped, because its WAL endangers the disk.")
        drop(member, name)
    return spent


def intact(slots: Slots) -> list[str]:
    return sorted(name for name, slot in slots.items() if slot["wal_status"] != "lost")


def uncopyable(member: Member, slots: Slots) -> list[str]:
    return sorted(name for name, slot in slots.items()
                  if slot["database"] and float(version_of(member.data) or 0) < LOGICAL_COPIES_SINCE)


def set_to(member: Member, name: str, value: str) -> None:
    """An empty value resets it. Where ALTER SYSTEM is turned off, PostgreSQL leaves its file to other programs."""
    if member.server.execute("select current_setting('allow_alter_system', true)").strip() == "off":
        path = member.data / "postgresql.auto.conf"
        others = re.sub(rb"(?im)^\s*" + name.encode() + rb"\b.*\n?", b"", path.read_bytes()).rstrip()
        write_through(path.with_suffix(".new"), others + (f"\n{name} = '{value}'\n" if value else "\n").encode())
        path.with_suffix(".new").replace(path)
    else:
        member.server.execute(f"alter system set {name} = '{value}'" if value else f"alter system reset {name}")
    member.server.execute("select pg_reload_conf()")


def read_file(primary: Server, path: str) -> bytes:
    return bytes.fromhex(primary.execute(f"select encode(pg_read_binary_file('{path}'), 'hex')", timeout=60))


def tune(member: Member, keys: Keys, facts: dict[str, Any], slots: Slots) -> None:
    """A copy needs its catalog rows kept, and a reader that gets ahead of the replica would later skip changes."""
    if not facts["has_feedback"] and any(slot["slot_type"] == "logical" for slot in slots.values()):
        set_to(member, "hot_standby_feedback", "on")
    awaits = not facts["is_replica"] and any(slot.get("failover") for slot in slots.values())
    wanted = sorted(map(slot_of, complete_copies(keys) - {member.node.lower()})) if awaits else []
    awaited = [name for name in (facts["awaited"] or "").split(",") if name]
    if awaited != wanted and set(awaited) <= of_members(member, keys):
        set_to(member, "synchronized_standby_slots", ",".join(wanted))


class Copies:
    def __init__(self) -> None:
        self.loaded_at: dict[tuple[int, str], float] = {}
        self.originals: Slots = {}
        self.missing: list[str] = []

    def usable(self, member: Member, facts: dict[str, Any], slots: Slots) -> list[str]:
        """A new physical copy begins at the replica's position, which its reader may not have reached yet."""
        def serves(copy: dict[str, Any], original: dict[str, Any]) -> bool:
            if not copy["restart_lsn"] or not original["restart_lsn"]:
                return bool(copy["restart_lsn"] == original["restart_lsn"])
            return not self.is_ahead(copy, original) and self.has_wal(member, facts, copy)

        return sorted(name for name, copy in slots.items() if name in self.originals and serves(copy, self.originals[name]))

    @staticmethod
    def is_ahead(copy: dict[str, Any], original: dict[str, Any]) -> bool:
        return bool(not copy["database"] and original["restart_lsn"]
                    and kept_by(copy, position_of(original["restart_lsn"])) < 0)

    @staticmethod
    def has_wal(member: Member, facts: dict[str, Any], slot: dict[str, Any]) -> bool:
        if not slot["restart_lsn"] or slot["wal_status"] == "lost" or kept_by(slot, facts["position"]) < 0:
            return False
        high, low = divmod(position_of(slot["restart_lsn"]), 1 << 32)
        return any((member.data / "pg_wal").glob(f"????????{high:08X}{low // facts['segment_size']:08X}"))

    def follow(self, member: Member, keys: Keys, facts: dict[str, Any], own: Slots) -> None:
        if not (own or self.originals or keys.read(f"keepers/{keys.text('leader')}").get("slots")):
            return
        primary = member.primary(keys, member.accounts["rewind"])
        found, = primary.rows(f"select pg_is_in_recovery() as is_replica, {ALL} as slots")
        config = keys.read("config")
        originals = self.originals = {} if found["is_replica"] else of_users(found["slots"], member, keys)
        if found["is_replica"]:
            return
        self.missing = sorted({*intact(originals)} - {*own})
        # Only an attempt that has failed makes the next one wait.
        for name in self.usable(member, facts, own):
            self.loaded_at.pop((member.copy_id, name), None)
        if is_held(member.node, keys) or config.get("ignore_slots") != IGNORED:
            return
        for name in sorted({*own, *originals} - {*(config.get("slots") or {})}):
            copy, original = own.get(name), originals.get(name)
            if copy and not copy["active"]:
                self.advance(member, primary, facts, copy, original)
            elif copy or not original:
                continue
            elif not original["database"] and (original["active"] or not original["restart_lsn"]):
                member.server.execute(f"select pg_create_physical_replication_slot('{name}', {bool(original['restart_lsn'])})")
            elif self.may_load(member, keys, facts, original):
                self.load(member, original, read_file(primary, f"pg_replslot/{name}/state"))
                return

    def advance(self, member: Member, primary: Server, facts: dict[str, Any], copy: dict[str, Any],
                original: dict[str, Any] | None) -> None:
        name, field = copy["slot_name"], "confirmed_flush_lsn" if copy["database"] else "restart_lsn"
        if not original or not self.can_follow(copy, original):
            member.server.execute(f"select pg_drop_replication_slot('{name}')")
        elif copy["restart_lsn"] and not self.has_wal(member, {**facts, "position": 1 << 64}, copy):
            if not self.fetch_wal(member, primary, facts, copy):
                member.server.execute(f"select pg_drop_replication_slot('{name}')")
        elif original[field] and position_of(copy[field]) < min(position_of(original[field]), facts["position"]):
            member.server.execute(
                f"select pg_replication_slot_advance('{name}', least('{original[field]}', pg_last_wal_replay_lsn()))",
                copy["database"] or "postgres")

    def can_follow(self, copy: dict[str, Any], original: dict[str, Any]) -> bool:
        is_alike = all(copy.get(key) == original.get(key) for key in ("datoid", "plugin", "failover"))
        is_whole = copy["wal_status"] != "lost" and (copy["restart_lsn"] or not original["restart_lsn"])
        return bool(is_alike and is_whole and (original["active"] or not self.is_ahead(copy, original)))

    @staticmethod
    def fetch_wal(member: Member, primary: Server, facts: dict[str, Any], copy: dict[str, Any]) -> bool:
        """After a rewind or a new copy, only the primary has it. Returns False if that has no more of it either.

        The newest comes first, so that the oldest stands for all.
        """
        size, wal = int(facts["segment_size"]), member.data / "pg_wal"
        needed = range(position_of(copy["restart_lsn"]) // size, facts["position"] // size)
        names = primary.execute("select name from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'").split()
        missing = sorted((name for name in names if segment_number(name, size) in needed and not (wal / name).exists()),
                         key=lambda name: segment_number(name, size))
        for name in reversed(missing[-SEGMENTS_PER_LOOK:]):
            write_through(wal / "microkernel.new", read_file(primary, f"pg_wal/{name}"))
            (wal / f"archive_status/{name}.done").touch(0o600)
            (wal / "microkernel.new").rename(wal / name)
        return bool(missing)

    def may_load(self, member: Member, keys: Keys, facts: dict[str, Any], original: dict[str, Any]) -> bool:
        last = self.loaded_at.get((member.copy_id, original["slot_name"]))
        is_rested = last is None or time.monotonic() - last > RESTART_PAUSE_SECONDS
        can_decode = (float(version_of(member.data)) >= LOGICAL_COPIES_SINCE and facts["decodes"]
                      and original["confirmed_flush_lsn"])
        is_replayed = original["restart_lsn"] and kept_by(original, facts["position"]) >= 0
        return bool(is_rested and facts["takes_slot"] and (can_decode or not original["database"]) and is_replayed
                    and original["wal_status"] != "lost" and not keys.read("failover"))

    def load(self, member: Member, original: dict[str, Any], state: bytes) -> None:
        """PostgreSQL reads a slot's folder only when it starts, and then removes those that end in .tmp."""
        name = original["slot_name"]
        print(f"This replica restarts to take a copy of the replication slot {name}.")
        self.loaded_at[member.copy_id, name] = time.monotonic()
        if original["database"]:
            set_to(member, "hot_standby_feedback", "on")
        folder = member.data / "pg_replslot" / name
        partial = folder.with_suffix(".tmp")
        partial.mkdir(0o700, exist_ok=True)
        write_through(partial / "state", state)
        with contextlib.suppress(FileNotFoundError):
            shutil.rmtree(folder)
        partial.rename(folder)
        try:
            member.patronictl("restart", "--role=replica", member.settings["scope"], member.node)
        finally:
            if not member.server.rows(f"select 1 from pg_replication_slots where slot_name = '{name}'"):
                shutil.rmtree(folder)
