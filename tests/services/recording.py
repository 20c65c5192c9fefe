"""Takes the recording agent through the same scenarios under either cluster manager."""
import time

from lab import HERE, SHARED, each, until

CALLS = SHARED / "calls"
# Longer than the monitors' intervals.
QUIET_SECONDS = 5


def scenarios(manager):
    """Each begins where the one before has ended. It has a name, a cause, and a call that shows that it has begun."""
    n1, n2, n3 = manager.hosts

    def fail(host, **codes):
        return lambda: host.run("\n".join(f"echo {code} >/run/recorder-db.{action}" for action, code in codes.items()))

    def maintain():
        manager.maintenance(True)
        until("the maintenance", manager.is_idle)
        manager.maintenance(False)

    return [
        ("start", manager.declare_recorders, "n1 db promote"),
        ("switchover", lambda: manager.ban_role(n1), "n2 db promote"),
        ("switch back", manager.lift_ban, "n1 db promote"),
        ("replica fails", fail(n2, monitor=1), "n2 db start"),
        ("replica is gone", fail(n3, monitor=7), "n3 db start"),
        ("primary fails", fail(n1, monitor=9), "db promote"),
        ("primary is gone", fail(n1, monitor=7), "db promote"),
        # Otherwise Pacemaker recovers n2 from its old failure again, whenever its role has changed.
        ("cleanup", lambda: manager.clean_up("db"), ""),
        ("standby", lambda: manager.standby(n1, True), "n2 db promote"),
        ("end of standby", lambda: manager.standby(n1, False), "n1 db promote"),
        ("stop fails", fail(n3, stop=1, monitor=1), "db post-stop"),
        ("replica's host returns", n3.boot, "n3 db start"),
        ("primary's host is lost", lambda: n1.power("off"), "n2 db promote"),
        ("primary's host returns", n1.boot, "n1 db promote"),
        ("maintenance", maintain, ""),
        ("stop", lambda: manager.disable("db"), "db stop"),
        ("start of a guest", manager.declare_guest, "vm start"),
        ("reload", lambda: manager.set("vm", "level", 2), "vm reload-agent"),
        ("migration", lambda: manager.move("vm", n2), "n1 vm stop"),
    ]


def calls():
    return [path.read_text() for path in sorted(CALLS.iterdir())]


def is_quiet():
    return time.time() - CALLS.stat().st_mtime > QUIET_SECONDS


def record(manager):
    """Yields the name of each scenario, and the agent's calls in it."""
    CALLS.mkdir()
    CALLS.chmod(0o777)
    each(manager.hosts, lambda host: host.run(
        "cat >/tmp/recorder; install -D -t /usr/lib/ocf/resource.d/lab /tmp/recorder", (HERE / "recorder").read_text()))
    for name, cause, sign in scenarios(manager):
        before = len(calls())
        cause()
        CALLS.touch()
        until(f"'{sign}' in '{name}'", lambda: sign in "".join(calls()[before:]))
        until(f"the end of '{name}'", lambda: is_quiet() and manager.is_idle() and is_quiet())
        yield name, calls()[before:]
