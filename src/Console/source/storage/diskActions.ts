// What can be ordered of a replicated disk: the same as `mkctl drbd`.
import { NodeDriverService } from "../../generated/microkernel/v1/node_driver_service_pb.js";
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { nodeDrivers, patient } from "../api/clients";
import type { Action } from "../components/question";

const needs = NodeDriverService.method.instructResource;

async function instruct(resource: string, node: string, command: string, values: Record<string, string> = {}): Promise<void> {
  const { succeeded, reason } = await nodeDrivers.instructResource({ resource, node, command, arguments: values }, patient);
  if (!succeeded) throw new Error(`${node}: ${reason}`);
}

/** Ends a split brain. */
export function keep({ name, nodes }: ResourceStatus, node: string): Action {
  const others = nodes.filter((one) => one !== node);
  return {
    label: `Keep the data of ${node}`,
    needs,
    question: {
      title: `Keep the data of ${node}?`,
      text: [
        `What ${others.join(" and ")} wrote to ${name} since the nodes lost each other is thrown away, for good.`,
        `Then ${others.join(" and ")} takes over the data of ${node}.`,
      ],
      typed: name,
    },
    run: async () => {
      // The side that loses its data goes first: it waits for the other one.
      for (const one of [...others, node]) await instruct(name, one, "resolve", { keep: node });
      return `${name} keeps the data of ${node}; the others take it over.`;
    },
  };
}

/** What any node with a copy can begin. */
export function care({ name, instances }: ResourceStatus): Action[] {
  const best = instances.toSorted((one, other) => (other.promotionScore ?? 0) - (one.promotionScore ?? 0))[0]?.node;
  return best === undefined
    ? []
    : [
        {
          label: "Compare the copies",
          needs,
          question: {
            title: `Compare the copies of ${name}?`,
            text: ["They are read block by block while they are used, which takes disk and network time."],
          },
          run: async () => {
            await instruct(name, best, "verify");
            return `The copies of ${name} are compared; a difference appears as a problem.`;
          },
        },
        {
          label: "Take the new size",
          needs,
          question: { title: `Take the new size of ${name}?`, text: ["The disks beneath it must have grown on every node."] },
          run: async () => {
            await instruct(name, best, "resize");
            return `${name} takes the size of the disks beneath it.`;
          },
        },
      ];
}
