// A page on a node that a test makes up, in one browser for all tests of a file.
import assert from "node:assert/strict";
import { after, before } from "node:test";
import { openBrowser, openPage } from "./browser.js";
import { serve } from "./scripted.js";

let browser;
before(async () => (browser = await openBrowser()));
after(() => browser.close());

/**
 * Fails where the page logs an error or, without `mayAskOthers`, asks another origin. With `token` it is signed in by that; with
 * `ownsClock` the test may move its time on.
 */
export async function visit(world, use, { mayAskOthers, token, ownsClock, ...options } = {}) {
  const server = await serve(world);
  const page = await openPage(browser, `${server.url}${token ? `#/token/${token}` : ""}`, options);
  try {
    if (ownsClock) {
      await page.locator("main h1").waitFor();
      await page.clock.install();
      await page.reload();
    }
    await use(page, server);
    assert.deepEqual(
      page.faults.filter((fault) => !(mayAskOthers && fault.startsWith("asks "))),
      [],
    );
  } finally {
    // A server that outlives a crashed browser would keep the tests from ending.
    await page.context().close().finally(server.close);
  }
}
