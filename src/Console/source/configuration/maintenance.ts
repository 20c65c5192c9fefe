import { setting } from "../api/change";
import { changing } from "./actions";

/** Has the cluster leave everything alone, or act again. */
export const clusterMaintenance = (on: boolean) =>
  changing(["Cluster/cluster"], setting({ maintenance: on }), {
    label: on ? "Start maintenance" : "End maintenance",
    title: on ? "Put the whole cluster into maintenance?" : "Let the cluster act again?",
    text: [
      on
        ? "The cluster keeps monitoring resources, but does not start, stop or recover them."
        : "It starts, stops and recovers resources from now on.",
    ],
    done: `The cluster is ${on ? "in" : "out of"} maintenance.`,
  });
