// What can be ordered of a replicated disk, besides the commands that its agent describes.
import { NodeDriverService } from "../../generated/microkernel/v1/node_driver_service_pb.js";
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { instruct } from "../commands/instruct";
import type { Action } from "../components/question";

/** Ends a split brain. */
export function keep({ name, nodes }: ResourceStatus, node: string): Action {
  const others = nodes.filter((one) => one !== node);
  return {
    label: `Keep the data of ${node}`,
    needs: NodeDriverService.method.instructResource,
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
      await instruct(name, [...others, node], "resolve", { keep: node });
      return `${name} keeps the data of ${node}; the others take it over.`;
    },
  };
}
