// The console never looks well when it is not, and hides no loss.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Severity } from "../generated/microkernel/v1/event_pb.js";
import { Availability } from "../generated/microkernel/v1/health_pb.js";
import { NotificationState } from "../generated/microkernel/v1/notification_pb.js";
import { NodeState, RunState } from "../generated/microkernel/v1/status_pb.js";
import { checkAccess, go, picture } from "./browser.js";
import { failover, operation, planWithout, reported } from "./past.js";
import { serve } from "./scripted.js";
import { visit } from "./visit.js";
import { busy, crisis, node, office, resource, status } from "./worlds.js";
import "./truth/actions.js";
import "./truth/availability.js";
import "./truth/previews.js";
import "./truth/reports.js";
import "./truth/roles.js";
import "./truth/sessions.js";
import "./truth/silences.js";

/** 74 resources move; payroll, which the plan names last, is left without a node. */
function withLoss() {
  const world = busy();
  const moved = world.status.resources.filter(({ name, nodes }) => nodes[0] === "vapp1" && name !== "payroll");
  const actions = [
    ...moved.flatMap(({ name }) => [
      { operation: "stop", resource: name, node: "vapp1" },
      { operation: "start", resource: name, node: "vapp2" },
    ]),
    { operation: "stop", resource: "payroll", node: "vapp1" },
  ].map((action, id) => ({ id, ...action }));
  return { ...world, plan: { actions, notices: planWithout(0, "payroll").content.value.plan.notices } };
}

const ways = {
  standby: ["#/node/vapp1", (page) => page.getByRole("button", { name: "Put into standby" }).click()],
  fence: ["#/node/vapp1", (page) => page.getByRole("button", { name: "Fence vapp1" }).click()],
  move: ["#/resource/web2", (page) => page.getByRole("button", { name: "Move" }).click()],
  apply: ["#/edit/Node/vapp1", (page) => page.getByLabel("Description").fill("rack 12")],
};

test("before standby, fence, move and apply: the loss comes first and is in sight, and every other line can be reached", () =>
  visit(withLoss(), async (page) => {
    for (const [name, [address, begin]] of Object.entries(ways)) {
      await go(page, address);
      await begin(page);
      const box = page.locator("dialog, .review");
      await box.getByText("Show the other 67").click();
      await box.getByText("web16 moves from vapp1 to vapp2").waitFor();
      const lines = await box.getByRole("listitem").allInnerTexts();
      assert.match(lines[0], /^payroll runs nowhere/, name);
      assert.equal(lines.length, 76, name);
      const loss = await box.getByText("payroll runs nowhere").boundingBox();
      assert.ok(loss.y > 0 && loss.y < 450, `${name}: the loss is at ${loss.y}`);
      await picture(page, `loss-${name}`, {});
      if (name === "fence") await checkAccess(page);
      await page.keyboard.press("Escape");
    }
  }));

test("a question cannot be confirmed before the cluster has said what would follow", () => {
  const world = withLoss();
  const { plan } = world;
  let answer;
  world.plan = new Promise((resolve) => (answer = resolve));
  return visit(world, async (page) => {
    await go(page, "#/node/vapp1");
    await page.getByRole("button", { name: "Put into standby" }).click();
    const confirm = page.getByRole("dialog").getByRole("button", { name: "Put into standby" });
    assert.ok(await confirm.isDisabled());
    answer(plan);
    await confirm.click();
    await page.getByText("Going into standby: vapp1").waitFor();
  });
});

test("fencing the node that the quorum needs: the question says so once, in the cluster's words", () => {
  const world = busy();
  world.status.nodes[2].state = NodeState.OFFLINE;
  world.plan = { obstacles: ["with vapp2 switched off, only 1 of 3 voters would be left, so the cluster would lose its quorum"] };
  return visit(world, async (page) => {
    await go(page, "#/node/vapp2");
    await page.getByRole("button", { name: "Fence vapp2" }).click();
    await page.getByRole("dialog").getByText("only 1 of 3 voters would be left").waitFor();
    assert.equal(await page.getByRole("dialog").getByText("quorum").count(), 1);
    assert.equal(world.asked.GetPlan.at(-1).checked.case, "checkedFence");
  });
});

test("hosts that probe a new resource count as online", () => {
  const world = office();
  for (const host of world.status.nodes.filter(({ witness }) => !witness)) host.state = NodeState.JOINING;
  return visit(world, async (page) => {
    await page.getByText("3 of 3 online").waitFor();
  });
});

const at = Date.now() - 1_800_000;

for (const [name, incident, tone] of [
  ["all ran again", reported(at), "good over"],
  ["the node is still away", { ...reported(at), state: NotificationState.OPEN }, "uneasy"],
  ["a resource found no other node", reported(at, "payroll"), "bad"],
]) {
  test(`history: ${name}: the card has the cluster's words, no unrelated step, and is ${tone}`, () =>
    visit(
      { ...busy(), incidents: [incident], history: [...failover(at), ...operation(at + 2_000, "vapp2", "web1", "start", 50)] },
      async (page) => {
        await go(page, "#/history");
        const card = page.getByRole("region", { name: "Incidents" }).locator(".incident");
        await card.getByText("verified off by bmc1").waitFor();
        assert.equal(await card.getAttribute("class"), `incident ${tone}`);
        assert.match(await card.locator("> summary").innerText(), new RegExp(`${incident.title}.*${incident.effect}`, "s"));
        assert.doesNotMatch(await card.innerText(), /web1/);
      },
    ));
}

for (const [word, severity, tone] of [
  ["down", Severity.CRITICAL, "bad"],
  ["degraded", Severity.WARNING, "uneasy"],
  ["unknown", Severity.WARNING, "uneasy"],
]) {
  test(`a started resource that is ${word}: headline, tile and list agree`, () => {
    const db = resource("db", ["vapp1"], { verdict: { availability: Availability[word.toUpperCase()] } });
    const health = { severity, headline: `db is ${word}` };
    return visit({ status: status([node("vapp1")], [db], { health }) }, async (page) => {
      await page.locator(`.health.${tone}`).getByText(health.headline).waitFor();
      await page.locator(`.tiles > .${tone}`).getByText(`${word}: db`).waitFor();
      assert.equal(await page.locator(".placement a[href$='/db']").evaluate((link) => /\bgood\b/.test(link.outerHTML)), false);
      await go(page, "#/resources");
      await page.getByRole("row", { name: "db" }).locator(`.${tone}`, { hasText: word }).waitFor();
    });
  });
}

test("a group's history has all its members, on its page and in the journal", () => {
  const history = [
    ...operation(at, "vapp1", "shop-ip", "start", 50),
    ...operation(at + 100, "vapp1", "shop-web", "start", 50),
    ...operation(at + 200, "vapp1", "db", "start", 50),
  ];
  return visit({ ...office(), history }, async (page) => {
    await go(page, "#/group/shop");
    const events = page.getByRole("region", { name: "What happened" });
    await events.getByText("start shop-ip, shop-web (4 events)").waitFor();
    await events.getByRole("link", { name: "History" }).click();
    await page.locator(".records").getByText("start shop-web succeeded").waitFor();
    const records = await page.locator(".records").innerText();
    assert.match(records, /start shop-ip succeeded/);
    assert.doesNotMatch(records, /start db/);
  });
});

test("after a crash the front page keeps a notice, though all is well, until it is dismissed", () =>
  visit({ ...busy(), history: failover(at), incidents: [reported(at)] }, async (page) => {
    const notice = page.getByRole("region", { name: "Last incident" });
    await page.getByRole("heading", { name: "All is well" }).waitFor();
    await page.reload();
    await notice.getByText("vapp1 was fenced").waitFor();
    await notice.getByRole("button", { name: "Dismiss" }).click();
    await page.reload();
    await page.getByRole("region", { name: "What happened last" }).getByText("vapp1 was fenced").waitFor();
    assert.equal(await notice.count(), 0);
  }));

const tabOf = async (page) => [
  await page.title(),
  /(\w+)-[\w-]{8}\.svg$/.exec(await page.locator("link[rel=icon]").getAttribute("href"))?.[1],
];
const showsInTab = (page, words) => page.waitForFunction((begin) => document.title.startsWith(begin), words);

test("the tab's title and icon carry the health", () =>
  visit(busy(), async (page, server) => {
    await showsInTab(page, "All is well");
    assert.deepEqual(await tabOf(page), ["All is well · office · Overview", "good"]);
    server.publish({ status: office().status.status });
    await showsInTab(page, "shop-web");
    assert.deepEqual(await tabOf(page), ["shop-web has failed · office · Overview", "bad"]);
  }));

test("its host is dead: nothing is green, nothing is offered, and all is said to be old", () =>
  visit(
    busy(),
    async (page, server) => {
      await page.getByRole("heading", { name: "All is well" }).waitFor();
      await server.close();
      await page.getByRole("alert").getByText("vapp1 has not answered since").waitFor();
      await page.getByRole("heading", { level: 1, name: "Not connected" }).waitFor();
      await showsInTab(page, "Not connected");
      assert.equal((await tabOf(page))[1], "faint");
      await picture(page, "host-dead");
      await checkAccess(page);
      for (const address of ["#/", "#/resources", "#/node/vapp2", "#/fencing", "#/drill"]) {
        await go(page, address);
        assert.equal(await page.locator(".good").count(), 0, address);
        assert.equal(await page.locator("main .actions button").count(), 0, address);
        assert.equal(await page.locator(".content").evaluate((content) => getComputedStyle(content).filter), "grayscale(1)");
      }
    },
    { mayAskOthers: true },
  ));

test("its host falls silent: the page goes on with another node, by the one of its addresses that answers", async () => {
  const world = busy();
  const other = { ...busy(), history: failover(at), incidents: [reported(at)] };
  other.status.status.node = "vapp2";
  const second = await serve(other);
  world.status.nodes[1].addresses = ["vapp2.test:7400", new URL(second.url).host];
  await visit(
    world,
    async (page, server) => {
      await page.getByText("live from vapp1").waitFor();
      server.fallSilent();
      // Past the silence that the page waits out.
      await page.clock.fastForward(9_000);
      await page.getByText("live from vapp2").waitFor();
      await page.getByText("this page continues with vapp2").waitFor();
      await page.getByRole("region", { name: "Last incident" }).getByText("vapp1 was fenced").waitFor();
      await go(page, "#/node/vapp2");
      await page.getByRole("button", { name: "Put into standby" }).click();
      await page.getByRole("dialog").getByRole("button", { name: "Put into standby" }).click();
      await page.getByText("Going into standby: vapp2").waitFor();
      assert.equal(other.asked.SetStandby.length, 1);
    },
    { mayAskOthers: true, token: "mk1.anna", ownsClock: true },
  ).finally(second.close);
});

test("another node does not know the session: the page links to the address that answered", async () => {
  const world = busy();
  const second = await serve({ ...busy(), hasEnded: true });
  world.status.nodes[1].addresses = ["vapp2.test:7400", new URL(second.url).host];
  await visit(
    world,
    async (page, server) => {
      await go(page, "#/nodes");
      await server.close();
      assert.equal(await page.getByRole("link", { name: /^continue at/ }).getAttribute("href"), `${second.url}#/nodes`);
    },
    { mayAskOthers: true },
  ).finally(second.close);
});

test("an ended session shows the sign-in, though its streams are still open", () => {
  const world = office();
  return visit(
    world,
    async (page) => {
      await page.getByText("live from vapp1").waitFor();
      world.hasEnded = true;
      // Not by a click: any call notices it, and the link may be gone already.
      await page.evaluate(() => (location.hash = "#/constraints"));
      await page.getByRole("heading", { name: "Sign in" }).waitFor();
      await page.getByText("Your session has ended.").waitFor();
    },
    { token: "mk1.anna" },
  );
});

test("an address that leads nowhere says so, also as the first page", () =>
  visit(office(), async (page) => {
    for (const [address, words] of [
      ["#/resource/%E0", "resource or group %E0"],
      ["#/%", "page %"],
      ["#/node/x", "node x"],
      ["#/constructor", "page constructor"],
      ["#/edit/Ring/x", "Ring x"],
    ]) {
      await go(page, address);
      await page.getByText(`There is no ${words}.`).waitFor();
      if (address.includes("%E0")) await page.reload();
      await page.getByText(`There is no ${words}.`).waitFor();
    }
  }));

test("lost majority: the page says so, and offers nothing that would be refused", () => {
  const nodes = [node("vapp1"), node("vapp2", { fencing: true }), node("witness", { witness: true })];
  const quorumLossOutlook = "Everything on vapp1 stops in 42 s, unless the quorum returns.";
  const world = office();
  world.status = status(
    nodes,
    [
      resource("web", ["vapp1"]),
      resource("mail", ["vapp2"], {
        instances: [{ name: "mail", node: "vapp2", state: RunState.STARTED, notWatchedSince: { seconds: 1n } }],
      }),
    ],
    {
      health: { severity: Severity.CRITICAL, headline: "The quorum is lost" },
      quorate: false,
      leader: "",
      quorumLossOutlook,
      quorumLost: { seconds: BigInt(Math.floor(Date.now() / 1000) - 60) },
    },
  );
  return visit(world, async (page) => {
    await page.getByRole("heading", { name: "The quorum is lost" }).waitFor();
    await page.getByText("vapp1 has had no quorum since").waitFor();
    await page.getByText(quorumLossOutlook).waitFor();
    await page.getByText("Fencing of vapp2 is under way.").waitFor();
    await picture(page, "lost-majority");
    await go(page, "#/resources");
    await page.getByRole("row", { name: "mail" }).getByText("was started").waitFor();
    await go(page, "#/node/vapp2");
    await page.getByRole("heading", { name: "vapp2" }).waitFor();
    assert.equal(await page.locator(".actions button").count(), 0);
  });
});

test("each problem leads to its run-book, and every run-book is shown without its markup", () =>
  visit(crisis(), async (page) => {
    const links = page.locator(".problem").getByRole("link", { name: "Run-book" });
    await links.first().waitFor();
    assert.equal(await links.count(), await page.locator(".problem").count());
    await picture(page, "runbook-links");
    await links.first().click();
    await page.getByRole("region", { name: "Run-book" }).waitFor();
    await checkAccess(page);
    await picture(page, "runbook");
    const manual = readFileSync(new URL("../../../docs/operator-guide/runbooks.md", import.meta.url), "utf8");
    for (const [, code] of manual.matchAll(/^### (MK-\S+)/gm)) {
      await go(page, `#/runbook/${code}`);
      assert.doesNotMatch(await page.locator(".runbook").innerText(), /`|\*\*|\]\(|\[!|##|\| ---/, code);
    }
  }));

test("on the overview, an incident is bold only until it is over", async () => {
  const at = Date.now() - 60_000;
  for (const down of ["payroll", undefined]) {
    await visit({ ...busy(), history: failover(at), incidents: [reported(at, down)] }, async (page) => {
      await page.locator(".events .incident").waitFor();
      assert.equal(await page.locator(".events strong").count(), down ? 1 : 0);
      await picture(page, "incident-over");
    });
  }
});

test("a node that cannot take over is named on the resource's page, and is a loss in What if", () => {
  const world = busy();
  const web = world.status.resources.find(({ name }) => name === "web2");
  web.obstacles = [{ resource: "web2", node: "vapp2", code: "MK-DRILL", reason: "web.conf is missing" }];
  const notices = [{ code: "cannot-take-over", resource: "web2", node: "vapp2", message: "vapp2 cannot take web2 over" }];
  return visit({ ...world, plan: { actions: [], notices } }, async (page) => {
    await go(page, "#/resource/web2");
    await page.getByText("vapp2 cannot take it over (MK-DRILL): web.conf is missing").waitFor();
    await go(page, "#/what-if/lost/vapp1");
    await page.locator(".losses").getByText("vapp2 cannot take web2 over").waitFor();
  });
});
