import type { NodeStatus, ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { head, nodes, resources } from "../api/status";
import { to } from "../app/route";
import { Load } from "../node/Load";
import { remarks } from "../node/remarks";
import { StateBadge } from "../components/Badge";
import { Panel } from "../components/Page";
import { ofNode, ofResource, ofResourceOn, together, type DisplayState } from "../components/displayState";
import { count } from "../components/words";

/** With more nodes than this each has one line. */
const cardsMax = 6;

/** With more resources than this they are squares without their names. */
const namedMax = 40;

/** The nodes, how busy each is, and what runs there. */
export function Placement() {
  const places = resources.value.flatMap((resource) =>
    [...new Set(resource.instances.map(({ node }) => node))].map((node) => ({ node, resource })),
  );
  const byNode = Map.groupBy(places, ({ node }) => node);
  const on = (node: string) => byNode.get(node)?.map(({ resource }) => resource) ?? [];
  const idle = resources.value.filter(({ instances }) => instances.length === 0);
  const isMany = nodes.value.length > cardsMax;
  return (
    <Panel title="What runs where" look="placement">
      <ul class={isMany ? "nodes many" : "nodes"}>
        {nodes.value.map((node) =>
          isMany ? <Line key={node.name} node={node} here={on(node.name)} /> : <Card key={node.name} node={node} here={on(node.name)} />,
        )}
      </ul>
      {idle.length > 0 && (
        <div class="idle">
          <p>
            <strong>{head.value?.quorate ? "Not running" : `Not on ${head.value?.node}`}</strong>{" "}
            <span class="faint">{count(idle.length, "resource")}</span>
          </p>
          <Squares all={idle} displayStateOf={ofResource} />
        </div>
      )}
    </Panel>
  );
}

const displayStateOn = (node: string) => (resource: ResourceStatus) => ofResourceOn(resource, node);

const Card = ({ node, here }: { node: NodeStatus; here: readonly ResourceStatus[] }) => (
  <li>
    <p>
      <a href={to("node", node.name)}>{node.name}</a> <StateBadge displayState={ofNode(node)} />{" "}
      <span class="faint">
        {[...remarks(node), ...(node.witness ? [] : [count(here.length, "resource")])].map((remark) => ` · ${remark}`)}
      </span>
    </p>
    <Load node={node.name} />
    <Squares all={here} displayStateOf={displayStateOn(node.name)} />
  </li>
);

const Line = ({ node, here }: { node: NodeStatus; here: readonly ResourceStatus[] }) => (
  <li>
    <StateBadge displayState={together([ofNode(node), ...here.map(displayStateOn(node.name))])} quiet />
    <a href={to("node", node.name)} title={node.name}>
      {node.name}
    </a>
    <span class="faint">
      {here.length}
      <span class="hidden"> resources</span>
    </span>
  </li>
);

/** Squares are for the pointer: for the keyboard and for screen readers the page of resources has the same. */
function Squares({ all, displayStateOf }: { all: readonly ResourceStatus[]; displayStateOf: (resource: ResourceStatus) => DisplayState }) {
  const isNamed = resources.value.length <= namedMax;
  return all.length === 0 ? null : (
    <div class={isNamed ? "chips" : "squares"} aria-hidden={!isNamed}>
      {all.map((resource) => {
        const displayState = displayStateOf(resource);
        return (
          <a
            key={resource.name}
            class={displayState.tone}
            href={to("resource", resource.name)}
            title={`${resource.name}: ${displayState.word}`}
            tabIndex={isNamed ? undefined : -1}
          >
            {isNamed ? (
              <>
                <StateBadge displayState={displayState} quiet /> {resource.name}
              </>
            ) : (
              signs[displayState.shape]
            )}
          </a>
        );
      })}
    </div>
  );
}

const signs = { full: "", diamond: "◆", half: "!", cross: "✕", question: "?", empty: "○" };
