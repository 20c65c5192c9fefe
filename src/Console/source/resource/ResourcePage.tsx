import { RunState, type ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { declared } from "../api/objects";
import { head } from "../api/status";
import { Missing } from "../app/Missing";
import { to } from "../app/route";
import { useCommandOffers } from "../commands/Commands";
import { ConstraintTable, newConstraints } from "../configuration/ConstraintsPage";
import { SpecFacts } from "../configuration/SpecFacts";
import { EventList } from "../history/EventList";
import { historyOf } from "../history/filter";
import { NodeLinks } from "../node/NodeLinks";
import { Ago } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { Offers } from "../components/Offers";
import { Notes, PageHeading, Panel, Reading } from "../components/Page";
import { ofInstance, ofResource } from "../components/displayState";
import { resourceOffers } from "./actions";
import { constraintsOf } from "./constraints";
import { natureOf } from "./database";
import { Dependencies } from "./Dependencies";
import { Failures } from "./Failures";
import { titleOfWhole, wholeOf } from "./whole";
import { Why } from "./Why";

/** A resource, or a group as a whole. */
export function ResourcePage({ name }: { name: string }) {
  const whole = wholeOf(name);
  const { kind, members } = whole;
  const [first] = members;
  const commands = useCommandOffers(kind === "resource" ? first : undefined);
  if (!first) return declared.value ? <Missing what={`resource or group ${name}`} /> : <Reading />;
  const object = declared.value?.get(titleOfWhole(whole));
  const group = kind === "resource" ? first.group : "";
  const names = [...new Set([name, ...members.map((one) => one.name)])];
  const constraints = [...new Set([...names, ...(group ? [group] : [])].flatMap(constraintsOf))];
  return (
    <>
      <PageHeading title={name} offers={resourceOffers([whole])}>
        {kind === "group" ? `Group of ${members.length}` : <code>{natureOf(first)}</code>}
        {group && (
          <>
            {" "}
            in the group <a href={to("group", group)}>{group}</a>, which moves as one
          </>
        )}{" "}
        <Notes object={object} />
      </PageHeading>
      <div class="halves">
        <div>
          <Panel title="State">
            {members.map((one) => (
              <State key={one.name} resource={one} named={kind === "group"} />
            ))}
          </Panel>
          {commands.length > 0 && (
            <Panel title="Commands of its agent">
              <Offers offers={commands} />
            </Panel>
          )}
          <Failures resources={members} />
          {head.value?.quorate && (
            <Why
              name={name}
              isActive={members.some(isActive)}
              occasion={`${members.map(situationOf)} ${constraints.map((one) => one.metadata?.revision)}`}
            />
          )}
          <Panel title="Constraints" offers={newConstraints(group || name)}>
            <Dependencies name={name} />
            <ConstraintTable constraints={constraints} brief />
          </Panel>
        </div>
        <div>
          {object && (
            <Panel title="Configuration">
              <SpecFacts object={object} />
            </Panel>
          )}
          <Panel title="What happened" offers={[{ label: "History", address: historyOf({ resource: name, period: "30d" }) }]}>
            <EventList about={names} />
          </Panel>
        </div>
      </div>
    </>
  );
}

const isActive = ({ nodes, state }: ResourceStatus): boolean => nodes.length > 0 && state !== RunState.FAILED;

/** Changes whenever the explanation of a resource's place may. */
const situationOf = ({ nodes, state, disabled, managed, failures }: ResourceStatus): string =>
  JSON.stringify([nodes, state, disabled, managed, failures.map(({ node, count }) => [node, count])]);

/** The cluster's reason may be only the message of a failure, which can be old and from another node. */
function Reason({ resource: { reason, failures } }: { resource: ResourceStatus }) {
  const failure = failures.findLast((one) => one.reason === reason);
  if (!reason) return null;
  if (!failure) return <p>{reason}</p>;
  return (
    <p>
      Its {failure.operation} failed on {failure.node} <Ago time={failure.time} suffix=" ago" />: {reason}
    </p>
  );
}

function State({ resource, named }: { resource: ResourceStatus; named: boolean }) {
  return (
    <div class="state">
      <p>
        {named && (
          <>
            <a href={to("resource", resource.name)}>{resource.name}</a>{" "}
          </>
        )}
        <StateBadge displayState={ofResource(resource)} />
        {resource.nodes.length > 0 && (
          <>
            {" "}
            on <NodeLinks names={resource.nodes} />
          </>
        )}
        {resource.since && (
          <span class="faint">
            {" "}
            for <Ago time={resource.since} />
          </span>
        )}
      </p>
      <Reason resource={resource} />
      {resource.obstacles.map(({ node, code, reason }) => (
        <p key={`${node} ${reason}`} class="banner uneasy">
          <strong>{node} cannot take it over</strong> ({code}): {reason}
        </p>
      ))}
      {Object.entries(resource.unknownOn).map(([node, reason]) => (
        <p key={node} class="faint">
          Its state on {node} is unknown: {reason}
        </p>
      ))}
      {resource.instances
        .filter((one) => resource.cloned || one.progress || one.detail)
        .map((one) => (
          <p key={`${one.node} ${one.name}`}>
            {one.name !== resource.name && `${one.name}: `}
            <StateBadge displayState={ofInstance(one)} /> on {one.node}
            {one.detail && `: ${one.detail}`}
            {one.progress && (
              <>
                {" "}
                <progress max={100} value={one.progress.percent} aria-label={one.progress.activity} /> {one.progress.percent} %,{" "}
                {one.progress.activity}
              </>
            )}
          </p>
        ))}
    </div>
  );
}
