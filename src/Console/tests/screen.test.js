// The screen of the guest GUEST, on the hosts of StockGuestTests. That test checks that the key has arrived.
import { test } from "node:test";
import { go, picture } from "./browser.js";
import { main, page } from "./real.js";

test("an administrator sees a guest's screen, and types on it", async () => {
  page.setDefaultTimeout(180_000);
  await go(page, "#/storage");
  await main().getByRole("row", { name: process.env.GUEST }).getByRole("link", { name: "Screen" }).click();
  await main().getByText("Connected to").waitFor();
  const canvas = main().locator("canvas");
  const pixels = () => canvas.evaluate((shown) => shown.toDataURL());
  await canvas.click();
  await page.keyboard.press("k");

  // The guest keeps printing, and each update has been asked for after the key.
  for (const seen = new Set(); seen.size < 4;) seen.add(await pixels());
  await picture(page, "screen");
});
