import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { Ago } from "../components/Ago";
import { Panel } from "../components/Page";

/** Failures that count, with what the agent printed. */
export function Failures({ resources }: { resources: readonly ResourceStatus[] }) {
  const failures = resources.flatMap((one) => one.failures.map((failure) => ({ name: one.name, failure })));
  if (failures.length === 0) return null;
  return (
    <Panel title="Failures">
      {failures.map(({ name, failure }) => (
        <div key={`${name} ${failure.node}`} class="banner uneasy">
          <p>
            <strong>{failure.operation}</strong> of {name} failed {failure.count === 1 ? "once" : `${failure.count} times`} on{" "}
            {failure.node}, last <Ago time={failure.time} suffix=" ago" />
            {failure.exitCode !== 0 && ` with exit code ${failure.exitCode}`}
          </p>
          <p>{failure.reason}</p>
          {failure.output.trim() && <pre tabIndex={0}>{failure.output.trim()}</pre>}
        </div>
      ))}
    </Panel>
  );
}
