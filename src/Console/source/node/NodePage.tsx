import type { NodeStatus } from "../../generated/microkernel/v1/status_pb.js";
import { declared } from "../api/objects";
import { head, nodes, resources } from "../api/status";
import { Missing } from "../app/Missing";
import { to } from "../app/route";
import { EventList } from "../history/EventList";
import { historyOf } from "../history/filter";
import { Ago, clock } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { Facts, Notes, PageHeading, Panel } from "../components/Page";
import { ofDriver, ofNode, ofResourceOn, together } from "../components/displayState";
import { Table } from "../components/Table";
import { resourceOffers } from "../resource/actions";
import { wholes, type Whole } from "../resource/whole";
import { nodeOffers } from "./actions";
import { Load } from "./Load";
import { remarks } from "./remarks";
import { Rings } from "./Rings";

/** Leaves out the commit that a version was built from. */
const short = (version: string) => version.split("+")[0];

export function NodePage({ name }: { name: string }) {
  const node = nodes.value.find((one) => one.name === name);
  if (!node) return <Missing what={`node ${name}`} />;
  const status = head.value!;
  return (
    <>
      <PageHeading title={name} offers={nodeOffers([node])}>
        <StateBadge displayState={ofNode(node)} />
        {node.since && !node.standby && (
          <>
            {" "}
            for <Ago time={node.since} />
          </>
        )}
        {[...remarks(node), ...(node.version ? [`version ${short(node.version)}`] : [])].map((remark) => ` · ${remark}`)}{" "}
        <Notes object={declared.value?.get(`Node/${name}`)} />
      </PageHeading>
      {node.reason && <p class="banner uneasy">{node.reason}</p>}
      {status.quorumLost && status.node !== name && <p class="banner bad">As it was at {clock(status.quorumLost)}.</p>}
      <div class="halves">
        <div>
          {!node.witness && <Running node={name} />}
          <Panel title="What happened" offers={[{ label: "History", address: historyOf({ node: name, period: "30d" }) }]}>
            <EventList about={[name]} />
          </Panel>
        </div>
        <div>
          <Panel title="Host">
            <Load node={name} />
            <Facts facts={[["Addresses", node.addresses.join(", ")], ...Object.entries(node.attributes).sort()]} />
          </Panel>
          <Drivers node={node} />
          <Rings node={name} />
        </div>
      </div>
    </>
  );
}

function Running({ node }: { node: string }) {
  const here = ({ members }: Whole) => members.filter(({ instances }) => instances.some((one) => one.node === node));
  return (
    <Panel title="What runs here">
      <Table
        rows={wholes.value.filter((whole) => here(whole).length > 0)}
        nameOf={({ name }) => name}
        offers={resourceOffers}
        empty={resources.value.length === 0 ? "There are no resources yet." : "Nothing."}
        columns={[
          {
            title: "Resource",
            cell: ({ kind, name, members }) => (
              <>
                <a href={to(kind, name)}>{name}</a>
                {kind === "group" && <span class="faint"> group of {members.length}</span>}
              </>
            ),
          },
          { title: "State", cell: (whole) => <StateBadge displayState={together(here(whole).map((one) => ofResourceOn(one, node)))} /> },
        ]}
      />
    </Panel>
  );
}

const Drivers = ({ node }: { node: NodeStatus }) =>
  node.drivers.length === 0 ? null : (
    <Panel title="Drivers">
      <Facts
        facts={node.drivers.map((driver) => [
          `${driver.name} ${short(driver.version)}`,
          <span key={driver.instanceId}>
            <StateBadge displayState={ofDriver(driver)} /> {driver.reason}
          </span>,
        ])}
      />
    </Panel>
  );
