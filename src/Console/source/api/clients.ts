// The cluster's public API, as one of its nodes serves it.
import { Code, ConnectError, createClient, type Interceptor } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { KV, Maintenance } from "../../generated/etcdserverpb/rpc_pb.js";
import { AvailabilityService } from "../../generated/microkernel/v1/availability_pb.js";
import { DrillService } from "../../generated/microkernel/v1/drill_service_pb.js";
import { EventService } from "../../generated/microkernel/v1/event_pb.js";
import { FencingService } from "../../generated/microkernel/v1/fencing_service_pb.js";
import { GuestService } from "../../generated/microkernel/v1/guest_pb.js";
import { HistoryService } from "../../generated/microkernel/v1/history_service_pb.js";
import { IdentityService } from "../../generated/microkernel/v1/identity_pb.js";
import { JobService } from "../../generated/microkernel/v1/job_pb.js";
import { NodeDriverService } from "../../generated/microkernel/v1/node_driver_service_pb.js";
import { IncidentService } from "../../generated/microkernel/v1/notification_pb.js";
import { ObjectService } from "../../generated/microkernel/v1/object_service_pb.js";
import { OperationService } from "../../generated/microkernel/v1/operation_pb.js";
import { RecipeService } from "../../generated/microkernel/v1/recipe_pb.js";
import { ClusterService } from "../../generated/microkernel/v1/status_pb.js";
import { server } from "./connection";
import { readToken } from "./token";

const withToken: Interceptor = (next) => (request) => {
  const token = readToken();
  if (token) request.header.set("authorization", `Bearer ${token}`);
  return next(request);
};

/** Gets the event "refused" whenever a call fails because the caller is nobody, or nobody any more. */
export const refusals = new EventTarget();

function noticed(error: unknown): never {
  if (ConnectError.from(error).code === Code.Unauthenticated) refusals.dispatchEvent(new Event("refused"));
  throw error;
}

async function* watched<T>(messages: AsyncIterable<T>): AsyncIterable<T> {
  try {
    yield* messages;
  } catch (error) {
    noticed(error);
  }
}

const noticeRefusals: Interceptor = (next) => async (request) => {
  const response = await next(request).catch(noticed);
  return response.stream ? { ...response, message: watched(response.message) } : response;
};

const toServer: Interceptor = (next) => (request) => next({ ...request, url: server.peek() + new URL(request.url).pathname });

const transport = createGrpcWebTransport({
  baseUrl: location.origin,
  interceptors: [withToken, noticeRefusals, toServer],
  defaultTimeoutMs: 15_000,
});

/** For streams, and for fencing, which takes as long as the device does. */
export const patient = { timeoutMs: 0 };

export const availability = createClient(AvailabilityService, transport);
export const cluster = createClient(ClusterService, transport);
export const drills = createClient(DrillService, transport);
export const events = createClient(EventService, transport);
export const fencings = createClient(FencingService, transport);
export const guests = createClient(GuestService, transport);
export const history = createClient(HistoryService, transport);
export const identity = createClient(IdentityService, transport);
export const incidents = createClient(IncidentService, transport);
export const jobs = createClient(JobService, transport);
export const nodeDrivers = createClient(NodeDriverService, transport);
export const objects = createClient(ObjectService, transport);
export const operations = createClient(OperationService, transport);
export const recipeBook = createClient(RecipeService, transport);
export const store = createClient(KV, transport);
export const storeMaintenance = createClient(Maintenance, transport);
