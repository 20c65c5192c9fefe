// The daily tasks of docs/migrating/commands.md, one after the other on a real cluster, without YAML or a shell; then the other kinds of objects.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { go, picture } from "./browser.js";
import { admin, apply, button, choose, confirm, dialog, fill, main, open, page, pageOf, panel, row, stands } from "./real.js";

const dummy = "ocf:heartbeat:Dummy";
const link = (name) => main().getByRole("link", { name, exact: true });
const sees = (text, within = main()) => within.getByText(text).first().waitFor();
const helpAt = (path) => page.locator(`[id="${path}-help"]`);

async function act(list, name, item, typed) {
  await open(list);
  await choose(name, item);
  await confirm(typed);
}

async function edit(list, name, values, more = async () => {}) {
  await open(list);
  await choose(name, "Edit");
  await more();
  await fill(values);
  await apply();
}

async function newResource(values) {
  await open("Resources");
  await link("Add a resource").click();
  await link("Any other resource").click();
  await fill({ Agent: dummy, ...values });
}

async function constrain(kind, values, sentence) {
  await open("Constraints");
  await link(`New ${kind}`).click();
  await fill(values);
  await apply();
  await sees(sentence);
}

async function listed(filter) {
  await open("Resources");
  await filter();
  const names = await main().locator("tbody th a").allInnerTexts();
  await page.getByRole("searchbox").fill("");
  for (const select of await main().getByRole("combobox").all()) await select.selectOption({ index: 0 });
  return names;
}

/** By the names of the manual; several that are done together have "; " between them. */
const tasks = {
  "see the state of the cluster": async () => {
    await sees("3 of 3 online");
    await sees(/[\d.]+ on \d+ CPUs/);
    await sees(/[\d.]+ of [\d.]+ GiB/);
  },
  "see every resource, ring and driver": async () => {
    await open("Resources");
    await stands("VirtualHTTP", "started");
    await open("Rings");
    await sees("heard", row("Ring hb1"));
    await open("Nodes");
    await link("vapp1").click();
    await sees(/^heartbeat /, panel("Drivers"));
  },
  "see what happened": async () => {
    await open("Overview");
    await sees("vapp1 is online", panel("What happened last"));
  },
  "find an agent; show the parameters of an agent; look up a setting": async () => {
    await newResource({ Name: "web" });
    await page.locator(`datalist option[value="${dummy}"]`).waitFor({ state: "attached" });
    await main()
      .getByText(/more, which have defaults/)
      .click();
    await sees("Fake attribute");
    await sees("Failures on a node after which it moves away");
    await apply();
  },
  "create a resource": async () => {
    await newResource({ Name: "mail" });
    await button("Add operation").click();
    await fill({ Operation: "Monitor", Interval: "10" });
    await sees("A duration needs a unit", helpAt("spec.operations[0].interval"));
    await picture(page, "real-new");
    await fill({ Interval: "10s" });
    await sees("mail starts on", panel("Review"));
    await apply();
    await sees("started", panel("State"));
  },
  "change a parameter; change a timeout; keep a resource where it is; show one resource": async () => {
    await edit("Resources", "mail", { fake: "mail", Stickiness: "200" }, async () => {
      await main()
        .getByText(/more, which have defaults/)
        .click();
      await button("Add operation").click();
      await fill({ Operation: "Start", Timeout: "2m" }, main().getByRole("group", { name: "Operation 2" }));
    });
    await sees("operation: Start, timeout: 2m", panel("Configuration"));
    assert.match(await panel("Configuration").innerText(), /Stickiness\s+200.*fake\s+mail/s);
  },
  "put resources into a group": async () => {
    await open("Resources");
    for (const name of ["mail", "web"]) await main().getByLabel(`Select ${name}`, { exact: true }).check();
    await panel("Selection").getByRole("button", { name: "More actions" }).click();
    await page.getByRole("menuitem", { name: "Put into a new group" }).click();
    await fill({ Name: "office" });
    await button("Move member 2 up").click();
    await apply();
    await sees("web, mail", panel("Configuration"));
  },
  "stop a resource; start it again": async () => {
    await act("Resources", "mail", "Stop");
    await stands("mail", "disabled");
    await act("Resources", "mail", "Start");
    await stands("mail", "started");
  },
  "restart a group": async () => {
    await act("Resources", "office", "Restart");
    await link("office").click();
    await sees(/restart/, panel("What happened"));
    await open("Overview");
    await page.locator(".activity").waitFor({ state: "detached" });
  },
  "move a group; list what runs on a node": async () => {
    await open("Resources");
    const other = (await stands("office", "started")) === "vapp1" ? "vapp2" : "vapp1";
    await choose("office", "Move");
    await sees(new RegExp(`mail moves from .* to ${other}`), dialog());
    await confirm();
    await stands("mail", "started", other);
    assert.ok((await listed(() => main().getByLabel("Only on the node").selectOption(other))).includes("mail"));
  },
  "keep a group off a node; let it back": async () => {
    await choose("office", "Ban from a node");
    await dialog().getByRole("combobox").selectOption("vapp1");
    await confirm();
    await stands("mail", "started", "vapp2");
    await open("Constraints");
    await sees("office never runs on vapp1");
    await act("Resources", "office", "Lift bans");
    await open("Constraints");
    await main().getByText("office never runs on vapp1").waitFor({ state: "detached" });
  },
  "work on a resource by hand; give it back to the cluster": async () => {
    await act("Resources", "mail", "Unmanage");
    await stands("mail", "started, unmanaged");
    await act("Resources", "mail", "Manage");
    await stands("mail", "started");
  },
  "list what has failed; clear old failures": async () => {
    await newResource({ Name: "broken" });
    await main()
      .getByText(/more, which have defaults/)
      .click();
    await fill({ state: "/nowhere/state" });
    await apply();
    await sees(/cannot touch/, panel("Failures"));
    await open("Overview");
    await sees(/^broken (has failed|had failures)/, panel("Problems"));
    assert.doesNotMatch(await main().innerText(), /mkctl/);
    await picture(page, "real-failure");
    assert.deepEqual(await listed(() => main().getByLabel("Resources to show").selectOption("attention")), ["broken"]);
    await choose("broken", "Clear failures");
    await sees(/failures? of broken cleared/, page);
    await act("Resources", "broken", "Delete", "broken");
    await row("broken").waitFor({ state: "detached" });
  },
  "prefer a node": () => constrain("location", { Resource: "office", Node: "vapp1" }, "office prefers vapp1 (score 100)"),
  "create a resource that is cloned": async () => {
    await newResource({ Name: "probe", "Run on several nodes": true });
    await apply();
    await open("Resources");
    await stands("probe", "started", "vapp1, vapp2");
  },
  "run one resource where another runs": () =>
    constrain("colocation", { Resource: "office", With: "probe" }, "office only runs with probe"),
  "start one resource after another": () => constrain("order", { First: "probe", Then: "office" }, "probe starts before office starts"),
  "ask why a resource runs where it does": async () => {
    await open("Resources");
    await link("web").click();
    await sees("web belongs on", panel("Why it is here"));
    await sees("the best", panel("Why it is here"));
    await picture(page, "real-resource");
  },
  "label a resource; list by label": async () => {
    await open("Resources");
    await choose("web", "Label");
    await dialog().getByRole("textbox").fill("team=shop");
    await confirm();
    await sees("team=shop", row("web"));
    assert.deepEqual(await listed(() => page.getByRole("searchbox").fill("team=shop")), ["office", "web"]);
  },
  "delete a constraint": async () => {
    await act("Constraints", "Order probe-before-office", "Delete");
    await row("Order probe-before-office").waitFor({ state: "detached" });
  },
  "see what the loss of a node would do": async () => {
    await open("Nodes");
    await choose("vapp2", "What if it were lost\\?");
    await sees("fence vapp2", panel("Steps"));
  },
  "take everything off a node; let the node run resources again": async () => {
    await act("Nodes", "vapp2", "Put into standby");
    await link("vapp2").click();
    await sees("Nothing.", panel("What runs here"));
    await button("End standby").click();
    await confirm();
    await sees("probe", panel("What runs here"));
  },
  "set an attribute of a node": async () => {
    await edit("Nodes", "vapp1", { "Name 1": "rack", "Value 1": "b12", Description: "left of the door" }, () =>
      button("Add to attributes").click(),
    );
    await sees("b12", panel("Host"));
    await sees("left of the door");
  },
  "work on the network; end the maintenance": async () => {
    await open("Settings");
    await button("Start maintenance").click();
    await confirm();
    await open("Overview");
    await panel("Problems").getByRole("button", { name: "End maintenance" }).click();
    await confirm();
    await main().getByRole("heading", { name: "The cluster is in maintenance" }).waitFor({ state: "detached" });
  },
  "change a setting of the cluster; show the whole configuration": async () => {
    await open("Settings");
    await link("Edit").click();
    await fill({ "Batch limit": "20" });
    await apply();
    await sees("Batch limit", panel("Cluster settings"));
    await main()
      .getByText(/^\d+ objects$/)
      .click();
    await sees(/batchLimit: 20.*name: office/s);
  },
  "see what was fenced": async () => {
    await open("Fencing");
    await sees("No node was fenced.");
    await sees(/^answering$/, row("FenceDevice manual"));
  },
  "save the configuration": async () => {
    await open("Settings");
    const download = page.waitForEvent("download");
    await button("Download a backup").click();
    await confirm();
    const file = readFileSync(await (await download).path());
    assert.equal(file.subarray(0, 8).toString(), "MKSTORE1");
    assert.deepEqual(createHash("sha256").update(file.subarray(0, -32)).digest(), file.subarray(-32));
  },
};

test("every daily task of the manual is among these", () => {
  const manual = readFileSync(new URL("../../../docs/migrating/commands.md", import.meta.url), "utf8");
  const wanted = [
    ...manual
      .split(/^## /m)
      .find((part) => part.startsWith("Daily tasks"))
      .matchAll(/^\| ([^|]+) \|.*mkctl .*$/gm),
  ].map(([, task]) => task);
  assert.deepEqual(
    Object.keys(tasks)
      .flatMap((name) => name.split("; "))
      .sort(),
    wanted.filter((task) => task !== "task").sort(),
  );
});

for (const [name, task] of Object.entries(tasks)) test(name, task);

test("a ring is deleted and made again; the core's refusal stands at its field", async () => {
  await act("Rings", "Ring hb1", "Delete", "hb1");
  await row("Ring hb1").waitFor({ state: "detached" });
  await link("New ring").click();
  await fill({ Name: "hb1" });
  const address = (number, value) => fill({ Address: value }, main().getByRole("group", { name: `Address ${number}` }));
  for (const number of [1, 2, 3]) await address(number, `10.20.2.${number}00`);
  await sees("10.20.2.300", helpAt("spec.addresses[2].address"));
  for (const number of [1, 2, 3]) await address(number, `10.20.2.${number}`);
  await apply();
  await sees(/^heard$/, row("Ring hb1"));
});

test("a secret is made, given another key without typing the first again, and deleted", async () => {
  await open("Secrets");
  await link("New secret").click();
  await fill({ Name: "vault", "Value 1": "hunter2" });
  await apply();
  await edit("Secrets", "Secret vault", { "Name 2": "pin", "Value 2": "1234" }, () => button("Add to values").click());
  await sees("password, pin", row("Secret vault"));
  await act("Secrets", "Secret vault", "Delete", "vault");
  await row("Secret vault").waitFor({ state: "detached" });
});

test("the core reads a key of several lines as it was entered", async () => {
  const key = "-----BEGIN KEY-----\r\n  bm90IGEgcmVhbCBvbmU=\n\n-----END KEY-----\n";
  await go(page, "#/new/Secret");
  await fill({ Name: "tls", "Value 1": key });
  await button("Create tls").click({ trial: true });
  const request = page.waitForRequest(/ObjectService\/Apply$/);
  await apply();
  assert.ok((await request).postDataBuffer().includes(key));
});

test("of two people who create or replace one object, the second gets a conflict", async () => {
  const other = await pageOf(admin);
  const applyOn = (one) => one.getByRole("button", { name: "Apply" });
  for (const scores of [
    [10, 20],
    [30, 40],
  ]) {
    for (const [index, one] of [other, page].entries()) {
      await go(one, "#/constraints");
      if (scores[0] > 10) await one.getByText("(score 10)").waitFor();
      await go(one, "#/yaml");
      await one
        .getByRole("textbox", { name: "New objects" })
        .fill(`kind: Location\nmetadata: { name: both }\nspec: { resource: probe, node: vapp1, score: ${scores[index]} }\n`);
      await applyOn(one).click({ trial: true });
    }
    await applyOn(other).click();
    await applyOn(other).waitFor({ state: "detached" });
    await applyOn(page).click();
    await sees(/Location\/both.*Somebody else has changed it/, page);
    await page.getByRole("status").getByRole("button", { name: "Close" }).click();
    await panel("Conflict").waitFor();
    await link("Cancel").click();
  }
  await open("Constraints");
  await sees("(score 30)");
  await other.context().close();
});

test("a fence device is made with its level, answers, is changed, and is deleted with the level", async () => {
  await open("Fencing");
  await link("New fence device").click();
  await fill({ Agent: "fence_lab", "Node that it switches off": "vapp2" });
  await apply();
  await sees(/^answering$/, row("FenceDevice fence-vapp2"));
  await sees("fence-vapp2", row("FencingLevel vapp2-2"));
  await edit("Fencing", "FenceDevice fence-vapp2", { Timeout: "90s" });
  await picture(page, "real-fencing");
  await act("Fencing", "FenceDevice fence-vapp2", "Delete", "fence-vapp2");
  await row("FencingLevel vapp2-2").waitFor({ state: "detached" });
});

test("a notification is made, changed and deleted", async () => {
  await open("Notifications");
  await link("New webhook").click();
  await fill({ Name: "chat", URL: "https://127.0.0.1:9/hook", Token: "hunter2" });
  await apply();
  await edit("Notifications", "Alert chat", { "Critical only": true });
  await sees(/^critical incidents$/, row("Alert chat"));
  await act("Notifications", "Alert chat", "Delete");
  await sees("Nobody is notified.");
});

test("a token is made and lets in; when it is deleted, its page shows the sign-in", async () => {
  await open("Tokens");
  await fill({ "For whom": "wall" });
  await button("Create token").click();
  const other = await pageOf(await main().locator("pre").innerText());
  await main().getByRole("button", { name: "Actions for wall" }).click();
  await page.getByRole("menuitem", { name: "Delete" }).click();
  await confirm();
  await other.getByRole("heading", { name: "Sign in" }).waitFor();
  await other.context().close();
});

test("YAML is read by the core: a mistake stands at its line, in the words of mkctl", async () => {
  await go(page, "#/yaml");
  const text = main().getByRole("textbox", { name: "New objects" });
  await text.fill("kind: Group\nmetadata:\n  name: other\nspec:\n  members: [nobody]\n  stickines: 5\n");
  await sees("Line 6 spec.stickines: Unknown field (did you mean stickiness?)");
  await text.fill("kind: Group\nmetadata:\n  name: other\nspec:\n  members: [nobody]\n");
  await sees(/Line 5 spec.members\[0\]: .*nobody/);
  assert.deepEqual(page.faults, []);
});
