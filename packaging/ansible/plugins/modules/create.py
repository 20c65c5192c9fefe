"""Creates a pool, volume, guest, appliance or address by the cluster's recipe for it."""
import os
import tempfile

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.microkernel.cluster.plugins.module_utils import mkctl

DOCUMENTATION = """
module: create
short_description: Create a pool, volume, guest, storage appliance or address in a Microkernel cluster
description:
  - Runs C(mkctl create), for which the cluster checks the request and makes the objects. Give the task C(run_once).
  - What exists under that name is left as it is, even if it differs from the task.
author: The Microkernel authors
options:
  kind:
    description: What to create.
    type: str
    required: true
    choices: [pool, volume, vm, storage, address]
  name:
    description: Its name.
    type: str
    required: true
  arguments:
    description: What follows the name in C(mkctl create KIND --help), such as C(fast:20G) for a volume.
    type: list
    elements: str
    default: []
  options:
    description: Options of that command, without their leading dashes. A list repeats one, and C(true) sets a switch.
    type: dict
    default: {}
  user_data:
    description: User data for a guest's cloud-init. It appears in no output, log or command line.
    type: str
  context:
    description: A saved connection of C(mkctl context) on this host. By default the host's own core is called, which takes root.
    type: str
"""

EXAMPLES = """
- name: Create a guest
  microkernel.cluster.create:
    kind: vm
    name: web
    options: {memory: 2G, disk: ["fast:20G"], image: /root/debian.qcow2, bridge: br0}
  run_once: true
"""

RETURN = """
created:
  description: The new objects.
  returned: success
  type: list
  elements: str
  sample: [Resource/web]
"""

# The resource by which each kind is recognized: the suffix of its name, and its agent.
MAIN_RESOURCES = {
    "pool": ("", "drbd:pool"),
    "volume": ("", "drbd:volume"),
    "vm": ("", "libvirt:domain"),
    "storage": ("-array", "md:array"),
    "address": ("", "ocf:heartbeat:IPaddr2"),
}


def exists(module, connection):
    suffix, agent = MAIN_RESOURCES[module.params["kind"]]
    resources = mkctl.ask(module, ["get", "resource", *connection])["items"]
    return any((one["metadata"]["name"], one["spec"]["agent"]) == (module.params["name"] + suffix, agent) for one in resources)


def words_of(options):
    for name, given in options.items():
        for value in given if isinstance(given, list) else [given]:
            if value is True:
                yield f"--{name}"
            elif value is not False and value is not None:
                yield from (f"--{name}", str(value))


def create(module, folder):
    """Returns the names of the new objects."""
    wanted = module.params
    connection = ["--context", wanted["context"]] if wanted["context"] else mkctl.LOCAL_CORE
    if exists(module, connection):
        return []
    options = {**wanted["options"], "dry-run": module.check_mode}
    if wanted["user_data"] is not None:
        options["user-data"] = os.path.join(folder, "user-data")
        with open(options["user-data"], "w", encoding="utf-8") as file:
            file.write(wanted["user_data"])
    answer = mkctl.ask(module, ["create", wanted["kind"], wanted["name"], *wanted["arguments"], *words_of(options), *connection])
    for warning in answer["warnings"]:
        module.warn(warning)
    return ["{kind}/{name}".format(**result["object"]) for result in answer["results"]]


def main():
    module = AnsibleModule(
        argument_spec={
            "kind": {"type": "str", "required": True, "choices": list(MAIN_RESOURCES)},
            "name": {"type": "str", "required": True},
            "arguments": {"type": "list", "elements": "str", "default": []},
            "options": {"type": "dict", "default": {}},
            "user_data": {"type": "str", "no_log": True},
            "context": {"type": "str"},
        },
        supports_check_mode=True)
    if module.check_mode and not module.params["context"] and not mkctl.is_node():
        module.warn("This host is no node yet, so the request was not checked.")
        module.exit_json(changed=True, created=[])
    # In memory, and for this user alone.
    with tempfile.TemporaryDirectory(prefix="microkernel-", dir="/dev/shm") as folder:
        try:
            created = create(module, folder)
            module.exit_json(changed=bool(created), created=created)
        except mkctl.MkctlError as error:
            # A wait fails after the cluster has taken the objects, and mkctl has printed that.
            module.fail_json(msg=str(error), changed=error.output.startswith("{"))


if __name__ == "__main__":
    main()
