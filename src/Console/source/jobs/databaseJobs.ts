// What can be done with the backups of a database.
import { timestampFromDate } from "@bufbuild/protobuf/wkt";
import { ObjectService } from "../../generated/microkernel/v1/object_service_pb.js";
import { declared } from "../api/objects";
import { to } from "../app/route";
import type { Action, Offer } from "../components/question";
import { jobAction } from "./actions";

/** Reads a date and a time of day, as in 2027-01-03 08:15, in the browser's time zone. */
function momentOf(text: string) {
  const moment = new Date(/^\d{4}-\d\d-\d\d[ T]\d\d:\d\d/.test(text) ? text.replace(" ", "T") : Number.NaN);
  if (Number.isNaN(moment.getTime())) throw new Error(`"${text}" is not a time such as 2027-01-03 08:15.`);
  return timestampFromDate(moment);
}

const restore = (database: string): Action =>
  jobAction(
    "restoreDatabase",
    "Restore",
    {
      title: `Restore ${database} from its backups?`,
      text: ["A job stops it, recovers a backup, and ends when the replica streams again. Its present data is kept aside on the hosts."],
      dangers: [`${database} then lacks what was written after that time.`],
      inputs: [
        {
          name: "time",
          label: "Return to",
          help: "A time such as 2027-01-03 08:15, in the time zone of this browser.",
          placeholder: "the newest state",
        },
      ],
      typed: database,
    },
    ({ time }) => ({ database, ...(time && { to: momentOf(time) }) }),
  );

export const backupOffer = (database: string): Offer =>
  declared.value?.has(`File/${database}-pgbackrest`)
    ? restore(database)
    : { label: "Set up backups", needs: ObjectService.method.apply, address: to("add", "postgres-backup") };
