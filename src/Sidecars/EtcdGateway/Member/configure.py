"""Writes /run/patroni/NAME.yml from the Files of `mkctl create postgres` and from what only this host knows.

usage: python3 configure.py NAME start|reload
"""
import contextlib
import json
import os
import shlex
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import time
from pathlib import Path

import yaml

import access_rules
import adoption
import first_start
import last_stop
from decisions import admits_postgres
from postgres import VERSIONS, Failure, installed_versions, missing_packages, version_of
from repository import Repository
from store import Store, StoreError

LAST_USABLE = Path("/var/lib/microkernel/patroni")
RUN = Path("/run/patroni")
GUARD = Path(__file__).with_name("guarded-postgres")
NEW_TIMELINE = Path(__file__).with_name("new_timeline.py")
BOUNDED_STOP = Path(__file__).with_name("bounded_stop.py")
STORE_TRIES = 10


class Unusable(Exception):
    """Its text never quotes the settings, which may hold a password."""


def own_host(hosts):
    links = json.loads(subprocess.check_output(["ip", "-json", "address"]))
    own = {address.get("local") for link in links for address in link["addr_info"]}
    found = [(node, address) for node, address in hosts.items() if address in own]
    if len(found) != 1:
        raise Unusable(f"microkernel.hosts: this host has {len(found)} of the addresses {hosts}, expected one")
    return found[0]


def programs(data, wanted):
    """Those of the data's version; for new data, the wanted or the latest."""
    installed = installed_versions()
    version = version_of(data) or wanted or (installed[-1] if installed else "*")
    if version not in installed:
        raise Unusable(f"there is no {VERSIONS}/{version}/bin/postgres: install PostgreSQL, or set postgresql.bin_dir")
    return str(VERSIONS / version / "bin")


def require_free(port, address=""):
    try:
        socket.create_server((address, port), family=socket.AF_INET6 if ":" in address else socket.AF_INET).close()
    except OSError as error:
        sys.exit(f"Port {port}: {error.strerror}. If pg_lsclusters lists a server there, stop and disable it")


def complete(settings, cluster, folder):
    def account(user, key):
        return {"username": user, "password": (folder / f"{key}-password").read_text()}

    settings["name"], address = own_host(cluster["hosts"])
    host = f"[{address}]" if ":" in address else address
    settings["etcd3"].update(account("patroni", "store"))
    api = f"{host}:{cluster['api_port']}"
    settings["restapi"] = {
        "listen": api, "connect_address": api, "authentication": account("patroni", "api"),
        **settings.get("restapi", {})}
    postgres = settings["postgresql"]
    postgres.setdefault("listen", f"*:{cluster['port']}")
    postgres.setdefault("pgpass", f"/run/postgresql/{folder.name}.pgpass")
    postgres["connect_address"] = f"{host}:{cluster['port']}"
    version = str(cluster.get("version", ""))
    cluster["chooses_programs"] = not postgres.get("bin_dir")
    postgres["bin_dir"] = postgres.get("bin_dir") or programs(Path(postgres["data_dir"]), version)
    postgres["bin_name"] = {key: str(value) for key, value in (postgres.get("bin_name") or {}).items()}
    is_new = not cluster.get("existing_data")
    accounts = {"superuser": account("postgres", "superuser") if is_new else {"username": "postgres"},
                "replication": account("replication" if is_new else "patroni_replication", "replication"),
                "rewind": account("patroni_rewind", "superuser")}
    for key, credentials in accounts.items():
        postgres.setdefault("authentication", {}).setdefault(key, {}).update(credentials)
    postgres["pre_promote"] = f"python3 -BEs {NEW_TIMELINE} {RUN / folder.name}.yml {postgres.get('pre_promote') or ''}"
    bound = ["python3", "-BEs", str(BOUNDED_STOP), postgres["data_dir"], accounts["replication"]["username"]]
    postgres["before_stop"] = f"{shlex.join(bound)} {postgres.get('before_stop') or ''}"
    repository = Repository(folder.name)
    if repository.settings.exists():
        postgres["parameters"] = {**repository.parameters, **postgres.get("parameters", {})}
    if cluster.get("tls"):
        pem = str(RUN / f"{folder.name}.pem")
        postgres["parameters"] = {"ssl": "on", "ssl_cert_file": pem, "ssl_key_file": pem,
                                  **postgres.get("parameters", {})}
        for credentials in postgres["authentication"].values():
            credentials.setdefault("sslmode", "require")


def read(text, folder):
    """Returns the complete settings. Patroni ignores the section microkernel."""
    try:
        settings = yaml.safe_load(text)
        cluster = settings["microkernel"]
        cluster["port"] = int(cluster["port"])
        complete(settings, cluster, folder)
        if not all(isinstance(rule, str) for rule in settings["postgresql"].get("pg_hba") or []):
            raise Unusable("a rule of pg_hba is not a text")
        return settings
    except yaml.MarkedYAMLError as error:
        raise Unusable(f"line {error.problem_mark.line + 1} is not valid YAML") from None
    except KeyError as error:
        raise Unusable(f"the key {error} is missing") from None
    except (yaml.YAMLError, AttributeError, TypeError, ValueError):
        raise Unusable("a section or a value has the wrong form") from None


def check_rules(postgres, last):
    rules = postgres.get("pg_hba")
    if not rules or (last.exists() and yaml.safe_load(last.read_text())["postgresql"].get("pg_hba") == rules):
        return
    try:
        bad = access_rules.first_bad(rules, postgres["bin_dir"])
    except (Failure, OSError, subprocess.TimeoutExpired) as failure:
        print(failure, file=sys.stderr)
        if last.exists():
            raise Unusable("its new rules of pg_hba could not be checked") from None
        return
    if bad:
        raise Unusable(f"PostgreSQL cannot read rule {bad} of pg_hba")


def read_usable(folder):
    """A mistake reaches all hosts at once, so it must not keep Patroni from starting."""
    text, last = (folder / "patroni.yml").read_text(), LAST_USABLE / f"{folder.name}.yml"
    try:
        settings = read(text, folder)
        check_rules(settings["postgresql"], last)
    except Unusable as mistake:
        if not last.exists():
            raise
        settings = read(last.read_text(), folder)
        report(settings, mistake, last)
    else:
        remember(text, last)
    return settings


def admit_members(settings):
    """No password of a user's is needed. A host may send from another of its addresses, as while it has a service's."""
    postgres = settings["postgresql"]
    replication, rewind = (postgres["authentication"][key]["username"] for key in ("replication", "rewind"))
    hosts = [f"{address}/{128 if ':' in address else 32}" for address in settings["microkernel"]["hosts"].values()]
    own = [f"hostssl {who} {where} scram-sha-256"
           for who in (f"replication {replication}", f"postgres {rewind}") for where in [*hosts, "samenet"]]
    own.append(f"local replication {replication} scram-sha-256")
    if rules := postgres.get("pg_hba"):
        local = [] if admits_postgres(rules) else ["local all postgres peer"]
        postgres["pg_hba"] = [*local, *(rule for rule in own if rule not in rules), *rules]


def begin_with_declared(settings, folder):
    """A database that is rebuilt from its manifests would otherwise need a restart. The gateway reports a mistake."""
    with contextlib.suppress(FileNotFoundError, yaml.YAMLError, KeyError, TypeError):
        settings["bootstrap"]["dcs"].update({**yaml.safe_load((folder / "settings.yml").read_text())})


def install_certificate(settings, folder):
    source, last = folder / "tls.pem", LAST_USABLE / f"{folder.name}.pem"
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(source, password="")
    except OSError:
        mistake = Unusable(f"the Secret {folder.name}-tls is not a certificate with its key")
        if not last.exists():
            raise mistake from None
        report(settings, mistake, last)
        source = last
    else:
        remember(source.read_text(), last)
    write(source.read_text(), RUN / last.name)


def report(settings, mistake, last):
    """The gateway shows the tag in the status."""
    print(f"{mistake}. Patroni keeps the settings of {last}", file=sys.stderr)
    settings["tags"] = {**(settings.get("tags") or {}), "microkernel_mistake": str(mistake)}


def remember(text, last):
    # A full disk is no reason to refuse good settings.
    with contextlib.suppress(OSError):
        write(text, last)


def write(text, path):
    path.parent.mkdir(exist_ok=True)
    new = path.with_suffix(".new")
    new.unlink(missing_ok=True)
    new.touch(0o640, exist_ok=False)
    with new.open("w") as file:
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    shutil.chown(new, "root", "postgres")
    new.replace(path)


def guard_postgres(postgres, name, occasion):
    """Has Patroni run postgres through guarded-postgres. Like its bin_dir, the links last until its next start."""
    names = postgres["bin_name"]
    link = RUN / f"{name}.postgres"
    targets = {link: GUARD, Path(f"{link}.real"): Path(postgres["bin_dir"], names.get("postgres", "postgres"))}
    RUN.mkdir(exist_ok=True)
    for path, target in targets.items():
        if occasion == "start" or not path.is_symlink():
            path.unlink(missing_ok=True)
            path.symlink_to(target)
    names["postgres"] = str(link)


def prepare_keys(settings):
    """Patroni also starts without its store, as when the gateway is held after a restore."""
    store = Store(settings)
    for _ in range(STORE_TRIES):
        try:
            last_stop.check(settings, store)
            if first_start.prepare(settings, store):
                return
        except StoreError as error:
            print(error, file=sys.stderr)
            time.sleep(1)
    if adoption.is_due(settings):
        raise Failure("the database was not adopted, because the gateway does not serve its keys")


def main(name, occasion):
    # An adoption that runs out of time is undone.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    folder = Path("/etc/microkernel/patroni", name)
    # Patroni may have been installed in another way, so it is started all the same.
    for package in missing_packages():
        print(f"This host lacks {package}.", file=sys.stderr)
    try:
        settings = read_usable(folder)
        admit_members(settings)
        begin_with_declared(settings, folder)
        if settings["microkernel"].get("tls"):
            install_certificate(settings, folder)
        if occasion == "start":
            own = settings["microkernel"]
            if adoption.is_due(settings):
                require_free(own["api_port"], own["hosts"][settings["name"]])
            prepare_keys(settings)
            require_free(own["port"])
        guard_postgres(settings["postgresql"], name, occasion)
    except Unusable as mistake:
        sys.exit(f"{folder}/patroni.yml: {mistake}")
    except (Failure, OSError, subprocess.TimeoutExpired) as failure:
        sys.exit(str(failure))
    write(yaml.safe_dump(settings), RUN / f"{name}.yml")


main(*sys.argv[1:])
