// What the drivers of disks, paths, bonds and guests find wrong, as a missing tool: the status does not have all of it.
import { signal } from "@preact/signals";
import { DriverState, NodeState } from "../../generated/microkernel/v1/status_pb.js";
import { nodeDrivers } from "./clients";
import { pause, repeat } from "./connection";
import { nodes } from "./status";

/** The drivers look at their devices that often. */
const lookMs = 10_000;

/** A large cluster is asked less often. */
const callMs = 500;

const asked = new Set(["drbd", "multipath", "iscsi", "bonding", "xen", "dlm"]);

export interface DriverProblem {
  driver: string;
  node: string;
  text: string;
}

export const driverProblems = signal<readonly DriverProblem[]>([]);

const places = () =>
  nodes.value
    .filter(({ state }) => state === NodeState.ONLINE)
    .flatMap(({ name: node, drivers }) =>
      drivers.filter(({ name, state }) => state === DriverState.ACTIVE && asked.has(name)).map(({ name: driver }) => ({ driver, node })),
    );

/** Asks all drivers once. What one that does not answer said last stays. */
export async function readDriverProblems(signal?: AbortSignal): Promise<void> {
  const answers = await Promise.all(
    places().map(({ driver, node }) =>
      nodeDrivers.getDriver({ driver, node }, signal && { signal }).then(
        ({ instances }) => (instances[0]?.problems ?? []).flatMap(apart).map((text) => ({ driver, node, text })),
        () => driverProblems.value.filter((one) => one.driver === driver && one.node === node),
      ),
    ),
  );
  if (answers.flat().length + driverProblems.value.length > 0) driverProblems.value = answers.flat();
}

/** Asks them until it is told to stop. */
export const followDriverProblems = (stop: AbortSignal) =>
  repeat(
    stop,
    async (signal) => {
      await readDriverProblems(signal);
      await pause(places().length * callMs);
    },
    lookMs,
  );

/** A driver puts the problems of all its resources into one text: "r0: split brain: ...; r1: ...". */
const apart = (text: string) => text.split(/; (?=[\w.-]+(?::\d+)?: )/);

export const isSplitBrain = ({ text }: DriverProblem) => text.includes("split brain");

/** Returns those about one resource. */
export const problemsOf = (resource: string) => driverProblems.value.filter(({ text }) => text.startsWith(`${resource}:`));
