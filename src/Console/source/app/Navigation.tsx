import { useState } from "preact/hooks";
import { may } from "../api/session";
import { head, nodes } from "../api/status";
import { FoldIcon, GroupIcon } from "../components/icons";
import { StateBadge } from "../components/Badge";
import { ofNode, together, type DisplayState } from "../components/displayState";
import { placesOf, displayStateOf, wholes, type Whole } from "../resource/whole";
import { pages } from "./pages";
import { route, to } from "./route";

/** With more resources and groups than this, nodes are closed at first. */
const openMax = 30;

const current = (...parts: string[]) => (parts.every((part, index) => route.value[index] === part) ? ("page" as const) : undefined);

/** The pages, and the tree of nodes with what runs on each. */
export function Navigation() {
  const placed = wholes.value.flatMap((whole) => (placesOf(whole).length > 0 ? placesOf(whole) : [""]).map((node) => ({ node, whole })));
  const byNode = Map.groupBy(placed, ({ node }) => node);
  const on = (node: string) => byNode.get(node)?.map(({ whole }) => whole) ?? [];
  return (
    <div class="side">
      <nav aria-label="Pages">
        {[...pages].map(
          ([name, { title, icon: Icon, needs }]) =>
            Icon &&
            (!needs || may(needs)) && (
              <a key={name} href={to(name)} aria-current={current(name)}>
                <Icon />
                {title}
              </a>
            ),
        )}
      </nav>
      <nav class="tree" aria-label="Nodes and resources">
        <ul>
          {nodes.value.map((node) => (
            <Branch key={node.name} name={node.name} displayState={ofNode(node)} here={on(node.name)} isNode />
          ))}
          {on("").length > 0 && (
            <Branch
              name={head.value?.quorate ? "Not running" : "Not known"}
              displayState={together(on("").map(displayStateOf))}
              here={on("")}
            />
          )}
        </ul>
      </nav>
    </div>
  );
}

function Branch({
  name,
  displayState,
  here,
  isNode,
}: {
  name: string;
  displayState: DisplayState;
  here: readonly Whole[];
  isNode?: boolean;
}) {
  const [chosen, setChosen] = useState<boolean>();
  const isOpen = chosen ?? wholes.value.length <= openMax;
  const worst = together(here.map(displayStateOf));
  const label = (
    <>
      <StateBadge displayState={displayState} quiet />
      <span class="name">{name}</span>
      {isNode && !isOpen && here.length > 0 && ["bad", "uneasy"].includes(worst.tone) && <StateBadge displayState={worst} quiet />}
      {here.length > 0 && <span class="number">{here.length}</span>}
    </>
  );
  return (
    <li>
      <div>
        <button
          type="button"
          class="icon"
          aria-label={`Resources: ${name}`}
          aria-expanded={isOpen}
          disabled={here.length === 0}
          onClick={() => setChosen(!isOpen)}
        >
          <FoldIcon />
        </button>
        <a href={isNode ? to("node", name) : to("resources")} aria-current={current("node", name)}>
          {label}
        </a>
      </div>
      {isOpen && here.length > 0 && (
        <ul>
          {here.map((whole) => (
            <li key={whole.name}>
              <a href={to(whole.kind, whole.name)} aria-current={current(whole.kind, whole.name)}>
                <StateBadge displayState={displayStateOf(whole)} quiet />
                <span class="name">{whole.name}</span>
                {whole.kind === "group" && <GroupIcon />}
              </a>
            </li>
          ))}
        </ul>
      )}
    </li>
  );
}
