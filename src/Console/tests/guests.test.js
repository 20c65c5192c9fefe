// From two empty disks to a guest that migrates, on the virtual machines of GuestTests. DISK and IMAGE are paths on them.
import { test } from "node:test";
import { go, picture } from "./browser.js";
import { choose, confirm, create, main, open, page, panel, stands } from "./real.js";

test("a pool and a guest are created, and the guest is moved", async () => {
  page.setDefaultTimeout(600_000);
  await create("pool", { Name: "fast", "First disk": process.env.DISK, "Second disk": process.env.DISK });
  await go(page, "#/storage");
  await panel("Pools").getByText("free").nth(1).waitFor();

  await create("vm", {
    Name: "shop",
    Memory: "128M",
    "Disk size": "24M",
    Image: process.env.IMAGE,
    Bridge: "br0",
    "Public ssh key": "ssh-ed25519 AAAA",
  });
  await open("Resources");
  const first = await stands("shop", "started");
  await go(page, "#/storage");
  await picture(page, "storage-guest");

  await main().getByRole("article", { name: "shop-disk0" }).getByText("up to date", { exact: true }).nth(1).waitFor();
  await open("Resources");
  await choose("shop", "Move");
  await confirm();
  await stands("shop", "started", first.includes("n1") ? "n2" : "n1");
});
