// The jobs that copy a guest's disks, or add one.
import type { Guest } from "../../generated/microkernel/v1/guest_pb.js";
import type { Input } from "../components/Inputs";
import type { Action } from "../components/question";
import { listOf } from "../storage/kinds";
import { backupsOf } from "../storage/places";
import { poolNames } from "../storage/pools";
import { choices } from "../wizard/recipe";
import { jobAction } from "./actions";

const poolInput = (): Input => ({ name: "pool", label: "Pool", options: choices(poolNames()) });

const snapshotInput = ({ snapshots }: Guest): Input => ({
  name: "name",
  label: "Snapshot",
  options: choices(snapshots.map(({ name }) => name).toReversed()),
});

const revert = (guest: string): Action =>
  jobAction(
    "revertGuest",
    "Put back to a backup",
    {
      title: `Put ${guest} back to a backup?`,
      text: ["It keeps running while new volumes are filled. Its present volumes stay as they are, until somebody destroys them."],
      dangers: [`${guest} is then restarted, without what it has written since the backup.`],
      inputs: [
        {
          name: "backup",
          label: "Backup",
          help: "The path of a backup. Without a time at its end, the newest one.",
          initial: backupsOf(guest),
          required: true,
        },
      ],
      typed: guest,
    },
    ({ backup }) => ({ guest, backup }),
  );

const snapshot = (guest: string): Action =>
  jobAction(
    "snapshotGuest",
    "Make a snapshot",
    {
      title: `Make a snapshot of ${guest}?`,
      text: ["It keeps running while its disks are copied, which takes as much space as they do. Change it when the job has ended."],
      inputs: [{ name: "name", label: "Name", placeholder: "before-update", required: true }],
    },
    ({ name }) => ({ guest, name }),
  );

const rollBack = (guest: Guest): Action =>
  jobAction(
    "revertGuest",
    "Roll back to a snapshot",
    {
      title: `Roll ${guest.name} back?`,
      text: ["The snapshot becomes its disks, and so is used up. Its present volumes stay as they are, until somebody destroys them."],
      dangers: [`${guest.name} is restarted, without what it has written since the snapshot.`],
      inputs: [snapshotInput(guest)],
      typed: guest.name,
    },
    ({ name }) => ({ guest: guest.name, snapshot: name }),
  );

const deleteSnapshot = (guest: Guest): Action =>
  jobAction(
    "deleteSnapshot",
    "Delete a snapshot",
    {
      title: `Delete a snapshot of ${guest.name}?`,
      text: ["The guest is not affected."],
      dangers: ["The snapshot cannot be recovered."],
      inputs: [snapshotInput(guest)],
      typed: guest.name,
    },
    ({ name }) => ({ guest: guest.name, name }),
  );

const clone = (guest: string): Action =>
  jobAction(
    "cloneGuest",
    "Clone",
    {
      title: `Clone ${guest}?`,
      text: ["It keeps running while its disks are copied. The copy is then started, without a schedule of backups."],
      inputs: [
        { name: "name", label: "Name of the copy", required: true },
        { name: "bridges", label: "Bridges", help: "Without one, the copy has no network card." },
        { name: "address", label: "Address", help: "For cloud-init. Default: by DHCP.", placeholder: "10.1.4.21/24" },
        { name: "gateway", label: "Gateway" },
      ],
    },
    ({ name, bridges, address, gateway }) => ({ guest, name, bridges: listOf(bridges ?? ""), network: { address, gateway } }),
  );

const testRestore = (guest: string): Action =>
  jobAction(
    "testRestore",
    "Test a restore",
    {
      title: `Test the newest backup of ${guest}?`,
      text: ["It is restored as a copy, booted without a network, and removed. The guest is not affected."],
    },
    () => ({ guest }),
  );

const addDisk = (guest: string): Action =>
  jobAction(
    "addDisk",
    "Add a disk",
    {
      title: `Give ${guest} another disk?`,
      text: ["It keeps running."],
      inputs: [poolInput(), { name: "size", label: "Size", placeholder: "20G", required: true }],
    },
    ({ pool, size }) => ({ guest, pool, size }),
  );

const refresh = ({ name, follows }: Guest): Action =>
  jobAction("followGuest", "Refresh", { title: `Refresh ${name} now?`, text: [`It gets the newest backup in ${follows}.`] }, () => ({
    guest: name,
  }));

export const followGuest = (): Action =>
  jobAction(
    "followGuest",
    "Follow a guest of another site",
    {
      title: "Keep a standby copy?",
      text: ["The copy stays disabled, and gets each new backup of its original. The pool needs room for two copies."],
      inputs: [
        { name: "backups", label: "Backups", help: "The path of the guest's backups.", placeholder: "nas:office/web", required: true },
        poolInput(),
        { name: "bridges", label: "Bridges", help: "One for each of its network cards. Default: those of the original." },
      ],
    },
    ({ backups = "", pool, bridges }) => ({ guest: backups.split("/").findLast(Boolean), backups, pool, bridges: listOf(bridges ?? "") }),
  );

export const guestJobs = (guest: Guest): Action[] =>
  guest.follows
    ? [refresh(guest), testRestore(guest.name), clone(guest.name)]
    : [
        revert(guest.name),
        testRestore(guest.name),
        snapshot(guest.name),
        ...(guest.snapshots.length > 0 ? [rollBack(guest), deleteSnapshot(guest)] : []),
        clone(guest.name),
        addDisk(guest.name),
      ];
