"""Prints as JSON what this host has and lacks for a database. `mkctl create postgres` asks through the drill sidecar.

usage: python3 survey.py NAME [adopt=CLUSTER] [port=PORT] [need=THING...]
"""
import json
import re
import socket
import subprocess
import sys
from pathlib import Path

from debian_cluster import DebianCluster
from postgres import HOME, Failure, installed_versions, missing_packages, rules_in, version_of


def has(need):
    def plain(locale):
        return locale.lower().replace("-", "")

    if need.startswith("locale "):
        return plain(need.split()[1]) in plain(subprocess.check_output(["locale", "-a"], text=True)).split()
    return Path(need).exists()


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
    facts = {"missing": missing_packages(), "latest": installed_versions()[-1:]}
    if version_of(HOME / name):
        facts.update(of_own_data(HOME / name))
    for key, _, value in (argument.partition("=") for argument in arguments):
        if key == "adopt":
            facts.update(of_adopted(name, value))
        elif key == "port":
            require_free(int(value))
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
