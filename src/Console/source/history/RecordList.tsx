import { timestampDate } from "@bufbuild/protobuf/wkt";
import type { HistoryRecord } from "../../generated/microkernel/v1/history_service_pb.js";
import { clockWords } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { Fold } from "../components/Page";
import { PlanPicture } from "../plan/PlanPicture";
import { AgentOutput } from "./AgentOutput";
import { displayStateOf, wordsOf } from "./words";

/** Records one a line, under the day that they are of. */
export function RecordList({ records }: { records: readonly HistoryRecord[] }) {
  const days = Map.groupBy(
    records.filter(({ time }) => time),
    ({ time }) => timestampDate(time!).toDateString(),
  );
  return (
    <>
      {[...days].map(([day, those]) => (
        <section key={day} aria-label={day}>
          <h3>{new Date(day).toLocaleDateString(undefined, { weekday: "long", day: "numeric", month: "long", year: "numeric" })}</h3>
          <ol class="records">
            {those.map((record) => (
              <Line key={`${record.node} ${record.sequence}`} record={record} />
            ))}
          </ol>
        </section>
      ))}
    </>
  );
}

function Line({ record }: { record: HistoryRecord }) {
  const { content, node, time } = record;
  const date = timestampDate(time!);
  return (
    <li>
      <time dateTime={date.toISOString()} title={date.toLocaleString()}>
        {clockWords(date)}
      </time>
      <StateBadge displayState={displayStateOf(record)} />
      <span class="faint">{node}</span>
      <div>
        {wordsOf(record)}
        {content.case === "operation" && (
          <AgentOutput
            resource={content.value.resource}
            operation={content.value.operation}
            node={node}
            from={date.getTime()}
            to={date.getTime()}
          />
        )}
        {content.case === "plan" && content.value.plan && content.value.plan.actions.length > 0 && (
          <Fold look="output" summary="Steps">
            {() => <PlanPicture actions={content.value.plan!.actions} />}
          </Fold>
        )}
      </div>
    </li>
  );
}
