// What is declared, followed by a stream.
import { signal } from "@preact/signals";
import type { Object$ as Declared } from "../../generated/microkernel/v1/object_pb.js";
import { WatchResponse_Change as Change } from "../../generated/microkernel/v1/object_service_pb.js";
import { naturally } from "../components/words";
import { objects, patient } from "./clients";
import { repeat } from "./connection";

export type { Declared };
type Specs = { [One in Exclude<Declared["spec"], { case: undefined }> as One["case"]]: One["value"] };
export type Kind = keyof Specs;
export type Spec<K extends Kind> = Specs[K];

/** Every object by kind and name, as "Resource/web"; undefined before all have come. */
export const declared = signal<ReadonlyMap<string, Declared>>();

export const nameOf = (object: Declared) => object.metadata?.name ?? "";
export const kindOf = ({ spec }: Declared) => (spec.case ? spec.case.charAt(0).toUpperCase() + spec.case.slice(1) : "");

export const titleOf = (object: Declared) => `${kindOf(object)}/${nameOf(object)}`;

export const referenceOf = (object: Declared) => ({ kind: kindOf(object), name: nameOf(object) });

/** Returns what people have noted of an object. */
export const descriptionOf = (object: Declared | undefined) => object?.metadata?.annotations.description ?? "";

/** Returns the labels of an object, as "team=shop". */
export const labelsOf = (object: Declared | undefined) =>
  Object.entries(object?.metadata?.labels ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .sort();

/** Finds an object's spec. */
export function specOf<K extends Kind>(kind: K, name: string): Spec<K> | undefined {
  const found = declared.value?.get(`${kind.charAt(0).toUpperCase()}${kind.slice(1)}/${name}`);
  return found?.spec.case === kind ? (found.spec.value as unknown as Spec<K>) : undefined;
}

/** Returns all objects of a kind, by name. */
export function allOf<K extends Kind>(kind: K): { name: string; object: Declared; spec: Spec<K> }[] {
  return [...(declared.value?.values() ?? [])]
    .flatMap((object) => (object.spec.case === kind ? [{ name: nameOf(object), object, spec: object.spec.value as Spec<K> }] : []))
    .sort((one, other) => naturally(one.name, other.name));
}

/** Follows the objects until it is told to stop. */
export const followObjects = (stop: AbortSignal) =>
  repeat(stop, async (signal) => {
    const all = new Map<string, Declared>();
    let synced = false;
    for await (const { change, object } of objects.watch({}, { ...patient, signal })) {
      if (change === Change.SYNCED) synced = true;
      else if (object && change === Change.DELETED) all.delete(titleOf(object));
      else if (object) all.set(titleOf(object), object);
      // Before that it is a part, which would look like deletions.
      if (synced) declared.value = new Map(all);
    }
  });
