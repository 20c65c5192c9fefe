// What a button can do about problems. The rest of the catalogue (src/Shared/Runbooks) is for hands.
import { OperationService } from "../../generated/microkernel/v1/operation_pb.js";
import { Advice, type Problem } from "../../generated/microkernel/v1/status_pb.js";
import { operations, patient } from "../api/clients";
import { head, nodes } from "../api/status";
import { to } from "../app/route";
import { create, edit } from "../configuration/actions";
import { clusterMaintenance } from "../configuration/maintenance";
import { confirmOff, fence, mayBeOff, powerOn, rejoin, unstandby } from "../node/actions";
import type { Action, Offer } from "../components/question";
import { cleanUp } from "../resource/actions";
import { bansOf, unban } from "../resource/bans";
import { wholeOf } from "../resource/whole";
import { causes } from "./problems";

/** With two voters, one continues alone when somebody knows that the other is off. */
const recover = (here: string, other: string): Action => ({
  label: `Continue without ${other}`,
  needs: OperationService.method.recover,
  question: {
    title: `Does ${other} stay off?`,
    text: [
      `${here} continues alone and starts what ${other} ran. If ${other} still runs, the cluster splits and data is lost.`,
      `See for yourself that ${other} is off.`,
    ],
    typed: other,
    overrule: `The device is wrong: I have seen that ${other} has no power`,
  },
  run: async (_, { force }) => {
    const { offNode } = await operations.recover({ force }, patient);
    return `${here} continues without ${offNode}.`;
  },
});

function alone(): Action[] {
  const here = head.value?.node ?? "";
  const others = nodes.value.filter((node) => node.name !== here);
  return head.value?.voters === 2 && others.length === 1 ? [recover(here, others[0]!.name)] : [];
}

/** A host that comes back may restore the quorum. One that is listed with a problem of its own has the button there. */
function powerOffers(): Action[] {
  const isOffered = (name: string): boolean =>
    causes.value.some(({ about, advice }) => about?.name === name && advice.includes(Advice.POWER_ON));
  return nodes.value.filter((node) => mayBeOff(node) && !isOffered(node.name)).map(({ name }) => powerOn(name));
}

const page = (label: string, ...address: string[]) => [{ label, address: to(...address) }];
const drill = () => page("Show the drill", "drill");

/** For one problem, by the name of what it is about. */
const forOne: Record<string, (name: string) => Offer[]> = {
  "MK-ALERT": () => page("Show the notifications", "notifications"),
  "MK-DRBD-SPLIT-BRAIN": () => page("Choose whose data is kept", "storage"),
  "MK-DRILL": drill,
  "MK-DRILL-UNKNOWN": drill,
  "MK-DRILL-WARNING": drill,
  "MK-FENCE-DEVICE": (name) => [edit(`FenceDevice/${name}`)],
  "MK-FENCE-DEVICE-SLOW": (name) => [edit(`FenceDevice/${name}`)],
  "MK-FENCE-TARGET": () => page("Show the levels", "fencing"),
  "MK-FENCING-DISABLED": () => [{ ...edit("Cluster/cluster"), label: "Change the settings" }],
  "MK-NO-FENCING": (node) => create("Set up fencing", to("new", "FenceDevice", node)),
  "MK-NODE-OFFLINE": (node) => page(`Show ${node}`, "node", node),
  "MK-RESOURCE-DEGRADED": (name) => page("Show why", "resource", name),
  "MK-RESOURCE-DOWN": (name) => [...page("Show why", "resource", name), ...(bansOf([name]).length > 0 ? [unban([wholeOf(name)])] : [])],
  "MK-RING-FAULT": () => page("Show the rings", "rings"),
  "MK-WAITING-FOR-ALL": () => page("Show the nodes", "nodes"),
};

const ofOne = (offer: (name: string) => Offer) => (names: readonly string[]) => (names.length === 1 ? [offer(names[0]!)] : []);

/** The buttons for what the core advises, by the names of what the problems are about. */
const advised: Partial<Record<Advice, (names: readonly string[]) => Offer[]>> = {
  [Advice.CLEAN_UP]: (names) => [cleanUp(names)],
  [Advice.FENCE]: ofOne(fence),
  [Advice.CONFIRM_OFF]: ofOne(confirmOff),
  [Advice.POWER_ON]: ofOne(powerOn),
  [Advice.REJOIN]: ofOne(rejoin),
  [Advice.END_STANDBY]: (names) => [unstandby(names)],
  [Advice.END_MAINTENANCE]: () => [clusterMaintenance(false)],
};

/** Returns what can be done about problems that have one code. */
export function remediesOf(problems: readonly Problem[]): Offer[] {
  const { code } = problems[0]!;
  const names = problems.map(({ about }) => about?.name ?? "");
  if (code === "MK-QUORUM-LOST" || code === "MK-TWO-NODES") return [...powerOffers(), ...alone()];
  const commands = [...new Set(problems.flatMap(({ advice }) => advice))].flatMap((one) => advised[one]?.(names) ?? []);
  const all = [...commands, ...((names.length === 1 ? forOne[code]?.(names[0]!) : undefined) ?? [])];
  return head.value?.quorate ? all : all.filter(({ needs }) => !needs || needs === OperationService.method.powerOn);
}
