import { IdentityService } from "../../generated/microkernel/v1/identity_pb.js";
import type { NodeStatus } from "../../generated/microkernel/v1/status_pb.js";
import { declared } from "../api/objects";
import { isChangeable, nodes } from "../api/status";
import { to } from "../app/route";
import { StateBadge } from "../components/Badge";
import { Notes, PageHeading, Panel } from "../components/Page";
import { ofNode } from "../components/displayState";
import { Table, type Column } from "../components/Table";
import { hostJobs } from "../jobs/hostJobs";
import { nodeOffers, runsOn } from "./actions";
import { Load } from "./Load";
import { remarks } from "./remarks";

const columns: Column<NodeStatus>[] = [
  { title: "Node", cell: ({ name }) => <a href={to("node", name)}>{name}</a> },
  {
    title: "State",
    cell: (node) => (
      <>
        <StateBadge displayState={ofNode(node)} /> <span class="faint">{remarks(node).join(", ")}</span>
      </>
    ),
  },
  { title: "Resources", cell: ({ name, witness }) => (witness ? "" : runsOn(name).length) },
  { title: "Load and memory", minor: true, cell: ({ name }) => <Load node={name} /> },
  { title: "Version", minor: true, cell: ({ version }) => version.split("+")[0] },
  { title: "Notes", minor: true, cell: ({ name }) => <Notes object={declared.value?.get(`Node/${name}`)} /> },
];

export const NodesPage = () => (
  <>
    <PageHeading
      title="Nodes"
      offers={
        isChangeable() ? [{ label: "Add nodes", needs: IdentityService.method.createToken, address: to("add-node") }, ...hostJobs()] : []
      }
    />
    <Panel title="All nodes" look="bare">
      <Table rows={nodes.value} nameOf={({ name }) => name} columns={columns} offers={nodeOffers} empty="There are none." />
    </Panel>
  </>
);
