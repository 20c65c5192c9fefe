// Getting a session's token: for a password, or from an OpenID provider. Only the page's own node is asked.
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { SignInService } from "../../generated/microkernel/v1/sign_in_pb.js";
import { isUnreachable } from "./failures";

const client = createClient(SignInService, createGrpcWebTransport({ baseUrl: location.origin, defaultTimeoutMs: 70_000 }));

/** Where this tab keeps what it needs when it is back from the provider. */
const key = "openid";
const redirectUri = `${location.origin}/`;

export interface Methods {
  password: boolean;
  openIdProvider: string;
}

export const isSilent = (error: unknown): boolean => isUnreachable(error) || ConnectError.from(error).code === Code.DeadlineExceeded;

/** What the node offers besides tokens: nothing where it refuses to say, and "silent" where it does not respond. */
export const readMethods = (): Promise<Methods | "silent"> =>
  client
    .getSignInMethods({}, { timeoutMs: 8_000 })
    .catch((error) => (isSilent(error) ? "silent" : { password: false, openIdProvider: "" }));

export const tokenForPassword = async (name: string, password: string) =>
  (await client.signIn({ credentials: { case: "password", value: { name: name.trim(), password } } })).token;

/** Leaves this page for the provider's. */
export async function goToProvider(): Promise<void> {
  const { url, state, verifier } = await client.beginOpenIdSignIn({ redirectUri });
  sessionStorage.setItem(key, JSON.stringify({ state, verifier, page: location.hash }));
  location.assign(url);
}

/** Takes the provider's answer out of the page's address, and returns to where the user was; undefined without one. */
export async function tokenFromProvider(): Promise<string | undefined> {
  const answer = new URLSearchParams(location.search);
  if (!answer.has("state")) return undefined;
  const begun = JSON.parse(sessionStorage.getItem(key) ?? "{}");
  sessionStorage.removeItem(key);
  history.replaceState(null, "", location.pathname);
  // Anybody can send a link with a code of their own.
  if (answer.get("state") !== begun.state) throw new Error("This sign-in was not begun in this tab. Try again.");
  if (begun.page) location.replace(begun.page);
  const code = answer.get("code");
  if (!code)
    throw new Error(
      `The provider has not signed you in: ${answer.get("error_description") ?? answer.get("error") ?? "it gave no reason"}.`,
    );
  return (await client.signIn({ credentials: { case: "openId", value: { code, verifier: begun.verifier, redirectUri } } })).token;
}

/** Says why a sign-in failed. */
export function wordsForSignIn(error: unknown): string {
  if (!(error instanceof ConnectError)) return (error as Error).message;
  if (error.code === Code.Unknown || error.code === Code.DeadlineExceeded || error.rawMessage.startsWith("HTTP ")) {
    return "This node does not respond. Try again, or open the console of another node.";
  }
  // Names of programs and people stay as they are written.
  return `${error.rawMessage.replace(/^(the|too|your|this|passwords) /, (word) => word[0]!.toUpperCase() + word.slice(1))}.`;
}
