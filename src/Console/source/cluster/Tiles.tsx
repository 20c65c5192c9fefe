import type { ComponentChildren } from "preact";
import { Availability, type Verdict } from "../../generated/microkernel/v1/health_pb.js";
import { NodeState } from "../../generated/microkernel/v1/status_pb.js";
import { declared, specOf } from "../api/objects";
import { head, isOnline, lostSince, nodes, resources } from "../api/status";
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

type Judged = readonly { name: string; verdict?: Verdict | undefined }[];

const having = (all: Judged, ...wanted: Availability[]) =>
  all.filter(({ verdict }) => wanted.includes(verdict?.availability ?? Availability.UNKNOWN)).map(({ name }) => name);

const toneOf = (all: Judged): Tone =>
  having(all, Availability.DOWN).length > 0
    ? "bad"
    : having(all, Availability.DEGRADED, Availability.UNKNOWN).length > 0
      ? "uneasy"
      : "good";

/** Lists what is not available, as "down: web; degraded: 4 resources". */
const remarksOn = (all: Judged, noun: string) =>
  [Availability.DOWN, Availability.UNKNOWN, Availability.DEGRADED, Availability.STOPPED]
    .filter((one) => having(all, one).length > 0)
    .map((one) => `${Availability[one].toLowerCase()}: ${some(having(all, one), noun)}`)
    .join("; ");

function Nodes() {
  const all = nodes.value;
  const online = all.filter(isOnline).length;
  const tone = all.some(({ state }) => state === NodeState.UNCLEAN) ? "bad" : toneOf(all);
  return (
    <Tile title="Nodes" page="nodes" tone={tone} value={`${online} of ${all.length} online`}>
      {remarksOn(all, "node").replace("stopped:", "not in use:")}
    </Tile>
  );
}

function Resources() {
  const all = resources.value;
  const serving = having(all, Availability.AVAILABLE, Availability.DEGRADED).length;
  const wanted = all.length - having(all, Availability.STOPPED).length;
  return (
    <Tile title="Resources" page="resources" tone={toneOf(all)} value={`${serving} of ${wanted} run`}>
      {remarksOn(all, "resource")}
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
  const { tone, word } = ofVerdict(drill);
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
