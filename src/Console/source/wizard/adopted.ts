// The form for a copy of a guest that libvirt already has.
import { choices, members, nameField, type Recipe } from "./recipe";
import { poolField, poolNeeds } from "./volumes";

export const adopted: Recipe = {
  title: "An existing virtual machine",
  summary: "A libvirt guest whose disks are copied to volumes in a pool. The originals are left as they are.",
  fields: [
    { ...nameField("Name of the guest in the cluster."), placeholder: "mail" },
    { name: "definition", label: "Definition", help: "Paste the output of 'virsh dumpxml GUEST'.", isLong: true },
    poolField,
    {
      name: "source",
      label: "Host with its disks",
      help: "The other host may have old images at the same paths.",
      options: () => [["", "Choose a host"], ...choices(members())],
    },
  ],
  request: ({ name, definition, pool, source }) => ({ case: "adoptedGuest", value: { name, definition, pool, source } }),
  needs: () => [...poolNeeds(), "The guest is shut down, and libvirt no longer has it: virsh undefine GUEST"],
  result: ({ name }) => ["resource", name!],
};
