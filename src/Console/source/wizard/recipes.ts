// The things that people build first.
import { adopted } from "./adopted";
import { appliance } from "./appliance";
import { guest } from "./guest";
import { imported } from "./imported";
import { postgres, postgresBackup } from "./postgres";
import { addressField, nameField, type Recipe } from "./recipe";
import { repository } from "./repository";
import { takeOver } from "./takeOver";
import { vm } from "./vm";
import { pool, share, volume } from "./volumes";

const service: Recipe = {
  title: "An address and a service",
  summary: "A web server, a database or any other service, under an address that moves with it.",
  fields: [
    nameField("Name of the group; the names of its resources begin with it."),
    addressField,
    {
      name: "agent",
      label: "Service",
      help: "What starts and stops it. A unit of systemd is systemd:NAME.",
      placeholder: "systemd:nginx",
      agents: ["systemd:", "service:", "lsb:"],
      fills: ({ name }) => `Resource/${name}-service spec.agent`,
    },
  ],
  request: ({ name, address, agent }) => ({ case: "service", value: { name, address, agent } }),
  needs: ({ agent = "" }) => [
    "The service is installed on each node, with the same configuration.",
    ...(agent.startsWith("systemd:")
      ? [`The cluster starts it, and not the host: systemctl disable ${agent.slice("systemd:".length)}`]
      : []),
  ],
  result: ({ name }) => ["group", name!],
};

const address: Recipe = {
  title: "A floating address",
  summary: "An address that follows a healthy host, for a service that runs on all of them.",
  fields: [
    { ...nameField("Name of the resource."), placeholder: "front" },
    { ...addressField, fills: ({ name }) => `Resource/${name} spec.parameters.` },
    {
      name: "check",
      label: "Check",
      help: "A shell command, such as pidof haproxy. A node where it fails does not get the address.",
      optional: true,
    },
  ],
  request: ({ name, address, check }) => ({ case: "address", value: { name, address, check } }),
  needs: () => ["Each node has an interface in the network of the address."],
  result: ({ name }) => ["resource", name!],
};

export const recipes: Readonly<Record<string, Recipe>> = {
  service,
  address,
  postgres,
  "postgres-backup": postgresBackup,
  pool,
  volume,
  vm,
  adopted,
  imported,
  repository,
  "take-over": takeOver,
  guest,
  share,
  appliance,
};
