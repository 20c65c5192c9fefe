import { nodeDrivers, patient } from "../api/clients";
import type { Values } from "../components/Inputs";

/** Gives a command to a resource's agent on one node after the other, and returns its results. The cluster continues without this page. */
export async function instruct(resource: string, nodes: readonly string[], command: string, values: Values): Promise<Values> {
  const [node, ...nextNodes] = nodes;
  const answer = await nodeDrivers.instructResource({ resource, node, nextNodes, command, arguments: values }, patient);
  if (!answer.succeeded) throw new Error(`${nodes[answer.nextNodesInstructed]}: ${answer.reason}`);
  return answer.results;
}
