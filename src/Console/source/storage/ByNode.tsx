import type { ComponentChildren } from "preact";
import type { InstanceStatus, ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { to } from "../app/route";
import { Commands } from "../commands/Commands";
import type { Offer } from "../components/question";
import { StateBadge } from "../components/Badge";
import { ofInstance } from "../components/displayState";

/** Resources that are on several nodes: what each is, and how it stands on each node. */
export const ByNode = ({
  title,
  resources,
  what,
  more,
  offers,
}: {
  title: string;
  resources: readonly ResourceStatus[];
  what: (resource: ResourceStatus) => ComponentChildren;
  /** What is known beside the state. */
  more?: (resource: ResourceStatus, instance: InstanceStatus) => ComponentChildren;
  /** What can be done besides the commands of its agent. */
  offers?: (resource: ResourceStatus) => readonly Offer[];
}) => (
  <table class="even">
    <thead>
      <tr>
        <th scope="col">{title}</th>
        <th scope="col">What it is</th>
        <th scope="col">On</th>
      </tr>
    </thead>
    <tbody>
      {resources.map((resource) => (
        <tr key={resource.name}>
          <th scope="row">
            <a href={to("resource", resource.name)}>{resource.name}</a>
          </th>
          <td>
            {what(resource)}
            <Commands resource={resource} others={offers?.(resource)} />
          </td>
          <td>
            {resource.instances.length === 0 && "no node"}
            <ul class="list">
              {resource.instances.map((instance) => (
                <li key={instance.node}>
                  <a href={to("node", instance.node)}>{instance.node}</a> <StateBadge displayState={ofInstance(instance)} />{" "}
                  {more?.(resource, instance)}
                </li>
              ))}
            </ul>
            {resource.failures.map(({ node, reason }) => (
              <p key={node} class="warnings">
                {node}: {reason}
              </p>
            ))}
          </td>
        </tr>
      ))}
    </tbody>
  </table>
);
