// What a dialog shows before a change, and the digest by which the cluster refuses the change if that is no longer true.
import { objects, operations } from "../api/clients";
import { OutdatedPreview } from "../api/failures";
import { specOf } from "../api/objects";
import type { GetPlanResponse } from "../../generated/microkernel/v1/operation_pb.js";
import type { Supposition } from "./summary";

export interface Preview {
  supposed: Supposition;
  plan: GetPlanResponse;
  /** Empty from a core of 0.4.0, which checks nothing. */
  digest: string;
}

type Call = { signal: AbortSignal };

/** Only a dry run asks the agents whether new parameters need a restart. */
const changesParameters = ({ objects = [] }: Supposition): boolean =>
  objects.some(
    ({ metadata, spec }) =>
      spec?.case === "resource" &&
      JSON.stringify(spec.value.parameters) !== JSON.stringify(specOf("resource", metadata?.name ?? "")?.parameters),
  );

export async function previewOf(supposed: Supposition, call?: Call): Promise<Preview> {
  // The digest comes first: a change between the two calls must make it outdated, and not the plan.
  const dryRun = changesParameters(supposed) ? await objects.apply({ objects: supposed.objects, dryRun: true }, call) : undefined;
  const plan = await operations.getPlan({ ...supposed, assess: true }, call);
  return { supposed, plan, digest: (dryRun ?? plan).previewDigest };
}

/** Returns the digest for the confirming calls. The cluster can compare it for a single call only, so this compares it for several. */
export async function digestToSend(preview: Preview | undefined, callCount: number): Promise<string> {
  if (!preview?.digest) return "";
  if (callCount === 1) return preview.digest;
  if ((await previewOf(preview.supposed)).digest !== preview.digest) throw new OutdatedPreview();
  return "";
}
