// Acknowledgements and silences, which stop the messages about a problem and leave it in the status.
import { timestampDate } from "@bufbuild/protobuf/wkt";
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import { IncidentService } from "../../generated/microkernel/v1/notification_pb.js";
import type { Problem, Silence } from "../../generated/microkernel/v1/status_pb.js";
import { incidents } from "../api/clients";
import { head } from "../api/status";
import type { Action } from "../components/question";

const calls = IncidentService.method;
const hours = { "1": "an hour", "8": "8 hours", "24": "a day", "168": "a week" };

export const noteOn = ({ until, by, reason }: Silence): string =>
  `${until ? `Silenced until ${timestampDate(until).toLocaleString()}` : "Acknowledged"} by ${by}${reason ? `: ${reason}` : "."}`;

const end = ({ code, object }: Silence): Action => ({
  label: "Send messages again",
  needs: calls.endSilence,
  run: async () => {
    await incidents.endSilence({ code, object });
    return "The silence has ended.";
  },
});

export function silenceOffers({ code, about, severity, silence, headline }: Problem): Action[] {
  if (!head.value?.quorate || severity < Severity.WARNING) return [];
  if (silence) return [end(silence)];
  const problem = { code, object: about?.name ?? "" };
  return [
    {
      label: "Acknowledge",
      needs: calls.setSilence,
      run: async () => {
        await incidents.setSilence(problem);
        return "Acknowledged: no more messages until it has gone or gets worse.";
      },
    },
    {
      label: "Silence",
      needs: calls.setSilence,
      question: {
        title: "Send no messages about this problem?",
        text: [`${headline}. It stays in the status.`],
        choice: { label: "For", options: Object.entries(hours).map(([value, label]) => ({ value, label })) },
      },
      run: async (chosen) => {
        await incidents.setSilence({ ...problem, duration: { seconds: BigInt(chosen) * 3600n } });
        return "Silenced.";
      },
    },
  ];
}
