"""Has Patroni copy a replica again that is damaged or can no longer catch up."""
import shutil
import subprocess

import processes
from decisions import Streak, has_missed_wal, may_be_replaced
from postgres import Server, describe_copy

STUCK_LOOKS = 4
PRIMARY = """select system_identifier::text as system, timeline_id as timeline,
        (pg_current_wal_lsn() - '0/0')::bigint as position, bytes_per_wal_segment as segment_size,
        array(select name from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$') as segments
    from pg_control_system(), pg_control_checkpoint(), pg_control_init()"""


class Recopy:
    def __init__(self):
        self.stuck, self.receiver = Streak(), Streak()

    def is_streaming(self, facts):
        """A receiver says so while it connects, and one that is turned away is followed by another every 5 s."""
        return self.receiver.add(facts and facts["receiver"]) > 1 or bool(facts and not facts["is_replica"])

    def look(self, member, keys, facts):
        """`facts` are those of the running server, or None."""
        own = keys.read(f"members/{member.node}")
        is_streaming = self.is_streaming(facts)
        is_idle = own.get("state") in ("running", "starting", "start failed", "stopped")
        self.tend_spare(member, keys, is_streaming, is_idle)
        if is_streaming or not is_idle or not may_be_replaced(member.node, keys):
            self.stuck.add(None)
            return

        copy = describe_copy(member.programs, member.data)
        if copy and facts:
            copy["next"] = facts["position"]
        progress = copy and (copy["next"], copy["position"], not facts and processes.recovery_of(member.data))
        if self.stuck.add([progress]) < STUCK_LOOKS or not any(member.data.glob("*")):
            return
        primary, = member.primary(keys, member.accounts["rewind"]).rows(PRIMARY)
        # Without pg_control, it is a copy that was interrupted.
        if copy is None or has_missed_wal(copy, primary) or (facts and self.has_former_password(member, keys)):
            self.stuck.add(None)
            self.replace(member, is_usable=bool(facts))

    def has_former_password(self, member, keys):
        """Patroni logs in to a copy to see whether it needs a rewind, so it never rewinds this one."""
        account = member.accounts["replication"]
        return (not Server(member.programs, member.port, **account).admits_replication()
                and member.primary(keys, account).admits_replication())

    def replace(self, member, is_usable, is_damaged=False):
        """Hard links keep the stale copy, in case the primary is lost before the new one is complete."""
        spare, partial = self.spare_of(member), member.data.with_name(f"{member.data.name}.linking")
        if is_usable and not member.links():
            for folder in spare, partial:
                shutil.rmtree(folder, ignore_errors=True)
            if subprocess.run(["cp", "-alx", member.data, partial], check=False).returncode == 0:
                (partial / "postmaster.pid").unlink(missing_ok=True)
                partial.rename(spare)
            shutil.rmtree(partial, ignore_errors=True)
        if may_be_replaced(member.node, member.store.read(), is_damaged):
            print(f"This replica {'is damaged' if is_damaged else 'cannot catch up'}, so it is copied again.")
            print(member.patronictl("reinit", member.settings["scope"], member.node))

    def tend_spare(self, member, keys, is_streaming, is_idle):
        spare = self.spare_of(member)
        if not spare.exists():
            return
        if is_streaming or (member.disk().level != "ok" and may_be_replaced(member.node, keys)):
            shutil.rmtree(spare)
        elif is_idle and not keys.text("leader") and not (member.data / "global/pg_control").exists():
            print("The primary was lost before the new copy was complete, so the stale one is put back.")
            shutil.rmtree(member.data, ignore_errors=True)
            spare.rename(member.data)

    @staticmethod
    def spare_of(member):
        return member.data.with_name(f"{member.data.name}.stale")
