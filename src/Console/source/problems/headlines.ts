// A problem in a headline and one cause. docs/operator-guide/runbooks.md has all of each code.
import type { Problem } from "../../generated/microkernel/v1/status_pb.js";
import { resources } from "../api/status";
import { capital, plain } from "../components/words";

/** Returns the headline of a problem, or of several with its code about a subject such as "12 resources". */
export function headlineOf({ headline, code, about }: Problem, subject = about?.name ?? "", isMany = false): string {
  const words = (headline || `${code} of ${about?.name}`).split(" ");
  const at = words.indexOf(about?.name ?? "");
  if (at >= 0) words[at] = subject;
  if (at === 0 && isMany) words[1] = plurals[words[1]!] ?? words[1]!.replace(/s$/, "");
  return words.join(" ");
}

const plurals: Record<string, string> = { is: "are", was: "were", has: "have", does: "do" };

/** Returns the cause that matters most: the last failure of a resource, or the first sentence of the message without its repeated start. */
export function causeOf(problem: Problem): string {
  const { code, about, message } = problem;
  const failures = code.startsWith("MK-RESOURCE-FAIL") ? (resources.value.find(({ name }) => name === about?.name)?.failures ?? []) : [];
  const [last] = failures.toSorted((one, other) => Number((other.time?.seconds ?? 0n) - (one.time?.seconds ?? 0n)));
  if (last) return plain(`${capital(last.operation)} on ${last.node}: ${last.reason}`);
  const [sentence = ""] = message.split(/(?<=\.) (?=[A-Z])/);
  const start = `${headlineOf(problem)}: `;
  return plain(sentence.startsWith(start) ? sentence.slice(start.length).replace("no node can run it: ", "") : sentence);
}
