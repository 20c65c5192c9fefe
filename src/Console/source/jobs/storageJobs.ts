// The jobs for pools, volumes and arrays.
import { RunState, type ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { specOf } from "../api/objects";
import { isChangeable, resources } from "../api/status";
import type { Action } from "../components/question";
import { legsOf } from "../storage/kinds";
import { halvesOf } from "../storage/pools";
import { choices } from "../wizard/recipe";
import { jobAction } from "./actions";
import { followGuest } from "./guestJobs";

export const destroyVolume = (volume: string): Action =>
  jobAction(
    "destroyVolume",
    "Destroy",
    {
      title: `Destroy the volume ${volume}?`,
      text: ["What was created with it, such as its file system and its export, is stopped and deleted."],
      dangers: [`The data of ${volume} is deleted on both hosts, and cannot be recovered.`],
      typed: volume,
    },
    () => ({ volume }),
  );

function replaceDisk(pool: string): Action {
  const lostFirst = halvesOf(pool).toSorted((one, other) => Number(one.size > 0) - Number(other.size > 0));
  return jobAction(
    "replaceDisk",
    "Replace a disk",
    {
      title: `Give ${pool} a new disk?`,
      text: ["An empty disk takes the place of a lost one. The volumes are then copied to it, which continues after the job has ended."],
      inputs: [
        { name: "node", label: "Host", options: choices(lostFirst.map(({ node }) => node)) },
        { name: "disk", label: "New disk", placeholder: "/dev/disk/by-id/…", required: true },
      ],
      typed: pool,
    },
    ({ node, disk }) => ({ pool, node, disk }),
  );
}

/** Returns the volumes whose copy on a host may not be used, because it could be old. */
const waitingOn = (pool: string, host: string): string[] =>
  resources.value
    .filter(({ name, agent }) => agent === "drbd:volume" && specOf("resource", name)?.parameters.pool === pool)
    .filter(({ instances }) => instances.some(({ node, promotionScore }) => node === host && promotionScore === undefined))
    .map(({ name }) => name);

function resolvePool(pool: string): Action[] {
  const serving = halvesOf(pool).filter(({ size }) => size > 0);
  const keep = serving.length === 1 ? serving[0]!.node : "";
  const volumes = keep ? waitingOn(pool, keep) : [];
  if (volumes.length === 0) return [];
  const question = {
    title: `Let the volumes of ${pool} run on ${keep}?`,
    text: [`These volumes wait for the other host or its disk: ${volumes.join(", ")}.`],
    dangers: ["Writes that only the other host has are lost for good. If it can come back with its disk, wait for it instead."],
    typed: pool,
  };
  return [jobAction("resolvePool", `Continue with the copies of ${keep}`, question, () => ({ pool, keep, volumes }))];
}

export const poolJobs = (pool: string): Action[] => (isChangeable() ? [...resolvePool(pool), replaceDisk(pool), followGuest()] : []);

const acceptLegs = (resource: string, legs: readonly string[]): Action =>
  jobAction(
    "repairArray",
    "Start without a leg",
    {
      title: `Start ${resource} from its other legs?`,
      text: [`'mkctl md show ${resource}' shows which legs are current.`],
      dangers: ["Writes that the other legs lack are lost, which can damage the file system."],
      inputs: [{ name: "lost", label: "Leave out the leg of", options: [["", "Choose a node"], ...choices(legs)], required: true }],
      typed: resource,
    },
    ({ lost }) => ({ resource, acceptedNodes: legs.filter((node) => node !== lost) }),
  );

const forgetRecord = (resource: string): Action =>
  jobAction(
    "repairArray",
    "Forget its record",
    {
      title: `Delete the record of ${resource}?`,
      text: ["Do this before it gets other disks, or new empty ones. The disks are not changed."],
      dangers: ["Its next start goes by the disks alone, and needs the disks of all nodes."],
      typed: resource,
    },
    () => ({ resource, forget: true }),
  );

/** These are for an array that does not start. */
export function arrayJobs(array: ResourceStatus): Action[] {
  const isStuck = !array.disabled && !array.instances.some(({ state }) => state === RunState.STARTED);
  return isChangeable() && isStuck ? [acceptLegs(array.name, legsOf(array)), forgetRecord(array.name)] : [];
}
