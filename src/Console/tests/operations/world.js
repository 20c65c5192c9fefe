// A cluster with something to do for every job.
import { toJson } from "@bufbuild/protobuf";
import { JobSpecSchema } from "../../generated/microkernel/v1/job_pb.js";
import { RunState } from "../../generated/microkernel/v1/status_pb.js";
import { node, object, resource, status } from "../worlds.js";

const both = ["vapp1", "vapp2"];
const database = { name: "pg", address: "10.1.4.5:5432" };
const copies = (...all) => ({ cloned: true, instances: all.map((one, index) => ({ node: both[index], state: RunState.STARTED, ...one })) });

/** vapp2 has lost its disk of the pool fast, for which the volume mail waits. The array md0 does not start. */
export function workshop(more = {}) {
  const all = [
    ["daemon", "process:daemon", both, {}, copies({ promotionScore: 5 }, { promotionScore: 7 })],
    ["fast", "drbd:pool", ["vapp1"], { "on.vapp1.address": "10.0.0.1", "on.vapp2.address": "10.0.0.2" }],
    ["mail", "drbd:volume", ["vapp1"], { pool: "fast" }, copies({})],
    ["md0", "md:array", [], { "on.vapp1.leg": "/dev/sdb", "on.vapp2.leg": "/dev/sdb", device: "/dev/md0", level: "1" }],
    ["pg", "etcd:gateway", both, {}, { database, ...copies({ promoted: true }, { promotionScore: 1 }) }],
    ["pg-patroni", "systemd:microkernel-patroni@pg", both, {}, { database, cloned: true }],
    ["web", "libvirt:domain", ["vapp1"], { volumes: "web-disk0", "backup-directory": "/backup" }],
    ["web-disk0", "drbd:volume", ["vapp1"], { pool: "fast" }, copies({ promoted: true, promotionScore: 1000 })],
  ];
  const pools = { fast: { sizeBytes: 8n << 30n, freeBytes: 2n << 30n, volumeBytes: { mail: 1n, "web-disk0": 1n, old: 1n } } };
  return {
    status: status(
      [node("vapp1", { pools }), node("vapp2")],
      all.map(([name, agent, on, , rest]) => resource(name, on, { agent, ...rest })),
    ),
    objects: all.map(([name, agent, , parameters]) => object(name, "resource", { agent, parameters })),
    guests: [{ name: "web", domain: "shop", node: "vapp1" }],
    ...more,
  };
}

/** Returns the specs of the jobs that were started. */
export const started = (world) => (world.asked.StartJob ?? []).map(({ spec }) => toJson(JobSpecSchema, spec));
