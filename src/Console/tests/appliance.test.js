// From two empty disks to a mirror that is served by iSCSI, on the virtual machines of GuestTests, which then writes to it. DISK is
// a path on them, and INITIATORS are their names.
import assert from "node:assert/strict";
import { test } from "node:test";
import { go, picture } from "./browser.js";
import { create, open, page, panel, stands } from "./real.js";

const { DISK: disk, INITIATORS: initiators } = process.env;

/** Waits until a panel of the page Storage shows a resource as started on so many nodes, and returns its row. */
async function started(title, name, nodes = 1) {
  const found = panel(title)
    .getByRole("row")
    .filter({ has: page.getByRole("link", { name, exact: true }) });
  await found
    .getByText("started", { exact: true })
    .nth(nodes - 1)
    .waitFor();
  return found.innerText();
}

test("an appliance for iSCSI is created, and the page Storage shows its array, sessions and target", async () => {
  page.setDefaultTimeout(600_000);
  const values = {
    Name: "files",
    Address: "10.1.4.150/24",
    "Served by": "iscsi",
    Clients: initiators,
    "First disk": disk,
    "Second disk": disk,
  };
  await create("appliance", values, "Group");
  await open("Resources");
  await stands("files", "started");

  await go(page, "#/storage");
  assert.match(await started("Arrays", "files-array"), /RAID 1 of n1, n2/);
  for (const node of ["n1", "n2"]) await started("iSCSI sessions", `files-leg-${node}`, 2);
  assert.match(await started("iSCSI targets", "files-target"), /iqn\.2026-01\.invalid\.microkernel:files\b/);
  await picture(page, "storage-appliance");
});
