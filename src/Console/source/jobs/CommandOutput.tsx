import { useEffect, useState } from "preact/hooks";
import { drills } from "../api/clients";
import { repeat } from "../api/connection";
import { wordsFor } from "../api/failures";

/** Only so much of the end is kept. */
const charactersMax = 200_000;

/** What a command of a job prints on a host, which keeps it until it reboots. */
export function CommandOutput({ node, id }: { node: string; id: string }) {
  const [text, setText] = useState("");
  const [remark, setRemark] = useState("Reading …");
  useEffect(() => {
    const end = new AbortController();
    const decoder = new TextDecoder();
    let offset = 0n;

    async function read(signal: AbortSignal): Promise<void> {
      const { started, output, exitCode } = await drills.getHostCommand({ node, id, offset }, { signal });
      const more = decoder.decode(output, { stream: true });
      offset += BigInt(output.length);
      setText((last) => (last + more).slice(-charactersMax));
      if (!started) setRemark(`${node} has not started this command since it booted.`);
      else setRemark(exitCode === undefined ? "It is still running." : `It ended with exit code ${exitCode}.`);
      if (exitCode !== undefined) end.abort();
      else if (output.length > 0) await read(signal);
    }

    void repeat(end.signal, (signal) => read(signal).catch((error) => setRemark(wordsFor(error))));
    return () => end.abort();
  }, [node, id]);
  return (
    <>
      {text && <pre tabIndex={0}>{text}</pre>}
      <p class="faint">{remark}</p>
    </>
  );
}
