"""What the keeper and the start of a member decide. No I/O."""
import re
from dataclasses import dataclass

MB = 1 << 20
# Each promotion begins a timeline. This is more than a primary goes through while its replica is away.
UNSEEN_TIMELINES_MAX = 100


@dataclass(frozen=True)
class Disk:
    used: int
    free: int
    is_writable: bool = True

    @property
    def level(self):
        """PostgreSQL stops if it cannot create a WAL segment, so the disk counts as full a little earlier."""
        if not self.is_writable or self.free < 48 * MB:
            return "full"
        if self.free < 192 * MB:
            return "scarce"
        return "low" if self.free < 0.15 * (self.used + self.free) else "ok"


def must_drop_slot(slot, disk):
    """Whether a member's slot has to give up its WAL. Patroni then creates it again, at the present position."""
    if slot["lost"]:
        return not slot["active"]
    if slot["kept"] < 64 * MB or slot["synchronous"]:
        return False
    if slot["active"]:
        return disk.level in ("scarce", "full")
    return disk.level != "ok" or slot["kept"] > (disk.used + disk.free) / 4


def must_drop_users_slot(kept, is_active, disk):
    """Nothing brings such a slot back, so it goes later than a member's."""
    is_endangered = disk.level in ("scarce", "full") and kept >= 64 * MB
    return is_endangered or (not is_active and kept > (disk.used + disk.free) / 4)


def slot_of(node):
    """As Patroni names it."""
    return re.sub(r"[^a-z0-9_]", "_", node.lower())[:63]


def is_held(node, keys):
    """Whether an administrator has told Patroni or the cluster to leave this member alone."""
    return bool(keys.read("config").get("pause") or keys.text(f"maintenance/{node}"))


def complete_copies(keys):
    """The members that Patroni counts on for every acknowledged write."""
    sync = keys.read("sync")
    return {name.lower() for name in [sync.get("leader"), *(sync.get("sync_standby") or "").split(",")] if name}


def may_be_replaced(node, keys, is_damaged=False):
    """Whether a healthy primary has every acknowledged write, so that this node's copy is not needed."""
    leader = keys.text("leader")
    primary, keeper = keys.read(f"members/{leader}"), keys.read(f"keepers/{leader}")
    is_spare = not keeper.get("damage") if is_damaged else node.lower() not in complete_copies(keys)
    return (leader != node and not is_held(node, keys) and not keys.read("failover")
            and primary.get("state") == "running" and primary.get("role") in ("primary", "master")
            and keeper.get("disk") != "full" and not keeper.get("silent")
            and is_spare and keys.read("sync").get("leader") in (leader, None))


def admits_postgres(rules):
    """Whether pg_hba lets the user postgres in without a password, so that no rule has to come before."""
    first = next((words for words in map(str.split, rules) if words[:1] == ["local"] and words[1:2] != ["replication"]), [])
    return first[1:3] in (["all", "postgres"], ["all", "all"]) and first[3:4] in (["peer"], ["ident"], ["trust"])


def is_outdated(request, keys):
    """Whether the primary under which a restart was requested is gone. This member may now be the one that serves."""
    return not 0 < keys.revision("leader") < keys.revision(request)


def segment_number(name: str, size: int) -> int:
    """Counts from the beginning of the WAL, whatever the timeline."""
    return int(name[8:16], 16) * ((1 << 32) // size) + int(name[16:], 16)


def has_missed_wal(copy, primary):
    """Whether the copy is behind the primary, which no longer has the WAL that comes next."""
    size = primary["segment_size"]
    segments = {segment_number(name, size) for name in primary["segments"]}
    return (copy["system"] == primary["system"] and copy["timeline"] <= primary["timeline"]
            and copy["next"] < primary["position"] and copy["next"] // size not in segments)


def newest(copies, is_reset=False):
    """Returns the node whose copy has everything; None if the copies do not tell, or are of different databases.

    A missing copy may have led after all the others, unless a person has put the data in place and reset the database.
    """
    present = {node: copy for node, copy in copies.items() if copy}
    if len({copy["system"] for copy in present.values()}) != 1:
        return None
    # A primary that has crashed has written more than its last checkpoint shows.
    best = max(sorted(present), key=lambda node: [present[node][fact] for fact in ("timeline", "led", "position")])
    return best if (is_reset and present[best]["led"]) or len(present) == len(copies) else None


def has_gone_back(copy, earlier):
    """Whether a data directory holds an older state of the same database than it did earlier."""
    return (copy["system"] == earlier.get("system")
            and (copy["timeline"], copy["position"]) < (earlier["timeline"], earlier["position"]))


def last_used_timeline(node, copy, keys):
    """The highest timeline that any copy of this database may have begun."""
    reserved = keys.read("timeline")
    known = max([copy["timeline"], *(line[0] + 1 for line in keys.read("history", list))])
    if reserved.get("system") == copy["system"]:
        return max(known, reserved["timeline"])
    # Its announcement is left if it was chosen without a comparison, so nothing is known of the others.
    return known + UNSEEN_TIMELINES_MAX if keys.read(f"copies/{node}") else known


class Streak:
    """Counts looks and not seconds, so that a pause of the whole host proves nothing."""

    def __init__(self):
        self.last = None
        self.length = 0

    def add(self, observation):
        """Returns how often in a row this was observed; None ends the streak."""
        self.length = 0 if observation is None else self.length + 1 if observation == self.last else 1
        self.last = observation
        return self.length
