// What is confirmed is what was previewed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { timestampNow } from "@bufbuild/protobuf/wkt";
import { go, picture } from "../browser.js";
import { answer, confirm, dialogOf, press, pressAt, pressFor, submitOf } from "../dialogs.js";
import { workshop } from "../operations/world.js";
import { outdated, refusal } from "../scripted.js";
import { visit } from "../visit.js";
import { object, office, resource } from "../worlds.js";

const changed = "the cluster has changed since the preview";
const stops = { previewDigest: "second", actions: [{ id: 1, operation: "stop", resource: "shop-ip", node: "vapp2" }] };
const digests = (calls) => calls.filter(({ dryRun }) => !dryRun).map(({ previewDigest }) => previewDigest);

test("each confirming call carries the digest of its preview", () => {
  const world = office();
  world.objects.push(object("cli-ban-db-on-vapp2", "location", { resource: "db", node: "vapp2" }));
  return visit(world, async (page) => {
    for (const [address, label, method, values = {}] of [
      ["node/vapp2", "Put into standby", "SetStandby"],
      ["node/vapp2", "Take out of service", "SetLeave"],
      ["node/vapp2", "Fence vapp2", "Fence", { Type: "vapp2" }],
      ["node/vapp2", "Remove from the cluster", "RemoveNode", { Type: "vapp2" }],
      ["group/shop", "Move", "Move"],
      ["group/shop", "Restart", "Restart"],
      ["group/shop", "Stop", "Apply"],
      ["group/shop", "Ban from a node", "Apply"],
      ["resource/db", "Lift bans", "Delete"],
      ["resource/old-mail", "Delete", "Delete", { Type: "old-mail" }],
      ["resource/shop-web", "Delete", "Apply", { Type: "shop-web" }],
    ]) {
      world.plan = { previewDigest: `${label} ${address}` };
      await pressAt(page, address, label);
      await dialogOf(page).getByText("Nothing is started").waitFor();
      await confirm(page, values);
      assert.equal(world.asked[method].at(-1).previewDigest, `${label} ${address}`);
    }
  });
});

test("an outdated preview is shown again, and only a second confirmation makes the change", () => {
  const world = { ...office(), plan: { previewDigest: "first" } };
  world.answers = { SetStandby: ({ previewDigest }) => (previewDigest === world.plan.previewDigest ? {} : outdated()) };
  return visit(world, async (page) => {
    await pressAt(page, "node/vapp2", "Put into standby");
    await dialogOf(page).getByText("Nothing is started").waitFor();
    world.plan = stops;
    await submitOf(page).click();
    await dialogOf(page).getByText("shop-ip stops on vapp2").waitFor();
    await dialogOf(page).getByRole("alert").getByText(changed).waitFor();
    await picture(page, "preview-outdated", {});
    assert.deepEqual(digests(world.asked.SetStandby), ["first"]);
    await confirm(page);
    assert.deepEqual(digests(world.asked.SetStandby), ["first", "second"]);
  });
});

test("for several calls, the console compares the previews itself", () => {
  const world = { ...office(), plan: { previewDigest: "first" } };
  return visit(world, async (page) => {
    await pressFor(page, "nodes", ["vapp1", "vapp2"], "Put into standby");
    await dialogOf(page).getByText("Nothing is started").waitFor();
    world.plan = stops;
    await submitOf(page).click();
    await dialogOf(page).getByText("shop-ip stops on vapp2").waitFor();
    assert.equal(world.asked.SetStandby, undefined);
    await confirm(page);
    assert.deepEqual(digests(world.asked.SetStandby), ["", ""]);
  });
});

test("a button that changes a parameter takes its digest from a dry run", () => {
  const world = workshop({ plan: { previewDigest: "plan" }, answers: { Apply: () => ({ previewDigest: "dry run" }) } });
  return visit(world, async (page) => {
    await go(page, "#/storage");
    await page.getByText("No good backup is known").waitFor();
    await press(page.getByRole("row", { name: /^web / }), "Stay off after a shutdown");
    await confirm(page);
    assert.deepEqual(digests(world.asked.Apply), ["dry run"]);
  });
});

async function editAddress(page) {
  await go(page, "#/edit/Resource/shop-ip");
  await page.getByLabel("cidr_netmask").fill("25");
  return page.getByRole("button", { name: "Apply", exact: true });
}

test("a form whose preview is outdated is checked again", () => {
  const world = { ...office(), plan: { previewDigest: "first" } };
  const Apply = ({ dryRun, previewDigest }) =>
    dryRun || previewDigest === world.plan.previewDigest ? { previewDigest: world.plan.previewDigest } : outdated();
  world.answers = { Apply };
  return visit(world, async (page) => {
    const apply = await editAddress(page);
    await apply.click({ trial: true });
    world.plan = stops;
    await apply.click();
    await page.getByText(changed).waitFor();
    await page.getByText("shop-ip stops on vapp2").waitFor();
    await apply.click();
    await page.getByText("Applied: Resource/shop-ip").waitFor();
    assert.deepEqual(digests(world.asked.Apply), ["first", "second"]);
  });
});

test("a parameter that seems misspelt is applied only by force", () => {
  const [path, why] = ["spec.parameters.cidr_netmask", "its agent does not know it"];
  const fieldWarnings = [{ about: { kind: "Resource", name: "shop-ip" }, path, message: why }];
  const Apply = ({ force }) => (force ? { fieldWarnings } : refusal({ [`Resource/shop-ip: ${path}`]: why }, "a parameter may be misspelt"));
  const world = { ...office(), answers: { Apply } };
  return visit(world, async (page) => {
    const apply = await editAddress(page);
    await page.getByText("The cluster advises against it: a parameter may be misspelt.").waitFor();
    await page.locator(".help").getByText(why).waitFor();
    assert.ok(await apply.isDisabled());
    await page.getByLabel("Force this change").check();
    await apply.click();
    await page.getByText("Applied: Resource/shop-ip").waitFor();
  });
});

test("What if follows the cluster", () => {
  const world = { ...office(), plan: {} };
  return visit(world, async (page, server) => {
    await go(page, "#/what-if/standby/vapp2");
    await page.getByText("The cluster would do nothing.").waitFor();
    world.plan = { ...stops, placements: [{ resource: "shop-ip", node: "vapp1", reason: "vapp2 is in standby" }] };
    server.publish({ status: world.status.status, resources: [resource("shop-ip", ["vapp2"], { group: "shop" })] });
    await page.getByText("vapp2 is in standby").waitFor();
  });
});

test("a move that falls back is reported as a failure", () =>
  visit(office(), async (page, server) => {
    await go(page, "#/group/shop");
    await page.getByRole("region", { name: "What happened" }).getByText("Reading").waitFor({ state: "detached" });
    await pressAt(page, "group/shop", "Move");
    await answer(page, { To: "vapp2" });
    await confirm(page);
    const message = "the move of shop failed: shop-web did not start on vapp2";
    server.record({ sequence: 1n << 52n, time: timestampNow(), code: "MoveFailed", about: { kind: "Resource", name: "shop" }, message });
    await page.locator(".told .bad").getByText(message).waitFor();
  }));
