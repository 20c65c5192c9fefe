// PostgreSQL under a real Patroni, on the hosts of tests/services, which checks them afterwards. OPERATION names what is done,
// DATABASE and ADDRESS are the database's.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkAccess, picture } from "./browser.js";
import { confirm, dialogOf, pressAt } from "./dialogs.js";
import { create, open, outcomeOfJob, page, row, stands } from "./real.js";

const { OPERATION: operation, DATABASE: name, ADDRESS: address } = process.env;

/** Waits until the list of resources shows it with a replica that can take over, and returns its primary's node. */
async function primary() {
  await open("Resources");
  await row(name)
    .filter({ hasText: `PostgreSQL ${address}:5432` })
    .getByText(": synchronous replica")
    .waitFor();
  return /(\w+) \(promoted\)/.exec(await stands(name, "started", "(promoted)"))[1];
}

const operations = {
  create: async () => {
    await create("postgres", { Name: name, Address: `${address}/24` });
    await primary();
  },
  restart: async () => {
    const before = await primary();
    await row(name).getByText("restart pending").first().waitFor();
    await pressAt(page, `resource/${name}`, "Restart");
    await dialogOf(page).getByText("clients are interrupted once").waitFor();
    await confirm(page);
    assert.match(await outcomeOfJob(), /succeeded/);
    await picture(page, "database-job");
    assert.notEqual(await primary(), before);
  },
  delete: async () => {
    await pressAt(page, `resource/${name}`, "Delete");
    await picture(page, "database-question", {});
    await confirm(page, { Type: name });
    assert.match(await outcomeOfJob(), /succeeded/);
    await open("Resources");
    await row(name).waitFor({ state: "detached" });
  },
};

test(`${operation} a database`, async () => {
  page.setDefaultTimeout(300_000);
  await operations[operation]();
  await checkAccess(page);
  await picture(page, `database-${operation}`);
  assert.deepEqual(page.faults, []);
});
