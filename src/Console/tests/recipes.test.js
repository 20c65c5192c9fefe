// What the wizard asks of the cluster, and how it shows the answer. RecipeMistakesTests holds the cluster and mkctl to the same table.
import { toJson } from "@bufbuild/protobuf";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { ExpandRequestSchema } from "../generated/microkernel/v1/recipe_pb.js";
import { checkAccess, go, picture } from "./browser.js";
import { visit } from "./visit.js";
import { node, office, resource as running, status } from "./worlds.js";

const mistakes = JSON.parse(readFileSync(new URL("../../../tests/Cli.Tests/Recipes/mistakes.json", import.meta.url)));
const resource = (name, agent, parameters) => ({ metadata: { name }, spec: { case: "resource", value: { agent, parameters } } });

function withPool() {
  const world = office();
  const host = (name, free) => node(name, { pools: { fast: { sizeBytes: 508n << 20n, freeBytes: free << 20n } } });
  world.objects.push(resource("fast", "drbd:pool", { "on.vapp1.address": "10.20.1.1", "on.vapp2.address": "10.20.1.2" }));
  world.status = status([host("vapp1", 500n), host("vapp2", 100n)], []);
  return world;
}

async function fill(page, values) {
  for (const [label, value] of Object.entries(values)) {
    const field = page.getByLabel(label, { exact: true });
    await ((await field.evaluate(({ tagName }) => tagName === "SELECT")) ? field.selectOption(value) : field.fill(value));
  }
}

async function waitForFinding(page, label, text) {
  const help = await page.getByLabel(label, { exact: true }).getAttribute("aria-describedby");
  await page.locator(`[id="${help}"]`).getByText(text, { exact: true }).waitFor();
}

for (const { command, page: recipe, form, label, request, field, message } of mistakes) {
  test(`the form asks what mkctl asks, and shows the reason at its field: ${command}`, () => {
    const world = withPool();
    world.expand = (asked) => (isDeepStrictEqual(toJson(ExpandRequestSchema, asked), request) ? { mistakes: [{ field, message }] } : {});
    return visit(world, async (page) => {
      await go(page, `#/add/${recipe}`);
      await fill(page, form);
      await waitForFinding(page, label, message);
      assert.ok(await page.getByRole("button", { name: `Create ${form.Name}` }).isDisabled());
    });
  });
}

test("the cluster's objects are checked, shown and applied; what an agent refuses is said at its field", () => {
  const world = office();
  world.expand = ({ recipe: { value } }) => ({
    objects: [resource("mail-ip", "ocf:heartbeat:IPaddr2", { ip: value.address }), resource("mail-service", value.agent)],
  });
  world.refuse = ([{ spec }]) =>
    spec.value.parameters?.ip === "10.1.4.1" ? { "Resource/mail-ip: spec.parameters.ip": "it is taken" } : {};
  return visit(world, async (page) => {
    await page.getByRole("link", { name: "Add a resource" }).click();
    await page.getByRole("link", { name: "An address and a service" }).click();
    await fill(page, { Name: "mail", Address: "10.1.4.1", Service: "systemd:postfix" });
    await waitForFinding(page, "Address", "it is taken");
    await fill(page, { Address: "10.1.4.151" });
    await page.getByText("Resource/mail-ip is new").waitFor();
    await checkAccess(page);
    await picture(page, "wizard-service");
    await page.getByRole("button", { name: "Create mail" }).click();
    await page.getByRole("heading", { name: "mail is created" }).waitFor();
    assert.deepEqual(
      world.applied.map(({ spec }) => spec.value.agent),
      ["ocf:heartbeat:IPaddr2", "systemd:postfix"],
    );
  });
});

test("a guest on a new disk asks for live migration, and can be created once its driver is installed", () => {
  const world = office();
  world.expand = () => ({ objects: [resource("mail-disk", "drbd:resource")] });
  return visit(world, async (page, server) => {
    await go(page, "#/add/guest");
    await fill(page, { Name: "mail", Definition: "/etc/mail.xml", "First disk": "/dev/a", "Second disk": "/dev/a" });
    await page.getByRole("alert").getByText("Install microkernel-driver-drbd on vapp1 and vapp2").waitFor();
    assert.ok(await page.getByRole("button", { name: "Create mail" }).isDisabled());
    server.publish({ status: world.status.status, nodes: ["vapp1", "vapp2"].map((name) => node(name, { drivers: [{ name: "drbd" }] })) });
    await page.getByText("Resource/mail-disk is new").waitFor();
    await picture(page, "wizard-guest");
    assert.deepEqual(toJson(ExpandRequestSchema, world.asked.Expand.at(-1)).definedGuest, {
      name: "mail",
      definition: "/etc/mail.xml",
      hosts: ["vapp1", "vapp2"].map((node) => ({ node, disk: "/dev/a" })),
      liveMigration: true,
    });
  });
});

test("an appliance promises no starts while its hosts lack a driver", () => {
  const world = office();
  world.expand = () => ({ objects: [resource("files-array", "md:array")] });
  return visit(world, async (page) => {
    await go(page, "#/add/appliance");
    await fill(page, {
      Name: "files",
      Address: "10.1.4.9/24",
      Directory: "/srv/f",
      Clients: "*",
      "First disk": "/dev/a",
      "Second disk": "/dev/a",
    });
    await page.getByRole("alert").getByText("Install microkernel-driver-md on vapp1 and vapp2").waitFor();
    await picture(page, "wizard-no-driver");
    assert.equal(await page.getByText("The cluster will do this").count(), 0);
    assert.ok(await page.getByRole("button", { name: "Create files" }).isDisabled());
  });
});

test("a pool shows its free space", () =>
  visit(withPool(), async (page) => {
    await go(page, "#/storage");
    await page.getByText("100 MiB of 508 MiB free").waitFor();
  }));

test("a database is one row with its address, and its form asks for the recipe", () => {
  const world = office();
  const database = { name: "pg", address: "10.1.4.164:5432" };
  const parts = [running("pg", ["vapp1", "vapp2"], { agent: "etcd:gateway", database }), running("pg-ip", ["vapp1"], { database })];
  parts[0].instances[1].detail = "synchronous replica, lag 0 MB";
  world.status = status([node("vapp1"), node("vapp2")], parts);
  world.expand = ({ recipe }) => ({ mistakes: [{ field: "hosts", message: `${recipe.case} for ${recipe.value.clients.join(" and ")}` }] });
  return visit(world, async (page) => {
    await go(page, "#/resources");
    await page.getByText("PostgreSQL 10.1.4.164:5432").waitFor();
    await page.getByText("vapp2: synchronous replica, lag 0 MB").waitFor();
    assert.equal(await page.getByRole("link", { name: "pg-ip" }).count(), 0);
    await picture(page, "database");
    await go(page, "#/add/postgres");
    await fill(page, { Name: "db", Address: "10.1.4.165/24", Clients: "10.1.4.0/24, 10.2.0.0/16" });
    await page.getByText("postgres for 10.1.4.0/24 and 10.2.0.0/16").waitFor();
    await picture(page, "database-form");
  });
});
