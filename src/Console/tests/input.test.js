// What somebody types, pastes or means reaches the cluster unchanged, and changes nothing else. daily.test.js has it on a real one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkAccess, go, picture } from "./browser.js";
import { apply, field, review, submit } from "./input/form.js";
import { visit } from "./visit.js";
import { node, object, office, resource, status } from "./worlds.js";
import "./input/conflicts.js";
import "./input/drafts.js";
import "./input/review.js";

const pem = "-----BEGIN KEY-----\nbm90IGEgcmVhbCBvbmU=\n-----END KEY-----\n";
const clipboard = { permissions: ["clipboard-read", "clipboard-write"] };
const sent = (world, kind) =>
  world.applied.filter(({ spec }) => spec.case === kind).map(({ metadata, spec }) => [metadata.name, spec.value]);
const secretsSent = (world) => sent(world, "secret").map(([name, { values }]) => [name, values]);

async function paste(page, label, text) {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await field(page, label).press("Control+v");
}

async function openEditor(page, text) {
  await go(page, "#/yaml");
  const editor = page.getByRole("textbox", { name: "New objects" });
  await editor.fill(text);
  await editor.press("Control+End");
  return editor;
}

function withSharedPassword() {
  const world = office();
  world.objects.push(
    object("bmc2", "fenceDevice", { agent: "fence_ipmilan", secretParameters: { password: { secret: "bmc", key: "password" } } }),
  );
  return world;
}

for (const [before, word] of [
  ["", "kind: Location"],
  ["kind: Location\nspec:\n  ", "score: INFINITY"],
  ["kind: Location\nspec:\n  ", "score: inf"],
  ["kind: Order\nspec:\n  ", "first: shop"],
  ["kind: Order\nspec:\n  ", "first: old"],
  ["kind: Group\nspec:\n  members:\n    ", "- shop-w"],
  ["kind: Resource\nspec:\n  ", "targetRole: promoted"],
  ["kind: Resource\nspec:\n  ", "agent: ocf:heartbeat:IPaddr"],
]) {
  test(`YAML: Enter after '${word}' begins a new line, and Tab leaves the word too`, () =>
    visit(office(), async (page) => {
      for (const key of ["Enter", "Tab"]) {
        const editor = await openEditor(page, before);
        await page.keyboard.type(word);
        await page.keyboard.press(key);
        assert.equal((await editor.inputValue()).replace(/ +$/, ""), before + word + (key === "Enter" ? "\n" : ""));
      }
    }));
}

test("YAML: a name is completed when it is picked, and nothing is once the caret has left the word", () =>
  visit(office(), async (page) => {
    const editor = await openEditor(page, "kind: Order\nspec:\n  ");
    await page.keyboard.type("first: old");
    await page.getByRole("option", { name: "old-mail Resource" }).waitFor();
    await picture(page, "input-suggestion");
    await checkAccess(page);
    for (const key of ["ArrowDown", "Enter", "Enter"]) await page.keyboard.press(key);
    await page.keyboard.type("the");
    await page.getByRole("option", { name: /^then:/ }).waitFor();
    for (const key of ["Home", "Enter"]) await page.keyboard.press(key);
    assert.equal(await editor.inputValue(), "kind: Order\nspec:\n  first: old-mail\n\n  the");
  }));

for (const [ends, text] of [
  ["LF", pem],
  ["CR LF", pem.replaceAll("\n", "\r\n")],
]) {
  test(`a pasted key whose lines end in ${ends} is stored with the same bytes, and stays hidden`, () => {
    const world = office();
    return visit(
      world,
      async (page) => {
        await go(page, "#/new/Secret");
        await field(page, "Name").fill("tls");
        await paste(page, "Value 1", text);
        await page.keyboard.type("#");
        await submit(page).click({ trial: true });
        await picture(page, `input-key-${ends}`);
        await checkAccess(page);
        const masking = await field(page, "Value 1").evaluate((control) => getComputedStyle(control).webkitTextSecurity);
        await apply(page);
        assert.deepEqual([masking, secretsSent(world)], ["disc", [["tls", { password: `${text}#` }]]]);
      },
      clipboard,
    );
  });
}

test("a password that is pasted with the end of its line says so, and can keep it", () => {
  const world = office();
  return visit(
    world,
    async (page) => {
      await go(page, "#/edit/FenceDevice/bmc");
      await paste(page, "password", "hunter2\n");
      assert.equal(await field(page, "password").inputValue(), "hunter2");
      await picture(page, "input-line-end");
      await page.getByRole("button", { name: "Keep it" }).click();
      await apply(page);
      assert.deepEqual(secretsSent(world), [["bmc", { password: "hunter2\n" }]]);
    },
    clipboard,
  );
});

test("stored lines survive an edit: those of a parameter, and the CR LF of a file", () => {
  const world = office();
  world.objects.push(
    object("job", "resource", { agent: "ocf:heartbeat:Dummy", parameters: { script: "one\ntwo" } }),
    object("ini", "file", { path: "/etc/a.ini", content: { case: "text", value: "a=1\r\nb=2\r\n" } }),
  );
  return visit(world, async (page) => {
    for (const [title, label] of [
      ["Resource/job", "Value 1"],
      ["File/ini", "Text"],
    ]) {
      await go(page, `#/edit/${title}`);
      await field(page, label).press("Control+End");
      await page.keyboard.type("!");
      await submit(page).click();
      await page.getByRole("status").getByText(`Applied: ${title}`).waitFor();
    }
    assert.deepEqual(
      [sent(world, "resource")[0][1].parameters.script, sent(world, "file")[0][1].content.value],
      ["one\ntwo!", "a=1\r\nb=2\r\n!"],
    );
  });
});

test("several ssh keys reach the recipe, one a line", () => {
  const world = office();
  world.objects.push(object("fast", "resource", { agent: "drbd:pool" }));
  const asked = Promise.withResolvers();
  world.expand = ({ recipe }) => void asked.resolve(recipe.value.sshKeys);
  return visit(world, async (page) => {
    await go(page, "#/add/vm");
    await field(page, "Public ssh key").fill("ssh-ed25519 AAAA anna\nssh-ed25519 BBBB ben");
    await field(page, "Name").fill("web");
    await field(page, "Disk size").fill("1G");
    assert.equal(await asked.promise, "ssh-ed25519 AAAA anna\nssh-ed25519 BBBB ben");
  });
});

test("a parameter whose name begins with that of another can be typed", () => {
  const world = office();
  return visit(world, async (page) => {
    await go(page, "#/edit/shop-ip");
    await page.getByText(/more, which have defaults/).click();
    await page.getByRole("button", { name: "Add to other parameters" }).click();
    await field(page, "Value 1").fill("mine");
    await field(page, "Name 1").pressSequentially("ip_note");
    await apply(page);
    assert.deepEqual(sent(world, "resource")[0][1].parameters, { ip: "10.1.4.150", cidr_netmask: "24", ip_note: "mine" });
  });
});

test("a new password for one of two devices that share a secret leaves the other's alone", () => {
  const world = withSharedPassword();
  return visit(world, async (page) => {
    await go(page, "#/edit/FenceDevice/bmc");
    await field(page, "password").fill("new");
    await submit(page).click({ trial: true });
    await picture(page, "input-shared");
    await checkAccess(page);
    await apply(page);
    assert.deepEqual(secretsSent(world), [["bmc-2", { password: "new" }]]);
    assert.equal(sent(world, "fenceDevice")[0][1].secretParameters.password.secret, "bmc-2");
  });
});

test("the review of a secret names the objects that get its new value", () =>
  visit(withSharedPassword(), async (page) => {
    await go(page, "#/edit/Secret/bmc");
    await field(page, "Value 1").fill("new");
    await review(page).getByText("Secret/bmc, which changes FenceDevice/bmc, FenceDevice/bmc2").waitFor();
    await picture(page, "input-secret-users");
  }));

test("a new notification leaves a secret of its name alone, and keeps its password while the YAML is edited", () => {
  const world = office();
  return visit(world, async (page) => {
    await go(page, "#/new/Alert/webhook");
    for (const [label, value] of Object.entries({ Name: "bmc", URL: "https://chat.test/", Token: "t" }))
      await field(page, label).fill(value);
    await page.getByRole("button", { name: "YAML beside the form" }).click();
    const editor = page.getByRole("textbox", { name: "The object as YAML" });
    await editor.fill((await editor.inputValue()).replace("spec:", "spec:\n  criticalOnly: true"));
    await field(page, "Critical only").and(page.locator(":checked")).waitFor();
    await apply(page);
    assert.deepEqual(secretsSent(world), [["bmc-2", { token: "t" }]]);
  });
});

test("YAML with a mistake is not replaced by the form beside it", () =>
  visit(office(), async (page) => {
    await go(page, "#/edit/shop-ip");
    await page.getByRole("button", { name: "YAML beside the form" }).click();
    const editor = page.getByRole("textbox", { name: "The object as YAML" });
    await editor.fill((await editor.inputValue()).replace("spec:", "spec:\n  stickines: 200"));
    await page.getByText("spec.stickines: Unknown field").waitFor();
    await picture(page, "input-unread");
    assert.ok(await field(page, "Description").isDisabled());
  }));

test("a new fence device does not replace a level that has the name of its own", () => {
  const world = office();
  world.objects.push(object("vapp1-2", "fencingLevel", { node: "vapp2", level: 2, devices: [{ device: "bmc" }] }));
  return visit(world, async (page) => {
    await go(page, "#/new/FenceDevice/vapp1");
    await field(page, "Agent").fill("fence_ipmilan");
    await apply(page);
    assert.equal(sent(world, "fencingLevel")[0][0], "vapp1-2-2");
  });
});

const theirs = (name, kind, value) => object(name, kind, value, { revision: 9n });
const group = (name) => `kind: Group\nmetadata:\n  name: ${name}\nspec:\n  members: [db]\n`;
const fillIn = (address, values) => async (page) => {
  await go(page, address);
  for (const [label, value] of Object.entries(values)) await field(page, label).fill(value);
};

for (const [what, prepare, other] of [
  ["a new object in a form", fillIn("#/new/Group/db", { Name: "both" }), theirs("both", "group", { members: ["old-mail"] })],
  ["a new object in YAML", (page) => openEditor(page, group("both")), theirs("both", "group", { members: ["old-mail"] })],
  ["an existing object in YAML", (page) => openEditor(page, group("shop")), theirs("shop", "group", { members: ["old-mail"] })],
  ["the first settings", fillIn("#/edit/Cluster/cluster", { "Batch limit": "5" }), theirs("cluster", "cluster", { batchLimit: 7 })],
  ["a password", fillIn("#/edit/FenceDevice/bmc", { password: "mine" }), theirs("bmc", "secret", { values: { password: "" } })],
]) {
  test(`${what}: a colleague who was quicker is not overwritten`, () => {
    const world = office();
    return visit(world, async (page, server) => {
      await prepare(page);
      await submit(page).click({ trial: true });
      server.declare(other);
      await submit(page).click();
      assert.match(await page.locator(".told p").innerText(), /Somebody else has changed it/);
      assert.deepEqual(world.applied, []);
    });
  });
}

test("YAML that replaces an object does not end a maintenance that it is silent about", () => {
  const world = office();
  world.objects.push(object("held", "group", { members: ["old-mail"], maintenance: true }, { holds: ["maintenance"] }));
  return visit(world, async (page) => {
    const editor = await openEditor(page, group("held"));
    await page.getByText("spec.maintenance: It is 'true' in the cluster").waitFor();
    await picture(page, "input-hold");
    await editor.fill(`${group("held")}  maintenance: true\n`);
    await apply(page);
  });
});

function withParts() {
  const world = office();
  const database = { name: "pg", address: "10.1.4.5:5432" };
  const specs = {
    pg: { agent: "etcd:gateway" },
    "pg-patroni": { agent: "systemd:microkernel-patroni@pg" },
    fast: { agent: "drbd:pool" },
    "web-disk0": { agent: "drbd:volume", parameters: { pool: "fast" } },
    web: { agent: "libvirt:domain", parameters: { volumes: "web-disk0" } },
  };
  world.objects.push(...Object.entries(specs).map(([name, spec]) => object(name, "resource", spec)));
  world.status = status(
    [node("vapp1"), node("vapp2")],
    Object.entries(specs).map(([name, { agent }]) => resource(name, ["vapp1"], { agent, ...(name.startsWith("pg") && { database }) })),
  );
  return world;
}

for (const [name, words, buttons] of [
  ["pg", /Delete the database pg\?/, ["Cancel", "Delete"]],
  ["pg-patroni", /Delete the database pg\?/, ["Cancel", "Delete"]],
  ["fast", /web-disk0 keeps its data in fast/, ["Close"]],
  ["web-disk0", /web keeps its data in web-disk0/, ["Close"]],
  ["web", /volumes are deleted with it. Their data is kept/, ["Cancel", "Delete"]],
]) {
  test(`deleting ${name} leaves nothing half deleted without saying so`, () =>
    visit(withParts(), async (page) => {
      await go(page, `#/resource/${name}`);
      await page.getByRole("button", { name: "More actions" }).click();
      await page.getByRole("menuitem", { name: "Delete" }).click();
      const dialog = page.getByRole("dialog");
      assert.match(await dialog.innerText(), words);
      assert.deepEqual(await dialog.getByRole("button").allInnerTexts(), buttons);
      await picture(page, `input-delete-${name}`, {});
    }));
}
