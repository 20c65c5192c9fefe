// The commands that agents describe. The console knows none of them by name.
import { signal } from "@preact/signals";
import { AgentParameterType, type AgentCommandInfo, type AgentParameter } from "../../generated/microkernel/v1/agent_pb.js";
import { RunState, type ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { nodeDrivers } from "../api/clients";
import { isAdmin } from "../api/session";
import { useAnswer, type Answer } from "../api/useAnswer";
import type { Input } from "../components/Inputs";

/** The command whose dialog is open. */
export const chosenCommand = signal<{ resource: ResourceStatus; command: AgentCommandInfo }>();

export const labelOf = ({ name, summary }: AgentCommandInfo): string => summary.replace(/\.$/, "") || name;

/** Returns the nodes that can take a command, the best first. */
export function nodesFor({ instances }: ResourceStatus): string[] {
  const started = instances.filter(({ state }) => state === RunState.STARTED);
  const scoreOf = (score: number | undefined): number => score ?? Number.MIN_SAFE_INTEGER;
  started.sort(
    (one, other) => Number(other.promoted) - Number(one.promoted) || scoreOf(other.promotionScore) - scoreOf(one.promotionScore),
  );
  return [...new Set(started.map(({ node }) => node))];
}

/** The open questions: a page with many resources of one agent asks once. */
const questions = new Map<string, Promise<AgentCommandInfo[]>>();

async function readCommands(node: string, agent: string): Promise<AgentCommandInfo[]> {
  const all = (await nodeDrivers.getAgent({ node, agent })).agent?.commands ?? [];
  return all.filter(({ name }) => isAdmin() || !name.startsWith("admin-"));
}

/** Lists the commands that the caller may give to an agent on a node. Without a node, nothing is asked. */
export function useCommands(node: string, agent: string): Answer<AgentCommandInfo[]> {
  const key = node && `${node} ${agent}`;
  return useAnswer(key, () => {
    const question = questions.get(key) ?? readCommands(node, agent).finally(() => questions.delete(key));
    questions.set(key, question);
    return question;
  });
}

export function inputOf({ name, summary, description, unit, type, options, required, defaultValue }: AgentParameter): Input {
  const choices = type === AgentParameterType.BOOLEAN ? ["true", "false"] : type === AgentParameterType.SELECT ? options : undefined;
  const isNeeded = required && !defaultValue;
  const unset = defaultValue ? `Default: ${defaultValue}` : isNeeded ? "Choose one" : "Default";
  return {
    name,
    label: name,
    help: [...new Set([summary, description, unit && `(${unit})`])].filter(Boolean).join(" "),
    placeholder: defaultValue,
    required: isNeeded,
    options: choices && [["", unset], ...choices.map((one) => [one, one] as const)],
  };
}
