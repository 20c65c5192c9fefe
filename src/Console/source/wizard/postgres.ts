// The form for a database under Patroni.
import { addressField, nameField, type Recipe } from "./recipe";

export const postgres: Recipe = {
  title: "A PostgreSQL database",
  summary: "A primary on one host and a replica on each other, under an address that follows the primary.",
  fields: [
    { ...nameField("Name of the database; the names of its objects begin with it."), placeholder: "pg" },
    addressField,
    {
      name: "clients",
      label: "Clients",
      help: "The networks from which clients may sign in, with commas between.",
      placeholder: "the hosts' own networks",
      optional: true,
    },
  ],
  request: ({ name, address, clients }) => ({
    case: "postgres",
    value: { name, address, clients: clients?.split(/[\s,]+/).filter(Boolean) },
  }),
  needs: () => [
    "Each host has the packages postgresql, patroni, python3-etcd and microkernel-etcd-gateway.",
    "Debian's own server does not run: systemctl disable --now postgresql",
    "To keep an existing database, use mkctl create postgres --adopt instead.",
  ],
  result: ({ name }) => ["resource", name!],
};
