"""A running database of Debian's layout, and whether it can be adopted. It changes nothing."""
import json
import os
import re
from pathlib import Path

from postgres import HOME, UNLOGGED, VERSIONS, Failure, Server, rules_in, run

# Patroni gives these on the command line, and takes them only from its own settings.
PATRONIS = """max_connections max_wal_senders max_prepared_transactions max_locks_per_transaction wal_level
    max_replication_slots max_worker_processes track_commit_timestamp wal_keep_size""".split()
OF_THE_LAYOUT = """data_directory hba_file ident_file external_pid_file listen_addresses port cluster_name
    stats_temp_directory""".split()
TLS_FILES = ["ssl_cert_file", "ssl_key_file", "ssl_ca_file", "ssl_crl_file"]
LIBRARIES = ["shared_preload_libraries", "session_preload_libraries", "archive_library"]
NOT_PORTABLE = re.compile(r"^include|(^|[ ,])@|ldapbindpasswd|radiussecrets")


class DebianCluster:
    def __init__(self, name):
        """`name` is like 17/main; if it is empty, the host must run only one."""
        running = {f"{one['version']}/{one['cluster']}": one
                   for one in json.loads(run("pg_lsclusters", "--json")) if one.get("running")}
        if not (name in running if name else len(running) == 1):
            raise Failure(f"expected {name or 'one database'} to be running, but pg_lsclusters shows "
                          f"{' and '.join(running) or 'none'} online")
        self.name = name or next(iter(running))
        self.version = self.name.split("/")[0]
        self.port = running[self.name]["port"]
        self.programs = VERSIONS / self.version / "bin"
        self.server = Server(self.programs, self.port)
        self.settings = {row["name"]: row["value"] for row in self.server.rows(
            "select name, case when unit is null then setting else current_setting(name) end as value "
            "from pg_settings")}
        self.data = Path(self.settings["data_directory"]).resolve()
        self.start_conf = Path(running[self.name]["configdir"], "start.conf")
        self.written = self.server.rows("select * from pg_file_settings order by seqno")
        self.access_rules = rules_in(Path(self.settings["hba_file"]))
        self.user_maps = rules_in(Path(self.settings["ident_file"]))
        self.has_certificate = self.settings["ssl"] == "on" and "snakeoil" not in self.settings["ssl_cert_file"]

    def objections(self):
        settings = self.settings
        home = next(folder for folder in [HOME.resolve(), *HOME.resolve().parents] if folder.exists())
        if float(self.version) < 13:
            yield f"{self.name} is too old: upgrade it to PostgreSQL 13 or later"
        if self.server.rows("select 1 where pg_is_in_recovery()"):
            yield f"{self.name} is a replica: adopt its primary"
        if self.data in Path(settings["config_file"]).resolve().parents:
            yield f"{self.name} has its settings in its data directory, and not in /etc/postgresql"
        if os.path.ismount(self.data) or self.data.stat().st_dev != home.stat().st_dev:
            yield (f"{self.data} cannot be renamed into {HOME}, which is on another file system: "
                   f"make {HOME} a link to a folder beside the data")
        if settings["synchronous_standby_names"]:
            yield "synchronous_standby_names is set, which Patroni has to manage: remove it"
        if "/run/postgresql" not in settings["unix_socket_directories"]:
            yield "unix_socket_directories lacks /var/run/postgresql"
        for line in self.written:
            if line["error"]:
                yield f"{line['sourcefile']}, line {line['sourceline']}: {line['error']}"
            elif line["sourcefile"].endswith(".auto.conf") and line["name"] in self.replaced_tls():
                yield f"ALTER SYSTEM has set {line['name']}, which would override the new TLS settings: reset it"
        for row in self.server.rows("select line_number from pg_hba_file_rules where error is not null"):
            yield f"PostgreSQL cannot read line {row['line_number']} of {settings['hba_file']}"
        if any(NOT_PORTABLE.search(rule) for rule in self.access_rules + self.user_maps):
            yield "its access rules include other files or contain a password, so they cannot become part of a File"

    def needs(self):
        """What the other hosts must have. Without a locale or an extension, a replica works until it is promoted."""
        databases = self.server.rows("select datname, datcollate, datctype from pg_database where datallowconn")
        locales = [one[column] for one in databases for column in ("datcollate", "datctype")]
        locales += [value for name, value in self.settings.items() if name.startswith("lc_")]
        extensions = [row["extname"] for one in databases
                      for row in self.server.rows("select extname from pg_extension", one["datname"])]
        libraries = [one.strip(' "') for name in LIBRARIES for one in self.settings.get(name, "").split(",")]
        files = [self.programs / "postgres",
                 *(f"/usr/share/postgresql/{self.version}/extension/{name}.control" for name in extensions),
                 *(self.programs.parent / "lib" / f"{name.removeprefix('$libdir/').removesuffix('.so')}.so"
                   for name in libraries if name),
                 *(self.settings[name] for name in TLS_FILES
                   if self.settings[name].startswith("/") and name not in self.replaced_tls())]
        return sorted({*map(str, files), *(f"locale {name}" for name in locales if name)})

    def notes(self, name):
        size = self.server.rows("select pg_size_pretty(sum(pg_database_size(oid))) as size from pg_database")[0]["size"]
        yield f"{self.name} is restarted once. Its data ({size}) is renamed to {HOME / name}, and copied to the others."
        yield (f"It keeps port {self.port}, its roles, its settings and its {len(self.access_rules)} access rules. "
               f"It will listen on all addresses, and log to the journal.")
        yield ("It gets the roles patroni_replication and patroni_rewind. Unless its first local rule is one of peer or "
               "trust for postgres, 'local all postgres peer' is put before it.")
        yield f"{self.start_conf.parent} is no longer used, and Debian no longer starts it."
        if not self.has_certificate:
            yield "It gets a new self-signed certificate."
        for row in self.server.rows("select pg_tablespace_location(oid) as path from pg_tablespace"):
            if row["path"]:
                yield f"The other hosts need {row['path']} as an empty folder of postgres, for a tablespace."
        if self.settings["archive_mode"] != "off":
            yield "Its WAL archiving has to work on the other hosts too."
        if unlogged := self.unlogged():
            yield (f"The adoption and each switchover empty its unlogged tables: {', '.join(unlogged)}. "
                   f"To keep one, run ALTER TABLE ... SET LOGGED first.")
        if self.settings["fsync"] == "off" or self.settings["synchronous_commit"] in ("off", "local"):
            yield "With its settings of fsync and synchronous_commit, a failover can lose acknowledged writes."

    def unlogged(self):
        databases = self.server.rows("select datname from pg_database where datallowconn")
        return [row["name"] for one in databases for row in self.server.rows(UNLOGGED, one["datname"])]

    def replaced_tls(self):
        return [] if self.has_certificate else ["ssl", "ssl_cert_file", "ssl_key_file"]

    def portable_settings(self):
        """All its files of settings as one text. Those of ALTER SYSTEM are in the data directory already."""
        def quoted(value):
            return value.replace("\\", "\\\\").replace("'", "''").replace("\n", "\\n")

        return "".join(
            f"{line['name']} = '{quoted(line['setting'])}'\n" for line in self.written
            if line["name"].lower() not in OF_THE_LAYOUT + self.replaced_tls()
            and not line["sourcefile"].endswith(".auto.conf"))
