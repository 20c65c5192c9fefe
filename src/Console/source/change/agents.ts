// Which agents there are, and what they take: as the drivers of the cluster's nodes say.
import { useEffect, useState } from "preact/hooks";
import type { AgentInfo } from "../../generated/microkernel/v1/agent_pb.js";
import { DriverState, type NodeStatus } from "../../generated/microkernel/v1/status_pb.js";
import { nodeDrivers } from "../api/clients";
import { pause } from "../api/connection";
import { isOnline, nodes } from "../api/status";
import { useAnswer, type Answer } from "../api/useAnswer";

const hosts = () => nodes.value.filter((node) => isOnline(node) && !node.witness);

const isActing = (node: NodeStatus, name: string) =>
  node.drivers.some((driver) => driver.name === name && driver.state === DriverState.ACTIVE);

/** Lists the agents for resources or for fencing, each driver asked on one node. */
export function useAgents(use: "resources" | "fencing" = "resources"): readonly string[] {
  const [agents, setAgents] = useState<readonly string[]>([]);
  useEffect(() => {
    const drivers = new Set(
      hosts().flatMap((node) => node.drivers.filter((driver) => driver.capabilities.includes(use)).map((driver) => driver.name)),
    );
    const asked = [...drivers].map(async (driver) => {
      const node = hosts().find((host) => isActing(host, driver));
      return node ? (await nodeDrivers.getDriver({ node: node.name, driver })).agents : [];
    });
    void Promise.allSettled(asked).then((answers) => {
      const all = answers.flatMap((answer) => (answer.status === "fulfilled" ? answer.value : []));
      setAgents(all.filter((name) => name.startsWith("fence:") === (use === "fencing")).sort());
    });
  }, []);
  return agents;
}

/** Half a name is not asked for. */
const pauseMs = 300;

/** Describes an agent, once its name has not changed for a moment. */
export const useAgent = (name: string): Answer<AgentInfo> =>
  useAnswer(name, async (call) => {
    await pause(pauseMs);
    call.signal.throwIfAborted();
    return (await nodeDrivers.getAgent({ node: hosts()[0]?.name ?? "", agent: name }, call)).agent!;
  });
