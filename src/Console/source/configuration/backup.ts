// A backup as `mkctl backup` takes it, as a download.
import { Maintenance } from "../../generated/etcdserverpb/rpc_pb.js";
import { patient, store, storeMaintenance } from "../api/clients";
import { head } from "../api/status";
import type { Action } from "../components/question";
import { save } from "../components/save";

const checksumBytes = 32;

export function downloadBackup(): Action {
  const { quorate, cluster, node } = head.value!;
  return {
    label: "Download a backup",
    needs: Maintenance.method.snapshot,
    question: {
      title: "Download a backup?",
      text: [
        "It contains the whole configuration and state, including the cluster's secrets. Keep it where only administrators can read it.",
      ],
      dangers: quorate ? [] : [`Without a quorum, this is the copy on ${node}, which may be out of date.`],
    },
    run: async () => {
      // Answered only when a majority agrees that nothing newer was acknowledged anywhere.
      if (quorate) await store.range({ key: new TextEncoder().encode("/"), countOnly: true });
      const { file, revision } = await readBackup();
      const name = `${cluster}-${new Date().toISOString().slice(0, 10)}-${revision}.mkb`;
      save(file, name);
      return `${name}: ${file.size.toLocaleString()} bytes, checked.`;
    },
  };
}

/** Reads it, and checks that it is whole: it ends with the SHA-256 of all before. */
async function readBackup(): Promise<{ file: Blob; revision: bigint }> {
  const parts: BlobPart[] = [];
  let revision = 0n;
  for await (const { header, blob } of storeMaintenance.snapshot({}, patient)) {
    revision ||= header?.revision ?? 0n;
    parts.push(blob.slice());
  }
  const file = new Blob(parts, { type: "application/octet-stream" });
  const bytes = new Uint8Array(await file.arrayBuffer());
  const checksum = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes.subarray(0, -checksumBytes)));
  if (checksum.join() !== bytes.subarray(-checksumBytes).join())
    throw new Error("The backup arrived damaged or incomplete, and was not saved. Try again.");
  return { file, revision };
}
