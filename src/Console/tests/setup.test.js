// The first run, on a host without a cluster. MKCTL and CORE name the programs; a second host runs what JOIN_FILE gets.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { checkAccess, openBrowser, openPage, picture } from "./browser.js";

const { MKCTL: mkctl, CORE: core, JOIN_FILE: joinFile } = process.env;

test("a cluster is founded in the browser, and a second host joins", async (t) => {
  const init = spawn(mkctl, ["init", "--browser"], { stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => init.kill());
  const ended = once(init, "exit");
  const [url] = await once(createInterface(init.stdout), "line");
  const browser = await openBrowser(null);
  t.after(() => browser.close());

  const stranger = await openPage(browser, url.replace(/\w+$/, "guess"));
  await stranger.getByRole("alert").getByText("Open the whole address").waitFor();

  const page = await openPage(browser, url);
  const name = page.getByLabel("Name of the cluster");
  await name.fill("my office");
  await name.press("Enter");
  await page.locator("#cluster-help").getByText("'my office': expected letters").waitFor();
  await checkAccess(page);
  await picture(page, "real-setup");
  await name.fill("office");
  await name.press("Enter");

  // These hosts have no systemd that would start it.
  await page.getByRole("status").getByText("Start the core").waitFor();
  spawn(core, ["--config", "/etc/microkernel/microkerneld.yaml"], { stdio: "ignore", detached: true }).unref();
  await page.getByRole("link", { name: "Continue in its console" }).click();
  assert.deepEqual(await ended, [0, null]);
  await page.getByRole("heading", { name: "First steps" }).waitFor();
  assert.equal(new URL(page.url()).hash, "#/");

  await page.getByRole("link", { name: "Let further hosts join" }).click();
  await page.getByRole("button", { name: "Command for a host" }).click();
  writeFileSync(joinFile, `${await page.locator(".invitation pre").innerText()}\n`);
  // It is online, but cannot be fenced yet.
  await page.getByRole("main").getByRole("listitem").filter({ hasText: "vapp2" }).getByText("degraded").waitFor();
  await picture(page, "real-joined");
});
