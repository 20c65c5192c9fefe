import { useEffect, useState } from "preact/hooks";
import { repeat } from "./connection";
import { wordsFor } from "./failures";
import type { Answer } from "./useAnswer";

const pauseMs = 2_000;

/**
 * Asks again and again for something that no stream reports.
 * @param key Says what the question depends on; empty: nothing is asked.
 */
export function usePolled<T>(key: string, ask: (call: { signal: AbortSignal }) => Promise<T>): Answer<T> {
  const [answer, setAnswer] = useState<Answer<T>>({});
  useEffect(() => {
    const end = new AbortController();
    const look = (signal: AbortSignal): Promise<unknown> =>
      ask({ signal }).then(
        (value) => setAnswer({ value }),
        (error) => signal.aborted || setAnswer({ failure: wordsFor(error) }),
      );
    setAnswer({});
    if (key) void repeat(end.signal, look, pauseMs);
    return () => end.abort();
  }, [key]);
  return answer;
}
