// Ends a session in the cluster after this browser has forgotten its token.
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { IdentityService } from "../../generated/microkernel/v1/identity_pb.js";
import { pause, server } from "./connection";
import { isUnreachable } from "./failures";
import { findOtherNode } from "./otherNodes";
import { isSilent } from "./signIn";
import { nodes, ownNode } from "./status";

const retryMs = 3_000;
const callMs = 15_000;

/** No session is expected to last longer than a day. */
const triesMax = 86_400_000 / retryMs;

const staysValid = "The token itself stays valid until it expires or an administrator deletes it.";
const forgotten = "This browser has forgotten your session";
const keepsTrying = "Leave this page open, which keeps trying, or have an administrator delete its token.";

/** Returns the words of a node that has no quorum. They say where the session has ended. */
function answerOf(error: unknown): string {
  const { code, rawMessage } = ConnectError.from(error);
  return code === Code.Unavailable && !isUnreachable(error) ? `${forgotten}. The cluster answered: ${rawMessage}.` : "";
}

/** Tries until the cluster has answered. `report` gets what the user must know of the token, which is nothing once it is useless. */
export async function endSession(token: string, report: (remark: string) => void): Promise<void> {
  const call = { timeoutMs: callMs, headers: { authorization: `Bearer ${token}` } };
  let baseUrl = server.peek();
  let answer = "";
  for (let tries = 0; tries < triesMax; tries++) {
    // The usual client would send the token of a later sign-in.
    const identity = createClient(IdentityService, createGrpcWebTransport({ baseUrl }));
    try {
      await identity.signOut({}, call);
      answer = "";
      // Only a session ends; a token that somebody created and pasted is still accepted.
      await identity.getCaller({}, call);
      return report(staysValid);
    } catch (error) {
      if (ConnectError.from(error).code === Code.Unauthenticated) return report(answer);
      answer = answerOf(error) || answer;
      report(`${answer || `${forgotten}, but the cluster could not end it yet.`} ${keepsTrying}`);
      if (isSilent(error)) baseUrl = (await findOtherNode(ownNode.peek(), nodes.peek()))?.origin ?? server.peek();
    }
    await pause(retryMs);
  }
}
