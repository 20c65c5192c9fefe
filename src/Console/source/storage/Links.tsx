import type { InstanceStatus, ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { nodes } from "../api/status";
import { StateBadge } from "../components/Badge";
import { aged, type DisplayState } from "../components/displayState";
import { ByNode } from "./ByNode";
import { listOf, parameterAt } from "./kinds";

/** Bonds, bridges and VLANs, with how many of their links can carry traffic. */
export const Links = ({ links }: { links: readonly ResourceStatus[] }) => (
  <ByNode
    title="Interface"
    resources={links}
    what={(link) => `${link.agent.split(":")[1]}${modeOf(link)}`}
    more={(link, at) => <Working link={link} at={at} />}
  />
);

function modeOf(link: ResourceStatus): string {
  const mode = parameterAt(link, "", "mode");
  return mode && `, ${mode}`;
}

function Working({ link, at: { node } }: { link: ResourceStatus; at: InstanceStatus }) {
  const device = parameterAt(link, node, "device") || link.name;
  const count = nodes.value.find(({ name }) => name === node)?.attributes[`links-${device}`];
  if (count === undefined) return null;
  const ports = listOf(parameterAt(link, node, "ports"));
  const all = Math.max(ports.length, 1);
  const word = `${count} of ${all} links`;
  const displayState: DisplayState =
    Number(count) >= all
      ? { word, tone: "good", shape: "full" }
      : Number(count) > 0
        ? { word, tone: "uneasy", shape: "half" }
        : { word, tone: "bad", shape: "cross" };
  return (
    <>
      <StateBadge displayState={aged(displayState)} /> <span class="faint">{ports.join(", ")}</span>
    </>
  );
}
