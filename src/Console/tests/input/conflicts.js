// The second of two people who edit one object sees the other's change, and keeps both.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkAccess, go, picture } from "../browser.js";
import { visit } from "../visit.js";
import { object, office } from "../worlds.js";
import { apply, field, review, submit } from "./form.js";

const conflict = (page) => page.getByRole("region", { name: "Conflict" });
const merge = (page) => conflict(page).getByRole("button", { name: "Merge with my changes" }).click();

const inForm = async (page) => {
  await go(page, "#/edit/Resource/shop-ip");
  await field(page, "ip (needed)").fill("10.1.4.160");
};

const inYaml = async (page) => {
  await go(page, "#/yaml/Resource/shop-ip");
  const editor = page.getByRole("textbox", { name: "Resource shop-ip" });
  await editor.fill((await editor.inputValue()).replace("10.1.4.150", "10.1.4.160"));
};

for (const [where, edit] of [
  ["a form", inForm],
  ["YAML", inYaml],
]) {
  test(`after a conflict in ${where}, both changes are merged, and the review shows the one value that is overruled`, () => {
    const world = office();
    return visit(world, async (page, server) => {
      await edit(page);
      await submit(page).click({ trial: true });
      const parameters = { ip: "10.1.4.170", nic: "eth1" };
      server.declare(object("shop-ip", "resource", { agent: "ocf:heartbeat:IPaddr2", parameters }, { revision: 9n }));
      await conflict(page).getByRole("row", { name: "spec.parameters.nic default eth1" }).waitFor();
      await picture(page, `conflict-${where}`);
      await checkAccess(page);
      await merge(page);
      await review(page).getByRole("row", { name: "spec.parameters.ip 10.1.4.170 10.1.4.160" }).waitFor();
      await apply(page);
      assert.deepEqual(world.applied[0].spec.value.parameters, { ip: "10.1.4.160", nic: "eth1" });
    });
  });
}

test("an object that somebody deletes while it is edited is said to be deleted, and can be declared again", () => {
  const world = office();
  return visit(world, async (page, server) => {
    await inForm(page);
    server.remove(world.objects.find(({ metadata }) => metadata.name === "shop-ip"));
    await field(page, "Description").fill("the shop");
    await conflict(page).getByText("Somebody else has deleted Resource/shop-ip").waitFor();
    assert.doesNotMatch(await review(page).innerText(), /changed at/);
    await merge(page);
    await apply(page);
    assert.deepEqual([world.applied[0].metadata.revision, world.applied[0].spec.value.parameters.ip], [-1n, "10.1.4.160"]);
  });
});
