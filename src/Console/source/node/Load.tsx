import { useEffect, useState } from "preact/hooks";
import type { GetHostLoadResponse } from "../../generated/microkernel/v1/node_driver_service_pb.js";
import { nodeDrivers } from "../api/clients";
import { repeat } from "../api/connection";
import { isPresent, lostSince, nodes } from "../api/status";

/** The kernel works its load average out that often. */
const lookMs = 5_000;

/** A large cluster is asked less often. */
const callMs = 300;

/** From this share on it is shown as much. */
const highShare = 0.9;

/** Reads the load and the memory of a node as long as the page is seen; undefined while they are not known. */
function useLoad(node: string): GetHostLoadResponse | undefined {
  const [load, setLoad] = useState<GetHostLoadResponse>();
  const isUp = !lostSince.value && nodes.value.some((one) => one.name === node && isPresent(one));
  useEffect(() => {
    if (!isUp) return;
    const end = new AbortController();
    void repeat(
      end.signal,
      async (signal) => {
        if (!document.hidden) setLoad(await nodeDrivers.getHostLoad({ node }, { signal, timeoutMs: lookMs }).catch(() => undefined));
      },
      Math.max(lookMs, nodes.value.length * callMs),
    );
    return () => end.abort();
  }, [node, isUp]);
  return isUp ? load : undefined;
}

const gibibytes = (bytes: bigint) => (Number(bytes) / 2 ** 30).toFixed(1);

/** How busy a node's processors and its memory are. */
export function Load({ node }: { node: string }) {
  const { load, processors, memoryBytes: all, availableMemoryBytes: free } = useLoad(node) ?? {};
  return (
    <span class="load">
      {load !== undefined && processors && (
        <Gauge label="Load" share={load / processors} text={`${load.toFixed(2)} on ${processors} CPUs`} />
      )}
      {all !== undefined && free !== undefined && (
        <Gauge label="Memory" share={1 - Number(free) / Number(all)} text={`${gibibytes(all - free)} of ${gibibytes(all)} GiB`} />
      )}
    </span>
  );
}

const Gauge = ({ label, share, text }: { label: string; share: number; text: string }) => (
  <span class="gauge">
    <span>
      <span class="faint">{label}</span> {text}
    </span>
    <span class="bar" aria-hidden="true">
      <span class={share >= highShare ? "uneasy" : undefined} style={{ width: `${Math.min(100, 100 * share)}%` }} />
    </span>
  </span>
);
