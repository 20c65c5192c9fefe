// All that needs somebody, and what that makes of the cluster's health.
import { create } from "@bufbuild/protobuf";
import { computed } from "@preact/signals";
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import { ProblemSchema, RunState, type Problem } from "../../generated/microkernel/v1/status_pb.js";
import { driverProblems, isSplitBrain, type DriverProblem } from "../api/driverProblems";
import { head, lostSince, resources } from "../api/status";
import type { DisplayState } from "../components/displayState";
import { count } from "../components/words";

/** Those of the status and those of drivers, the worst first. */
export const problems = computed<readonly Problem[]>(() => {
  const listed = head.value?.problems ?? [];
  // The status has what the driver of DRBD finds, unless the core or the driver is of an earlier version.
  const isListed = ({ text }: DriverProblem) =>
    listed.some(({ code, about }) => code.startsWith("MK-DRBD-") && text.startsWith(`${about?.name}:`));
  const unlisted = driverProblems.value.filter((one) => !isListed(one));
  const further = unlisted.map((one) =>
    create(
      ProblemSchema,
      isSplitBrain(one)
        ? {
            code: "MK-DRBD-SPLIT-BRAIN",
            severity: Severity.CRITICAL,
            about: { kind: "Resource", name: one.text.split(":")[0]! },
            message: "Both copies were written while they were apart.",
          }
        : { code: "MK-DRIVER-UNWELL", severity: Severity.WARNING, about: { kind: "Node", name: one.node }, message: one.text },
    ),
  );
  return [...listed, ...new Map(further.map((one) => [keyOf(one), one])).values()].sort((one, other) => other.severity - one.severity);
});

export const keyOf = ({ code, about, message }: Problem) => `${code} ${about?.name} ${code === "MK-DRIVER-UNWELL" ? message : ""}`;

/** The first thing that somebody wants to know: whether all is well. */
export const health = computed<DisplayState>(() => {
  if (lostSince.value || !head.value) return { word: "Not connected", tone: "faint", shape: "question" };
  const [critical, warnings] = [Severity.CRITICAL, Severity.WARNING].map(
    (severity) => problems.value.filter((one) => one.severity === severity).length,
  ) as [number, number];
  const idle = resources.value.filter((one) => !one.disabled && one.state !== RunState.STARTED).length;
  const unmanaged = resources.value.filter((one) => !one.managed).length;
  const uneasy = (word: string): DisplayState => ({ word, tone: "uneasy", shape: "half" });
  if (!head.value.quorate) return { word: "The quorum is lost", tone: "bad", shape: "cross" };
  if (critical > 0)
    return {
      word: `${count(critical, "critical problem")}${warnings > 0 ? `, ${count(warnings, "warning")}` : ""}`,
      tone: "bad",
      shape: "cross",
    };
  if (warnings > 0) return uneasy(count(warnings, "warning"));
  if (idle > 0) return uneasy(`${count(idle, "resource")} not running yet`);
  if (unmanaged > 0) return uneasy(`${count(unmanaged, "resource")} not managed`);
  return { word: "All is well", tone: "good", shape: "full" };
});
