// What people do with the console, on the real cluster that CONSOLE_URL names: the one of `make up`, or of the end-to-end tests.
// CONSOLE_ADMIN, CONSOLE_OPERATOR and CONSOLE_VIEWER are tokens. The guest is that of samples/instances/migration.yaml.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { checkAccess, openBrowser, openPage, picture, signIn } from "./browser.js";

const { CONSOLE_URL: url, CONSOLE_ADMIN: admin, CONSOLE_OPERATOR: operator, CONSOLE_VIEWER: viewer } = process.env;
const group = "VirtualHTTP", address = "ip-10.1.4.150";
const patience = { timeout: 60_000 };
let browser, page;

before(async () => {
  browser = await openBrowser();
  page = await openPage(browser, url);
});
after(async () => {
  await browser.close();
});

const open = async (hash, heading) => {
  await page.goto(new URL(hash, url).href);
  await page.getByRole("heading", { level: 1, name: heading }).waitFor();
};
const button = (name) => page.getByRole("button", { name });
const dialog = () => page.getByRole("dialog");

/** The node that runs the service, as its page says. */
async function place() {
  await open(`#/resource/${address}`, address);
  const line = page.locator(".state");
  await line.getByText("started").waitFor(patience);
  return line.locator("a").first().innerText();
}

test("a wrong token is refused with a reason, the right one lets in", async () => {
  await page.getByRole("heading", { name: "Sign in" }).waitFor();
  await checkAccess(page);
  await signIn(page, "mk1.wrong");
  await page.getByRole("alert").getByText("does not know this token").waitFor();
  await signIn(page, admin);
  await page.getByRole("heading", { name: "Nodes" }).waitFor();
  await page.getByText("live from witness").waitFor();
  await checkAccess(page);
  await picture(page, "real-cluster");
});

test("the sign-in outlives a reload, and nothing runs that is not the page's own", async () => {
  await page.reload();
  await page.getByRole("heading", { name: "Nodes" }).waitFor();
  const refused = await page.evaluate(() => {
    const script = document.createElement("script");
    try {
      script.text = "globalThis.strange = true";
      document.head.append(script);
    } catch { /* Trusted Types */ }
    return globalThis.strange !== true;
  });
  assert.ok(refused, "a script of nobody ran");
  page.faults.length = 0;
});

test("why a service runs where it runs", async () => {
  const node = await place();
  await page.getByText(`${address} belongs on ${node}`).waitFor();
  await page.getByRole("row", { name: new RegExp(node) }).getByText("the best").waitFor();
  await checkAccess(page);
  await picture(page, "real-resource");
});

test("a service is moved by keyboard alone, after a look at what will happen", async () => {
  const from = await place();
  await open(`#/group/${group}`, group);
  await button(/^Move/).focus();
  await page.keyboard.press("Enter");
  await dialog().getByText(`${address} moves from ${from} to`).waitFor();
  await checkAccess(page);
  await picture(page, "real-move");
  // From the choice to Cancel, and to the button that does it.
  for (let pressed = 0; pressed < 2; pressed++) await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.getByRole("status").getByText(`${group} moves to`).waitFor();
  await page.waitForFunction((old) => !document.querySelector(".state")?.textContent.includes(old), from, patience);
  assert.notEqual(await place(), from);
});

test("a guest is moved live", async () => {
  await open("#/resource/counter", "counter");
  await page.locator(".state").getByText("started").waitFor(patience);
  const from = await page.locator(".state a").first().innerText();
  await button(/^Move/).click();
  await dialog().getByText(new RegExp(`counter .*live from ${from}`)).waitFor();
  await dialog().getByRole("button", { name: /^Move/ }).click();
  await page.locator(".state").filter({ hasNotText: from }).getByText("started").waitFor(patience);
});

test("what if a node were lost: the plan, and nothing happens", async () => {
  const node = await place();
  await open(`#/what-if/lost/${node}`, "What if");
  await page.getByRole("listitem").filter({ hasText: `fence ${node}` }).waitFor();
  await page.getByRole("row", { name: address }).getByText(node, { exact: true }).waitFor();
  await checkAccess(page);
  await picture(page, "real-what-if");
  assert.equal(await place(), node);
});

test("a node goes into standby and comes back", async () => {
  const node = await place();
  await open(`#/node/${node}`, node);
  await button(/Put into standby/).click();
  await dialog().getByText(`${address} moves from ${node}`).waitFor();
  await dialog().getByRole("button", { name: "Put into standby" }).click();
  await page.getByRole("heading", { name: "What runs here" }).locator("..").getByText("Nothing.").waitFor(patience);
  await button(/End standby/).click();
  await dialog().getByRole("button", { name: "End standby" }).click();
  await button(/Put into standby/).waitFor(patience);
});

test("a wrong parameter is refused at its field, a doubtful one is named there", async () => {
  await open(`#/edit/${address}`, `Change ${address}`);
  const needed = page.getByRole("textbox", { name: "ip (needed)" });
  const before = await needed.inputValue();
  await needed.fill("");
  await page.locator("#parameter-ip-help").getByText("It is needed.").waitFor();
  assert.equal(await needed.getAttribute("aria-invalid"), "true");
  assert.ok(await button("Apply").isDisabled());
  await picture(page, "real-change");
  await needed.fill(before);
  await page.getByText(/more, which have defaults/).click();
  const field = page.getByRole("textbox", { name: "arp_count", exact: true });
  await field.fill("often");
  await page.locator("#parameter-arp_count-help").getByText("expected a whole number").waitFor();
  await checkAccess(page);
  await field.fill("3");
  await page.getByRole("row", { name: "arp_count" }).getByText("3").waitFor();
  await button("Apply").click();
  await page.getByRole("status").getByText(`${address} is changed`).waitFor();
  await page.getByText("arp_count").first().waitFor();
});

test("a resource is declared, starts, and is deleted by its name", async () => {
  await open("#/new", "New resource");
  await page.getByLabel("Agent").fill("ocf:heartbeat:Dummy");
  await page.getByLabel("Agent").press("Tab");
  await page.getByLabel("Name").fill("a trial");
  await page.locator("#name-help .failure").waitFor();
  await picture(page, "real-new");
  await page.getByLabel("Name").fill("trial");
  await page.getByText(/trial starts on/).waitFor(patience);
  await button("Create trial").click();
  await page.getByRole("heading", { level: 1, name: "trial" }).waitFor();
  await page.locator(".state").getByText("started").waitFor(patience);
  await button(/^Delete/).click();
  assert.ok(await dialog().getByRole("button", { name: "Delete" }).isDisabled());
  await dialog().getByLabel(/Type trial/).fill("trial");
  await dialog().getByRole("button", { name: "Delete" }).click();
  await page.getByRole("status").getByText("trial is deleted").waitFor();
});

test("a viewer sees everything and may change nothing; an operator moves and declares nothing", async () => {
  for (const [token, moves] of [[viewer, 0], [operator, 1]]) {
    const other = await openPage(browser, url);
    await signIn(other, token);
    await other.getByRole("heading", { name: "Resources" }).waitFor();
    await other.goto(new URL(`#/group/${group}`, url).href);
    await other.getByRole("heading", { level: 1, name: group }).waitFor();
    assert.equal(await other.getByRole("button", { name: /^Move/ }).count(), moves);
    assert.equal(await other.getByRole("button", { name: /^(Stop|Delete)/ }).count(), 0);
    await other.context().close();
  }
});

test("a node is fenced by its name, and the failover is seen as it happens", async () => {
  const node = await place();
  await open(`#/node/${node}`, node);
  await button(new RegExp(`Fence ${node}`)).click();
  await dialog().getByText(`Stops at once: `).getByText(address).waitFor();
  await picture(page, "real-fence");
  await dialog().getByLabel(`Type ${node}`).fill(node);
  await dialog().getByRole("button", { name: `Fence ${node}` }).click();
  await open("#/", /problem|warning|running|quorum|well/);
  const row = page.getByRole("row", { name: address });
  await row.getByText("started").first().waitFor(patience);
  await page.getByText(`${node} is verified off by`).first().waitFor(patience);
  await checkAccess(page);
  await picture(page, "real-failover");
  assert.notEqual(await place(), node);
  assert.deepEqual(page.faults, []);
});
