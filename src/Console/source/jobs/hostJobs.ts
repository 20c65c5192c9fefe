// The jobs that work on one host after the other.
import { isChangeable } from "../api/status";
import type { Action } from "../components/question";
import { some } from "../components/words";
import { jobAction } from "./actions";

/** Patches some hosts, or all of them if none is named. */
export const patch = (nodes: readonly string[]): Action =>
  jobAction(
    "patch",
    nodes.length > 0 ? "Patch" : "Patch all hosts",
    {
      title: `Patch ${some(nodes, "host") || "all hosts"}?`,
      text: ["One host at a time hands its resources over, runs the command, reboots and joins again. The job stops at the first problem."],
      inputs: [
        {
          name: "command",
          label: "Command",
          help: "A shell runs it as root. It must not ask questions.",
          placeholder: "apt-get update && apt-get -y upgrade",
          required: true,
        },
        { name: "reboots", label: "Reboot each host", isCheck: true, initial: "yes" },
        { name: "rebootCommand", label: "Reboot command", placeholder: "systemctl reboot" },
        { name: "allowsWarnings", label: "Allow warnings", help: "Continue if the failover drill has only warnings.", isCheck: true },
      ],
    },
    ({ command = "", reboots, rebootCommand, allowsWarnings }) => ({
      command: ["sh", "-c", command],
      nodes: [...nodes],
      noReboot: !reboots,
      rebootCommand,
      allowWarnings: Boolean(allowsWarnings),
    }),
  );

const rebalance = (): Action =>
  jobAction(
    "rebalance",
    "Rebalance",
    {
      title: "Even out the load of the hosts?",
      text: ["The job chooses the moves, and makes one at a time. A resource that cannot migrate live is stopped and started again."],
      inputs: [{ name: "live", label: "Only live migrations", isCheck: true }],
    },
    ({ live }) => ({ live: Boolean(live) }),
  );

export const hostJobs = (): Action[] => (isChangeable() ? [patch([]), rebalance()] : []);
