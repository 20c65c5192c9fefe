// A database is restarted, restored and deleted by jobs, and the console says when its members stop together.
import assert from "node:assert/strict";
import { test } from "node:test";
import { go, picture } from "../browser.js";
import { confirm, dialogOf, pressAt, pressFor, submitOf } from "../dialogs.js";
import { failing } from "../scripted.js";
import { visit } from "../visit.js";
import { object } from "../worlds.js";
import { started, workshop } from "./world.js";

const restart = { restartDatabase: { database: "pg" } };
const restarted = (world) => (world.asked.Restart ?? []).flatMap(({ resources }) => resources);
const at = (name, label) => (page) => pressAt(page, `resource/${name}`, label);

for (const [what, role, begin, words, jobs, plain] of [
  ["the database", "operator", at("pg", "Restart"), /restarts the replicas of pg/, [restart], []],
  ["the database from a part", "admin", at("pg-patroni", "Restart the database"), /restarts the replicas of pg/, [restart], []],
  [
    "a selection",
    "admin",
    (page) => pressFor(page, "resources", ["pg", "web"], "Restart"),
    /replicas of pg.*depend on web/s,
    [restart],
    ["web"],
  ],
  ["Patroni alone", "admin", at("pg-patroni", "Restart"), /All members of pg stop together/, [], ["pg-patroni"]],
  ["the database", "resource-operator", at("pg", "Restart"), /restarts the replicas of pg/, [restart], []],
]) {
  test(`the role ${role} restarts ${what}`, () => {
    const world = workshop({ role });
    return visit(world, async (page) => {
      await go(page, "#/resources");
      await page.getByRole("button", { name: "Actions for pg", exact: true }).waitFor();
      await begin(page);
      assert.match(await dialogOf(page).innerText(), words);
      await picture(page, `restart-${role}-${what.replaceAll(" ", "-")}`, {});
      await confirm(page);
      assert.deepEqual([started(world), restarted(world)], [jobs, plain]);
    });
  });
}

test("a database without a primary: the question says that its restart fails", () => {
  const world = workshop();
  world.status.resources.find(({ name }) => name === "pg").instances[0].promoted = false;
  return visit(world, async (page) => {
    await pressAt(page, "resource/pg", "Restart");
    await dialogOf(page).getByText("The restart fails unless pg has a primary by then.").waitFor();
  });
});

test("a job that is refused does not hide that the rest of the selection restarts", () =>
  visit(workshop({ answers: { StartJob: () => failing(9, "job 3 is running") } }), async (page) => {
    await pressFor(page, "resources", ["pg", "web"], "Restart");
    await submitOf(page).click();
    await dialogOf(page).getByText("Restarting web. The restart of pg has not begun: job 3 is running").waitFor();
  }));

test("a database is deleted by a job, and not together with something else", () => {
  const world = workshop();
  return visit(world, async (page) => {
    await pressFor(page, "resources", ["pg", "daemon"], "Delete");
    await dialogOf(page).getByText("Delete it by itself.").waitFor();
    await pressAt(page, "resource/pg-patroni", "Delete");
    await confirm(page, { Type: "pg" });
    assert.deepEqual([started(world), world.asked.Delete], [[{ deleteDatabase: { database: "pg" } }], undefined]);
  });
});

test("a database without backups leads to the form that sets them up", () => {
  const world = workshop({ expand: () => ({ objects: [object("pg-pgbackrest", "file", {}, { revision: -1n })] }) });
  return visit(world, async (page) => {
    await pressAt(page, "resource/pg", "Set up backups");
    await page.getByLabel("Backup directory").fill("/srv/backup");
    await page.getByText("File/pg-pgbackrest is new").waitFor();
    await picture(page, "wizard-postgres-backup");
    await page.getByRole("button", { name: "Create it" }).click();
    await page.getByRole("heading", { name: "The backups of pg begin after its restart" }).waitFor();
    const { recipe } = world.asked.Expand.at(-1);
    assert.deepEqual([recipe.case, recipe.value.database, recipe.value.directory], ["postgresBackup", "pg", "/srv/backup"]);
  });
});

for (const [time, jobs] of [
  ["", [{ restoreDatabase: { database: "pg" } }]],
  ["2027-01-03 08:15Z", [{ restoreDatabase: { database: "pg", to: "2027-01-03T08:15:00Z" } }]],
  ["3", []],
]) {
  test(`a restore to "${time}" starts ${jobs.length} jobs`, () => {
    const world = workshop();
    world.objects.push(object("pg-pgbackrest", "file", {}));
    return visit(world, async (page) => {
      await pressAt(page, "resource/pg", "Restore");
      await dialogOf(page).getByLabel("Return to").fill(time);
      await dialogOf(page).getByLabel("Type").fill("pg");
      await picture(page, "database-restore", {});
      await submitOf(page).click();
      await (jobs.length > 0 ? dialogOf(page).waitFor({ state: "detached" }) : dialogOf(page).getByText("is not a time").waitFor());
      assert.deepEqual(started(world), jobs);
    });
  });
}
