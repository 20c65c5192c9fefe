// The cluster decides what belongs to a guest, and which host backs it up.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { go, picture } from "../browser.js";
import { confirm, dialogOf, press, pressAt, submitOf } from "../dialogs.js";
import { visit } from "../visit.js";
import { object } from "../worlds.js";
import { workshop } from "./world.js";

test("a guest is deleted with all that its recipe names, which the question lists", () => {
  const titles = ["Resource/web", "Resource/web-disk0", "Secret/web-user-data"];
  const deleted = titles.map((title) => ({ kind: title.split("/")[0], name: title.split("/")[1] }));
  const world = workshop({ expand: ({ recipe }) => recipe.case === "deletedGuest" && recipe.value === "web" && { deleted } });
  return visit(world, async (page) => {
    await pressAt(page, "resource/web", "Delete");
    await dialogOf(page).getByText("Deleted with it: resource web-disk0, secret web-user-data.").waitFor();
    await confirm(page, { Type: "web" });
    assert.deepEqual(
      world.asked.Delete.map(({ objects }) => objects.map(({ kind, name }) => `${kind}/${name}`)),
      [titles],
    );
  });
});

test("a backup is refused, begun and followed to its end", () => {
  const run = (name, value) => ({ node: "vapp2", id: "b1", state: { case: name, value } });
  const world = workshop({
    answers: { StartGuestBackup: ({ directory }) => ({ backup: directory ? run("percent", 0) : run("failure", "it is full") }) },
  });
  return visit(world, async (page) => {
    await go(page, "#/storage");
    await page.getByText("No good backup is known").waitFor();
    await press(page.getByRole("row", { name: /^web / }), "Back up");
    await submitOf(page).click();
    await dialogOf(page).getByText("Backing up web failed on vapp2: it is full").waitFor();
    await confirm(page, { Target: "/mnt" });
    const { guest, directory } = world.asked.StartGuestBackup.at(-1);
    assert.deepEqual([guest, directory], ["shop", "/mnt"]);
    for (const [state, words] of [
      [run("percent", 40), /Backing up on vapp2:\s+40 %/],
      [run("failure", "no space"), "The last backup on vapp2 failed: no space"],
      [run("path", "/mnt/shop/1"), "Backed up to /mnt/shop/1 on vapp2"],
    ]) {
      world.guests[0].backupRuns = [state];
      await page.getByText(words).waitFor();
    }
  });
});

test("an existing guest is adopted by its recipe", () => {
  const definition = "<domain>\n  <name>wiki</name>\n</domain>";
  const world = workshop({ expand: () => ({ objects: [object("wiki", "resource", { agent: "libvirt:domain" }, { revision: -1n })] }) });
  return visit(world, async (page) => {
    await go(page, "#/add/adopted");
    await page.getByLabel("Name", { exact: true }).fill("wiki");
    await page.getByLabel("Definition").fill(definition);
    await page.getByLabel("Host with its disks").selectOption("vapp2");
    await page.getByText("Resource/wiki is new").waitFor();
    await picture(page, "wizard-adopted");
    await page.getByRole("button", { name: "Create wiki" }).click();
    await page.getByRole("heading", { name: "wiki is created" }).waitFor();
    const { recipe } = world.asked.Expand.at(-1);
    assert.deepEqual(
      [recipe.case, recipe.value.definition, recipe.value.pool, recipe.value.source],
      ["adoptedGuest", definition, "fast", "vapp2"],
    );
  });
});

test("a repository is declared by its recipe, with hidden secrets", () => {
  const world = workshop({ expand: () => ({ objects: [object("nas", "resource", { agent: "restic:repository" }, { revision: -1n })] }) });
  for (const { drivers } of world.status.nodes) drivers.push({ name: "restic" });
  return visit(world, async (page) => {
    await go(page, "#/add/repository");
    const form = { Name: "nas", Location: "s3:nas/guests", Password: "open sesame", "Access key": "id", "Secret key": "key" };
    for (const [label, value] of Object.entries(form)) await page.getByLabel(label, { exact: true }).fill(value);
    assert.equal(await page.getByLabel("Password", { exact: true }).getAttribute("type"), "password");
    await page.getByText("Resource/nas is new").waitFor();
    await picture(page, "wizard-repository");
    await page.getByRole("button", { name: "Create nas" }).click();
    await page.getByRole("heading", { name: "nas is created" }).waitFor();
    const { name, location, password, accessKeyId, secretAccessKey } = world.asked.Expand.at(-1).recipe.value;
    assert.deepEqual([name, location, password, accessKeyId, secretAccessKey], Object.values(form));
  });
});

test("a file is downloaded from the guest's newest backup", () => {
  const pieces = ["first ", "second"].map((text) => ({ data: new TextEncoder().encode(text) }));
  const world = workshop({ answers: { FetchGuestFile: () => pieces } });
  return visit(world, async (page) => {
    await go(page, "#/storage");
    await press(page.getByRole("row", { name: /^web / }), "Fetch a file");
    const saved = page.waitForEvent("download");
    await confirm(page, { File: "/etc/fstab" });
    assert.equal((await saved).suggestedFilename(), "fstab");
    assert.equal(readFileSync(await (await saved).path(), "utf8"), "first second");
    assert.match(world.asked.FetchGuestFile.at(-1).backup, /^\/backup\/\w+\/\w+$/);
  });
});

test("a guest is rolled back to the snapshot that is chosen, and shows its proven restore", () => {
  const world = workshop();
  const time = { seconds: BigInt(Math.floor(Date.now() / 1000) - 7200) };
  Object.assign(world.guests[0], {
    snapshots: ["monday", "tuesday"].map((name) => ({ name, time })),
    lastProvenRestore: time,
    restoreTest: { id: 4, failure: "The pool is full." },
  });
  return visit(world, async (page) => {
    await go(page, "#/storage");
    for (const words of [/Snapshot monday/, /Restore proven/, /failed: The pool is full/]) await page.getByText(words).waitFor();
    await picture(page, "guest-copies");
    await press(page.getByRole("row", { name: /^web / }), "Roll back to a snapshot");
    await confirm(page, { Type: "web" });
    await page.getByRole("heading", { name: "Job 1: Put the guest web back to tuesday" }).waitFor();
  });
});

test("a guest is imported by its recipe, which names what it loses", () => {
  const objects = [object("wiki", "resource", { agent: "libvirt:domain" }, { revision: -1n })];
  const world = workshop({ expand: () => ({ objects, notes: ["usb0 is left out."] }) });
  return visit(world, async (page) => {
    await go(page, "#/add/imported");
    const form = { Name: "wiki", File: "/srv/100.conf", "Disks elsewhere": "scsi0=/dev/a=b\n" };
    for (const [label, value] of Object.entries(form)) await page.getByLabel(new RegExp(`^${label}`)).fill(value);
    await page.getByLabel("Host with the file").selectOption("vapp2");
    await page.getByText("usb0 is left out.").waitFor();
    await picture(page, "wizard-imported");
    const { path, source, disks } = world.asked.Expand.at(-1).recipe.value;
    assert.deepEqual([path, source, { ...disks }], ["/srv/100.conf", "vapp2", { scsi0: "/dev/a=b" }]);
  });
});

test("a standby copy shows its age, and takes over when the originals are said to be off", () => {
  const world = workshop({ expand: () => ({ objects: [object("web", "resource", { agent: "libvirt:domain" })] }) });
  Object.assign(world.guests[0], { follows: "nas:office/web", copyTime: { seconds: BigInt(Math.floor(Date.now() / 1000) - 7200) } });
  return visit(world, async (page) => {
    await go(page, "#/storage");
    await page.getByText(/Standby copy of nas:office\/web from 2/).waitFor();
    await page.getByRole("link", { name: "Take over" }).click();
    await page.getByLabel("The originals").selectOption("yes");
    await page
      .getByText(/Resource\/web/)
      .first()
      .waitFor();
    await picture(page, "wizard-take-over");
    assert.equal(world.asked.Expand.at(-1).recipe.value.originalsAreOff, true);
  });
});
