import type { GetPlanResponse } from "../../generated/microkernel/v1/operation_pb.js";
import { withoutFlags } from "../api/failures";
import { resources } from "../api/status";
import type { Answer } from "../api/useAnswer";
import { Fold } from "../components/Page";
import { count } from "../components/words";
import { summaryOf } from "./summary";

const unfoldedMax = 8;

/** What the cluster would do: every loss first, then all the rest. */
export function Consequences({ plan: { value, failure } }: { plan: Answer<GetPlanResponse> }) {
  if (failure) return <p class="banner bad">The consequences are not known. {failure}</p>;
  if (!value) return <p class="faint">Asking the cluster what would happen …</p>;
  const { obstacles, losses, steps, remarks } = summaryOf(value, resources.value);
  return (
    <>
      <Obstacles obstacles={obstacles} />
      <Losses losses={losses} />
      {losses.length + steps.length === 0 && <p>Nothing is started, stopped or moved.</p>}
      {steps.length > 0 && (
        <>
          <p>The cluster will do this:</p>
          <Lines lines={steps.slice(0, unfoldedMax)} />
        </>
      )}
      {steps.length > unfoldedMax && (
        <Fold summary={`Show the other ${steps.length - unfoldedMax}`}>{() => <Lines lines={steps.slice(unfoldedMax)} />}</Fold>
      )}
      <Remarks remarks={remarks} />
    </>
  );
}

export const Obstacles = ({ obstacles }: { obstacles: readonly string[] }) =>
  obstacles.length === 0 ? null : (
    <div class="banner bad losses obstacles">
      <strong>This is not possible now</strong>
      <Lines lines={obstacles.map(withoutFlags)} />
    </div>
  );

export const Losses = ({ losses }: { losses: readonly string[] }) =>
  losses.length === 0 ? null : (
    <div class="banner bad losses">
      <strong>{losses.length === 1 ? "1 loss" : `${losses.length} losses`}</strong>
      <Lines lines={losses} />
    </div>
  );

export const Remarks = ({ remarks }: { remarks: readonly string[] }) =>
  remarks.length === 0 ? null : (
    <Fold summary={count(remarks.length, "remark")} opens={remarks.length <= 3}>
      <Lines lines={remarks} />
    </Fold>
  );

const Lines = ({ lines }: { lines: readonly string[] }) => (
  <ul>
    {lines.map((line) => (
      <li key={line}>{line}</li>
    ))}
  </ul>
);
