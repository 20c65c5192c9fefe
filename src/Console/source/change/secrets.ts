// Passwords that are typed into the form of another object. They become a Secret, and the object only refers to it.
import { computed } from "@preact/signals";
import { changed, object } from "../api/change";
import { declared, titleOf, type Declared } from "../api/objects";
import { freeName } from "../components/words";
import { manifestOf, type Fields, type Tree } from "../manifest/tree";

/** Stands in a reference beside `secret` and `key`; no manifest has such a field. */
export const typedValue = "\0value";

export type Reference = { secret: string; key: string };
type Typed = Reference & { [typedValue]: string };

const isSame = (one: Partial<Reference>, other: Partial<Reference>) => one.secret === other.secret && one.key === other.key;

/** Returns a manifest with each reference replaced; `name` is that of the field in which it stands. */
function mapReferences(tree: Tree, replace: (reference: Partial<Typed>, name: string) => Fields, name = ""): Tree {
  if (typeof tree !== "object") return tree;
  if (Array.isArray(tree)) return tree.map((item) => mapReferences(item, replace, name));
  const fields = tree as Fields;
  const isReference = typedValue in fields || (typeof fields.secret === "string" && typeof fields.key === "string");
  return isReference
    ? replace(fields, name)
    : Object.fromEntries(Object.entries(fields).map(([key, one]) => [key, mapReferences(one, replace, key)]));
}

function referencesIn(manifest: Fields): Partial<Reference>[] {
  const found: Partial<Reference>[] = [];
  mapReferences(manifest, (reference) => {
    found.push(reference);
    return reference;
  });
  return found;
}

const uses = computed(() =>
  [...(declared.value?.values() ?? [])].flatMap((one) => referencesIn(manifestOf(one)).map((used) => ({ ...used, user: titleOf(one) }))),
);

/** Returns the objects that use a secret, or one key of it, as "FenceDevice/bmc". */
export const usersOf = ({ secret, key }: Partial<Reference>): string[] => [
  ...new Set(uses.value.filter((used) => isSame(used, { secret, key: key ?? used.key })).map(({ user }) => user)),
];

/**
 * Takes what was typed out of a manifest. A password replaces a stored one only if no other field uses that; otherwise it goes
 * into a new Secret, which is named after the object.
 * @param known The objects as they were when the form was opened.
 * @returns Also `restore`, which puts the passwords back into an edited copy of the returned manifest.
 */
export function withoutSecrets(manifest: Fields, owner: string, known: ReadonlyMap<string, Declared>) {
  const exists = (secret: string) => declared.value!.has(`Secret/${secret}`);
  const isOwn = (reference: Partial<Reference>) =>
    usersOf(reference).join() === `${manifest.kind}/${owner}` &&
    referencesIn(manifest).filter((one) => isSame(one, reference)).length === 1;
  const taken: Typed[] = [];

  function placeOf({ secret, key }: Partial<Reference>, name: string): Reference {
    if (secret && key && (!exists(secret) || isOwn({ secret, key }))) return { secret, key };
    const fresh = freeName(owner, exists);
    return { secret: fresh, key: freeName(name, (free) => taken.some((one) => isSame(one, { secret: fresh, key: free }))) };
  }

  const cleaned = mapReferences(manifest, ({ [typedValue]: value, ...reference }, name) => {
    if (value === undefined) return reference;
    const place = placeOf(reference, name);
    taken.push({ ...place, [typedValue]: value });
    return place;
  }) as Fields;
  // The other keys of a stored secret are sent without values, and keep theirs.
  const secrets = [...Map.groupBy(taken, ({ secret }) => secret)].map(([name, own]) =>
    changed((exists(name) && known.get(`Secret/${name}`)) || object(name, { case: "secret", value: {} }), ({ spec }) => {
      if (spec.case === "secret") for (const one of own) spec.value.values[one.key] = one[typedValue];
    }),
  );
  const restore = (edited: Fields) =>
    mapReferences(edited, (reference) => taken.find((one) => isSame(one, reference)) ?? reference) as Fields;
  return { manifest: cleaned, secrets, restore };
}
