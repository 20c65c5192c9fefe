import { timestampDate } from "@bufbuild/protobuf/wkt";
import { FencingService, type FencingRecord } from "../../generated/microkernel/v1/fencing_service_pb.js";
import { fencings } from "../api/clients";
import { allOf, declared } from "../api/objects";
import { head, nodes } from "../api/status";
import { may } from "../api/session";
import { useAnswer } from "../api/useAnswer";
import { to } from "../app/route";
import { create } from "../configuration/actions";
import { ObjectTable } from "../configuration/ObjectTable";
import { Ago, durationWords, momentWords } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { Offers } from "../components/Offers";
import { Answered, PageHeading, Panel } from "../components/Page";
import { ofFenceDevice, type DisplayState } from "../components/displayState";
import { Table } from "../components/Table";
import { naturally } from "../components/words";
import { unfenced } from "./devices";

/** The devices that switch nodes off, whether they answer, and what they did. */
export function FencingPage() {
  const levels = allOf("fencingLevel").sort((one, other) => naturally(one.spec.node, other.spec.node) || one.spec.level - other.spec.level);
  const nodesOf = (name: string) => [
    ...new Set(levels.filter(({ spec }) => spec.devices.some(({ device }) => device === name)).map(({ spec }) => spec.node)),
  ];
  const mayRead = may(FencingService.method.listFencings);
  const past = useAnswer(
    mayRead ? "fencings" : "",
    (call) => fencings.listFencings({}, call),
    nodes.value.map(({ state, fencing }) => `${state} ${fencing}`).join(),
  );
  const open = declared.value ? unfenced() : [];
  return (
    <>
      <PageHeading title="Fencing">
        A lost node's resources are started elsewhere only after a device has verified that the node is off.
      </PageHeading>
      {open.length > 0 && (
        <div class="banner uneasy notice">
          <p>No device can fence {open.join(", ")}.</p>
          <Offers offers={create(`Fence device for ${open[0]}`, to("new", "FenceDevice", open[0]!))} />
        </div>
      )}
      <Panel title="Devices" offers={create("New fence device", to("new", "FenceDevice"))}>
        <ObjectTable
          rows={allOf("fenceDevice")}
          empty="There are none."
          columns={[
            { title: "Health", cell: ({ name }) => <Health device={name} /> },
            { title: "Agent", minor: true, cell: ({ spec }) => `${spec.agent} ${spec.parameters.ip ?? ""}` },
            { title: "Fences", minor: true, cell: ({ name }) => nodesOf(name).join(", ") || <span class="faint">no node</span> },
          ]}
        />
      </Panel>
      <Panel title="Levels" offers={create("New level", to("new", "FencingLevel"))}>
        <ObjectTable
          rows={levels}
          empty="There are none."
          columns={[
            { title: "Node", cell: ({ spec }) => spec.node },
            { title: "Level", minor: true, cell: ({ spec }) => spec.level },
            { title: "Devices", cell: ({ spec }) => spec.devices.map(({ device }) => device).join(" and ") },
          ]}
        />
      </Panel>
      {mayRead && (
        <Panel title="What was fenced">
          <Answered answer={past}>{(answer) => <Past records={answer.fencings} />}</Answered>
        </Panel>
      )}
    </>
  );
}

function Health({ device }: { device: string }) {
  const status = head.value?.fenceDevices.find(({ name }) => name === device);
  return (
    <>
      <StateBadge displayState={ofFenceDevice(status)} />{" "}
      {status?.took && (status.reason || <span class="faint">in {durationWords(status.took)}</span>)}
      {status?.reason && status.lastAnswer && (
        <span class="faint">
          {" "}
          · last answer <Ago time={status.lastAnswer} suffix=" ago" />
        </span>
      )}
    </>
  );
}

const resultOf = ({ confirmedByHand, verifiedOff, withdrawn }: FencingRecord): DisplayState =>
  confirmedByHand
    ? { word: "confirmed by hand", tone: "uneasy", shape: "half" }
    : verifiedOff
      ? { word: "verified off", tone: "good", shape: "full" }
      : withdrawn
        ? { word: "withdrawn", tone: "uneasy", shape: "half" }
        : { word: "failed", tone: "bad", shape: "cross" };

const Past = ({ records }: { records: readonly FencingRecord[] }) => (
  <Table
    rows={records}
    nameOf={({ node, began }) => `${node} ${began?.seconds} ${began?.nanos}`}
    empty="No node was fenced."
    columns={[
      { title: "Node", cell: ({ node }) => node },
      { title: "When", cell: ({ began }) => began && momentWords(timestampDate(began)) },
      {
        title: "Result",
        cell: (record) => (
          <>
            <StateBadge displayState={resultOf(record)} /> <span class="faint">{durationWords(record.took)}</span>
          </>
        ),
      },
      { title: "Why", minor: true, cell: ({ reason }) => reason },
      {
        title: "Devices",
        minor: true,
        cell: ({ shots }) => shots.map(({ device, succeeded, reason }) => (succeeded ? device : `${device} (${reason})`)).join(", "),
      },
    ]}
  />
);
