// The cluster's status, followed by a stream that sends what changes.
import { timestampMs } from "@bufbuild/protobuf/wkt";
import { Code, ConnectError } from "@connectrpc/connect";
import { batch, signal } from "@preact/signals";
import {
  NodeState,
  type GetStatusResponse,
  type NodeStatus,
  type ResourceStatus,
  type StatusNames,
  type WatchStatusResponse,
} from "../../generated/microkernel/v1/status_pb.js";
import { naturally } from "../components/words";
import { cluster, patient } from "./clients";
import { pause, reopenStreams, server } from "./connection";
import { findOtherNode } from "./otherNodes";

/** The node sends something every 5 s. */
const silenceMsMax = 8_000;
const pauseMsMin = 250;
const pauseMsMax = 4_000;

/** The status without its lists; undefined before the first answer. */
export const head = signal<GetStatusResponse>();
export const nodes = signal<readonly NodeStatus[]>([]);
/** By group or name; members of a group in the order of their start. */
export const resources = signal<readonly ResourceStatus[]>([]);

/** Tells whether a node is heard. */
export const isPresent = ({ state }: NodeStatus) => state === NodeState.ONLINE || state === NodeState.JOINING;

/** Tells whether a node has joined. Its state is "joining" again whenever it probes a new resource. */
export const isOnline = ({ state, verdict }: NodeStatus) =>
  state === NodeState.ONLINE || (state === NodeState.JOINING && verdict?.transient === false);

/** When the node answered last, since it does not answer; undefined while it does. */
export const lostSince = signal<Date>();

/** The origin of another node that answers, and does not know this session. */
export const otherNode = signal<string>();

/** The node that served this page; empty until it has sent a status. */
export const ownNode = signal("");

/** Why the caller may not follow the status; empty where they may. */
export const denial = signal("");

/** How far the node's clock is ahead of this machine's. */
export const clockAheadMs = signal(0);

/** Whether the cluster takes changes from here. */
export const isChangeable = () => head.value?.quorate === true && !lostSince.value;

let answered = new Date();

/** Follows the status until it is told to stop, on another node when this one is gone. */
export async function followStatus(stop: AbortSignal): Promise<void> {
  [head.value, lostSince.value, denial.value] = [undefined, undefined, ""];
  for (let pauseMs = pauseMsMin; !stop.aborted; pauseMs = Math.min(2 * pauseMs, pauseMsMax)) {
    const failure = await read(stop);
    if (stop.aborted) return;
    if (failure?.code === Code.PermissionDenied) denial.value = failure.rawMessage;
    if (!lostSince.value) [lostSince.value, pauseMs] = [answered, pauseMsMin];
    const other = await findOtherNode(head.peek()?.node ?? "", nodes.value);
    if (other?.isSignedIn) server.value = other.origin;
    otherNode.value = other?.isSignedIn ? undefined : other?.origin;
    reopenStreams();
    await pause(pauseMs);
  }
}

/** Reads one stream until it ends or is silent. */
async function read(stop: AbortSignal): Promise<ConnectError | undefined> {
  const silence = new AbortController();
  let timer = setTimeout(() => silence.abort(), silenceMsMax);
  const known = {
    nodes: new Known<NodeStatus>(({ name }) => name),
    resources: new Known<ResourceStatus>(({ group, name }) => group || name),
  };
  try {
    for await (const answer of cluster.watchStatus({}, { ...patient, signal: AbortSignal.any([stop, silence.signal]) })) {
      clearTimeout(timer);
      timer = setTimeout(() => silence.abort(), silenceMsMax);
      batch(() => take(answer, known));
    }
  } catch (error) {
    return ConnectError.from(error);
  } finally {
    clearTimeout(timer);
  }
}

function take(answer: WatchStatusResponse, known: { nodes: Known<NodeStatus>; resources: Known<ResourceStatus> }): void {
  answered = new Date();
  lostSince.value = undefined;
  nodes.value = known.nodes.take(answer.nodes, answer.nodeNames);
  resources.value = known.resources.take(answer.resources, answer.resourceNames);
  head.value = answer.status;
  if (server.peek() === location.origin) ownNode.value = answer.status?.node ?? "";
  if (answer.status?.time) clockAheadMs.value = timestampMs(answer.status.time) - Date.now();
}

/** All of a kind that the stream has sent, sorted as people count; those with the same key stay in the node's order. */
class Known<T extends { name: string }> {
  private readonly byName = new Map<string, T>();
  private names: readonly string[] = [];
  private all: readonly T[] = [];

  constructor(private readonly keyOf: (one: T) => string) {}

  take(changed: readonly T[], names: StatusNames | undefined): readonly T[] {
    if (names) this.names = names.names;
    for (const one of changed) this.byName.set(one.name, one);
    if (names || changed.length > 0)
      this.all = this.names.map((name) => this.byName.get(name)!).sort((one, other) => naturally(this.keyOf(one), this.keyOf(other)));
    return this.all;
  }
}
