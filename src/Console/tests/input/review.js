// The review shows every change, and no more than that.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkAccess, go, picture } from "../browser.js";
import { visit } from "../visit.js";
import { object, office } from "../worlds.js";
import { apply, field, review } from "./form.js";

for (const [name, label, isSet, row] of [
  ["shop-web", "Run on several nodes (clone)", true, "spec.clone default yes"],
  ["db", "Run on several nodes (clone)", false, "spec.clone yes default"],
  ["db", "Promotable", false, "spec.clone.promotable yes default"],
]) {
  test(`${isSet ? "ticking" : "unticking"} '${label}' is a change`, () =>
    visit(office(), async (page) => {
      await go(page, `#/edit/Resource/${name}`);
      await field(page, label).and(page.locator("input")).setChecked(isSet);
      await review(page).getByRole("row", { name: row }).waitFor();
      await apply(page);
    }));
}

test("a change of a file is shown as the lines that differ", () => {
  const world = office();
  const lines = Array.from({ length: 50 }, (_, index) => `option${index + 1} = on`);
  world.objects.push(object("conf", "file", { path: "/etc/a.conf", content: { case: "text", value: lines.join("\n") } }));
  return visit(world, async (page) => {
    await go(page, "#/edit/File/conf");
    await field(page, "Text").fill(lines.with(4, "option5 = off").toSpliced(40, 0, "new = on").join("\n"));
    const cells = review(page).getByRole("row", { name: "spec.text" }).getByRole("cell");
    await cells.first().waitFor();
    await picture(page, "file-lines");
    assert.deepEqual(await cells.allInnerTexts(), ["line 5: option5 = on", "line 5: option5 = off\nline 41: new = on"]);
  });
});

test("a password field offers the secrets that exist", () => {
  const world = office();
  return visit(world, async (page) => {
    await go(page, "#/new/FenceDevice/vapp1");
    await field(page, "Agent").fill("fence_ipmilan");
    await field(page, "Secret for password").selectOption("password of bmc");
    await picture(page, "secret-chosen");
    await checkAccess(page);
    await apply(page);
    const { secret, key } = world.applied[0].spec.value.secretParameters.password;
    assert.deepEqual([world.applied.map(({ spec }) => spec.case), secret, key], [["fenceDevice", "fencingLevel"], "bmc", "password"]);
  });
});
