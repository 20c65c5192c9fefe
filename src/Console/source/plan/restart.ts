// The cluster checks a restart, but plans only its first half: the stop.
import { naturally } from "../components/words";
import { resourceOf, type Summarize } from "./summary";

/** Says what a restart of some resources means, by the plan for stopping them. */
export const restartSummary =
  (names: readonly string[]): Summarize =>
  ({ actions, obstacles, assessment }) => {
    const stops = Map.groupBy(
      actions.filter(({ operation }) => operation === "stop"),
      ({ resource }) => resourceOf(resource),
    );
    const nodesOf = (name: string): string => [...new Set(stops.get(name)!.map(({ node }) => node))].join(", ");
    const stopped = [...stops.keys()].sort(naturally);
    return {
      obstacles,
      losses: [],
      steps: [
        ...stopped.filter((name) => names.includes(name)).map((name) => `${name} restarts on ${nodesOf(name)}`),
        // One that is only colocated with it stops in this plan, but keeps running through a restart.
        ...stopped.filter((name) => !names.includes(name)).map((name) => `${name} depends on it, and may restart on ${nodesOf(name)}`),
      ],
      remarks: assessment?.warnings ?? [],
    };
  };
