// The sign-in page says what has become of a session and of its node.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkAccess, picture } from "../browser.js";
import { failing, serve } from "../scripted.js";
import { visit } from "../visit.js";
import { office } from "../worlds.js";

const token = "mk1.anna";
const signOut = (page) => page.getByRole("button", { name: "Sign out" }).click();

/** A cluster that accepts only the tokens in `valid`. */
function withTokens(valid) {
  const GetCaller = (_, sent) => (valid.has(sent) ? { name: "anna", role: "admin" } : failing(16, "no such token"));
  return { ...office(), answers: { GetCaller } };
}

test("a second tab is signed in by the first, however late that answers", () =>
  visit(
    withTokens(new Set([token])),
    async (page, server) => {
      await page.getByText("live from vapp1").waitFor();
      await page.evaluate(() => {
        const { postMessage } = BroadcastChannel.prototype;
        BroadcastChannel.prototype.postMessage = function (message) {
          globalThis.answerNow = () => postMessage.call(this, message);
        };
      });
      const second = await page.context().newPage();
      await second.goto(server.url);
      await second.getByRole("heading", { name: "Sign in" }).waitFor();
      await page.waitForFunction(() => globalThis.answerNow !== undefined, undefined, { polling: 50 });
      await page.evaluate(() => globalThis.answerNow());
      await second.getByText("live from vapp1").waitFor();
    },
    { token },
  ));

test("the sign-in page of a dead node says that it is dead, and links to the others", () =>
  visit(
    office(),
    async (page, server) => {
      await page.getByText("live from vapp1").waitFor();
      await server.close();
      await signOut(page);
      await page.getByRole("alert").getByText("This node does not respond").waitFor();
      await picture(page, "sign-in-dead");
      await checkAccess(page);
      assert.deepEqual(await page.getByRole("link").allInnerTexts(), [
        "vapp2:7400",
        "vapp2.test:7400",
        "witness:7400",
        "witness.test:7400",
      ]);
      assert.equal(await page.getByText("microkernel-signin").count(), 0);
    },
    { token, mayAskOthers: true },
  ));

test("a session whose node dies as it is signed out is ended at another node", async () => {
  const ended = Promise.withResolvers();
  const second = await serve({ ...office(), answers: { SignOut: (_, sent) => ended.resolve(sent) } });
  const world = office();
  world.status.nodes[1].addresses = [new URL(second.url).host];
  await visit(
    world,
    async (page, server) => {
      await page.getByText("live from vapp1").waitFor();
      await page.route(`${server.url}**/SignOut`, (route) => route.abort());
      const asked = page.waitForResponse(`${second.url}**/SignOut`);
      await signOut(page);
      await asked;
      assert.equal(await ended.promise, token);
    },
    { token, mayAskOthers: true },
  ).finally(second.close);
});

test("signing out says that a pasted token stays valid", () =>
  visit(
    withTokens(new Set([token])),
    async (page) => {
      await signOut(page);
      await page.getByText("The token itself stays valid").waitFor();
    },
    { token },
  ));

test("a session that cannot be ended at once is ended when the cluster can do it", () => {
  const valid = new Set([token]);
  const world = withTokens(valid);
  world.answers.SignOut = () => failing(14, "there is no quorum");
  return visit(
    world,
    async (page) => {
      await signOut(page);
      await page.getByText("The cluster answered: there is no quorum. Leave this page open").waitFor();
      world.answers.SignOut = (_, sent) => void valid.delete(sent);
      await page.getByRole("status").waitFor({ state: "detached" });
      assert.equal(valid.size, 0);
    },
    { token },
  );
});

test("a session that has ended only on the nodes in reach: the page keeps saying so", () => {
  const words = "the session has ended on the nodes that vapp1 reaches, and ends on all when there is a quorum";
  const valid = new Set([token]);
  const world = withTokens(valid);
  world.answers.SignOut = (_, sent) => (valid.delete(sent) ? failing(14, words) : failing(16, "no such token"));
  return visit(
    world,
    async (page) => {
      await signOut(page);
      await page.getByText(`This browser has forgotten your session. The cluster answered: ${words}.`, { exact: true }).waitFor();
    },
    { token },
  );
});
