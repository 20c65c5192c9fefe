import { Code, ConnectError } from "@connectrpc/connect";
import { useEffect, useState } from "preact/hooks";
import type { Job } from "../../generated/microkernel/v1/job_pb.js";
import { jobs, patient } from "../api/clients";
import { repeat } from "../api/connection";
import { wordsFor } from "../api/failures";
import type { Answer } from "../api/useAnswer";
import { isRunning } from "./words";

/** Follows a job until it has ended. While its node reboots, the last value stays beside the failure. */
export function useJob(id: number): Answer<Job> {
  const [answer, setAnswer] = useState<Answer<Job>>({});
  useEffect(() => {
    const end = new AbortController();
    void repeat(end.signal, async (signal) => {
      try {
        for await (const { job } of jobs.watchJob({ id }, { ...patient, signal })) {
          setAnswer({ value: job });
          if (job && !isRunning(job)) end.abort();
        }
      } catch (error) {
        if (!signal.aborted) setAnswer(({ value }) => ({ value, failure: wordsFor(error) }));
        if (ConnectError.from(error).code === Code.NotFound) end.abort();
      }
    });
    return () => end.abort();
  }, [id]);
  return answer;
}
