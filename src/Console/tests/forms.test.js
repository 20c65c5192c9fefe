// What forms and buttons send, on clusters that a test makes up. daily.test.js has them on a real one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { TargetRole } from "../generated/microkernel/v1/resource_pb.js";
import { checkAccess, go, picture } from "./browser.js";
import { visit } from "./visit.js";
import { busy, founded, node, office, resource, status, storage } from "./worlds.js";

const fill = async (page, values) => {
  for (const [label, value] of Object.entries(values)) await page.getByLabel(label, { exact: true }).fill(value);
};
const helpAt = (page, path) => page.locator(`[id="${path}-help"]`);
const confirm = (page, name) => page.getByRole("dialog").getByRole("button", { name }).click();

test("several at once: what a filter hides is left alone, and the rest is one change", () => {
  const world = busy();
  return visit(world, async (page) => {
    await go(page, "#/resources");
    await page.getByLabel("Select payroll").check();
    await page.getByRole("searchbox").fill("web14");
    await page.getByText("11 of 150").waitFor();
    await page.getByLabel("Select web14", { exact: true }).check();
    await page.getByLabel("Select web140").check();
    await page.getByRole("region", { name: "Selection" }).getByRole("button", { name: "More actions" }).click();
    await picture(page, "selection", {});
    await checkAccess(page);
    await page.keyboard.press("Escape");
    await page.getByRole("region", { name: "Selection" }).getByRole("button", { name: "Stop" }).click();
    await confirm(page, "Stop");
    await page.getByText("Stopping web14, web140.").waitFor();
    assert.deepEqual(
      world.applied.map(({ metadata, spec }) => [metadata.name, spec.value.targetRole]),
      [
        ["web14", TargetRole.STOPPED],
        ["web140", TargetRole.STOPPED],
      ],
    );
  });
});

test("a row's menu by keyboard alone: the promoted role is switched over", () => {
  const world = office();
  return visit(world, async (page) => {
    await go(page, "#/resources");
    await page.getByRole("button", { name: "Actions for db" }).press("Enter");
    await page.getByRole("menu").waitFor();
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await confirm(page, "Switch over");
    await page.getByText("Moving db to vapp2.").waitFor();
    assert.deepEqual(
      world.asked.Move.map(({ resource, node }) => [resource, node]),
      [["db", "vapp2"]],
    );
  });
});

test("deleting a fence device: its levels go with it, and the question says which nodes are left without fencing", () => {
  const world = office();
  return visit(world, async (page) => {
    await go(page, "#/fencing");
    await page.getByRole("button", { name: "Actions for FenceDevice bmc" }).click();
    await page.getByRole("menuitem", { name: "Delete" }).click();
    await page.getByText("Afterwards no device can fence vapp1, vapp2").waitFor();
    await page.getByLabel("Type bmc").fill("bmc");
    await confirm(page, "Delete");
    await page.getByText("Deleted: bmc.").waitFor();
    assert.deepEqual(
      world.asked.Delete[0].objects.map(({ name }) => name),
      ["bmc", "vapp1-1", "vapp2-1"],
    );
  });
});

test("a notification by mail: its password becomes a secret, and shows nowhere; a test that fails says from which node", () => {
  const world = office();
  return visit(world, async (page) => {
    await go(page, "#/notifications");
    await page.getByRole("link", { name: "New mail" }).click();
    await fill(page, {
      Name: "night",
      "Server (needed)": "mail.test",
      "From (needed)": "ha@example.org",
      "Recipient 1": "night@example.org",
      Username: "ha",
      Password: "hunter2",
    });
    await page.getByText("Secret/night is new").click();
    await page.getByRole("button", { name: "YAML beside the form" }).click();
    assert.doesNotMatch((await page.getByRole("main").innerText()) + (await page.getByLabel("The object as YAML").inputValue()), /hunter2/);
    await page.getByRole("button", { name: "Create night" }).click();
    await page.getByRole("button", { name: "Actions for Alert night" }).click();
    const [secret, alert] = world.applied.map(({ spec }) => spec.value);
    assert.deepEqual([secret.values, alert.mail.password.secret, alert.mail.password.key], [{ password: "hunter2" }, "night", "password"]);
    await page.getByRole("menuitem", { name: "Send a test message" }).click();
    await confirm(page, "Send a test message");
    await page.getByText("1 of 3 messages not delivered. night from witness: no route to host").waitFor();
  });
});

test("a backup that arrives damaged is not saved", () =>
  visit(office(), async (page) => {
    page.on("download", () => page.faults.push("it was saved"));
    await go(page, "#/settings");
    await page.getByRole("button", { name: "Download a backup" }).click();
    await confirm(page, "Download a backup");
    await page.getByText("The backup arrived damaged or incomplete").waitFor();
  }));

test("what is not an IP address is refused at its field", () =>
  visit(office(), async (page) => {
    await go(page, "#/edit/shop-ip");
    for (const address of ["10.1.4.300", "10.1.4", "fd00::g"]) {
      await page.getByRole("textbox", { name: "ip (needed)" }).fill(address);
      await helpAt(page, "spec.parameters.ip").getByText(`'${address}' is not an IP address`).waitFor();
    }
    await go(page, "#/edit/FenceDevice/bmc");
    await fill(page, { ip: "10.0.9.256" });
    await helpAt(page, "spec.parameters.ip").getByText("'10.0.9.256' is not an IP address").waitFor();
    await fill(page, { ip: "bmc1.example.org" });
    await page.getByRole("row", { name: "spec.parameters.ip" }).waitFor();
  }));

test("YAML beside the form: each follows the other, and what the core cannot read stands at its line and is not applied", () =>
  visit(office(), async (page) => {
    await go(page, "#/edit/shop-ip");
    await page.getByRole("button", { name: "YAML beside the form" }).click();
    const text = page.getByRole("textbox", { name: "The object as YAML" });
    const address = page.getByRole("textbox", { name: "ip (needed)" });
    await address.fill("10.1.4.160");
    await page.waitForFunction(() => document.querySelector(".yaml textarea").value.includes("ip: 10.1.4.160"));
    const before = await text.inputValue();
    await text.fill(before.replace("10.1.4.160", "10.1.4.170").replace("spec:", "spec:\n  stickiness: 200"));
    await page.getByRole("row", { name: "spec.stickiness" }).getByText("200").waitFor();
    assert.equal(await address.inputValue(), "10.1.4.170");
    await checkAccess(page);
    await picture(page, "yaml-beside");
    await text.fill(before.replace("spec:", "spec:\n  stickines: 200"));
    await page.getByText("spec.stickines: Unknown field").waitFor();
    await page.getByRole("button", { name: "Line 5" }).waitFor();
    assert.ok(await page.getByRole("button", { name: "Apply" }).isDisabled());
  }));

test("YAML by keyboard alone: fields, names and parameters are completed, the difference is shown, and it is applied", () => {
  const world = office();
  return visit(world, async (page) => {
    await go(page, "#/yaml/Group/shop");
    const text = page.getByRole("textbox", { name: "Group shop" });
    const complete = async (typed, offered) => {
      await page.keyboard.type(typed);
      await page.getByRole("option", { name: offered }).waitFor();
      await page.keyboard.press("Enter");
    };
    await text.press("Control+End");
    await complete("  sti", /^stickiness: a score/);
    await page.keyboard.type("50");
    await page.keyboard.press("Enter");
    await complete("target", /^targetRole: one of Started, Stopped/);
    await complete("unp", "Unpromoted");
    assert.match(await text.inputValue(), /stickiness: 50\n {2}targetRole: Unpromoted$/);
    await page.getByRole("row", { name: "spec.stickiness" }).getByText("50").waitFor();
    await page.getByRole("button", { name: "Apply" }).press("Enter");
    await page.getByRole("status").getByText("Applied: Group/shop").waitFor();
    assert.equal(world.applied[0].spec.value.stickiness, 50);
    assert.deepEqual(world.applied[0].spec.value.members, ["shop-ip", "shop-web"]);

    await go(page, "#/yaml");
    const fresh = page.getByRole("textbox", { name: "New objects" });
    await fresh.fill("kind: Resource\nmetadata:\n  name: other\nspec:\n  agent: ocf:heartbeat:IPaddr2\n  parameters:\n    ");
    await fresh.press("Control+End");
    await page.keyboard.press("Control+Space");
    await page.getByRole("option", { name: /^ip: needed. The address/ }).waitFor();
    await checkAccess(page);
  });
});

test("new resource: a name that exists is refused at its field, and the form follows the agent", () => {
  const world = office();
  return visit(world, async (page) => {
    await go(page, "#/new");
    await page.getByLabel("Agent", { exact: true }).fill("ocf:heartbeat:IPaddr2");
    await page.getByLabel("Name", { exact: true }).fill("shop-ip");
    await helpAt(page, "metadata.name").getByText("exists already").waitFor();
    await page.getByLabel("Name", { exact: true }).fill("mail-ip");
    await page.getByLabel("Group", { exact: true }).selectOption("shop");
    assert.ok(await page.getByRole("button", { name: "Create mail-ip" }).isDisabled());
    await page.getByRole("textbox", { name: "ip (needed)" }).fill("10.1.4.151");
    await page.getByRole("row", { name: "spec.members" }).getByText("shop-ip, shop-web, mail-ip").waitFor();
    await picture(page, "new-filled");
    await page.getByRole("button", { name: "Create mail-ip" }).click();
    await page.getByRole("status").getByText("Applied: Resource/mail-ip").waitFor();
    assert.deepEqual(
      world.applied.map(({ metadata }) => metadata.name),
      ["mail-ip", "shop"],
    );
  });
});

test("an array shows its legs, what it lacks, and how far the resync is", () => {
  const world = office();
  const parameters = { device: "/dev/md_files", level: "1", "on.vapp1.leg": "/dev/a", "on.vapp2.leg": "/dev/b" };
  const message = "files-array has no redundancy until the leg of vapp2 is rebuilt.";
  const array = resource("files-array", ["vapp1"], { agent: "md:array" });
  array.instances[0].progress = { percent: 43, activity: "resync of vapp2, 5m left" };
  const problems = [{ code: "MK-ARRAY-DEGRADED", about: { kind: "Resource", name: "files-array" }, message }];
  world.objects.push({ metadata: { name: "files-array" }, spec: { case: "resource", value: { agent: "md:array", parameters } } });
  world.status = status([node("vapp1"), node("vapp2")], [array], { problems });
  return visit(world, async (page) => {
    await go(page, "#/storage");
    const row = page.getByRole("row", { name: /RAID 1 of vapp1, vapp2/ });
    await row.getByText(message).waitFor();
    await row.getByText("43 %, resync of vapp2, 5m left").waitFor();
    await picture(page, "storage-array");
  });
});

test("replicated disks: only a free one is offered; its form takes values by node", () => {
  const world = storage();
  const disk = (name, more) => ({
    metadata: { name },
    spec: {
      case: "resource",
      value: {
        agent: "drbd:resource",
        parameters: {
          "volume.0.device": `/dev/${name}`,
          "on.vapp1.address": "10.20.1.1:7789",
          "on.vapp2.address": "10.20.1.2:7789",
          ...more,
        },
      },
    },
  });
  world.objects.push(disk("busy"), disk("free"), disk("shared", { "dual-primary": "true" }), {
    metadata: { name: "busy-is-used" },
    spec: { case: "colocation", value: { resource: "mail", with: "busy" } },
  });
  world.agents = {
    "drbd:resource": {
      parameters: [
        { name: "address", required: true, perNode: true },
        { name: "volume.N.device", required: true, family: true },
        { name: "protocol", summary: "When a write is done." },
      ],
    },
  };
  return visit(world, async (page) => {
    await go(page, "#/add/guest");
    await page.getByRole("heading", { name: "A guest on" }).waitFor();
    assert.deepEqual(await page.getByLabel("Replicated disk").locator("option").allInnerTexts(), ["free", "shared", "a new one"]);
    await go(page, "#/edit/free");
    await page.getByLabel("protocol", { exact: true }).fill("A");
    await page.getByRole("button", { name: "Apply" }).click();
    await page.getByRole("status").getByText("Applied: Resource/free").waitFor();
    assert.equal(world.applied[0].spec.value.parameters.protocol, "A");
  });
});

test("first run: hosts join by commands that the page makes, and are fenced by a device that answers", () => {
  const world = founded();
  world.warn = (objects) => [
    { about: { kind: "Node", name: "vapp2" }, message: "nobody fences it" },
    ...(objects.length > 1 ? [{ about: { kind: "FenceDevice", name: "fence-vapp1" }, message: "it has no password" }] : []),
  ];
  return visit(world, async (page, server) => {
    const steps = page.getByRole("region", { name: "First steps" });
    await steps.getByRole("link", { name: "Let further hosts join" }).click();
    await page.getByRole("button", { name: "Command for a host" }).click();
    await page.getByText("mkctl join mk1.1", { exact: true }).waitFor();
    await page.getByRole("button", { name: "Command for a witness" }).click();
    await page.getByText("mkctl join mk1.2 --witness", { exact: true }).waitFor();
    await page.getByText("Waiting for 2 hosts").waitFor();
    const { status: head } = world.status;
    server.publish({ status: head, nodes: [node("vapp2")], nodeNames: { names: ["vapp1", "vapp2"] } });
    await page.getByRole("link", { name: "Set up fencing for vapp2" }).waitFor();
    await page.getByText("Waiting for a host").waitFor();
    await picture(page, "joined");

    await go(page, "#/");
    await steps.getByText("Let further hosts join (done)").waitFor();
    await steps.getByRole("link", { name: "Set up fencing" }).click();
    await page.getByLabel("Agent", { exact: true }).fill("fence_ipmilan");
    await page.getByLabel("ip", { exact: true }).fill("10.0.9.1");
    await page.getByLabel("username", { exact: true }).fill("ha");
    await page.getByLabel("password", { exact: true }).fill("secret");
    await page.getByText("FencingLevel/vapp1-1 is new").waitFor();
    // What was so before is no news.
    await page.getByText("it has no password").waitFor();
    assert.equal(await page.getByText("nobody fences it").count(), 0);
    await checkAccess(page);
    await picture(page, "fencing-filled");
    await page.getByRole("button", { name: "Create fence-vapp1" }).click();
    await page.getByRole("row", { name: "fence-vapp1" }).getByText("not checked yet").waitFor();
    server.publish({ status: { ...head, fenceDevices: [{ name: "fence-vapp1", took: { seconds: 1n }, reason: "wrong password" }] } });
    await page.getByText("not answering wrong password").waitFor();
    server.publish({ status: { ...head, fenceDevices: [{ name: "fence-vapp1", took: { seconds: 1n }, lastAnswer: { seconds: 1n } }] } });
    await page.getByText("answering in 1 s").waitFor();
    const [secret, device, level] = world.applied.map(({ spec }) => spec.value);
    assert.deepEqual(secret.values, { password: "secret" });
    assert.deepEqual(device.parameters, { ip: "10.0.9.1", username: "ha" });
    assert.equal(device.secretParameters.password.secret, "fence-vapp1");
    assert.deepEqual([level.node, level.devices[0].device], ["vapp1", "fence-vapp1"]);
  });
});

test("an edit with a risk is forced only after consent to that very draft", () => {
  const world = { ...office(), risk: "this change would restart db" };
  return visit(world, async (page) => {
    const [apply, consent] = [page.getByRole("button", { name: "Apply" }), page.getByLabel("Force this change")];
    await go(page, "#/edit/Resource/db");
    await fill(page, { Description: "first draft" });
    await page.getByRole("region", { name: "Review" }).getByText("first draft").waitFor({ state: "attached" });
    await page.getByText(world.risk).waitFor();
    assert.ok(await apply.isDisabled());
    await consent.check();
    await fill(page, { Description: "second draft" });
    await page.getByRole("region", { name: "Review" }).getByText("second draft").waitFor({ state: "attached" });
    assert.ok(await apply.isDisabled());
    await consent.check();
    await checkAccess(page);
    await apply.click();
    await page.getByText("Applied: Resource/db.").waitFor();
    assert.equal(world.applied[0].metadata.annotations.description, "second draft");
  });
});
