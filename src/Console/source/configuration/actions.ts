// What can be done with objects of any kind. They are named by their titles, as "Resource/web".
import { ObjectService } from "../../generated/microkernel/v1/object_service_pb.js";
import { ResourceTarget } from "../../generated/microkernel/v1/operation_pb.js";
import type { Supposition } from "../plan/summary";
import { changeObjects, supposed, type Change } from "../api/change";
import { titleOf, type Declared } from "../api/objects";
import { head, isChangeable } from "../api/status";
import { to } from "../app/route";
import type { Action, Link, Offer } from "../components/question";
import { some } from "../components/words";
import { remove } from "./remove";

const needs = ObjectService.method.apply;

/** Offers a form for something new, where the cluster would take it. */
export const create = (label: string, address: string): Link[] => (isChangeable() ? [{ label, needs, address }] : []);

export const edit = (title: string): Link => ({ label: "Edit", needs, address: to("edit", ...title.split("/")) });

/** Asks whether resources would really stop. In a maintenance, changes are meant to take effect later. */
export const stopping = (names: readonly string[], ...nodes: string[]): Supposition =>
  head.value?.maintenance
    ? {}
    : { goal: { goal: { case: "resources", value: { names: [...names], nodes, target: ResourceTarget.STOPPED } } } };

/** Changes objects after a look at what would follow. */
export const changing = (
  titles: readonly string[],
  change: Change,
  { label, title, text, done }: { label: string; title: string; text: readonly string[]; done: string },
  goal: Supposition = {},
): Action => ({
  label,
  needs,
  question: { title, text, suppose: () => ({ objects: supposed(titles, change), ...goal }) },
  run: async (_, { previewDigest }) => {
    await changeObjects(titles, change, previewDigest);
    return done;
  },
});

export function label(titles: readonly string[]): Action {
  const named = some(
    titles.map((title) => title.split("/")[1]!),
    "object",
  );
  return {
    label: "Label",
    needs,
    question: {
      title: `Label ${named}`,
      text: ["A label without a value is removed."],
      entry: { label: "Label", placeholder: "team=shop" },
    },
    run: async (text) => {
      const [, key, value] = /^([^=\s]+)\s*=\s*(.*)$/.exec(text) ?? [];
      if (!key) throw new Error(`'${text}' is not a label: expected NAME=VALUE, such as team=shop.`);
      await changeObjects(titles, ({ metadata }) => void (value ? (metadata!.labels[key] = value) : delete metadata!.labels[key]));
      return `${value ? `Labelled ${key}=${value}` : `Without the label ${key}`}: ${named}.`;
    },
  };
}

/** Returns what can be done with any objects. */
export function objectOffers(all: readonly Declared[]): Offer[] {
  const titles = all.map(titleOf);
  return isChangeable() ? [...(all.length === 1 ? [edit(titles[0]!)] : []), label(titles), remove(titles)] : [];
}
