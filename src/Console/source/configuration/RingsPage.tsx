import { allOf, type Spec } from "../api/objects";
import { head } from "../api/status";
import { to } from "../app/route";
import { Heard } from "../node/Rings";
import { Facts, PageHeading, Panel } from "../components/Page";
import { naturally } from "../components/words";
import { create } from "./actions";
import { ObjectTable } from "./ObjectTable";

const defaultPort = 5405;

export const RingsPage = () => (
  <>
    <PageHeading title="Rings" offers={create("New ring", to("new", "Ring"))}>
      The networks that carry heartbeats. A node is lost when it is silent on all of them.
    </PageHeading>
    <Panel title="All rings" look="bare">
      <ObjectTable
        rows={allOf("ring")}
        empty="There are none."
        columns={[
          {
            title: "Port",
            minor: true,
            cell: ({ spec }) => `${spec.port || defaultPort}${spec.multicast ? `, multicast ${spec.multicast.address}` : ""}`,
          },
          { title: `As ${head.value?.node} hears them`, cell: ({ name, spec }) => <Peers ring={name} spec={spec} /> },
        ]}
      />
    </Panel>
  </>
);

function Peers({ ring, spec }: { ring: string; spec: Spec<"ring"> }) {
  const peers = head.value?.rings.find(({ name }) => name === ring)?.peers ?? [];
  return (
    <Facts
      facts={spec.addresses
        .toSorted((one, other) => naturally(one.node, other.node))
        .map(({ node, address }) => {
          const peer = peers.find((one) => one.node === node);
          return [node, peer ? <Heard peer={peer} /> : <span class="faint">{address}</span>];
        })}
    />
  );
}
