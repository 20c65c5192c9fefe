// A PostgreSQL database is several resources. The one with its name stands for all.
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { needsAttention } from "../components/displayState";

export const isDatabase = (one: ResourceStatus) => one.database?.name === one.name;

/** What a resource is, for people: its agent, or a database with its address. */
export const natureOf = (one: ResourceStatus) => (isDatabase(one) ? `PostgreSQL ${one.database?.address}`.trim() : one.agent);

/** Whether it is a part of a database, and says no more than the database itself. */
export const isImplied = (one: ResourceStatus) =>
  one.database !== undefined && !isDatabase(one) && !one.group && one.nodes.length > 0 && !needsAttention(one);
