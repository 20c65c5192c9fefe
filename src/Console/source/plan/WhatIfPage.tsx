import { computed } from "@preact/signals";
import { operations } from "../api/clients";
import { declared } from "../api/objects";
import { isOnline, nodes, resources } from "../api/status";
import { useAnswer } from "../api/useAnswer";
import { go, route, to } from "../app/route";
import { fence, standby } from "../node/actions";
import { Answered, PageHeading, Panel } from "../components/Page";
import type { Action } from "../components/question";
import { naturally } from "../components/words";
import { move } from "../resource/actions";
import { wholeOf } from "../resource/whole";
import { Losses, Obstacles, Remarks } from "./Consequences";
import { PlanPicture } from "./PlanPicture";
import { resourceOf, summaryOf, type Supposition } from "./summary";

type What = "lost" | "standby" | "moved";

const whats: [What, string][] = [
  ["lost", "a node is lost"],
  ["standby", "a node goes into standby"],
  ["moved", "something moves"],
];

/** Is another value whenever a plan may have changed. */
const situation = computed(() => [nodes.value, resources.value, declared.value]);

/** What the cluster would do if something happened; the address says what, so that it can be sent to somebody. */
export function WhatIfPage() {
  const [, asked = "lost", name = "", target = ""] = route.value;
  const what = asked as What;
  const hosts = nodes.value.filter((node) => !node.witness && isOnline(node)).map((node) => node.name);
  const wholes = [...new Set(resources.value.filter((one) => one.nodes.length > 0).map((one) => one.group || one.name))];
  const subject = name || (what === "moved" ? wholes[0] : hosts[0]) || "";
  const answer = useAnswer(
    subject && `${what} ${subject} ${target}`,
    (call) => operations.getPlan(supposition(what, subject, target), call),
    situation.value,
  );
  return (
    <>
      <PageHeading title="What if">Nothing changes until you confirm.</PageHeading>
      <form class="filter" onSubmit={(event) => event.preventDefault()}>
        <Choice label="What happens" value={what} options={whats} onChange={(value) => go("what-if", value)} />
        <Choice
          label={what === "moved" ? "Resource or group" : "Node"}
          value={subject}
          options={(what === "moved" ? wholes : hosts).map((one) => [one, one])}
          onChange={(value) => go("what-if", what, value)}
        />
        {what === "moved" && (
          <Choice
            label="To"
            value={target}
            options={[["", "the best other node"], ...hosts.map((one): [string, string] => [one, one])]}
            onChange={(value) => go("what-if", what, subject, value)}
          />
        )}
      </form>
      {!subject ? (
        <p>There is nothing to try it with.</p>
      ) : (
        <Answered answer={answer}>
          {(plan) => {
            const { obstacles, losses, remarks } = summaryOf(plan, resources.value);
            return (
              <>
                <Obstacles obstacles={obstacles} />
                <Losses losses={losses} />
                <Panel title="Steps" offers={deeds(what, subject)}>
                  {plan.actions.length === 0 ? <p>The cluster would do nothing.</p> : <PlanPicture actions={plan.actions} />}
                  <Remarks remarks={remarks} />
                </Panel>
                <Outcome placements={plan.placements} />
              </>
            );
          }}
        </Answered>
      )}
    </>
  );
}

const Choice = ({
  label,
  value,
  options,
  onChange,
}: {
  label: string;
  value: string;
  options: readonly (readonly [string, string])[];
  onChange: (value: string) => void;
}) => (
  <label>
    {label}
    <select value={value} onChange={(event) => onChange(event.currentTarget.value)}>
      {options.map(([key, text]) => (
        <option key={key} value={key}>
          {text}
        </option>
      ))}
    </select>
  </label>
);

function supposition(what: What, subject: string, target: string): Supposition {
  switch (what) {
    case "standby":
      return { standbyNodes: [subject] };
    case "moved":
      return { moves: [{ resource: subject, node: target }] };
    default:
      return { lostNodes: [subject] };
  }
}

/** What makes it happen. */
function deeds(what: What, subject: string): Action[] {
  if (what === "lost") return [fence(subject)];
  if (what === "standby") return [standby([subject])];
  return [move([wholeOf(subject)])];
}

/** Where everything that changes its place would be. */
function Outcome({ placements }: { placements: readonly { resource: string; node: string; reason: string }[] }) {
  const moved = placements
    .flatMap((place) => {
      const now = resources.value.find((one) => one.name === resourceOf(place.resource));
      return now && !now.cloned && now.nodes.join() !== place.node ? [{ ...place, from: now.nodes.join(", ") }] : [];
    })
    .sort((one, other) => Number(one.node !== "") - Number(other.node !== "") || naturally(one.resource, other.resource));
  if (moved.length === 0) return null;
  return (
    <Panel title="Afterwards">
      <table>
        <thead>
          <tr>
            <th scope="col">Resource</th>
            <th scope="col">From</th>
            <th scope="col">To</th>
            <th scope="col">Because</th>
          </tr>
        </thead>
        <tbody>
          {moved.map(({ resource, from, node, reason }) => (
            <tr key={resource}>
              <th scope="row">
                <a class="unbroken" href={to("resource", resource)}>
                  {resource}
                </a>
              </th>
              <td>
                <span class="unbroken">{from || "nowhere"}</span>
              </td>
              <td>
                <span class="unbroken">{node || <strong class="failure">nowhere</strong>}</span>
              </td>
              <td>{reason}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Panel>
  );
}
