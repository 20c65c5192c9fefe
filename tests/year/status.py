"""Reads `mkctl status`. It guides the person and says when the next event may come, but it acquits nothing."""
import json

from services.lab import Failure

PASSING = {"MK-FENCE-WITHDRAWN", "MK-FENCE-DEVICE", "MK-DRIVER-UNREACHABLE", "MK-RING-FAULT", "MK-DISK-FULL"}


def read(host):
    try:
        return json.loads(host.run("mkctl status --timeout 15s -o json || :", seconds=30))
    except ValueError as error:
        raise Failure(f"{host} shows no status") from error


def means(value, word):
    return (value or "").lower().split("_")[-1] == word


def is_critical(shown):
    return means(shown["health"].get("severity"), "critical")


def warnings(shown):
    return {(problem["code"], problem["message"]) for problem in shown.get("problems", [])
            if means(problem.get("severity"), "warning")}


def unrest(shown):
    """Yields what the cluster has yet to get over. Recorded failures and bans may stay."""
    if is_critical(shown):
        yield shown["health"]["headline"]
    if shown.get("transition"):
        yield "actions are in progress"
    if shown.get("voters") != 2:
        yield "a node has no vote"
    for node in shown.get("nodes", []):
        if not means(node["state"], "online") or node.get("standby") or node.get("maintenance"):
            yield f"{node['name']} is not in service"
    for resource in shown.get("resources", []):
        if not resource.get("disabled") and not means(resource["verdict"]["availability"], "available"):
            yield f"{resource['name']} is not available"
    yield from (problem["message"] for problem in shown.get("problems", []) if problem["code"] in PASSING)


def quarantined(shown):
    return [one["about"]["name"] for one in shown.get("problems", []) if one["code"] == "MK-NODE-QUARANTINED"]


def has_unsteady_link(shown):
    return any(obstacle.get("code") == "MK-LINK-UNSTEADY"
               for resource in shown.get("resources", []) for obstacle in resource.get("obstacles", []))


def is_to_run(shown, name):
    return any(resource["name"] == name and not resource.get("disabled") for resource in shown.get("resources", []))
