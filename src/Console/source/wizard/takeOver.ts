// The form that starts standby copies.
import { allOf } from "../api/objects";
import { choices, type Recipe } from "./recipe";

const copies = () =>
  allOf("resource")
    .filter(({ spec }) => spec.parameters.follows)
    .map(({ name }) => name);

export const takeOver: Recipe = {
  title: "Take over from another site",
  summary: "Starts the standby copies of virtual machines, as they were at their last backups.",
  fields: [
    { name: "guests", label: "Guests", help: "", options: () => [["", "All standby copies"], ...choices(copies())], optional: true },
    {
      name: "originals_are_off",
      label: "The originals",
      help: "This cluster cannot see them. A guest that runs twice splits its data.",
      options: () => [
        ["", "May be running"],
        ["yes", "Are off, and will stay off"],
      ],
    },
    {
      name: "older",
      label: "If there is a newer backup",
      help: "",
      options: () => [
        ["", "Refuse"],
        ["yes", "Start the older copy"],
      ],
      optional: true,
    },
  ],
  request: ({ guests, originals_are_off: areOff, older }) => ({
    case: "takeOver",
    value: { guests: guests ? [guests] : [], originalsAreOff: Boolean(areOff), older: Boolean(older) },
  }),
  needs: () => [],
  button: "Take over",
  result: ({ guests }) => ["resource", guests || "libvirt"],
  done: ({ guests }) => (guests ? `${guests} takes over` : "The standby copies take over"),
};
