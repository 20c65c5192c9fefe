// Who uses the page, and what they may do.
import type { DescMethod } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { signal } from "@preact/signals";
import type { GetCallerResponse } from "../../generated/microkernel/v1/identity_pb.js";
import { JobService } from "../../generated/microkernel/v1/job_pb.js";
import { ObjectService } from "../../generated/microkernel/v1/object_service_pb.js";
import { identity } from "./clients";
import { pause } from "./connection";
import { tokenFromProvider, wordsForSignIn } from "./signIn";
import { endSession } from "./signOut";
import { askForToken, dropToken, keepToken, onAwake, onDropped, onOffered, readToken, tellAwake } from "./token";

/** After so long without a key or a click, nobody is at the screen who may change something. */
const idleMsMax = 30 * 60_000;

const retryMs = 1_000;

export type Session =
  { state: "starting" } | { state: "out"; reason: string } | { state: "in"; caller: GetCallerResponse; byToken: boolean };

export const session = signal<Session>({ state: "starting" });

const hasRole = (role: string): boolean => session.value.state === "in" && session.value.caller.role === role;

/** The roles that are limited to resources with certain labels. */
export const teamRoles = ["resource-restarter", "resource-operator"];

const limitedForTeams: DescMethod[] = [ObjectService.method.apply, JobService.method.startJob, JobService.method.cancelJob];

export const isAdmin = (): boolean => hasRole("admin");

/**
 * Whether the caller's role may make a call: what it may not is not offered.
 * @param isForTeams The roles with labels may use `Apply` only to start and stop, and jobs only to restart a database.
 */
export function may(method: DescMethod, isForTeams = false): boolean {
  const now = session.value;
  const isBeyondRole = limitedForTeams.includes(method) && teamRoles.some(hasRole) && !isForTeams;
  return now.state === "in" && now.caller.methods.includes(`${method.parent.typeName}/${method.name}`) && !isBeyondRole;
}

/** Finds out who calls: by the browser's certificate, by the answer of an OpenID provider, or by the token of this tab or of another one. */
export async function begin(): Promise<void> {
  onDropped(() => (session.value = { state: "out", reason: "You signed out in another tab." }));
  for (const type of ["keydown", "pointerdown"]) addEventListener(type, noticeInput, { capture: true, passive: true });
  onAwake(stayAwake);
  try {
    keepToken((await tokenFromProvider()) ?? readToken());
  } catch (error) {
    session.value = { state: "out", reason: wordsForSignIn(error) };
    return;
  }
  onOffered(borrow);
  if (!readToken()) askForToken();
  await resume();
}

function borrow(token: string): void {
  const { state } = session.value;
  if (state === "in") return;
  keepToken(token);
  if (state === "starting") return;
  session.value = { state: "starting" };
  void resume();
}

/** Asks who calls until a node answers. A refusal counts only for the token that was sent, not for one that has arrived since. */
async function resume(): Promise<void> {
  while (session.value.state === "starting") {
    const sent = readToken();
    try {
      await enter();
    } catch (error) {
      if (!isRefusal(error)) await pause(retryMs);
      else if (sent === readToken()) session.value = { state: "out", reason: sent ? "Your session has ended." : "" };
    }
  }
}

/** Signs in with a token; the error says why not. */
export async function signIn(token: string): Promise<void> {
  keepToken(token.trim());
  try {
    await enter();
  } catch (error) {
    keepToken("");
    throw isRefusal(error) ? new Error("The cluster does not know this token: it is incomplete, has expired or was deleted.") : error;
  }
}

/** Forgets the token, and has the cluster end it where it is that of a session. */
export function signOut(reason: string): void {
  const token = readToken();
  let out: Session = { state: "out", reason };
  dropToken();
  session.value = out;
  if (!token) return;
  void endSession(token, (remark) => {
    if (session.value !== out) return;
    out = { state: "out", reason: `${reason} ${remark}`.trim() };
    session.value = out;
  });
}

/** Whether a call failed because the caller is nobody, or nobody any more. */
export const isRefusal = (error: unknown) => ConnectError.from(error).code === Code.Unauthenticated;

async function enter(): Promise<void> {
  const sent = readToken();
  const caller = await identity.getCaller({});
  if (sent !== readToken()) return enter();
  session.value = { state: "in", caller, byToken: readToken() !== "" };
  stayAwake();
}

let idle: ReturnType<typeof setTimeout> | undefined;

function noticeInput(): void {
  stayAwake();
  tellAwake();
}

function stayAwake(): void {
  clearTimeout(idle);
  const now = session.value;
  // A screen on the wall that only looks may stay.
  if (now.state !== "in" || !now.byToken || now.caller.role === "viewer") return;
  idle = setTimeout(() => signOut("You were signed out after 30 minutes of inactivity."), idleMsMax);
}
