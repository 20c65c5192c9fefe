// The forms for a database under Patroni, and for its backups.
import { resources } from "../api/status";
import { isDatabase } from "../resource/database";
import { addressField, choices, nameField, type Recipe } from "./recipe";

const directory = { label: "Backup directory", help: "On storage that all its hosts have mounted, writable for postgres." };
const backupPackages = "For backups, each host has the package pgbackrest.";
const databases = () => resources.value.filter(isDatabase).map(({ name }) => name);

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
    { ...directory, name: "backup", placeholder: "no backups", optional: true },
  ],
  request: ({ name, address, clients, backup }) => ({
    case: "postgres",
    value: { name, address, backup, clients: clients?.split(/[\s,]+/).filter(Boolean) },
  }),
  needs: ({ backup }) => [
    "Each host has the packages postgresql, patroni, python3-etcd and microkernel-etcd-gateway.",
    ...(backup ? [backupPackages] : []),
    "Debian's own server does not run: systemctl disable --now postgresql",
    "To keep an existing database, use mkctl create postgres --adopt instead.",
  ],
  result: ({ name }) => ["resource", name!],
};

export const postgresBackup: Recipe = {
  title: "Backups for a PostgreSQL database",
  summary: "A backup each night, and an archive of all writes, from which any time can be restored.",
  fields: [
    { name: "database", label: "Database", help: "", options: () => choices(databases()), initial: () => databases()[0] ?? "" },
    { ...directory, name: "directory", placeholder: "/srv/backup" },
  ],
  request: ({ database, directory }) => ({ case: "postgresBackup", value: { database, directory } }),
  needs: () => [backupPackages, "Restart the database afterwards. Its backups begin then."],
  result: ({ database }) => ["resource", database!],
  done: ({ database }) => `The backups of ${database} begin after its restart`,
};
