// A problem in a headline and one cause. docs/operator-guide/runbooks.md has all of each code.
import type { Problem } from "../../generated/microkernel/v1/status_pb.js";
import { resources } from "../api/status";
import { capital, plain } from "../components/words";

/** "%" stands for what the problem is about. */
const headlines: Record<string, string> = {
  "MK-ACTION-REFUSED": "An action on % was refused",
  "MK-ALERT": "Notifications are not delivered",
  "MK-ARBITER": "Arbiter % is not in use",
  "MK-ARBITER-DISK": "Arbiter % has lost a disk",
  "MK-ARRAY-DEGRADED": "% lacks a leg",
  "MK-BOND-DEGRADED": "% has lost a link",
  "MK-CERTIFICATE": "The certificate of % needs renewal",
  "MK-CLAIM-KEPT": "% waits for a node in maintenance",
  "MK-CLOCK": "The clock of % is off",
  "MK-CORE-MISSING": "The core of % does not answer",
  "MK-DATA-DIRECTORY": "% has lost its data directory",
  "MK-DISK-FULL": "The disk of % is nearly full",
  "MK-DRBD-CONFIGURATION": "% does not run as declared",
  "MK-DRBD-DISCONNECTED": "% does not replicate",
  "MK-DRBD-DISKLESS": "% has lost a disk",
  "MK-DRBD-SPLIT-BRAIN": "% has a split brain",
  "MK-DRBD-STANDALONE": "% has stopped replicating",
  "MK-DRBD-SUSPENDED": "The I/O of % waits",
  "MK-DRILL": "A failover would not work",
  "MK-DRILL-UNKNOWN": "It is not known whether a failover would work",
  "MK-DRILL-WARNING": "A failover would work with less reserve",
  "MK-DRIVER-MISSING": "A driver is missing on %",
  "MK-DRIVER-UNREACHABLE": "A driver on % does not answer",
  "MK-DRIVER-UNWELL": "A driver on % reports a fault",
  "MK-FENCE-DEVICE": "Fence device % does not answer",
  "MK-FENCE-DEVICE-SLOW": "Fence device % is slow",
  "MK-FENCE-TARGET": "Fencing level % may switch off the wrong node",
  "MK-FENCING-DISABLED": "Fencing is disabled",
  "MK-FILE": "File % cannot be written on a host",
  "MK-FILE-REPLACED": "File % has replaced other content",
  "MK-HEARTBEAT": "The heartbeats of % have a fault",
  "MK-ISCSI-SESSION-LOST": "% has lost a session",
  "MK-KEY-ROTATION": "A new heartbeat key is waiting",
  "MK-MAINTENANCE": "The cluster is in maintenance",
  "MK-NO-FENCING": "% cannot be fenced",
  "MK-NO-LEADER": "The cluster has no leader",
  "MK-NODE-LEFT": "% is out of service",
  "MK-NODE-OFFLINE": "% is offline",
  "MK-NODE-QUARANTINED": "% is in quarantine",
  "MK-NODE-UNCLEAN": "% is lost and not yet fenced",
  "MK-PATHS-MISSING": "% has lost a path",
  "MK-CANNOT-JOIN": "A host is on but cannot join",
  "MK-NODE-SUSPECT": "A node is silent",
  "MK-NEAR-MISS": "A node was silent for a moment",
  "MK-LARGE-FRAMES": "A network drops large frames",
  "MK-INTERNAL": "A core had an internal error",
  "MK-PLANNER": "The planner fails",
  "MK-QUORUM-LOST": "The quorum is lost",
  "MK-RESOURCE-DOWN": "% is down",
  "MK-RESOURCE-FAILED": "% has failed",
  "MK-RESOURCE-FAILURES": "% had failures",
  "MK-RESOURCE-MULTIPLE": "% runs on several nodes",
  "MK-RING-FAULT": "Ring % has a fault",
  "MK-SHARED-IDENTITY": "% shares its identity with another node",
  "MK-STARTS-AT-BOOT": "% starts by itself at boot",
  "MK-STORE": "The store has a fault",
  "MK-TWO-NODES": "The cluster waits for %",
  "MK-WAITING-FOR-ALL": "The cluster waits for a node",
  "MK-WITNESS-LOST": "Witness % is lost",
};

/** Returns the headline of problems with one code, about a name or about "12 resources". */
export function headlineOf({ code }: Problem, subject: string, isMany = false): string {
  const headline = headlines[code] ?? "% has a problem";
  return (
    isMany
      ? headline
          .replace("% is", "% are")
          .replace("% has", "% have")
          .replace("% does", "% do")
          .replace(/% (run|start|share)s/, "% $1")
      : headline
  ).replace("%", () => subject);
}

/** Returns the cause that matters most: the last failure of a resource, or the first sentence of the message without its repeated start. */
export function causeOf(problem: Problem): string {
  const { code, about, message } = problem;
  const failures = code.startsWith("MK-RESOURCE-FAIL") ? (resources.value.find(({ name }) => name === about?.name)?.failures ?? []) : [];
  const [last] = failures.toSorted((one, other) => Number((other.time?.seconds ?? 0n) - (one.time?.seconds ?? 0n)));
  if (last) return plain(`${capital(last.operation)} on ${last.node}: ${last.reason}`);
  const [sentence = ""] = message.split(code === "MK-RESOURCE-DOWN" ? "; " : /(?<=\.) (?=[A-Z])/);
  const name = about?.name ?? "";
  const start = [`${headlineOf(problem, name)}: `, `${name} runs nowhere: no node can run it: `, `${name} runs nowhere: `].find((one) =>
    sentence.startsWith(one),
  );
  return plain(sentence.slice(start?.length));
}
