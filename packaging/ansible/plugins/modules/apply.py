"""Declares objects. The action of the same name has read src and objects into _manifests."""
import base64
import json
import os
import re
import tempfile

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.microkernel.cluster.plugins.module_utils import mkctl, plan

DOCUMENTATION = """
module: apply
short_description: Declare objects of a Microkernel cluster
description:
  - Runs C(mkctl apply), which takes all objects or none. One host is enough, so give the task C(run_once).
  - Each manifest replaces its object. Changes made by hand are undone, except maintenance, standby and C(mkctl disable).
  - With C(--diff) it shows the fields that change, and which resources restart, start and stop because of that.
  - Values of Secrets appear in no output, log or command line; the task needs no C(no_log).
author: The Microkernel authors
options:
  src:
    description:
      - Manifests on the controller, each a file or a folder (its C(*.yaml), C(*.yml) and C(*.json)); found as those of C(copy) are.
      - They may be encrypted by Ansible Vault. They are no templates.
    type: list
    elements: str
  objects:
    description: Manifests as data, beside those of I(src) or in their place.
    type: list
    elements: dict
  prune:
    description: Labels, as C(source=ansible). Objects that have them and are not among the manifests are deleted; Nodes never.
    type: str
  force:
    description: Make the change even if the cluster refuses it as a risk, such as an edit that restarts a guest.
    type: bool
    default: false
  wait:
    description: End only when the declared resources run and the disabled or pruned ones have stopped; fail as soon as one cannot.
    type: bool
    default: true
  timeout:
    description: Seconds to wait for that.
    type: int
    default: 600
  context:
    description: A saved connection of C(mkctl context) on this host. By default the host's own core is called, which takes root.
    type: str
"""

EXAMPLES = """
- name: Declare what the cluster runs
  microkernel.cluster.apply:
    src: site/
    objects: "{{ lookup('template', 'guests.yaml.j2') | from_yaml_all | list }}"
    prune: source=ansible
  run_once: true
"""

RETURN = """
changes:
  description: What becomes of each object that differs; C(created), C(configured) or C(deleted).
  returned: success
  type: dict
  sample: {Resource/web: configured}
restarts:
  description: Resources that are stopped and started again, on the same node or another, as planned just before the change.
  returned: success
  type: list
  elements: str
  sample: [web]
plan:
  description: All that resources notice of the change.
  returned: success
  type: list
  elements: str
  sample: [web restarts on vapp1]
"""


def changes_of(answer):
    return {"{kind}/{name}".format(**result["object"]): result["change"][len("CHANGE_"):].lower()
            for result in answer["results"] if result["change"] != "CHANGE_UNCHANGED"}


def write_manifests(module, folder):
    """Returns the options of mkctl that name the manifests and the cluster."""
    wanted = module.params
    options = ["--context", wanted["context"]] if wanted["context"] else list(mkctl.LOCAL_CORE)
    options += ["--prune", "--selector", wanted["prune"]] if wanted["prune"] else []
    for number, manifest in enumerate(wanted["_manifests"]):
        path = os.path.join(folder, str(number))
        with open(path, "wb") as file:
            file.write(base64.b64decode(manifest["content"]))
        options += ["--file", path]
    return options


def apply_command(module):
    return ["apply", "--force"] if module.params["force"] else ["apply"]


def preview(module, options):
    """Returns the result of the task, as far as the cluster can tell without a change, its warnings, and what stays disabled."""
    answer = mkctl.ask(module, [*apply_command(module), "--dry-run", *options])
    changes = changes_of(answer)
    result = {"changed": bool(changes), "changes": changes, "restarts": [], "plan": []}
    if changes:
        planned = mkctl.ask(module, ["plan", *options])
        result.update(restarts=plan.restarts(planned), plan=plan.sentences(planned))
        if module._diff:
            steps = "".join(f"  {line}\n" for line in result["plan"] or ["no resource is stopped or started"])
            result["diff"] = {"prepared": f"{mkctl.run(module, ['diff', *options])[0]}Then:\n{steps}"}
    costs = answer.get("assessment") or {}
    forced = [f"forced: {risk}" for risk in costs.get("acceptedRisks", [])]
    held = [one["object"]["name"] for one in answer["results"] if one.get("staysDisabled")]
    return result, answer["warnings"] + costs.get("warnings", []) + forced, held


def apply(module, folder):
    options = write_manifests(module, folder)
    result, warnings, held = preview(module, options)
    for warning in warnings:
        module.warn(warning)
    # It waits without a change too: a service that the last run could not start must fail this one as well.
    if not module.check_mode and (result["changed"] or module.params["wait"]):
        waiting = ["--wait", "--timeout", f"{module.params['timeout']}s"] if module.params["wait"] else []
        changes = changes_of(mkctl.ask(module, [*apply_command(module), *waiting, *options]))
        result.update(changed=bool(changes), changes=changes)
    if held:
        module.fail_json(msg=f"A command has disabled {', '.join(held)}: run 'mkctl enable', or give targetRole a value.", **result)
    return result


def main():
    module = AnsibleModule(
        argument_spec={
            "src": {"type": "list", "elements": "str"},
            "objects": {"type": "list", "elements": "dict", "no_log": True},
            "prune": {"type": "str"},
            "force": {"type": "bool", "default": False},
            "wait": {"type": "bool", "default": True},
            "timeout": {"type": "int", "default": 600},
            "context": {"type": "str"},
            # Each content is one text in Base64: no_log hides every text of an option wherever it occurs, in the diff too.
            "_manifests": {"type": "list", "elements": "dict", "options": {
                "name": {"type": "str"}, "content": {"type": "str", "no_log": True}}},
        },
        supports_check_mode=True)
    if module.check_mode and not module.params["context"] and not mkctl.is_node():
        module.warn("This host is no node yet, so the manifests were not checked.")
        module.exit_json(changed=True, changes={}, restarts=[], plan=[])
    # In memory, and for this user alone.
    with tempfile.TemporaryDirectory(prefix="microkernel-", dir="/dev/shm") as folder:
        try:
            module.exit_json(**apply(module, folder))
        except mkctl.MkctlError as error:
            names = [manifest["name"] for manifest in module.params["_manifests"]]
            # A wait fails after the cluster has taken the objects, and mkctl has printed that.
            changes = changes_of(json.loads(error.output)) if error.output.startswith("{") else {}
            module.fail_json(
                msg=re.sub(re.escape(folder) + r"/(\d+)", lambda found: names[int(found.group(1))], str(error)),
                changed=bool(changes), changes=changes)


if __name__ == "__main__":
    main()
