// What can be done with nodes, with one or with several at once.
import { IdentityService } from "../../generated/microkernel/v1/identity_pb.js";
import { OperationService } from "../../generated/microkernel/v1/operation_pb.js";
import { NodeState, type NodeStatus } from "../../generated/microkernel/v1/status_pb.js";
import { setting } from "../api/change";
import { identity, operations, patient } from "../api/clients";
import { allOf } from "../api/objects";
import { head, isChangeable, isPresent, resources } from "../api/status";
import { go, to } from "../app/route";
import { changing, edit, label } from "../configuration/actions";
import type { Action, Offer } from "../components/question";
import { some } from "../components/words";
import { patch } from "../jobs/hostJobs";

const calls = OperationService.method;

// A dialog previews the very request that it sends.
const fencing = (node: string) => ({ node, reason: "asked for in the console" });
const leaving = (node: string) => ({ node, leave: true, force: false });
const removal = (node: string) => ({ node, withReferences: true });

export const runsOn = (node: string) => resources.value.filter((one) => one.nodes.includes(node)).map((one) => one.name);

/** Whether a host could be powered on. Without a quorum its state is only the last known, so its heartbeats decide. */
export function mayBeOff(node: NodeStatus): boolean {
  const { quorate, node: here, rings } = head.value!;
  const isHeard = node.name === here || rings.some(({ peers }) => peers.some((peer) => peer.node === node.name && peer.heard));
  return !node.witness && !node.fencing && !(isPresent(node) && (quorate || isHeard));
}

/** Fences a node. */
export const fence = (node: string): Action => ({
  label: `Fence ${node}`,
  needs: calls.fence,
  question: {
    title: `Fence ${node}?`,
    text: [
      `${node} will lose its power or storage immediately. Its resources start elsewhere as soon as a device has verified that it is off.`,
    ],
    stops: runsOn(node),
    suppose: () => ({ lostNodes: [node], checked: { case: "checkedFence", value: fencing(node) } }),
    typed: node,
    // A fencing must not wait for a leader that is slow.
    isUrgent: true,
  },
  run: async (_, { previewDigest }) => {
    const { device } = await operations.fence({ ...fencing(node), previewDigest }, patient);
    return `${node} is fenced: ${device} verified that it is off.`;
  },
});

/** Takes somebody's word that a node is off. */
export const confirmOff = (node: string): Action => ({
  label: `Confirm that ${node} is off`,
  needs: calls.confirmFenced,
  question: {
    title: `Is ${node} off?`,
    text: [
      `The resources of ${node} will start elsewhere. If it is still running, data is lost.`,
      "Look at the machine itself, or at its power supply, before you confirm.",
    ],
    typed: node,
    overrule: `The device is wrong: I have seen that ${node} has no power`,
  },
  run: async (_, { force }) => {
    await operations.confirmFenced({ node, force }, patient);
    return `${node} is recorded as off; its resources can now start elsewhere.`;
  },
});

/** Switches a host on by its fence devices. */
export const powerOn = (node: string): Action => ({
  label: `Power ${node} on`,
  needs: calls.powerOn,
  question: { title: `Power ${node} on?`, text: ["Make sure that nobody is working on the machine. It joins when it has booted."] },
  run: async () => {
    const { devices } = await operations.powerOn({ node }, patient);
    return devices.length > 0 ? `${node} was powered on by ${devices.join(" and ")}.` : `${node} is on already.`;
  },
});

/** Empties nodes. */
export const standby = (names: readonly string[]): Action => ({
  label: "Put into standby",
  needs: calls.setStandby,
  question: {
    title: `Put ${some(names, "node")} into standby?`,
    text: ["A node in standby runs no resources, but keeps voting."],
    suppose: () => ({ standbyNodes: [...names] }),
    callCount: () => names.length,
  },
  run: async (_, { previewDigest }) => {
    for (const node of names) await operations.setStandby({ node, standby: true, previewDigest });
    return `Going into standby: ${some(names, "node")}.`;
  },
});

/** Lets nodes run resources again. */
export const unstandby = (names: readonly string[]): Action => ({
  label: "End standby",
  needs: calls.setStandby,
  question: {
    title: `Let ${some(names, "node")} run resources again?`,
    text: [],
    suppose: () => ({ activeNodes: [...names] }),
    callCount: () => names.length,
  },
  run: async (_, { previewDigest }) => {
    for (const node of names) await operations.setStandby({ node, standby: false, previewDigest });
    return `${some(names, "node")} may run resources again.`;
  },
});

const leave = (node: string): Action => ({
  label: "Take out of service",
  needs: calls.setLeave,
  question: {
    title: `Take ${node} out of service?`,
    text: [
      `${node} hands its resources over or stops them, as shown below. It then goes offline, and can be switched off without being fenced.`,
      "Wait until it is shown as out of service before you switch it off.",
    ],
    suppose: () => ({ checked: { case: "checkedLeave", value: leaving(node) } }),
  },
  run: async (_, { previewDigest }) => {
    await operations.setLeave({ ...leaving(node), previewDigest });
    return `${node} leaves; it may be switched off once it is out of service.`;
  },
});

/** Has a node that was taken out of service join again. */
export const rejoin = (node: string): Action => ({
  label: `Take ${node} back`,
  needs: calls.setLeave,
  run: async () => {
    await operations.setLeave({ node, leave: false });
    return `${node} joins as soon as its heartbeats arrive.`;
  },
});

const titlesOf = (names: readonly string[]) => names.map((name) => `Node/${name}`);

const maintenance = (names: readonly string[], on: boolean) =>
  changing(titlesOf(names), setting({ maintenance: on }), {
    label: on ? "Start maintenance" : "End maintenance",
    title: on ? `Leave the resources on ${some(names, "node")} alone?` : `Let the cluster manage ${some(names, "node")} again?`,
    text: on ? ["Its resources are still monitored, but are not started, stopped or recovered."] : [],
    done: `${on ? "In" : "Out of"} maintenance: ${some(names, "node")}.`,
  });

/** Takes a node out of the cluster for good. */
export function removeNode(node: string): Action {
  const others = [
    ...allOf("fencingLevel")
      .filter(({ spec }) => spec.node === node)
      .map(({ name }) => `fencing level ${name}`),
    ...allOf("location")
      .filter(({ spec }) => spec.node === node)
      .map(({ name }) => `location ${name}`),
  ];
  return {
    label: "Remove from the cluster",
    needs: IdentityService.method.removeNode,
    question: {
      title: `Remove ${node} from the cluster?`,
      text: [
        `The resources on ${node} move away. It then loses its vote and its certificates, and can only join again as a new node.`,
        ...(others.length > 0 ? [`Deleted with it: ${others.join(", ")}.`] : []),
      ],
      suppose: () => ({ standbyNodes: [node], checked: { case: "checkedRemoval", value: removal(node) } }),
      typed: node,
    },
    run: async (_, { previewDigest }) => {
      await identity.removeNode({ ...removal(node), previewDigest }, patient);
      go("nodes");
      return `${node} is no longer part of the cluster.`;
    },
  };
}

/** Returns what can be done with nodes as they are now; what cannot be taken back is done with one at a time. */
export function nodeOffers(all: readonly NodeStatus[]): Offer[] {
  const of = (applies: (node: NodeStatus) => boolean, offer: (names: readonly string[]) => Offer) => {
    const names = all.filter((node) => !node.witness && applies(node)).map(({ name }) => name);
    return names.length > 0 ? [offer(names)] : [];
  };
  const ofOnly = (applies: (node: NodeStatus) => boolean, offer: (name: string) => Offer) =>
    all.length === 1 && applies(all[0]!) ? [offer(all[0]!.name)] : [];
  const isInDoubt = ({ state, witness }: NodeStatus) => !witness && (state === NodeState.UNCLEAN || state === NodeState.UNKNOWN);
  const power = ofOnly(mayBeOff, powerOn);
  if (!isChangeable()) return power;
  return [
    ...ofOnly(isInDoubt, fence),
    ...ofOnly(isInDoubt, confirmOff),
    ...ofOnly(({ state, mayPowerOff }) => state === NodeState.OFFLINE && mayPowerOff, rejoin),
    ...power,
    ...of((node) => !node.standby && isPresent(node), standby),
    ...of((node) => node.standby, unstandby),
    ...of(
      (node) => !node.maintenance && isPresent(node),
      (names) => maintenance(names, true),
    ),
    ...of(
      (node) => node.maintenance,
      (names) => maintenance(names, false),
    ),
    ...ofOnly(
      () => true,
      (name) => edit(`Node/${name}`),
    ),
    ...ofOnly((node) => !node.witness && isPresent(node), fence),
    ...ofOnly(
      (node) => !node.witness && isPresent(node),
      (name) => ({ label: "What if it were lost?", address: to("what-if", "lost", name) }),
    ),
    ...ofOnly((node) => !node.witness && isPresent(node), leave),
    ...of(isPresent, patch),
    label(titlesOf(all.map(({ name }) => name))),
    ...ofOnly(({ state }) => state !== NodeState.UNCLEAN, removeNode),
  ];
}
