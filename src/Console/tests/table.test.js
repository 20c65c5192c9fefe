// The console's column of the table in OperationTableTests.cs, which prepares the cluster and checks it afterwards. OPERATION names
// the row. What the page reports is written to the file that REPORT names.
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { go, picture } from "./browser.js";
import { answer, confirm, dialogOf, press, pressAt, submitOf } from "./dialogs.js";
import { admin, outcomeOfJob, page, pageOf, panel } from "./real.js";

const operations = {
  signal: async () => {
    await go(page, "#/resource/daemon");
    await press(panel("Commands of its agent"), "Send a signal");
    await answer(page, { name: "CONT" });
    await submitOf(page).click();
    await dialogOf(page).locator("[role=status], [role=alert]").waitFor();
    return dialogOf(page).innerText();
  },
  restart: async () => {
    await pressAt(page, "resource/pg", "Restart");
    await confirm(page);
    return outcomeOfJob();
  },
  delete: async () => {
    await pressAt(page, "resource/pg", "Delete");
    await confirm(page, { Type: "pg" });
    return outcomeOfJob();
  },
  stale: async () => {
    await go(page, "#/settings");
    await press(panel("Maintenance"), "End maintenance");
    await submitOf(page).click({ trial: true });
    const colleague = await pageOf(admin);
    await pressAt(colleague, "resource/free", "Stop");
    await confirm(colleague);
    await submitOf(page).click();
    await dialogOf(page)
      .getByText(/free stops on/)
      .waitFor();
    return dialogOf(page).getByRole("alert").innerText();
  },
};

const { OPERATION: name, REPORT: report } = process.env;

test(name, async () => {
  writeFileSync(report, await operations[name]());
  await picture(page, `table-${name}`, {});
});
