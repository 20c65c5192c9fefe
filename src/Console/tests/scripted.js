// A node that says what a test wants: for states that a real cluster is seldom in, and for sizes that no machine has room for.
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { timestampNow } from "@bufbuild/protobuf/wkt";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { buffer } from "node:stream/consumers";
import { KV, Maintenance } from "../generated/etcdserverpb/rpc_pb.js";
import { AvailabilityService } from "../generated/microkernel/v1/availability_pb.js";
import { DrillService } from "../generated/microkernel/v1/drill_service_pb.js";
import { EventService, ListEventsResponseSchema } from "../generated/microkernel/v1/event_pb.js";
import { FencingService } from "../generated/microkernel/v1/fencing_service_pb.js";
import { GuestService } from "../generated/microkernel/v1/guest_pb.js";
import { HistoryService } from "../generated/microkernel/v1/history_service_pb.js";
import { IdentityService } from "../generated/microkernel/v1/identity_pb.js";
import { JobService, WatchJobResponseSchema } from "../generated/microkernel/v1/job_pb.js";
import { CallFailureCode, CallFailureSchema } from "../generated/microkernel/v1/obstacle_pb.js";
import { NodeDriverService } from "../generated/microkernel/v1/node_driver_service_pb.js";
import { ObjectService, WatchResponse_Change as Change, WatchResponseSchema } from "../generated/microkernel/v1/object_service_pb.js";
import { OperationService } from "../generated/microkernel/v1/operation_pb.js";
import { IncidentService } from "../generated/microkernel/v1/notification_pb.js";
import { RecipeService } from "../generated/microkernel/v1/recipe_pb.js";
import { ClusterService, WatchStatusResponseSchema } from "../generated/microkernel/v1/status_pb.js";
import { readManifest } from "./manifests.js";
import { recall } from "./past.js";

const services = [
  ClusterService,
  DrillService,
  EventService,
  FencingService,
  GuestService,
  HistoryService,
  IdentityService,
  AvailabilityService,
  IncidentService,
  JobService,
  KV,
  Maintenance,
  NodeDriverService,
  ObjectService,
  OperationService,
  RecipeService,
];
const methods = new Map(services.flatMap((service) => service.methods.map((method) => [`${service.typeName}/${method.name}`, method])));

const folder = new URL("../../../artifacts/console/", import.meta.url).pathname;
const types = { html: "text/html", js: "text/javascript", css: "text/css", svg: "image/svg+xml" };

const frame = (flag, bytes) => {
  const head = Buffer.alloc(5);
  head[0] = flag;
  head.writeUInt32BE(bytes.length, 1);
  return Buffer.concat([head, bytes]);
};
const message = (schema, value) => frame(0, toBinary(schema, create(schema, value)));
const ending = (code) => frame(0x80, Buffer.from(`grpc-status: ${code}\r\n`));
const [ok, unavailable, unauthenticated] = [0, 14, 16].map(ending);

/** Ends a call with a code and the cluster's words. */
export const failing = (code, text) => frame(0x80, Buffer.from(`grpc-status: ${code}\r\ngrpc-message: ${encodeURIComponent(text)}\r\n`));

function conflict({ metadata: { name, revision }, spec }) {
  const title = `${spec.case[0].toUpperCase()}${spec.case.slice(1)}/${name}`;
  return coded(10, CallFailureCode.OBJECT_CHANGED, `${title} was ${revision < 0n ? "created" : "changed"} after it was read`);
}

const coded = (status, code, text) =>
  failure(status, [["microkernel.v1.CallFailure", toBinary(CallFailureSchema, create(CallFailureSchema, { code }))]], text);

/** Refuses a confirmation whose preview is no longer true. */
export const outdated = () => coded(9, CallFailureCode.PREVIEW_OUTDATED, "this would not do what its preview showed");

const forcible = (risk) => ["microkernel.v1.ForcibleRisk", write([[1, risk]])];

/** Refuses a call for a risk that force would accept. */
export const risky = (risk) => failure(9, [forcible(risk)], `${risk}, or use --force`);

/** As the core compares revisions: 0 replaces anything, and -1 nothing. */
function isOutdated({ metadata: { name, revision }, spec }, stored) {
  const now = stored.findLast((one) => one.metadata.name === name && one.spec.case === spec.case);
  return revision !== 0n && revision !== (now ? now.metadata.revision : -1n);
}

/** Refuses a call for fields, as { "Resource/web: spec.parameters.ip": "why" }: a google.rpc.BadRequest among the details. */
export function refusal(problems, risk) {
  const violations = Object.entries(problems).map(([field, text]) => [
    1,
    write([
      [1, field],
      [2, text],
    ]),
  ]);
  return failure(3, [["google.rpc.BadRequest", write(violations)], ...(risk ? [forcible(risk)] : [])]);
}

const write = (fields, writer = new BinaryWriter()) =>
  fields
    .reduce(
      (all, [number, value]) => all.tag(number, WireType.LengthDelimited)[typeof value === "string" ? "string" : "bytes"](value),
      writer,
    )
    .finish();

/** Ends a call with a code and details, each a type and its bytes. */
function failure(code, typed, text = "refused") {
  const anys = typed.map(([type, detail]) => [
    3,
    write([
      [1, `type.googleapis.com/${type}`],
      [2, detail],
    ]),
  ]);
  const details = write([[2, text], ...anys], new BinaryWriter().tag(1, WireType.Varint).int32(code));
  return frame(
    0x80,
    Buffer.from(
      `grpc-status: ${code}\r\ngrpc-message: ${encodeURIComponent(text)}\r\ngrpc-status-details-bin: ${Buffer.from(details).toString("base64")}\r\n`,
    ),
  );
}

const reads =
  /\/(GetCaller|WatchStatus|Watch|List|ListEvents|ListIncidents|GetAvailability|ListHistory|ListGuests|GetPlan|GetAgent|GetDriver|GetHostLoad)$/;

/** What each role may call besides those, as far as the tests need it. */
const granted = {
  viewer: /\/(ListFencings|GetDrill|ListJobs|WatchJob)$/,
  "resource-restarter": /\/(Restart|StartJob|CancelJob|ListJobs|WatchJob)$/,
  "resource-operator": /\/(Restart|Apply|StartJob|CancelJob|ListJobs|WatchJob)$/,
};

export const methodsOf = (role) => [...methods.keys()].filter((name) => !granted[role] || reads.test(name) || granted[role].test(name));

/** What a world answers, by method: a message, several, or how the call ends. All other methods answer an empty message. */
const answersOf = (world, declare) => ({
  GetCaller: () => ({ name: "anna", role: world.role ?? "admin", methods: methodsOf(world.role) }),
  CreateToken: () => ({ token: `mk1.${world.asked.CreateToken.length}`, notAfter: timestampNow() }),
  ListTokens: () => ({ tokens: world.tokens }),
  WatchStatus: () => world.status,
  Watch: () => [...(world.objects ?? []).map((object) => ({ change: Change.PUT, object })), { change: Change.SYNCED }],
  List: () => ({ objects: world.objects }),
  ListEvents: ({ after }) =>
    (world.history ?? [])
      .filter(({ content }) => content.case === "event" && content.value.sequence > after)
      .map(({ content }) => ({ event: content.value })),
  ListHistory: (request) =>
    world.hasJournal === false ? unavailable : recall(world.history ?? [], request).map((value) => ({ answer: { case: "record", value } })),
  GetAvailability: () => ({ services: world.availability ?? [] }),
  ListIncidents: () => (world.incidents ?? []).map((incident) => ({ incident })),
  ListFencings: () => ({ fencings: world.fencings }),
  ListGuests: () => ({ guests: world.guests }),
  StartJob: ({ spec }) => {
    const job = { id: (world.jobs ??= []).length + 1, spec, state: 1, phase: 1, startedBy: "anna", started: timestampNow() };
    world.jobs.push(job);
    return { job };
  },
  ListJobs: () => ({ jobs: world.jobs, runner: "vapp1" }),
  WatchJob: ({ id }) => {
    const job = world.jobs?.find((one) => one.id === id);
    return job ? { job } : failing(5, `there is no job ${id}`);
  },
  GetDrill: () => ({ report: world.drill }),
  GetDriver: () => ({ agents: Object.keys(world.agents ?? {}), instances: [{}] }),
  Expand: (request) => world.expand?.(request),
  GetAgent: ({ agent }) => ({ agent: { name: agent, ...world.agents?.[agent] } }),
  GetHostLoad: () => ({ load: 0.42, processors: 4, memoryBytes: 16n << 30n, availableMemoryBytes: 10n << 30n }),
  GetPlan: () => world.plan ?? {},
  ConfirmFenced: ({ force }) => (world.risk && !force ? risky(world.risk) : {}),
  InstructResource: () => ({ succeeded: true }),
  TestAlert: ({ node }) => ({ tests: [{ failure: node === "witness" ? "no route to host" : "" }] }),
  Snapshot: () => ({ blob: Buffer.alloc(100) }),
  ReadManifests: ({ text }) => readManifest(text),
  Apply: ({ objects, dryRun, force }) => {
    const stale = objects.find((one) => isOutdated(one, world.objects ?? []));
    if (stale) return conflict(stale);
    const problems = world.refuse?.(objects) ?? {};
    if (Object.keys(problems).length > 0) return refusal(problems);
    if (world.risk && !force) return risky(world.risk);
    if (!dryRun) declare(objects);
    return { fieldWarnings: world.warn?.(objects) };
  },
});

/**
 * Serves a world: `status` (a WatchStatusResponse), `objects`, `history`, `incidents`, `plan`, `expand` (answers a recipe), `agents` by name,
 * `refuse` (returns what is wrong with objects, by field), `warn` (returns warnings), `risk`, the caller's `role`, and `hasEnded` for a session
 * that is over. Requests are kept in `asked` by method, what was declared in `applied`.
 * `answers` replaces what methods answer; each gets the request and the caller's token.
 * What is published goes to every page that follows the status.
 */
export async function serve(world) {
  Object.assign(world, { asked: {}, applied: [] });
  for (const { metadata } of world.objects ?? []) metadata.revision ??= 1n;
  const streams = new Map();
  let isSilent = false;
  const send = (name, schema, value) => {
    for (const [answer, method] of streams) if (method === name && !isSilent) answer.write(message(schema, value));
  };
  const answers = answersOf(world, (objects) => {
    world.applied.push(...objects);
    for (const object of objects) send("Watch", WatchResponseSchema, { change: Change.PUT, object });
  });
  // As a core does, so that the page does not take it for lost however slow a test is.
  let head = world.status.status;
  const beat = setInterval(() => send("WatchStatus", WatchStatusResponseSchema, { status: head }), 2_000);

  async function call({ name, input, output }, body, token, answer) {
    const request = fromBinary(input, body.subarray(5));
    (world.asked[name] ??= []).push(request);
    const result = world.hasEnded ? unauthenticated : await ((world.answers?.[name] ?? answers[name])?.(request, token) ?? {});
    if (Buffer.isBuffer(result)) return answer.end(result);
    for (const value of [result].flat()) answer.write(message(output, value));
    if (!name.startsWith("Watch") && !request.follow) return answer.end(ok);
    streams.set(answer, name);
    answer.on("close", () => streams.delete(answer));
  }

  const server = createServer(async (request, answer) => {
    if (isSilent) return;
    const name = request.url.slice(1) || "index.html";
    const toAll = {
      "access-control-allow-origin": "*",
      "access-control-allow-headers": request.headers["access-control-request-headers"] ?? "",
    };
    if (request.method === "OPTIONS") answer.writeHead(204, toAll).end();
    else if (methods.has(name)) {
      const body = await buffer(request);
      answer.writeHead(200, { "content-type": "application/grpc-web+proto", ...toAll }).flushHeaders();
      await call(methods.get(name), body, request.headers.authorization?.replace("Bearer ", ""), answer);
    } else if (existsSync(`${folder}${name}.br`)) {
      answer.writeHead(200, { "content-type": types[name.split(".").at(-1)], "content-encoding": "br" });
      answer.end(readFileSync(`${folder}${name}.br`));
    } else answer.writeHead(404).end();
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  return {
    url: `http://127.0.0.1:${server.address().port}/`,
    publish: (change) => {
      head = change.status;
      send("WatchStatus", WatchStatusResponseSchema, change);
    },
    /** As the jobs sidecar does. */
    advance: (id, change) =>
      send("WatchJob", WatchJobResponseSchema, {
        job: Object.assign(
          world.jobs.find((one) => one.id === id),
          change,
        ),
      }),
    record: (event) => {
      world.history.push({ content: { case: "event", value: event } });
      send("ListEvents", ListEventsResponseSchema, { event });
    },
    /** As a colleague does. */
    declare: (object) => {
      world.objects.push(object);
      send("Watch", WatchResponseSchema, { change: Change.PUT, object });
    },
    /** As a colleague does. */
    remove: (object) => {
      world.objects.splice(world.objects.indexOf(object), 1);
      send("Watch", WatchResponseSchema, { change: Change.DELETED, object });
    },
    /** As a host without power: its connections stay open, and nothing comes. */
    fallSilent: () => void (isSilent = true),
    close: () => {
      clearInterval(beat);
      const closed = new Promise((resolve) => server.close(resolve));
      server.closeAllConnections();
      return closed;
    },
  };
}
