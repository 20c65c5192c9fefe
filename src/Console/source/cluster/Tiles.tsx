import type { ComponentChildren } from "preact";
import { NodeState, RunState } from "../../generated/microkernel/v1/status_pb.js";
import { declared, specOf } from "../api/objects";
import { head, lostSince, nodes, resources } from "../api/status";
import { to } from "../app/route";
import { unfenced } from "../fencing/devices";
import { Ago } from "../components/Ago";
import { Badge } from "../components/Badge";
import type { Shape, Tone } from "../components/displayState";
import { capital, count, some } from "../components/words";
import { ofVerdict } from "./DrillPage";

const shapes: Record<Tone, Shape> = { good: "full", uneasy: "half", bad: "cross", faint: "question" };

/** The cluster in five figures. */
export const Tiles = () => (
  <ul class="tiles">
    <Nodes />
    <Resources />
    <Quorum />
    <Fencing />
    <Drill />
  </ul>
);

/** Without a quorum a node knows only what `isOwn` says; without a connection nothing is known. */
function Tile({
  title,
  page,
  tone,
  value,
  isOwn = false,
  children,
}: {
  title: string;
  page: string;
  tone: Tone;
  value: string;
  isOwn?: boolean;
  children?: ComponentChildren;
}) {
  const isKnown = !lostSince.value && (isOwn || head.value!.quorate);
  const shown = isKnown ? tone : "faint";
  return (
    <li class={shown}>
      <a href={to(page)}>{title}</a>
      <strong>
        <Badge tone={shown} shape={shapes[shown]} /> {isKnown ? value : "Not known"}
      </strong>
      <span class="faint">{isKnown ? children : `last: ${value}`}</span>
    </li>
  );
}

function Nodes() {
  const away = nodes.value.filter(({ state }) => state !== NodeState.ONLINE);
  const standby = nodes.value.filter((node) => node.standby).map(({ name }) => name);
  const tone = away.some(({ state }) => state === NodeState.UNCLEAN) ? "bad" : away.length + standby.length > 0 ? "uneasy" : "good";
  return (
    <Tile title="Nodes" page="nodes" tone={tone} value={`${nodes.value.length - away.length} of ${nodes.value.length} online`}>
      {[
        away.length > 0 &&
          `missing: ${some(
            away.map(({ name }) => name),
            "node",
          )}`,
        standby.length > 0 && `${some(standby, "node")} in standby`,
      ]
        .filter(Boolean)
        .join("; ")}
    </Tile>
  );
}

function Resources() {
  const wanted = resources.value.filter(({ disabled, deleted }) => !disabled && !deleted);
  const idle = wanted.filter(({ state }) => state !== RunState.STARTED);
  const tone = idle.some(({ state }) => [RunState.FAILED, RunState.UNCLEAN, RunState.STOPPED].includes(state))
    ? "bad"
    : idle.length > 0
      ? "uneasy"
      : "good";
  const disabled = resources.value.length - wanted.length;
  return (
    <Tile title="Resources" page="resources" tone={tone} value={`${wanted.length - idle.length} of ${wanted.length} run`}>
      {[
        idle.length > 0 &&
          `down: ${some(
            idle.map(({ name }) => name),
            "resource",
          )}`,
        disabled > 0 && `${disabled} disabled`,
      ]
        .filter(Boolean)
        .join("; ")}
    </Tile>
  );
}

function Quorum() {
  const { quorate, quorum, voters, leader } = head.value!;
  return (
    <Tile title="Quorum" page="nodes" tone={!quorate ? "bad" : leader ? "good" : "uneasy"} value={quorate ? "Held" : "Lost"} isOwn>
      {leader ? `${leader} leads` : "no leader"}; {quorum} of {count(voters, "vote")} needed
    </Tile>
  );
}

function Fencing() {
  const devices = head.value!.fenceDevices;
  const answering = devices.filter(({ took, reason }) => took && !reason).length;
  const open = declared.value ? unfenced() : [];
  const isOff = specOf("cluster", "cluster")?.fencingEnabled === false;
  const tone = devices.some(({ took, reason }) => took && reason)
    ? "bad"
    : isOff || open.length > 0 || answering < Math.max(1, devices.length)
      ? "uneasy"
      : "good";
  return (
    <Tile
      title="Fencing"
      page="fencing"
      tone={tone}
      value={isOff ? "Disabled" : devices.length === 0 ? "No device" : `${answering} of ${devices.length} answering`}
    >
      {open.length > 0 && `none for ${some(open, "node")}`}
    </Tile>
  );
}

function Drill() {
  const { drill } = head.value!;
  const { tone, word } = ofVerdict(drill?.verdict);
  return (
    <Tile title="Failover drill" page="drill" tone={drill ? tone : "faint"} value={drill ? capital(word) : "Not checked"}>
      {drill ? (
        <>
          {drill.summary}
          {drill.time && (
            <>
              , checked <Ago time={drill.time} suffix=" ago" />
            </>
          )}
        </>
      ) : (
        "no node runs the drill"
      )}
    </Tile>
  );
}
