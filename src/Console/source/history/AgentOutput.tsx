import { timestampFromMs } from "@bufbuild/protobuf/wkt";
import { useState } from "preact/hooks";
import { HistoryKind, type AgentRun } from "../../generated/microkernel/v1/history_service_pb.js";
import { wordsFor } from "../api/failures";
import { readRecords } from "./records";
import { endOf } from "./words";

/** The event of an operation and the record of its agent are made one after the other. */
const apartMs = 2_000;

/** What an agent printed when it did something, read when somebody wants to know. */
export function AgentOutput({
  resource,
  operation,
  node,
  from,
  to,
}: {
  resource: string;
  operation: string;
  node: string;
  from: number;
  to: number;
}) {
  const [answer, setAnswer] = useState<{ runs?: readonly AgentRun[]; failure?: string }>();

  async function read(event: Event) {
    if (answer || !(event.currentTarget as HTMLDetailsElement).open) return;
    const times = { since: timestampFromMs(from - apartMs), until: timestampFromMs(to + apartMs) };
    try {
      const { records } = await readRecords(
        { ...times, kind: HistoryKind.OPERATION, resource, recordedBy: node, details: true },
        new AbortController().signal,
      );
      setAnswer({
        runs: records.flatMap(({ content }) =>
          content.case === "operation" && content.value.operation === operation ? [content.value] : [],
        ),
      });
    } catch (error) {
      setAnswer({ failure: wordsFor(error) });
    }
  }

  return (
    <details class="output" onToggle={read}>
      <summary>
        Output
        <span class="hidden">
          {" "}
          of {operation} {resource} on {node}
        </span>
      </summary>
      {!answer && <p class="faint">Reading …</p>}
      {answer?.failure && <p class="failure">{answer.failure}</p>}
      {answer?.runs?.length === 0 && <p>The journal has no record of it.</p>}
      {answer?.runs?.map((run) => (
        <div key={`${run.started?.seconds} ${run.started?.nanos}`}>
          <p>{endOf(run)}</p>
          {run.output.trim() ? <pre tabIndex={0}>{run.output.trim()}</pre> : <p class="faint">The agent printed nothing.</p>}
        </div>
      ))}
    </details>
  );
}
