import { NodeDriverService } from "../../generated/microkernel/v1/node_driver_service_pb.js";
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { may } from "../api/session";
import { isChangeable } from "../api/status";
import { Offers } from "../components/Offers";
import type { Offer } from "../components/question";
import { chosenCommand, labelOf, nodesFor, useCommands } from "./commands";

const needs = NodeDriverService.method.instructResource;

/** Returns an offer for each command of a resource's agent. */
export function useCommandOffers(resource: ResourceStatus | undefined): Offer[] {
  const node = resource && isChangeable() && may(needs) ? (nodesFor(resource)[0] ?? "") : "";
  return (useCommands(node, resource?.agent ?? "").value ?? []).map((command) => ({
    label: labelOf(command),
    needs,
    open: () => (chosenCommand.value = { resource: resource!, command }),
  }));
}

/** Buttons for the commands of a resource's agent, and for `others` after them. */
export const Commands = ({ resource, others = [] }: { resource: ResourceStatus | undefined; others?: readonly Offer[] }) => (
  <Offers offers={[...useCommandOffers(resource), ...others]} />
);
