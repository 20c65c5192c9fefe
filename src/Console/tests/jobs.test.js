// The jobs sidecar of a real cluster, in which a patch of vapp2 runs a command that never ends.
import { test } from "node:test";
import { go } from "./browser.js";
import { button, fill, main, open, page, stands } from "./real.js";

test("a job is shown with what it waits for, and can be cancelled", async () => {
  const job = page.locator(".activity .notice").filter({ hasText: "the command has not ended" });
  await job.getByRole("button", { name: "Cancel" }).click();
  await page.getByText("The job has ended. The command may still be running on vapp2").waitFor();
  await job.waitFor({ state: "detached" });
});

test("a recipe's mistake is shown, and its correction creates the address", async () => {
  await go(page, "#/add/address");
  await fill({ Name: "front", Address: "10.1.4.0/24" });
  await main().getByText("not that of its network").first().waitFor();
  await fill({ Address: "10.1.4.160/24" });
  await button("Create front").click();
  await page.getByRole("heading", { name: "front is created" }).waitFor();
  await open("Resources");
  await stands("front", "started");
});
