// Buttons are there when they work, do what they say, and report a failure as what it is.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import { TargetRole } from "../../generated/microkernel/v1/resource_pb.js";
import { Advice, NodeState } from "../../generated/microkernel/v1/status_pb.js";
import { go, picture } from "../browser.js";
import { failing, risky } from "../scripted.js";
import { visit } from "../visit.js";
import { node, object, office, resource, status } from "../worlds.js";

const confirm = (page) => page.getByRole("dialog").locator("[type=submit]").click();

const quorumLost = { code: "MK-QUORUM-LOST", severity: Severity.CRITICAL, headline: "The quorum is lost" };
const offline = {
  code: "MK-NODE-OFFLINE",
  severity: Severity.WARNING,
  about: { kind: "Node", name: "vapp2" },
  headline: "vapp2 is offline",
  advice: [Advice.POWER_ON, Advice.REJOIN],
};

for (const [what, state, problems] of [
  ["was fenced", NodeState.OFFLINE, [quorumLost, offline]],
  ["was online when the quorum was lost", NodeState.ONLINE, [quorumLost]],
]) {
  test(`without a quorum, the overview powers on a host that ${what}`, () => {
    const nodes = [node("vapp1"), node("vapp2", { state }), node("witness", { witness: true })];
    const world = { status: status(nodes, [], { quorate: false, problems }), answers: { PowerOn: () => ({ devices: ["bmc"] }) } };
    return visit(world, async (page) => {
      const buttons = page.getByRole("region", { name: "Problems" }).getByRole("button");
      await page.getByRole("region", { name: "Problems" }).waitFor();
      assert.deepEqual(await buttons.allInnerTexts(), ["Power vapp2 on …"]);
      assert.doesNotMatch(await page.getByRole("alert").innerText(), /Nothing can be changed/);
      await picture(page, "no-quorum-power-on");
      await buttons.click();
      await confirm(page);
      await page.getByText("vapp2 was powered on by bmc.").waitFor();
    });
  });
}

for (const [what, answer, shown] of [
  ["its device fails", failing(10, "vapp2 could not be verified off: bmc: no route"), /^vapp2 could not be verified off: bmc: no route$/],
  ["it is a risk", failing(9, "db would be stopped, or use --force"), /^db would be stopped, or force it with mkctl$/],
  ["force would accept it", risky("db would be stopped"), /^The cluster advises against it: db would be stopped\.$/],
  ["a core of 0.4.0 aborts it", failing(10, "Node/vapp2: it is off already"), /^Node\/vapp2: it is off already$/],
  ["the connection is cut", undefined, /^The node does not respond/],
]) {
  test(`a fencing fails because ${what}: the dialog says that, and nothing else`, () =>
    visit({ ...office(), answers: { Fence: () => answer } }, async (page) => {
      if (!answer) await page.route(/Fence$/, (route) => route.abort());
      await go(page, "#/node/vapp2");
      await page.getByRole("button", { name: "Fence vapp2" }).click();
      await page.getByLabel("Type vapp2").fill("vapp2");
      await confirm(page);
      assert.match(await page.getByRole("dialog").getByRole("alert").innerText(), shown);
    }));
}

for (const [address, stopped, started] of [
  ["group/shop", ["shop", "ip"], ["shop", "ip"]],
  ["resource/web", ["ip", "web", "cron"], ["ip", "web"]],
]) {
  test(`Start on ${address} also starts the stopped member that it waits for, and says so`, () => {
    const members = ["ip", "web", "cron"];
    const role = (name) => (stopped.includes(name) ? { targetRole: TargetRole.STOPPED } : {});
    const world = {
      status: status(
        [node("vapp1")],
        members.map((name) => resource(name, [], { group: "shop", disabled: true })),
      ),
      objects: [object("shop", "group", { members, ...role("shop") }), ...members.map((name) => object(name, "resource", role(name)))],
    };
    return visit(world, async (page) => {
      await go(page, `#/${address}`);
      await page.getByRole("button", { name: "Start …" }).click();
      const question = await page.getByRole("dialog").innerText();
      await confirm(page);
      await page.locator(".told .good").waitFor();
      assert.deepEqual(
        world.applied.map(({ metadata, spec }) => [metadata.name, spec.value.targetRole]),
        started.map((name) => [name, TargetRole.UNSPECIFIED]),
      );
      assert.match(question, /started with it: ip\./);
    });
  });
}

test("a restart names what depends on it, and is not offered when the cluster would refuse it", () => {
  const actions = [
    { id: 1, operation: "stop", resource: "shop-ip", node: "vapp1" },
    { id: 2, operation: "stop", resource: "db", node: "vapp1" },
    { id: 3, operation: "stop", resource: "db", node: "vapp2" },
  ].flatMap((stop) => [stop, { ...stop, id: stop.id + 3, operation: "start" }]);
  const world = { ...office(), plan: { actions } };
  return visit(world, async (page) => {
    const dialog = page.getByRole("dialog");
    const ask = async () => {
      await page.getByRole("button", { name: "Actions for db" }).click();
      await page.getByRole("menuitem", { name: /^Restart( …)?$/ }).click();
      await dialog.getByRole("listitem").first().waitFor();
    };
    await go(page, "#/resources");
    await ask();
    assert.deepEqual(await dialog.getByRole("listitem").allInnerTexts(), ["db restarts on vapp1, vapp2", "shop-ip restarts on vapp1"]);
    await picture(page, "restart", {});
    const { checked, objects } = world.asked.GetPlan.at(-1);
    assert.deepEqual([checked.case, checked.value.resources, objects], ["checkedRestart", ["db"], []]);
    await page.keyboard.press("Escape");

    world.plan = { actions, obstacles: ["db is not managed"] };
    await ask();
    await dialog.getByText("db is not managed").waitFor();
    assert.ok(await dialog.locator("[type=submit]").isDisabled());
  });
});

test("a double click makes one token or join command, and each token that is made stays in sight", () => {
  const world = office();
  return visit(world, async (page) => {
    await go(page, "#/tokens");
    await page.getByLabel("For whom").fill("wall");
    await page.getByRole("button", { name: "Create token" }).dblclick();
    await page.locator("main pre").waitFor();
    await page.getByLabel("For whom").fill("door");
    await page.getByLabel("For whom").press("Enter");
    await page.getByText("The token for door was created").waitFor();
    assert.deepEqual(await page.locator("main pre").allInnerTexts(), ["mk1.2", "mk1.1"]);

    await go(page, "#/add-node");
    await page.getByRole("button", { name: "Command for a host" }).dblclick();
    await page.getByText("mkctl join mk1.3").waitFor();
    await page.getByRole("button", { name: "Command for a witness" }).click();
    await page.getByText("--witness").waitFor();
    assert.equal(world.asked.CreateToken.length, 4);
  });
});
