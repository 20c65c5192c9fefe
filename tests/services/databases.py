"""The databases of samples/databases: how each is set up, and how a host shows its role without asking the cluster."""
import browser
from lab import ROOT, Failure, each, until

SAMPLES = ROOT / "samples/databases"
PASSWORD = "lab-password"
PRIMARY, REPLICA = "primary", "replica"


class Database:
    host_count = 3
    primary_count = 1
    is_synchronous = True
    packages = []
    # The commit whose packages the hosts begin with, if not today's.
    release = None

    def __init__(self, cluster):
        self.cluster = cluster

    @property
    def name(self):
        return type(self).__name__.lower()

    @property
    def promotable(self):
        return self.name

    def create(self):
        print(self.declare(), flush=True)
        self.create_table(until("the address", self.serving, pause=3))

    def declare(self):
        self.prepare()
        self.cluster.run(f"mkctl create secret {self.name} password", PASSWORD)
        return self.cluster.run("mkctl apply --timeout 3m -f - 2>&1", (SAMPLES / f"{self.name}.yaml").read_text())

    def prepare(self):
        each(self.cluster.hosts, self.prepare_host)

    def prepare_host(self, host, more=""):
        host.run(f"cat >/root/{self.name}.sh; PASSWORD={PASSWORD} sh /root/{self.name}.sh {host.address} {more}",
                 (SAMPLES / f"{self.name}.sh").read_text())

    def create_table(self, primary):
        pass

    def holders(self):
        return [host for host in self.cluster.hosts
                if host.succeeds(f"ip -oneline address | grep -F ' {self.address}/'")]

    def serving(self):
        return next(iter(self.holders()), None)

    def is_ready(self, instances):
        """Whether the status shows that the next fault can be survived."""
        return all(one.get("promotionScore", 0) > 0 for one in instances)

    def switch_over(self, target):
        self.cluster.run(f"mkctl move {self.promotable} {target} --wait")

    def return_as_former_primary(self, host):
        """Powers on a host that lost its power as the primary."""
        host.boot()


class Postgres(Database):
    protocol = "postgres"
    processes = "postgres"
    psql = "runuser -u postgres -- /usr/lib/postgresql/17/bin/psql -XAt -v ON_ERROR_STOP=1"

    def create_table(self, primary):
        primary.run(self.psql, f"""create role shop login password '{PASSWORD}'; create database shop owner shop;
            \\c shop
            set role shop; create table numbers (n bigint primary key)""")

    def role(self, host):
        return host.run(self.psql, f"""select case when not pg_is_in_recovery() then '{PRIMARY}'
            when exists (select from pg_stat_wal_receiver where status = 'streaming') then '{REPLICA}' end""")

    def has(self, host, number):
        return host.run(f"{self.psql} shop", f"select n from numbers where n = {number}")


class Paf(Postgres):
    address = "10.1.4.160"

    def prepare(self):
        first, *others = self.cluster.hosts
        self.prepare_host(first)
        for host in others:
            self.prepare_host(host, first.address)
        first.run("pg_ctlcluster 17 main stop")

    def return_as_former_primary(self, host):
        """PAF cannot make a replica of a crashed primary, so the cluster holds it back until it has a new copy."""
        host.boot()
        until("the refused start", lambda: "that of a crashed primary" in str(self.cluster.status()), pause=3)
        until("an idle cluster", self.cluster.is_idle)
        self.prepare_host(host, self.address)
        self.cluster.run("mkctl cleanup paf")


class Patroni(Postgres):
    """Made by the recipe."""
    address = "10.1.4.164"
    host_count = 2
    packages = ["microkernel-etcd-gateway", "microkernel-drill", "microkernel-jobs"]
    processes = "patroni|postgres"
    unit = "microkernel-patroni@patroni"
    config = "/run/patroni/patroni.yml"
    home = "/var/lib/postgresql/patroni"

    @property
    def patronictl(self):
        return f"patronictl -c {self.config}"

    def declare(self):
        return self.cluster.run(f"mkctl create postgres patroni {self.address}/24 --timeout 3m 2>&1")

    def role(self, host):
        role = super().role(host)
        # Only a synchronous replica may take over.
        asks = f"curl --fail $(grep -Eom1 '[0-9.]+:8[01]08' {self.config} | head -1)/sync"
        return role if role == PRIMARY or host.succeeds(asks) else "behind"

    def switch_over_itself(self, target):
        target.run(f"{self.patronictl} switchover --candidate {target} --force")


class PatroniSmallDisks(Patroni):
    """Its data is in memory, so it does not survive a power cut."""
    name = "patroni"

    def declare(self):
        each(self.cluster.hosts, lambda host: host.run(
            f"mkdir -p {self.home}; mount -t tmpfs -o size=900m,uid=$(id -u postgres),mode=755 data {self.home}"))
        return super().declare()


class PatroniAdopted(Patroni):
    """Debian's own database on n1, with rows, a role, settings and access rules of its own."""
    name = "patroni"
    adopt = f"mkctl create postgres patroni {Patroni.address}/24 --adopt n1"
    rows = 100000

    def declare(self):
        source = self.cluster.hosts[0]
        # An overlay cannot rename a folder of its lower layer.
        source.run("cd /var/lib/postgresql/17; cp -a main own; rm -r main; mv own main")
        source.run("""cd /etc/postgresql/17/main
            printf '%s\\n' "work_mem = 7MB" "max_connections = 123" "log_line_prefix = 'it''s %m '" >conf.d/own.conf
            echo 'host shop shop 10.1.4.0/24 scram-sha-256  # the office' >>pg_hba.conf
            systemctl start postgresql@17-main""")
        super().create_table(source)
        source.run(f"{self.psql} shop", f"""alter system set statement_timeout = '77s';
            alter role postgres password '{PASSWORD}'; create extension pg_trgm;
            create table old as select generate_series(1, {self.rows}) as n""")
        self.fail_to_adopt(source)
        return self.cluster.run(f"{self.adopt} --timeout 3m 2>&1")

    def fail_to_adopt(self, source):
        """A setting with a relative path passes every check, but the database cannot start in its new place."""
        source.run(f"""cp /etc/ssl/certs/ssl-cert-snakeoil.pem /var/lib/postgresql/17/ca.pem
            {self.psql} -c "alter system set ssl_ca_file = '../ca.pem'" -c 'select pg_reload_conf()'""")
        started = f"{self.psql} -c 'select pg_postmaster_start_time()'"
        before = source.run(started)
        print(self.cluster.run(f"{self.adopt} --dry-run 2>&1 | grep ^note"), flush=True)
        if source.run(started) != before:
            raise Failure("the dry run has restarted the database")
        self.cluster.run(f"{self.adopt} --timeout 3m")
        until("the second start", lambda: source.run("journalctl -u '*patroni*' | grep 'has failed before'"), pause=3)
        source.run("""[ $(journalctl -u '*patroni*' | grep -c 'runs as before') = 1 ]
            systemctl is-active postgresql@17-main""")
        source.run(f"{self.psql} shop", "select from old; alter system reset ssl_ca_file; select pg_reload_conf()")
        self.cluster.run("mkctl postgres delete patroni --timeout 3m")

    def create_table(self, primary):
        pass


class PatroniConsole(Patroni):
    """Made by the console's wizard."""
    name = "patroni"

    def declare(self):
        browser.install_console(self.cluster.hosts)
        return browser.play(self, "create")


class PatroniInUse(Patroni):
    name = "patroni"


class PatroniUpgraded(Patroni):
    name = "patroni"
    release = "0729c8b6"


class PatroniSample(Patroni):
    """With Debian's unit and a configuration of one's own."""
    name = "patroni"
    promotable = "patroni-store"
    unit = "patroni"
    config = "/etc/patroni/config.yml"
    declare = Database.declare


class Mysql(Database):
    protocol = "mysql"
    processes = "mysqld_safe|mariadbd-safe|mariadbd"

    def create_table(self, primary):
        primary.run("mariadb", f"""create database shop; create table shop.numbers (n bigint primary key);
            grant all on shop.* to shop identified by '{PASSWORD}'""")

    def has(self, host, number):
        return host.run("mariadb", f"select n from shop.numbers where n = {number}")


class Galera(Mysql):
    address = "10.1.4.162"
    primary_count = 3

    def role(self, host):
        state = host.run("mariadb -N", "show status like 'wsrep_local_state_comment'")
        return PRIMARY if state.endswith("Synced") else state

    def switch_over(self, target):
        self.cluster.run(f"mkctl move galera-ip {target} --wait")


class Mariadb(Mysql):
    address = "10.1.4.163"

    def role(self, host):
        state = host.run("mariadb --vertical", "select @@read_only + 0 as read_only; show slave status")
        return PRIMARY if "read_only: 0" in state else REPLICA if state.count("_Running: Yes") == 2 else "detached"

    def is_ready(self, instances):
        return True

    def switch_over(self, target):
        """The agent chooses the next primary itself, once the old one has stopped."""
        old = self.serving()
        self.cluster.run(f"mkctl standby {old} --force --wait")
        until("another primary", lambda: self.serving() not in (old, None))
        self.cluster.run(f"mkctl unstandby {old}")


class Redis(Database):
    address = "10.1.4.161"
    protocol = "redis"
    processes = "redis-server"
    is_synchronous = False
    cli = f"REDISCLI_AUTH={PASSWORD} redis-cli"

    def role(self, host):
        state = host.run(f"{self.cli} info replication")
        return PRIMARY if "role:master" in state else REPLICA if "link_status:up" in state else "detached"

    def has(self, host, number):
        return host.run(f"{self.cli} sismember numbers {number}") == "1"


ALL = {kind.__name__.lower(): kind for kind in [Paf, Patroni, Galera, Redis, Mariadb]}
ALL["patroni-sample"] = PatroniSample
ALL["patroni-small-disks"] = PatroniSmallDisks
ALL["patroni-adopted"] = PatroniAdopted
ALL["patroni-console"] = PatroniConsole
ALL["patroni-upgraded"] = PatroniUpgraded
ALL["patroni-use"] = PatroniInUse
