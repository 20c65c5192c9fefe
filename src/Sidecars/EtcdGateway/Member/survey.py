"""Prints as JSON what this host has and lacks for a database. `mkctl create postgres` asks through the drill sidecar.

usage: python3 survey.py NAME [adopt=CLUSTER] [port=PORT] [need=THING...] [backup=DIRECTORY]
"""
import contextlib
import importlib.metadata
import json
import re
import shutil
import socket
import subprocess
import sys
from pathlib import Path

from debian_cluster import DebianCluster
from postgres import HOME, Failure, has_locale, installed_versions, missing_packages, rules_in, run, version_of
from repository import require_shared

GENERATED = """microkernel scope etcd3 watchdog bootstrap postgresql data_dir use_unix_socket use_unix_socket_repl pg_hba
    pg_ident""".split()


def has(need):
    return has_locale(need.split()[1]) if need.startswith("locale ") else Path(need).exists()


def own_locale():
    path = Path("/etc/default/locale")
    names = re.findall(r"^LANG=[\"']?([\w@-]+\.(?i:utf-?8))", path.read_text() if path.exists() else "", re.MULTILINE)
    return [name for name in names[-1:] if has_locale(name)]


def old_patroni():
    """Earlier ones cannot be kept from damaging a new copy."""
    with contextlib.suppress(importlib.metadata.PackageNotFoundError):
        if tuple(map(int, re.findall(r"\d+", importlib.metadata.version("patroni")))) < (3, 0, 3):
            return ["Patroni 3.0.3 or later"]
    return []


def earlier_settings(name):
    """What its administrator had added to the File of a deleted database, as YAML."""
    last = Path("/var/lib/microkernel/patroni", f"{name}.yml")
    if not last.exists():
        return {}
    import yaml  # It comes with Patroni, which a host without a database may lack.
    settings = yaml.safe_load(last.read_text())
    added = {"own_settings": {key: value for key, value in settings.items() if key not in GENERATED},
             "own_postgresql": {key: value for key, value in settings["postgresql"].items() if key not in GENERATED}}
    return {key: yaml.safe_dump(section) for key, section in added.items() if section}


def require_writable(directory):
    require_shared(directory)
    try:
        run("test", "-w", directory, timeout=10)
    except Failure:
        raise Failure(f"the user postgres cannot write to {directory}") from None


def of_own_data(data):
    files = [data / name for name in ("postgresql.base.conf", "postgresql.auto.conf", "patroni.dynamic.json")]
    settings = "\n".join(path.read_text(errors="replace") for path in files if path.exists())
    return {"version": version_of(data), "pg_hba": rules_in(data / "pg_hba.conf"),
            "pg_ident": rules_in(data / "pg_ident.conf"),
            "certificate": bool(re.search(r'^\s*ssl_cert_file|"ssl_cert_file"', settings, re.MULTILINE))}


def of_adopted(name, cluster):
    old = DebianCluster(cluster)
    for objection in old.objections():
        raise Failure(objection)
    return {"cluster": old.name, "version": old.version, "port": old.port, "pg_hba": old.access_rules,
            "pg_ident": old.user_maps, "certificate": old.has_certificate, "needs": old.needs(),
            "notes": list(old.notes(name))}


def require_free(port):
    try:
        socket.create_server(("", port)).close()
    except OSError:
        raise Failure(f"port {port} is in use. If pg_lsclusters lists a server there, stop and disable it") from None


def survey(name, arguments):
    facts = {"missing": missing_packages() + old_patroni(), "latest": installed_versions()[-1:], "locale": own_locale()}
    if version_of(HOME / name):
        facts.update(of_own_data(HOME / name), **earlier_settings(name))
    for key, _, value in (argument.partition("=") for argument in arguments):
        if key == "adopt":
            facts.update(of_adopted(name, value))
        elif key == "port":
            require_free(int(value))
        elif key == "backup":
            if not shutil.which("pgbackrest"):
                raise Failure("the package pgbackrest is missing")
            require_writable(Path(value))
        elif key == "need" and not has(value):
            facts["missing"].append(value)
    return facts


def main(name, *arguments):
    if not re.fullmatch(r"[A-Za-z0-9-]+", name):
        sys.exit(f"name: got {name!r}, expected letters, digits and dashes")
    try:
        facts = survey(name, arguments)
    except (Failure, subprocess.TimeoutExpired) as failure:
        facts = {"objection": failure}
    print(json.dumps({key: "\n".join(value) if isinstance(value, list) else str(value)
                      for key, value in facts.items() if value}))


main(*sys.argv[1:])
