// What can be done with resources and groups, with one or with several at once.
import { ObjectService } from "../../generated/microkernel/v1/object_service_pb.js";
import { OperationService } from "../../generated/microkernel/v1/operation_pb.js";
import { TargetRole } from "../../generated/microkernel/v1/resource_pb.js";
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { setting } from "../api/change";
import { objects, operations } from "../api/clients";
import { specOf } from "../api/objects";
import { isChangeable, isOnline, nodes } from "../api/status";
import { go, to } from "../app/route";
import { changing, edit, label, stopping } from "../configuration/actions";
import { remove } from "../configuration/remove";
import type { Action, Offer } from "../components/question";
import { count, some } from "../components/words";
import { backupOffer } from "../jobs/databaseJobs";
import { ban, bansOf, unban } from "./bans";
import { isDatabase } from "./database";
import { awaitMoves } from "./moveOutcome";
import { reloadOffers, restart, restartFromPart } from "./restart";
import { placesOf, promotedOn, specOfWhole, titleOfWhole, type Whole } from "./whole";

const calls = OperationService.method;

const namesOf = (wholes: readonly Whole[]) => wholes.map(({ name }) => name);
const named = (wholes: readonly Whole[]) => some(namesOf(wholes), "resource");
const membersOf = (wholes: readonly Whole[]) => wholes.flatMap(({ members }) => members);

/** Clears the failures that are counted, so that they are tried again. */
export const cleanUp = (names: readonly string[]): Action => ({
  label: "Clear failures",
  needs: calls.cleanup,
  run: async () => {
    const { forgotten } = await operations.cleanup({ resource: names[0]!, otherResources: names.slice(1) });
    return `${count(forgotten, "failure")} of ${some(names, "resource")} cleared; the cluster checks again.`;
  },
});

const forTeams = (action: Action): Action => ({ ...action, isForTeams: true });

const stop = (wholes: readonly Whole[]) =>
  changing(
    wholes.map(titleOfWhole),
    setting({ targetRole: TargetRole.STOPPED }),
    {
      label: "Stop",
      title: `Stop ${named(wholes)}?`,
      text: ["It stays stopped until somebody starts it again."],
      done: `Stopping ${named(wholes)}.`,
    },
    stopping(namesOf(wholes)),
  );

const isStopped = (kind: Whole["kind"], name: string): boolean => specOf(kind, name)?.targetRole === TargetRole.STOPPED;

/** Returns what keeps a resource stopped: itself, its group, and the members that start before it. */
function stoppersOf({ name, group }: ResourceStatus): string[] {
  const members = specOf("group", group)?.members ?? [];
  const needed = [...members.slice(0, Math.max(0, members.indexOf(name))), name];
  return [
    ...(isStopped("group", group) ? [`Group/${group}`] : []),
    ...needed.filter((one) => isStopped("resource", one)).map((one) => `Resource/${one}`),
  ];
}

function start(wholes: readonly Whole[]): Action {
  const titles = [...new Set(membersOf(wholes).flatMap(stoppersOf))];
  const chosen = wholes.map(titleOfWhole);
  const others = titles.filter((title) => !chosen.includes(title)).map((title) => title.split("/")[1]);
  return changing(titles, setting({ targetRole: TargetRole.UNSPECIFIED }), {
    label: "Start",
    title: `Start ${named(wholes)}?`,
    text: others.length > 0 ? [`These are stopped too, and are started with it: ${others.join(", ")}.`] : [],
    done: `The cluster starts ${named(wholes)} as soon as it can.`,
  });
}

/** Moves what runs on one node; of a clone it moves the promoted role. */
export function move(wholes: readonly Whole[]): Action {
  const isRole = membersOf(wholes).every(({ cloned }) => cloned);
  const nodesOf = (whole: Whole) => (whole.members[0]?.cloned ? promotedOn(whole) : placesOf(whole));
  const others = nodes.value.filter(
    (node) => !node.witness && !node.standby && isOnline(node) && !wholes.every((whole) => nodesOf(whole).includes(node.name)),
  );
  const here = [...new Set(wholes.flatMap(nodesOf))].join(", ");
  const moves = (node: string) => wholes.filter((whole) => !nodesOf(whole).includes(node)).map(({ name }) => ({ resource: name, node }));
  return {
    label: isRole ? "Switch over" : "Move",
    needs: calls.move,
    question: {
      title: isRole ? `Promote ${named(wholes)} on another node?` : `Move ${named(wholes)}?`,
      text: [`${isRole ? "Promoted" : "Running"} on ${here}.`],
      choice: {
        label: "To",
        options: [...others.map(({ name }) => ({ value: name, label: name })), { value: "", label: "the best other node" }],
      },
      suppose: (node) => ({ moves: moves(node) }),
      callCount: (node) => moves(node).length,
    },
    run: async (node, { previewDigest }) => {
      awaitMoves(moves(node).map(({ resource }) => resource));
      for (const request of moves(node)) await operations.move({ ...request, previewDigest });
      return `Moving ${named(wholes)} ${node ? `to ${node}` : `away from ${here}`}.`;
    },
  };
}

const maintenance = (wholes: readonly Whole[], on: boolean) =>
  changing(wholes.map(titleOfWhole), setting({ maintenance: on }), {
    label: on ? "Start maintenance" : "End maintenance",
    title: on ? `Leave ${named(wholes)} alone?` : `End the maintenance of ${named(wholes)}?`,
    text: on ? ["The cluster does not start, stop, monitor or recover it meanwhile."] : [],
    done: `${on ? "In" : "Out of"} maintenance: ${named(wholes)}.`,
  });

const manage = (wholes: readonly Whole[], on: boolean) =>
  changing(wholes.map(titleOfWhole), setting({ managed: on ? undefined : false }), {
    label: on ? "Manage" : "Unmanage",
    title: on ? `Let the cluster manage ${named(wholes)} again?` : `Work on ${named(wholes)} by hand?`,
    text: on ? [] : ["The cluster keeps monitoring it, and does not start, stop or recover it."],
    done: `${on ? "Managed" : "Unmanaged"}: ${named(wholes)}.`,
  });

const refresh = (wholes: readonly Whole[]): Action => ({
  label: "Probe again",
  needs: calls.refresh,
  run: async () => {
    for (const { name } of wholes) await operations.refresh({ resource: name });
    return `Probing ${named(wholes)} on all nodes.`;
  },
});

const rename = ({ kind, name }: Whole): Action => ({
  label: "Rename",
  needs: ObjectService.method.rename,
  question: {
    title: `Rename ${name}?`,
    text: ["It keeps running, and its groups and constraints are updated."],
    entry: { label: "New name", placeholder: "" },
  },
  run: async (newName) => {
    await objects.rename({ name, newName });
    go(kind, newName);
    return `${name} is now ${newName}.`;
  },
});

/** Returns what can be done with them as they are now; each action takes those that it applies to. */
export function resourceOffers(chosen: readonly Whole[]): Offer[] {
  if (!isChangeable()) return [];
  const groups = new Set(chosen.filter(({ kind }) => kind === "group").map(({ name }) => name));
  const isMember = ({ kind, members }: Whole) => kind === "resource" && Boolean(members[0]?.group);
  // What is done with a group is done with its members.
  const all = chosen.filter((whole) => specOfWhole(whole) && !(isMember(whole) && groups.has(whole.members[0]!.group)));
  const of = (applies: (whole: Whole) => unknown, offer: (wholes: readonly Whole[]) => Offer) =>
    all.some(applies) ? [offer(all.filter(applies))] : [];
  const runs = (whole: Whole) => placesOf(whole).length > 0;
  const failed = membersOf(all)
    .filter(({ failures, fencedForStop }) => failures.length + fencedForStop.length > 0)
    .map(({ name }) => name);
  const only = all.length === 1 ? all[0] : undefined;
  const mayGroup = all.length > 0 && all.every((whole) => whole.kind === "resource" && !isMember(whole));
  return [
    ...(failed.length > 0 ? [cleanUp(failed)] : []),
    ...of(
      ({ members }) => members.some(({ disabled }) => disabled),
      (wholes) => forTeams(start(wholes)),
    ),
    ...of(
      ({ members }) => members.some(({ disabled }) => !disabled),
      (wholes) => forTeams(stop(wholes)),
    ),
    ...of((whole) => runs(whole) && !isMember(whole) && (!whole.members[0]?.cloned || promotedOn(whole).length > 0), move),
    ...(only ? [edit(titleOfWhole(only))] : []),
    ...(only ? restartFromPart(only) : []),
    ...of(runs, restart),
    ...(only ? reloadOffers(only) : []),
    ...(only?.kind === "resource" && only.members.some(isDatabase) ? [backupOffer(only.name)] : []),
    ...of(() => true, ban),
    ...of(({ name }) => bansOf([name]).length > 0, unban),
    ...(mayGroup
      ? [{ label: "Put into a new group", needs: ObjectService.method.apply, address: to("new", "Group", namesOf(all).join()) }]
      : []),
    ...of(
      (whole) => specOfWhole(whole)?.managed !== false,
      (wholes) => manage(wholes, false),
    ),
    ...of(
      (whole) => specOfWhole(whole)?.managed === false,
      (wholes) => manage(wholes, true),
    ),
    ...of(
      (whole) => !specOfWhole(whole)?.maintenance,
      (wholes) => maintenance(wholes, true),
    ),
    ...of(
      (whole) => specOfWhole(whole)?.maintenance,
      (wholes) => maintenance(wholes, false),
    ),
    ...of(() => true, refresh),
    ...of(
      () => true,
      (wholes) => label(wholes.map(titleOfWhole)),
    ),
    ...(only ? [rename(only)] : []),
    ...(chosen.some(specOfWhole) ? [remove(chosen.filter(specOfWhole).map(titleOfWhole))] : []),
  ];
}
