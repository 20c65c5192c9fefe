// Who uses the page, and what they may do.
import type { DescMethod } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { signal } from "@preact/signals";
import type { GetCallerResponse } from "../../generated/microkernel/v1/identity_pb.js";
import { identity } from "./clients";
import { tokenFromProvider, wordsForSignIn } from "./signIn";
import { borrowToken, dropToken, keepToken, onAwake, onDropped, readToken, tellAwake } from "./token";

/** After so long without a key or a click, nobody is at the screen who may change something. */
const idleMsMax = 30 * 60_000;

export type Session =
  { state: "starting" } | { state: "out"; reason: string } | { state: "in"; caller: GetCallerResponse; byToken: boolean };

export const session = signal<Session>({ state: "starting" });

/** Whether the caller's role may make a call: what it may not is not offered. */
export function may(method: DescMethod): boolean {
  const now = session.value;
  return now.state === "in" && now.caller.methods.includes(`${method.parent.typeName}/${method.name}`);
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
  await borrowToken();
  while (session.value.state === "starting") {
    try {
      await enter();
    } catch (error) {
      if (isRefusal(error)) session.value = { state: "out", reason: readToken() ? "Your session has ended." : "" };
      else await new Promise((resolve) => setTimeout(resolve, 1000));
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
  const out: Session = { state: "out", reason };
  dropToken();
  session.value = out;
  if (!token) return;
  identity.signOut({}, { headers: { authorization: `Bearer ${token}` } }).catch((error) => {
    if (isRefusal(error) || ConnectError.from(error).code === Code.Unimplemented || session.value !== out) return;
    session.value = {
      state: "out",
      reason: `${reason} This browser has forgotten your session, but the cluster could not end it now.`.trim(),
    };
  });
}

/** Whether a call failed because the caller is nobody, or nobody any more. */
export const isRefusal = (error: unknown) => ConnectError.from(error).code === Code.Unauthenticated;

async function enter(): Promise<void> {
  const caller = await identity.getCaller({});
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
