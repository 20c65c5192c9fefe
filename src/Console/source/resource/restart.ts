// Restarts. A job restarts the members of a database in turn; all else is stopped and started again by one call.
import { OperationService } from "../../generated/microkernel/v1/operation_pb.js";
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { operations, patient } from "../api/clients";
import { wordsFor } from "../api/failures";
import { resources } from "../api/status";
import { go } from "../app/route";
import type { Action } from "../components/question";
import { some } from "../components/words";
import { follow, startJob } from "../jobs/actions";
import { isDatabase } from "./database";
import { alone, type Whole } from "./whole";

const inTurn = ({ name }: ResourceStatus): string =>
  `A job restarts the replicas of ${name} and then switches over, so that clients are interrupted once. Resources that depend on its address restart then. It fails if a member does not answer.`;

/** Says why the job will fail, where its status shows that already. */
function obstacleOf({ name, instances }: ResourceStatus): string | undefined {
  if (!instances.some(({ promoted }) => promoted)) return `The restart fails unless ${name} has a primary by then.`;
  return instances.some(({ promoted }) => !promoted) ? undefined : `The restart fails unless ${name} has a replica by then.`;
}

function stoppedTogether(members: readonly ResourceStatus[]): string[] {
  const names = new Set(members.flatMap((one) => (one.database && (one.cloned || isDatabase(one)) ? [one.database.name] : [])));
  return [...names].map((name) => `All members of ${name} stop together. Restart the database instead to have them restart in turn.`);
}

/** Starts a job for each database. `done` says what has happened before, which a failure must not hide. */
async function startJobs(databases: readonly ResourceStatus[], done: string[]): Promise<void> {
  for (const { name } of databases) {
    try {
      const job = await startJob({ case: "restartDatabase", value: { database: name } });
      done.push(databases.length === 1 ? follow(job) : `Job ${job.id} restarts ${name}.`);
    } catch (error) {
      throw done.length === 0 ? error : new Error(`${done.join(" ")} The restart of ${name} has not begun: ${wordsFor(error)}`);
    }
  }
  if (databases.length > 1) go("jobs");
}

export function restart(wholes: readonly Whole[]): Action {
  const databases = wholes.flatMap(({ kind, members }) => (kind === "resource" ? members.filter(isDatabase) : []));
  const isLeftToJob = ({ members }: Whole): boolean =>
    members.every(({ database }) => databases.some(({ name }) => name === database?.name));
  const others = wholes.filter((whole) => !isLeftToJob(whole));
  const request = { resources: others.map(({ name }) => name) };
  const hasOthers = others.length > 0;
  return {
    label: "Restart",
    needs: OperationService.method.restart,
    question: {
      title: `Restart ${some([...databases.map(({ name }) => name), ...request.resources], "resource")}?`,
      text: [
        ...databases.filter((one) => !obstacleOf(one)).map(inTurn),
        ...(hasOthers
          ? [`Resources that depend on ${some(request.resources, "resource")} are stopped first, and started again afterwards.`]
          : []),
      ],
      dangers: [...databases.flatMap((one) => obstacleOf(one) ?? []), ...stoppedTogether(others.flatMap(({ members }) => members))],
      ...(hasOthers && { suppose: () => ({ checked: { case: "checkedRestart", value: request } }) }),
    },
    run: async (_, { previewDigest }) => {
      // This comes first, so that nothing has begun if its preview is outdated.
      if (hasOthers) await operations.restart({ ...request, previewDigest });
      const done = hasOthers ? [`Restarting ${some(request.resources, "resource")}.`] : [];
      await startJobs(databases, done);
      return done.join(" ");
    },
  };
}

/** Offers the restart of a whole database at one of its parts. */
export function restartFromPart({ members }: Whole): Action[] {
  const name = members.find((one) => one.database && !isDatabase(one))?.database?.name;
  const database = resources.value.find((one) => one.name === name && one.nodes.length > 0);
  return database ? [{ ...restart([alone(database)]), label: "Restart the database" }] : [];
}

/** Has one resource read its configuration, or restarts it while those that depend on it keep running. */
export function reloadOffers({ kind, name, members }: Whole): Action[] {
  if (kind !== "resource" || !members.some(({ nodes, database, promotable }) => nodes.length > 0 && !database && !promotable)) return [];
  const offer = (label: string, text: string, restart: boolean): Action => ({
    label,
    needs: OperationService.method.reload,
    question: { title: `${label}: ${name}?`, text: [text] },
    run: async () => {
      const { failure, nodes } = await operations.reload({ resource: name, restart }, patient);
      if (failure) throw new Error(failure);
      return `${name} was ${restart ? "restarted" : "reloaded"} on ${nodes.join(", ")}.`;
    },
  });
  return [
    offer("Reload", "It reads its configuration and its Files again, without a stop.", false),
    offer("Restart alone", "The resources that depend on it keep running. The cluster refuses this unless it is a daemon.", true),
  ];
}
