// What was entered is dropped only when its author says so.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkAccess, go, picture } from "../browser.js";
import { visit } from "../visit.js";
import { office } from "../worlds.js";
import { apply, field, review } from "./form.js";

for (const [address, label, text] of [
  ["#/edit/FenceDevice/bmc", "password", "hunter2"],
  ["#/add/service", "Name", "mail"],
  ["#/yaml", "New objects", "kind: Gro"],
]) {
  test(`${address}: the draft is there again after Back and Forward, until it is discarded or cancelled`, () =>
    visit(office(), async (page) => {
      const leaveAndReturn = async () => {
        await page.goBack();
        await review(page).waitFor({ state: "detached" });
        await page.goForward();
      };
      await go(page, address);
      const atFirst = await field(page, label).inputValue();
      await field(page, label).fill(text);
      await leaveAndReturn();
      assert.equal(await field(page, label).inputValue(), text);
      await picture(page, `draft-${label}`);
      await checkAccess(page);
      await page.getByRole("button", { name: "Discard it" }).click();
      assert.equal(await field(page, label).inputValue(), atFirst);

      await field(page, label).fill(text);
      await review(page).getByRole("link", { name: "Cancel" }).click();
      await review(page).waitFor({ state: "detached" });
      await go(page, address);
      assert.equal(await field(page, label).inputValue(), atFirst);
    }));
}

test("a draft that was applied is not offered again", () =>
  visit(office(), async (page) => {
    await go(page, "#/new/Group/db");
    await field(page, "Name").fill("data");
    await apply(page);
    await review(page).waitFor({ state: "detached" });
    await go(page, "#/new/Group/db");
    assert.equal(await field(page, "Name").inputValue(), "");
  }));

test("the browser asks before a draft is closed", () =>
  visit(office(), async (page) => {
    await go(page, "#/edit/shop-ip");
    await field(page, "Description").pressSequentially("mine");
    const asked = page.waitForEvent("dialog");
    await page.close({ runBeforeUnload: true });
    assert.equal((await asked).type(), "beforeunload");
    await (await asked).dismiss();
    assert.match(await field(page, "Description").inputValue(), /mine/);
  }));

test("unfinished YAML beside a form outlives its page, and the button that drops it says so", () =>
  visit(office(), async (page) => {
    await go(page, "#/edit/shop-ip");
    await page.getByRole("button", { name: "YAML beside the form" }).click();
    const editor = page.getByRole("textbox", { name: "The object as YAML" });
    await editor.fill((await editor.inputValue()).replace("spec:", "spec:\n  stickines: 200"));
    await go(page, "#/nodes");
    await page.goBack();
    assert.match(await editor.inputValue(), /stickines: 200/);
    await page.getByRole("button", { name: "Discard the unfinished YAML" }).click();
    await field(page, "Description").fill("mine");
  }));
