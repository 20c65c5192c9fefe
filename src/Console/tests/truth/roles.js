// A team's roles can open the pages, and are offered only what they may do.
import assert from "node:assert/strict";
import { test } from "node:test";
import { go } from "../browser.js";
import { methodsOf } from "../scripted.js";
import { visit } from "../visit.js";
import { office } from "../worlds.js";

for (const [role, buttons] of [
  ["resource-operator", ["Stop …", "Restart …"]],
  ["resource-restarter", ["Restart …"]],
]) {
  test(`a ${role} opens every page, and none makes a call that the role lacks`, () => {
    const world = { ...office(), role };
    return visit(world, async (page) => {
      await page.getByText("live from vapp1").waitFor();
      const links = page.getByRole("navigation", { name: "Pages" }).getByRole("link");
      const listed = await links.evaluateAll((all) => all.map(({ hash }) => hash));
      for (const address of [...listed, "#/node/vapp1", "#/resource/db", "#/group/shop"]) {
        await go(page, address);
        await page.getByText("Reading …").filter({ visible: true }).first().waitFor({ state: "detached" });
        assert.doesNotMatch(await page.locator("main h1").innerText(), /Not for your role|cannot be shown/, address);
      }
      assert.deepEqual(await page.locator(".page-heading").locator("button, .button").allInnerTexts(), buttons);
      const allowed = methodsOf(role).map((name) => name.split("/")[1]);
      assert.deepEqual(
        Object.keys(world.asked).filter((name) => !allowed.includes(name)),
        [],
      );
    });
  });
}

test("a token for a resource-restarter is made with its labels", () => {
  const world = office();
  return visit(world, async (page) => {
    await go(page, "#/tokens");
    await page.getByLabel("For whom").fill("deploy");
    await page.getByLabel("Role").selectOption("resource-restarter");
    await page.getByRole("textbox", { name: "Labels" }).fill("team=shop");
    await page.getByRole("button", { name: "Create token" }).click();
    await page.locator("main pre").waitFor();
    const { role, selector } = world.asked.CreateToken[0];
    assert.deepEqual([role, selector], ["resource-restarter", "team=shop"]);
  });
});
