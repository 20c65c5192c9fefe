// The incidents that the cluster has recorded: the same that its notifications report.
import { timestampMs } from "@bufbuild/protobuf/wkt";
import { signal } from "@preact/signals";
import type { Notification as Incident } from "../../generated/microkernel/v1/notification_pb.js";
import { incidents } from "./clients";
import { repeat } from "./connection";

export type { Incident };

const lookMs = 5_000;
const recentMax = 20;

/** The newest first. */
export const recentIncidents = signal<readonly Incident[]>([]);

export async function readIncidents(question: Parameters<typeof incidents.listIncidents>[0], signal: AbortSignal): Promise<Incident[]> {
  const found: Incident[] = [];
  for await (const { incident } of incidents.listIncidents(question, { signal })) if (incident) found.push(incident);
  return found;
}

/** Reads the newest ones until it is told to stop. */
export const followIncidents = (stop: AbortSignal) =>
  repeat(
    stop,
    async (signal) => {
      const found = await readIncidents({ limit: recentMax }, signal);
      if (idsOf(found) !== idsOf(recentIncidents.peek())) recentIncidents.value = found;
    },
    lookMs,
  );

const idsOf = (all: readonly Incident[]) => all.map(({ id }) => id).join();

export const beginOf = ({ began }: Incident) => (began ? timestampMs(began) : 0);

/** The nodes and resources that an incident names. */
export const namesOf = ({ about, causes, outages }: Incident) =>
  new Set([about?.name, ...causes.map((cause) => cause.about?.name), ...outages.flatMap(({ resource, node }) => [resource, node])]);

export const touches = (incident: Incident, names: readonly string[]) =>
  [...namesOf(incident)].some((name) => name && names.includes(name));
