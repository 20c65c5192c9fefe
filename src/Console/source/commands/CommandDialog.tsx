import { useRef, useState } from "preact/hooks";
import type { AgentCommandInfo } from "../../generated/microkernel/v1/agent_pb.js";
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { wordsFor } from "../api/failures";
import { ChoiceField } from "../change/Field";
import { areFilled, Inputs, type Values } from "../components/Inputs";
import { Modal } from "../components/Modal";
import { Facts } from "../components/Page";
import { told } from "../components/question";
import { naturally } from "../components/words";
import { chosenCommand, inputOf, labelOf, nodesFor, useCommands } from "./commands";
import { instruct } from "./instruct";

/** Runs any command of any agent. */
export const CommandDialog = () => (chosenCommand.value ? <Dialog {...chosenCommand.value} /> : null);

function Dialog({ resource, command: offered }: { resource: ResourceStatus; command: AgentCommandInfo }) {
  const nodes = nodesFor(resource);
  const dialog = useRef<HTMLDialogElement>(null);
  const [node, setNode] = useState(nodes[0]!);
  const [values, setValues] = useState<Values>({});
  const [doing, setDoing] = useState(false);
  const [failure, setFailure] = useState("");
  const [results, setResults] = useState<Values>();
  // Another node may have another version of the driver.
  const described = useCommands(node, resource.agent);
  const command = described.value?.find(({ name }) => name === offered.name);
  const { warning, arguments: parameters } = command ?? offered;
  const inputs = parameters.map(inputOf);
  const lacking = described.value && !command ? `The agent on ${node} has no command ${offered.name}.` : "";
  const problem = lacking || described.failure || failure;
  const succeeded = `${offered.name} of ${resource.name} succeeded on ${node}.`;

  async function run(): Promise<void> {
    const given = Object.fromEntries(inputs.flatMap(({ name }) => (values[name] ? [[name, values[name]]] : [])));
    setDoing(true);
    setFailure("");
    try {
      const answer = await instruct(resource.name, [node], offered.name, given);
      setResults(answer);
      // Somebody may have closed the dialog while they waited.
      if (!dialog.current?.open)
        told.value = { text: [succeeded, ...sorted(answer).map((one) => one.join(": "))].join(" "), failed: false };
    } catch (error) {
      setFailure(wordsFor(error));
      if (!dialog.current?.open) told.value = { text: wordsFor(error), failed: true };
    }
    setDoing(false);
  }

  return (
    <Modal title={`${resource.name}: ${labelOf(offered)}`} dialog={dialog} onSubmit={run} onClose={() => (chosenCommand.value = undefined)}>
      {results ? (
        <div class="body results" role="status">
          <p>{succeeded}</p>
          <Facts facts={sorted(results)} />
        </div>
      ) : (
        <fieldset class="body" disabled={doing}>
          {warning && <p class="banner uneasy">{warning}</p>}
          <ChoiceField path="command.node" label="Node" value={node} options={nodes.map((one) => [one, one])} onChange={setNode} />
          <Inputs inputs={inputs} values={values} onChange={setValues} />
        </fieldset>
      )}
      {problem && (
        <p class="failure" role="alert">
          {problem}
        </p>
      )}
      <div class="actions end">
        <button type="button" onClick={() => dialog.current?.close()}>
          {doing || results ? "Close" : "Cancel"}
        </button>
        {!results && (
          <button type="submit" class="main" disabled={doing || !command || !areFilled(inputs, values)}>
            {doing ? "Doing it …" : "Run"}
          </button>
        )}
      </div>
    </Modal>
  );
}

const sorted = (results: Values): [string, string][] => Object.entries(results).sort(([one], [other]) => naturally(one, other));
