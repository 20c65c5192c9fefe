"""What happens to PostgreSQL."""
from event import A_FAILOVER, event
from installation import ADDRESSES
from waiting import until

DATA = "/var/lib/postgresql/patroni/pg"
PATRONICTL = "patronictl -c /run/patroni/pg.yml"


def ask(pair, host, query):
    return pair.do(host, f'runuser -u postgres -- psql -XAtq -c "{query}"')


def await_status(host, words):
    until(f"'{words}' in the status", lambda: words in " ".join(host.run("mkctl status || :").split()), pause=3)


def write_wal(pair, primary, megabytes):
    """It leaves the data as it is."""
    for _ in range(megabytes // 50):
        ask(pair, primary, "select pg_logical_emit_message(true, 'year', repeat('x', 50 << 20)); checkpoint")


@event(on="pg", interrupts={"pg": 1}, unnoticed=16)
def database_crash(pair, host):
    pair.do(host, f"kill -KILL $(head -1 {DATA}/postmaster.pid)")


@event(on="pg", interrupts={"pg": 1}, unnoticed=26, often=0)
def database_hang(pair, host):
    pair.do(host, "kill -STOP $(pgrep -x postgres)")


@event(on="pg", interrupts={"pg": 2}, unnoticed=26, often=0)
def database_hang_without_replica(pair, host):
    pair.do(host, f"mkctl ban pg-patroni {host.other} --wait")
    try:
        pair.serves(30)
        database_hang(pair, host)
        until("its restart", lambda: pair.serves(2), seconds=90)
    finally:
        pair.do(host, "mkctl unban pg-patroni")


@event(on="pg", interrupts={"pg": 1}, often=0)
def database_disk_fills(pair, host):
    """The cluster warns while writes still succeed, and then switches over."""
    with host.small_disk(free_bytes=150 << 20):
        await_status(host, "The disk with the data of pg is nearly full")
    with host.small_disk(free_bytes=45 << 20):
        until("the switchover", lambda: pair.host_of("pg") != host)


@event(on="pg", interrupts={"pg": 1}, planned=True, often=0)
def database_setting(pair, host):
    wanted = str(int(ask(pair, host, "show max_connections")) + 10)
    pair.do(host, f"{PATRONICTL} edit-config --force -p max_connections={wanted}")
    await_status(host, "restart pending")
    pair.do(host, "mkctl restart pg")
    until("the new setting", lambda: all(ask(pair, one, "show max_connections") == wanted for one in pair.hosts), 10)


@event(on="pg", interrupts=A_FAILOVER, power=True, often=0)
def long_absence(pair, host):
    """The former primary misses more WAL than Patroni alone would keep, and returns by itself."""
    pair.lift_bans()
    pair.do(host, f"mkctl set fencinglevel/{host}-1 powerOn=false")
    host.power("off")
    try:
        until("the failover", lambda: pair.serves(2))
        write_wal(pair, host.other, 300)
    finally:
        pair.do(host.other, f"mkctl set fencinglevel/{host}-1 powerOn=true; mkctl node power-on {host}")


@event(on="pg", interrupts={**A_FAILOVER, "pg": 2}, power=True, person=True, seconds=180, often=0)
def primary_lost_beside_stale_copy(pair, host):
    """The status has to lead the person to the way that loses nothing."""
    pair.lift_bans()
    pair.do(host, f"mkctl set fencinglevel/{host}-1 powerOn=false; mkctl ban pg-patroni {host.other} --wait")
    write_wal(pair, host, 50)
    host.power("off")
    try:
        until("the end of the ban", lambda: pair.attempt(host.other, "mkctl unban pg-patroni"), pause=3)
        await_status(host.other, "mkctl postgres accept-loss")
        pair.call_person("the database stays down", lambda: pair.serves(2))
    finally:
        pair.do(host.other, f"mkctl set fencinglevel/{host}-1 powerOn=true")


@event(on="pg", interrupts={"pg": 1}, often=0)
def database_declared_anew(pair, host):
    with pair.colour.deleting("pg-patroni"):
        pair.do(host, f"mkctl postgres delete pg; sleep 5; mkctl create postgres pg {ADDRESSES['pg']}/24 --wait")
