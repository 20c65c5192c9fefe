// How the pages look, how large and how quick they are, on clusters that a test makes up.
import assert from "node:assert/strict";
import { readdirSync, statSync } from "node:fs";
import { test } from "node:test";
import { DrillVerdict } from "../generated/microkernel/v1/drill_pb.js";
import { Severity } from "../generated/microkernel/v1/event_pb.js";
import { Advice, RunState } from "../generated/microkernel/v1/status_pb.js";
import { checkAccess, go, picture } from "./browser.js";
import { visit } from "./visit.js";
import { busy, crisis, founded, large, node, object, office, resource, status, storage } from "./worlds.js";

const addresses = [
  "",
  "resources",
  "nodes",
  "resource/shop-web",
  "group/shop",
  "node/vapp2",
  "history/since=30d",
  "what-if/lost/vapp1",
  "drill",
  "jobs",
  "constraints",
  "fencing",
  "rings",
  "notifications",
  "files",
  "secrets",
  "tokens",
  "settings",
  "add",
  "add/share",
  "edit/Resource/shop-ip",
  "edit/Group/shop",
  "edit/Cluster/cluster",
  "edit/Ring/hb0",
  "new/Location",
  "new/Alert/mail",
  "yaml/Group/shop",
];

/** Each page, as a picture where SCREENSHOTS names a folder. */
async function look(page, world, all) {
  const { width } = page.viewportSize();
  for (const address of all) {
    await go(page, `#/${address}`);
    const waiting = page.getByText(/Reading …|Asking the cluster/).filter({ visible: true });
    await waiting.first().waitFor({ state: "detached" });
    await picture(page, `${world}-${address.replaceAll(/\W/g, "-")}-${width}`);
    await checkAccess(page);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${address} is wider than ${width}`);
  }
}

// Colours differ by the scheme, what is hidden by the width: these two see both.
for (const [colorScheme, width] of [
  ["light", 1440],
  ["dark", 390],
]) {
  test(`pages, ${colorScheme}, ${width} pixels wide: nothing serious for axe-core, nothing wider than the screen`, async () => {
    const options = { colorScheme, viewport: { width, height: 900 } };
    await visit(office(), (page) => look(page, "office", addresses), options);
    await visit(storage(), (page) => look(page, "storage", ["storage"]), options);
    await visit(founded(), (page) => look(page, "founded", ["", "add-node"]), options);
    await visit(crisis(), (page) => look(page, "crisis", [""]), options);
  });
}

for (const [name, world] of [
  ["well", busy],
  ["crisis", crisis],
]) {
  test(`front page at 150 resources, ${name}: fits one screen, and shows each resource without scrolling`, () =>
    visit(
      world(),
      async (page) => {
        await page.getByText("0.42 on 4 CPUs").first().waitFor();
        await page.getByText("6.0 of 16.0 GiB").first().waitFor();
        await picture(page, `150-${name}`);
        assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 900);
        assert.equal(await page.locator(".squares a").count(), 150);
        assert.ok(
          await page.locator(".placement > .body").evaluate((body) => body.scrollHeight <= body.clientHeight),
          "the nodes do not fit their panel",
        );
      },
      { colorScheme: name === "well" ? "light" : "dark" },
    ));
}

test("names are sorted as people count, in the list and in the tree, which leads to each", () =>
  visit(busy(), async (page) => {
    await go(page, "#/resources");
    assert.deepEqual((await page.locator("main tbody th").allInnerTexts()).slice(8, 12), ["web8", "web9", "web10", "web11"]);
    const tree = page.getByRole("navigation", { name: "Nodes and resources" });
    await tree.getByRole("button", { name: "Resources: vapp2" }).click();
    const numbers = (await tree.locator("ul ul .name").allInnerTexts()).map((name) => Number(name.slice(3)));
    assert.equal(numbers.length, 75);
    assert.deepEqual(
      numbers,
      numbers.toSorted((one, other) => one - other),
    );
    await picture(page, "150-resources", {});
    await tree.getByRole("link", { name: /web1$/ }).click();
    await page.getByRole("heading", { level: 1, name: "web1" }).waitFor();
  }));

test("problems: a headline, one cause and a button; many of a kind are one; the driver's own words, and commands only in the details", () =>
  visit(crisis(), async (page) => {
    const problems = page.getByRole("region", { name: "Problems" });
    await problems.getByRole("heading", { name: "12 resources have failed" }).waitFor();
    assert.equal(await problems.getByRole("article").count(), 3);
    await problems.getByRole("button", { name: "Clear failures" }).waitFor();
    await problems.getByText("Show all 12").click();
    const one = problems.locator(".problem .problem").first();
    await one.getByText("Start on vapp2: failed (OCF_ERR_GENERIC)").waitFor();
    assert.doesNotMatch(await page.getByRole("main").innerText(), /mkctl/);
    await one.getByText("Details").click();
    await one.getByText("Fix the cause, then: mkctl cleanup").waitFor();
    await problems.getByRole("article").first().getByText("Details").click();
    await problems.getByText("MK-RESOURCE-DOWN").waitFor();
  }));

test("events: those of an incident are one entry, which unfolds", () =>
  visit(crisis(), async (page) => {
    const events = page.getByRole("region", { name: "What happened last" });
    await events.getByText("vapp1 was fenced").waitFor();
    assert.equal(await events.getByRole("listitem").count(), 1);
    await events.getByText("vapp1 was fenced").click();
    await events.getByText("vapp1 is verified off by bmc1").waitFor();
  }));

test("drill: its verdict and age stand on the front page, and follow the cluster", () =>
  visit(office(), async (page, server) => {
    await page.locator("main h1").waitFor();
    const head = office().status.status;
    const time = { seconds: head.time.seconds - 250n };
    server.publish({
      status: { ...head, drill: { verdict: DrillVerdict.SURVIVES, summary: "no obstacle found for the loss of any host", time } },
    });
    await page.getByText("no obstacle found for the loss of any host, checked 4 min ago").waitFor();
    server.publish({
      status: { ...head, drill: { verdict: DrillVerdict.FAILS, summary: "would not survive the loss of vapp1: <b>", time } },
    });
    await page.getByText("would not survive the loss of vapp1: <b>, checked").waitFor();
  }));

test("drill: each standby has its verdict, with its last run or what was not checked", () =>
  visit(office(), async (page) => {
    await page
      .getByRole("link", { name: /Failover drill/ })
      .first()
      .click();
    const standbys = page.getByRole("region", { name: "Standbys" });
    for (const name of [/shop-web.*would fail/, /shop-db.*no obstacle found.*Not checked: a real start/, /shop-ip.*proven.*min ago/]) {
      await standbys.getByRole("row", { name }).waitFor();
    }
  }));

test("files: less than 300 kB compressed", () => {
  const folder = new URL("../../../artifacts/console/", import.meta.url).pathname;
  const size = readdirSync(folder)
    .filter((name) => name.endsWith(".br"))
    .reduce((sum, name) => sum + statSync(folder + name).size, 0);
  assert.ok(size < 300_000, `${size} bytes`);
});

// What counts is the time that the page itself works: how long a busy machine takes says nothing of it.
test("1,000 resources on 64 nodes: shown after 1 s of work, updated after 200 ms, found by a word", () =>
  visit(large(), async (page, server) => {
    await page.locator("main h1").waitFor();
    const devtools = await page.context().newCDPSession(page);
    await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
    const workMs = async () =>
      1000 * (await devtools.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration").value;
    const allIsWell = page.getByRole("heading", { name: "All is well" });
    await page.reload();
    await allIsWell.waitFor();
    const first = await workMs();
    await picture(page, "large-1440", {});

    const name = "service000-part0";
    const problems = [
      {
        code: "MK-RESOURCE-FAILED",
        advice: [Advice.CLEAN_UP],
        severity: Severity.CRITICAL,
        about: { kind: "Resource", name },
        message: "it fell over",
      },
    ];
    const health = { severity: Severity.CRITICAL, headline: `${name} is down` };
    const updates = [];
    for (let round = 0; round < 5; round++) {
      const before = await workMs();
      server.publish({
        status: { ...large().status.status, problems, health },
        resources: [resource(name, [], { group: "service000", state: RunState.FAILED, reason: "it fell over" })],
      });
      await page.getByRole("heading", { name: health.headline }).waitFor();
      updates.push((await workMs()) - before);
      server.publish({ status: large().status.status, resources: [resource(name, ["node01"], { group: "service000" })] });
      await allIsWell.waitFor();
    }
    console.log(`first view after ${Math.round(first)} ms of work, updates after ${updates.map(Math.round).join(" ")} ms`);
    assert.ok(first < 1000, `the first view took ${first} ms`);
    assert.ok(Math.max(...updates) < 200, `an update took ${Math.max(...updates)} ms`);

    await go(page, "#/resources");
    await page.getByRole("searchbox").fill("service199");
    await page.getByText("5 of 1000").waitFor();
    await page.getByRole("link", { name: "service199-part4" }).waitFor();
    await page.getByRole("button", { name: "Members of service199" }).click();
    await page.getByRole("link", { name: "service199-part4" }).waitFor({ state: "detached" });
    await checkAccess(page);
  }));

test("viewer: sees no button that would be refused", () =>
  visit({ ...office(), role: "viewer" }, async (page) => {
    for (const address of [...addresses, "add-node"]) {
      await go(page, `#/${address}`);
      assert.equal(
        await page
          .locator("main :is(.actions, .rows) :is(button, input)")
          .filter({ hasNotText: "Dismiss" })
          .and(page.locator(":not([aria-label^=Members])"))
          .count(),
        0,
        address,
      );
    }
  }));

test("history: a failover is told from the last heartbeat to the last start, with the agent's output on request", () =>
  visit(office(), async (page) => {
    await go(page, "#/history/since=30d&node=vapp1");
    const incident = page.locator(".incident").first();
    await incident.getByText("vapp1 was fenced").waitFor();
    await incident.getByText("3 resources back after 2.9 s").waitFor();
    const steps = await incident.getByRole("listitem").allInnerTexts();
    assert.match(steps[0], /^0.00 s\s.*last heartbeat of vapp1/s);
    assert.match(steps.at(-1), /^2.26 s\s.*start shop-web on vapp2/s);
    const last = incident.getByRole("listitem").last();
    await last.getByText("Output").press("Enter");
    await last.getByText("ok after 610 ms").waitFor();
    await last.getByText("nginx.conf test is successful").waitFor();
  }));

test("history: a bar of the timeline leads to its time, a kind leaves out the others", () =>
  visit(office(), async (page) => {
    await go(page, "#/history/since=30d");
    const all = page.locator(".records li");
    await page
      .getByRole("link", { name: /1 critical, .* 1 incident/ })
      .first()
      .click();
    await page.getByLabel("From", { exact: true }).waitFor();
    await page.getByText("vapp2 leads in term 30").waitFor({ state: "detached" });
    await all.getByText("vapp1 is lost").waitFor();
    await page.getByRole("combobox", { name: "Records" }).selectOption("agents");
    await all.getByText("vapp1 is lost").waitFor({ state: "detached" });
    assert.ok((await all.allInnerTexts()).every((text) => text.includes("agent")));
  }));

test("split brain: the front page says it and leads to whose data is kept, and orders it as mkctl drbd does", () => {
  const world = storage();
  return visit(world, async (page, server) => {
    await page.getByRole("heading", { level: 1, name: "data has a split brain" }).waitFor();
    await page.getByRole("link", { name: "Choose whose data is kept" }).click();
    const disk = page.getByRole("article", { name: "data" });
    await disk.getByText("It is used on vapp1 by files").waitFor();
    // What is in use cannot lose its data.
    assert.equal(await disk.getByRole("button", { name: "Keep the data of vapp2" }).count(), 0);
    await disk.getByRole("button", { name: "Keep the data of vapp1" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByText("What vapp2 wrote to data since the nodes lost each other is thrown away").waitFor();
    const confirm = dialog.getByRole("button", { name: "Keep the data of vapp1" });
    assert.ok(await confirm.isDisabled());
    await dialog.getByLabel("Type data").fill("data");
    await confirm.click();
    await page.getByRole("status").getByText("data keeps the data of vapp1").waitFor();
    server.publish({ status: { ...world.status.status, problems: [] } });
    await disk.getByText("Split brain.", { exact: true }).waitFor({ state: "detached" });
    assert.deepEqual(
      world.asked.InstructResource.map(({ node, nextNodes, command, arguments: { keep } }) => [node, nextNodes, command, keep]),
      [["vapp2", ["vapp1"], "resolve", "vapp1"]],
    );
  });
});

test("storage: progress of a resync, a guest on its way, a bond that has lost a link", () =>
  visit(storage(), async (page) => {
    await go(page, "#/storage");
    await page.getByRole("article", { name: "vm" }).getByText("62 %, resync, 5m left").waitFor();
    await page.getByRole("row", { name: "mail" }).getByRole("progressbar", { name: "mail moves live to vapp2" }).waitFor();
    await page.getByRole("row", { name: "bond0" }).getByText("1 of 2 links").waitFor();
  }));

test("names and messages of others stay text", () => {
  const world = office();
  world.status.status.problems[1].cause = "<img src=x onerror=alert(1)><b>bold</b>";
  return visit(world, async (page) => {
    await page.getByText("<img src=x onerror=alert(1)><b>bold</b>").waitFor();
    assert.equal(await page.locator(".problems img, .problems b").count(), 0);
  });
});

test("a guest is listed with its address and backup, and can be powered off, reset or left off", () => {
  const agent = "libvirt:domain";
  const world = {
    status: status(
      [node("vapp1"), node("vapp2")],
      [resource("shop", ["vapp2"], { agent }), resource("mail", [], { agent, disabled: true })],
    ),
    objects: ["shop", "mail"].map((name) => object(name, "resource", { agent, allowMigrate: true })),
    guests: [
      {
        name: "shop",
        domain: "web",
        node: "vapp2",
        addresses: ["10.1.4.20"],
        lastBackup: { seconds: BigInt(Date.now() - 7_500_000) / 1000n },
      },
      { name: "mail", domain: "mail" },
    ],
  };
  return visit(world, async (page) => {
    await go(page, "#/storage");
    const row = page.getByRole("row", { name: "shop" });
    await row.getByText("10.1.4.20").waitFor();
    await row.getByText("Last good backup 2 h ago").waitFor();
    await checkAccess(page);
    await picture(page, "guests");

    for (const [label, isTyped, done] of [
      ["Power off", true, "shop is off."],
      ["Reset", true, "shop is reset."],
      ["Stay off after a shutdown", false, "shop stays off"],
    ]) {
      await row.getByRole("button", { name: "More actions" }).click();
      await page.getByRole("menuitem", { name: label }).click();
      if (isTyped) await page.getByRole("dialog").getByRole("textbox").fill("shop");
      await page.getByRole("dialog").getByRole("button", { name: label }).click();
      await page.getByText(done).waitFor();
    }

    const targets = [...world.asked.PowerOffGuest, ...world.asked.ResetGuest].map(({ node, guest }) => `${guest} on ${node}`);
    assert.deepEqual(targets, ["web on vapp2", "web on vapp2"]);
    assert.equal(world.asked.Apply.at(-1).objects[0].spec.value.parameters["on-shutdown"], "stay-off");
  });
});

test("a confirmation that a fence device contradicts is forced only after consent", () => {
  const world = { ...office(), risk: "fence device bmc2 reports that vapp2 is on" };
  const about = { kind: "Node", name: "vapp2" };
  world.status.status.problems = [
    { code: "MK-NODE-UNCLEAN", severity: Severity.CRITICAL, about, message: "vapp2 is lost.", advice: [Advice.CONFIRM_OFF] },
  ];
  return visit(world, async (page) => {
    const dialog = page.getByRole("dialog");
    await page.getByRole("button", { name: "Confirm that vapp2 is off" }).click();
    await dialog.getByRole("textbox").fill("vapp2");
    assert.equal(await dialog.getByRole("checkbox").count(), 0);
    await dialog.locator("[type=submit]").click();
    await dialog.getByText(world.risk).waitFor();

    await dialog.getByLabel("The device is wrong").check();
    await picture(page, "confirmation-contradicted");
    await dialog.locator("[type=submit]").click();

    await page.getByText("vapp2 is recorded as off").waitFor();
    assert.deepEqual(
      world.asked.ConfirmFenced.map(({ force }) => force),
      [false, true],
    );
  });
});
