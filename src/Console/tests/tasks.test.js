// Roles, moves and a failover on a real cluster. The guest and the database are migration.yaml and promotable.yaml of samples/instances.
import assert from "node:assert/strict";
import { test } from "node:test";
import { create, toBinary } from "@bufbuild/protobuf";
import { FenceRequestSchema } from "../generated/microkernel/v1/operation_pb.js";
import { checkAccess, go, openBrowser, picture, signIn } from "./browser.js";
import {
  admin,
  apply,
  button,
  choose,
  confirm,
  dialog,
  fill,
  main,
  open,
  operator,
  page,
  pageOf,
  panel,
  ports,
  row,
  stands,
  viewer,
} from "./real.js";

const group = "VirtualHTTP",
  address = "ip-10.1.4.150";
const otherThan = (node) => (node === "vapp1" ? "vapp2" : "vapp1");

/** The node that runs the service. */
async function place() {
  await open("Resources");
  return stands(group, "started");
}

test("a wrong token is refused with a reason", async () => {
  const stranger = await pageOf("");
  await signIn(stranger, "mk1.wrong");
  await stranger.getByRole("alert").getByText("does not know this token").waitFor();
  await checkAccess(stranger);
  await stranger.context().close();
});

test("the sign-in outlives a reload, and nothing runs that is not the page's own", async () => {
  await page.reload();
  await page.getByText("live from witness").waitFor();
  const refused = await page.evaluate(() => {
    const script = document.createElement("script");
    try {
      script.text = "globalThis.strange = true";
      document.head.append(script);
    } catch {
      /* Trusted Types */
    }
    return globalThis.strange !== true;
  });
  assert.ok(refused, "a script of nobody ran");
  page.faults.length = 0;
});

test("a service is moved by keyboard alone, after a look at what will happen", async () => {
  const from = await place();
  await go(page, `#/group/${group}`);
  await button(/^Move/).press("Enter");
  await dialog().getByText(`${address} moves from ${from} to`).waitFor();
  await checkAccess(page);
  // From the choice to Cancel, and to the button that does it.
  for (let pressed = 0; pressed < 2; pressed++) await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.getByRole("status").getByText(`Moving ${group} to`).waitFor();
  await open("Resources");
  await stands(address, "started", otherThan(from));
});

test("a guest is moved live", async () => {
  const from = await stands("counter", "started");
  await choose("counter", "Move");
  await dialog().getByText(`counter moves live from ${from}`).waitFor();
  await confirm();
  await stands("counter", "started", otherThan(from));
});

test("a database is switched over", async () => {
  const [, from] = /(\w+) \(promoted\)/.exec(await stands("db", "started", "(promoted)"));
  await choose("db", "Switch over");
  await dialog()
    .getByText(`db is demoted on ${from}, is promoted on ${otherThan(from)}`)
    .waitFor();
  await confirm();
  await stands("db", "started", `${otherThan(from)} (promoted)`);
});

test("a wrong parameter is refused at its field, a doubtful one is named there", async () => {
  const helpAt = (name) => page.locator(`[id="spec.parameters.${name}-help"]`);
  await choose(address, "Edit");
  await fill({ ip: "" });
  await helpAt("ip").getByText("It is needed.").waitFor();
  assert.ok(await button("Apply").isDisabled());
  await main()
    .getByText(/more, which have defaults/)
    .click();
  await fill({ ip: "10.1.4.150", arp_count: "often" });
  await main().getByText("could not start again").waitFor();
  assert.ok(await button("Apply").isDisabled());
  // The agent does not check this one itself.
  await fill({ arp_count: "5", arp_count_refresh: "often" });
  await helpAt("arp_count_refresh").getByText("expected a whole number").waitFor();
  await picture(page, "real-change", {});
});

test("a viewer sees everything and may change nothing; an operator moves and declares nothing", async () => {
  for (const [token, moves] of [
    [viewer, 0],
    [operator, 1],
  ]) {
    const other = await pageOf(token);
    await go(other, `#/group/${group}`);
    await other.getByRole("region", { name: "Configuration" }).waitFor();
    assert.equal(await other.getByRole("button", { name: /^Move/ }).count(), moves);
    assert.equal(await other.getByRole("button", { name: /^(Stop|Delete)/ }).count(), 0);
    await other.context().close();
  }
});

let fenced;

/** The console never forces a fencing, so this is the call that `mkctl fence --force` makes. */
function fenceByForce(node) {
  const message = toBinary(FenceRequestSchema, create(FenceRequestSchema, { node, force: true }));
  return page.evaluate(
    async ([frame, token]) => {
      const answer = await fetch("/microkernel.v1.OperationService/Fence", {
        method: "POST",
        headers: { "content-type": "application/grpc-web+proto", authorization: `Bearer ${token}` },
        body: new Uint8Array(frame),
      });
      await answer.arrayBuffer();
    },
    [[0, 0, 0, 0, message.length, ...message], admin],
  );
}

test("the node that serves a page is fenced: the loss is said before and stays on record, and that page goes on with another node", async (t) => {
  fenced = await place();
  await go(page, "#/new/Resource");
  await fill({ Name: "payroll", Agent: "ocf:heartbeat:Dummy" });
  await apply();
  await open("Resources");
  await choose("payroll", "Ban from a node");
  await dialog().getByRole("combobox").selectOption(otherThan(fenced));
  await confirm();
  await stands("payroll", "started", fenced);
  const served = await pageOf(admin, fenced);
  const withoutNames = await openBrowser({ "10.1.4.1": ports.vapp1, "10.1.4.2": ports.vapp2, "10.1.4.3": ports.witness });
  t.after(() => withoutNames.close());
  const byAddress = await pageOf(admin, fenced, withoutNames);

  await open("Nodes");
  await choose(fenced, `Fence ${fenced}`);
  assert.match(await dialog().getByRole("listitem").first().innerText(), /^payroll would be stopped .* could not come back/);
  assert.ok(await dialog().locator("[type=submit]").isDisabled());
  await picture(page, "real-fence", {});
  await fenceByForce(fenced);
  await open("Resources");
  await stands(group, "started", otherThan(fenced));
  await open("Overview");
  await panel("Last incident").getByText("payroll DOWN").waitFor();
  await checkAccess(page);
  await picture(page, "real-failover");
  await panel("Last incident").getByRole("link", { name: "Show what happened" }).click();
  await panel("Incidents").locator(".incident.bad").getByText(`${fenced} is verified off by`).waitFor();
  await picture(page, "real-history", {});
  await open("Fencing");
  await panel("What was fenced").getByText("verified off").waitFor();

  for (const [other, host] of [
    [served, /^(vapp\d|witness):7400$/],
    [byAddress, /^10\.1\.4\.\d:7400$/],
  ]) {
    await other.getByText("so this page continues with").getByRole("link", { name: host }).waitFor();
    await other.getByRole("heading", { level: 1, name: "payroll is down" }).waitFor();
  }
  await picture(served, "real-other-node");
  await served.context().close();
});

test("the fenced node is removed from the cluster", async () => {
  await open("Nodes");
  await choose(fenced, "Remove from the cluster");
  await confirm(fenced);
  await row(fenced).waitFor({ state: "detached" });
  assert.deepEqual(page.faults, []);
});
