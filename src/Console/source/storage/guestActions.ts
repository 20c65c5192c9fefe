// What can be done with the guests that the cluster has created, besides what can be done with any resource.
import { type Guest, GuestService } from "../../generated/microkernel/v1/guest_pb.js";
import { guests, patient } from "../api/clients";
import { specOf } from "../api/objects";
import type { Action } from "../components/question";
import { save } from "../components/save";
import { changing } from "../configuration/actions";
import { guestJobs } from "../jobs/guestJobs";
import { backupsOf, targetOf } from "./places";

const danger = "It loses what it has not written to its disks.";

const powerOff = ({ name, node, domain }: Guest): Action => ({
  label: "Power off",
  needs: GuestService.method.powerOffGuest,
  question: { title: `Cut the power of ${name}?`, text: ["It stays off until somebody starts it again."], dangers: [danger], typed: name },
  run: async () => {
    await guests.powerOffGuest({ node, guest: domain }, patient);
    return `${name} is off.`;
  },
});

const reset = ({ name, node, domain }: Guest): Action => ({
  label: "Reset",
  needs: GuestService.method.resetGuest,
  question: { title: `Press the reset button of ${name}?`, text: ["It boots again at once."], dangers: [danger], typed: name },
  run: async () => {
    await guests.resetGuest({ node, guest: domain });
    return `${name} is reset.`;
  },
});

function backUp({ name, domain }: Guest): Action {
  const usual = targetOf(name);
  return {
    label: "Back up",
    needs: GuestService.method.startGuestBackup,
    question: {
      title: `Back up ${name} now?`,
      text: ["The backup continues when you close this page."],
      inputs: [
        {
          name: "directory",
          label: "Target",
          help: "An existing directory on its host, or a repository as in nas:.",
          placeholder: usual,
          required: !usual,
        },
      ],
    },
    run: async (_, { values: { directory } }) => {
      const { node, state } = (await guests.startGuestBackup({ guest: domain, directory }, patient)).backup!;
      if (state.case === "failure") throw new Error(`Backing up ${name} failed on ${node}: ${state.value}`);
      return `The backup of ${name} has begun on ${node}.`;
    },
  };
}

const fetchFile = ({ name, node }: Guest): Action => ({
  label: "Fetch a file",
  needs: GuestService.method.fetchGuestFile,
  question: {
    title: `Fetch a file from a backup of ${name}?`,
    text: ["Opening the backup can take a minute."],
    inputs: [
      { name: "backup", label: "Backup", help: "Without a time at its end, the newest one.", initial: backupsOf(name), required: true },
      { name: "path", label: "File", help: "Its path in the guest.", placeholder: "/etc/fstab", required: true },
    ],
  },
  run: async (_, { values: { backup, path = "" } }) => {
    const parts: BlobPart[] = [];
    for await (const { data } of guests.fetchGuestFile({ node, backup, path }, patient)) parts.push(data.slice());
    const file = new Blob(parts, { type: "application/octet-stream" });
    save(file, path.split(/[/\\]/).at(-1)!);
    return `${path}: ${file.size.toLocaleString()} bytes.`;
  },
});

export const staysOff = (name: string) => specOf("resource", name)?.parameters["on-shutdown"] === "stay-off";

function afterShutdown(name: string): Action {
  const [value, label, outcome] = staysOff(name)
    ? ["restart", "Restart after a shutdown", "is started again"]
    : ["stay-off", "Stay off after a shutdown", "stays off"];
  return changing(
    [`Resource/${name}`],
    ({ spec }) => {
      if (spec.case === "resource") spec.value.parameters["on-shutdown"] = value;
    },
    {
      label,
      title: `${label}?`,
      text: [`When ${name} is shut down from inside, it ${outcome}. After a crash it is always restarted.`],
      done: `${name} ${outcome} after a shutdown from inside.`,
    },
  );
}

export const guestOffers = (guest: Guest): Action[] => [
  ...(guest.node ? [powerOff(guest), reset(guest)] : []),
  backUp(guest),
  fetchFile(guest),
  ...guestJobs(guest),
  afterShutdown(guest.name),
];
