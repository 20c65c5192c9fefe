"""Hands a database of Debian's layout over to Patroni. If a step fails, the old one runs again."""
import copy
import json
import os
import subprocess
import tempfile
from contextlib import ExitStack
from pathlib import Path
from shutil import chown

from debian_cluster import PATRONIS, DebianCluster
from postgres import Failure, run
from slots import IGNORED

STEP_SECONDS = 100


def is_due(settings):
    data = Path(settings["postgresql"]["data_dir"])
    return settings["microkernel"].get("adopt", {}).get("node") == settings["name"] and not any(data.glob("*"))


def adopt(settings):
    old = DebianCluster(settings["microkernel"]["adopt"]["cluster"])
    for objection in old.objections():
        raise Failure(f"{old.name} was left as it is: {objection}")
    data = Path(settings["postgresql"]["data_dir"])
    with ExitStack() as undo:
        run("mkdir", "-p", data.parent)
        for name, text in files_for(old, settings).items():
            undo.callback(run, "rm", "-f", old.data / name)
            run("dd", f"of={old.data / name}", "conv=fsync", text=text)
        # This shortens the stop.
        old.server.execute("checkpoint", timeout=STEP_SECONDS)
        undo.callback(control, old, "start")
        control(old, "stop")
        move(old.data, data)
        undo.callback(move, data, old.data)
        try_start(old, data, settings["postgresql"].get("parameters", {}))
        old.start_conf.write_text(f"# Its data has moved to {data}, and the cluster runs it.\ndisabled\n")
        undo.pop_all()


def files_for(old, settings):
    """Patroni prefers its own copy of the dynamic settings to those for a new database."""
    dynamic = copy.deepcopy(settings["bootstrap"]["dcs"])
    parameters = dynamic["postgresql"]["parameters"]
    for line in old.written:
        parameters.pop(line["name"], None)
        if line["name"] in PATRONIS:
            parameters[line["name"]] = old.settings[line["name"]]
    dynamic["ignore_slots"] = IGNORED
    return {
        "postgresql.base.conf": old.portable_settings(),
        "postgresql.conf": "include 'postgresql.base.conf'\n",
        "pg_hba.conf": "".join(f"{rule}\n" for rule in settings["postgresql"]["pg_hba"]),
        "pg_ident.conf": "",
        "patroni.dynamic.json": json.dumps(dynamic),
    }


def control(old, action):
    done = subprocess.run(["pg_ctlcluster", *old.name.split("/"), action], capture_output=True, text=True, check=False)
    # 2 means that it is in that state already.
    if done.returncode not in (0, 2):
        raise Failure(f"pg_ctlcluster {old.name} {action}: {done.stderr.strip()}")


def move(source, target):
    source.rename(target)
    for folder in source.parent, target.parent:
        descriptor = os.open(folder, os.O_RDONLY)
        os.fsync(descriptor)
        os.close(descriptor)


def try_start(old, data, parameters):
    """Starts it where no client finds it. Once Patroni has it, there is no way back."""
    with tempfile.TemporaryDirectory() as folder:
        chown(folder, "postgres")
        trial = {**parameters, "listen_addresses": "", "unix_socket_directories": folder}
        options = " ".join(f"-c {name}='{value}'" for name, value in trial.items())
        pg_ctl, log = [old.programs / "pg_ctl", "--wait", "--timeout=60", "-D", data], Path(folder, "log")
        try:
            run(*pg_ctl, "-l", log, "-o", options, "start", timeout=STEP_SECONDS)
        except Failure:
            reasons = [line for line in log.read_text(errors="replace").splitlines() if "FATAL" in line]
            raise Failure(f"{old.name} does not start with the new settings, and runs as before: "
                          f"{' '.join(reasons[:1])}") from None
        finally:
            if (data / "postmaster.pid").exists():
                run(*pg_ctl, "stop", timeout=STEP_SECONDS)
