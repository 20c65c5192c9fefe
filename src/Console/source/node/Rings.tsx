import type { RingPeerStatus } from "../../generated/microkernel/v1/status_pb.js";
import { head } from "../api/status";
import { durationWords } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { Facts, Panel } from "../components/Page";
import { aged, type DisplayState } from "../components/displayState";

const heard: DisplayState = { word: "heard", tone: "good", shape: "full" };
const silent: DisplayState = { word: "silent", tone: "bad", shape: "cross" };
const deaf: DisplayState = { word: "heard, and does not hear us", tone: "bad", shape: "half" };

/** How the answering node hears another one. */
export function Rings({ node }: { node: string }) {
  const status = head.value!;
  const facts = status.rings.flatMap(({ name, peers }) =>
    peers.filter((peer) => peer.node === node).map((peer) => [name, <Heard key={name} peer={peer} />] as const),
  );
  return facts.length === 0 ? null : (
    <Panel title={`Heartbeats, as ${status.node} hears them`}>
      <Facts facts={facts} />
    </Panel>
  );
}

export const Heard = ({ peer }: { peer: RingPeerStatus }) => (
  <>
    <StateBadge displayState={aged(peer.deaf ? deaf : peer.heard ? heard : silent)} />{" "}
    <span class="faint">
      {peer.address}
      {peer.roundTrip && `, round trip ${durationWords(peer.roundTrip)}`}
      {peer.lossRatio >= 0.01 && `, ${Math.round(peer.lossRatio * 100)} % lost`}
    </span>
  </>
);
