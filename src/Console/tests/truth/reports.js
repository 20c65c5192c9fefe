// What pages say of packages, problems, files and resources is so.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import { RunState } from "../../generated/microkernel/v1/status_pb.js";
import { go, picture } from "../browser.js";
import { visit } from "../visit.js";
import { node, object, office, resource, status } from "../worlds.js";

test("Add nodes names only packages that exist, and that of each driver", () => {
  const control = readFileSync(new URL("../../../../packaging/debian/control", import.meta.url), "utf8");
  const packages = [...control.matchAll(/^Package: (.*)/gm)].map(([, name]) => name);
  const included = /^Package: microkernel\n.*?^Description/ms.exec(control)[0];
  const ofDrivers = packages.filter((name) => name.startsWith("microkernel-driver-"));
  const names = [...ofDrivers.map((name) => name.split("-").at(-1)), "drill", "etcd", "jobs", "journal", "notify", "signin", "acme"];
  return visit({ status: status([node("vapp1", { drivers: names.map((name) => ({ name })) })], []) }, async (page) => {
    await go(page, "#/add-node");
    assert.deepEqual(
      await page.locator("main ol code").allInnerTexts(),
      ["microkernel", ...ofDrivers.filter((name) => !included.includes(name)), "microkernel-etcd-gateway"].sort(),
    );
    await page.getByText("which have other sources: acme.").waitFor();
  });
});

test("a warning that causes an outage is listed first, and takes no other warning with it", () => {
  const problem = (code, severity, kind, name, more) => ({ code, severity, about: { kind, name }, headline: name, ...more });
  const causedBy = { code: "MK-NODE-OFFLINE", about: { kind: "Node", name: "vapp3" } };
  const problems = [
    problem("MK-RESOURCE-DOWN", Severity.CRITICAL, "Resource", "web", { causedBy }),
    problem("MK-NODE-OFFLINE", Severity.WARNING, "Node", "vapp2"),
    problem("MK-NODE-OFFLINE", Severity.WARNING, "Node", "vapp3"),
  ];
  return visit({ status: status([node("vapp1")], [], { problems }) }, async (page) => {
    await page.getByRole("region", { name: "Problems" }).waitFor();
    assert.deepEqual(await page.locator(".problem").evaluateAll((all) => all.map(({ className }) => className)), [
      "problem bad",
      "problem uneasy",
    ]);
  });
});

test("a file that cannot be written says so in the list of files", () => {
  const problems = ["vapp1", "vapp2"].map((name) => ({
    code: "MK-FILE",
    severity: Severity.WARNING,
    about: { kind: "File", name: "conf" },
    message: "/etc/x/a.conf: no such directory.",
    remedy: `Fix the cause on ${name}.`,
  }));
  const objects = ["conf", "motd"].map((name) => object(name, "file", { path: `/etc/${name}` }));
  return visit({ status: status([node("vapp1"), node("vapp2")], [], { problems }), objects }, async (page) => {
    await go(page, "#/files");
    await page.getByRole("row", { name: "motd" }).getByText("/etc/motd").waitFor();
    await picture(page, "files");
    assert.match(await page.getByRole("row", { name: "File conf" }).innerText(), /warning.*no such directory.*vapp1.*vapp2/s);
    assert.doesNotMatch(await page.getByRole("row", { name: "motd" }).innerText(), /warning/);
  });
});

test("a node's name stays on one line beside a long reason", () => {
  const world = office();
  world.plan.explanations[0].nodes[1].cannotRun = "it has failed there three times, which is its migration threshold; ".repeat(6);
  return visit(world, async (page) => {
    await go(page, "#/resource/shop-ip");
    const name = page.getByRole("region", { name: "Why it is here" }).getByRole("link", { name: "vapp2" });
    const { height } = await name.boundingBox();
    await picture(page, "why");
    assert.ok(height < 30, `it is ${height} pixels high`);
  });
});

test("a resource's state names the node of an old failure", () => {
  const world = office();
  Object.assign(world.status.resources[2], { state: RunState.STARTED, nodes: ["vapp1"] });
  return visit(world, async (page) => {
    await go(page, "#/resource/shop-web");
    assert.match(
      await page.getByRole("region", { name: "State" }).innerText(),
      /start failed on vapp2 5 min ago: the configuration has an error/,
    );
  });
});

test("the explanation of a resource's place is read again when its start fails", () => {
  const explain = (reason) => ({ explanations: [{ placement: { resource: "web", node: "vapp1", reason } }] });
  const world = {
    status: status([node("vapp1")], [resource("web", ["vapp1"], { state: RunState.STARTING })]),
    plan: explain("it runs there"),
  };
  return visit(world, async (page, server) => {
    await go(page, "#/resource/web");
    await page.getByText("it runs there").waitFor();
    world.plan = explain("its start has failed");
    server.publish({ status: world.status.status, resources: [resource("web", ["vapp1"], { state: RunState.FAILED })] });
    await page.getByRole("region", { name: "Why it is not running" }).getByText("its start has failed").waitFor();
  });
});
