// The dialogs give the answers that mkctl and a bare call have just got. ConsoleTests.cs has the table.
import assert from "node:assert/strict";
import { test } from "node:test";
import { picture } from "./browser.js";
import { choose, dialog, open, page } from "./real.js";

for (const { clicks, obstacles } of JSON.parse(process.env.SITUATIONS)) {
  test(clicks, async () => {
    const [list, name, item] = clicks.split("/");
    await open(list);
    await choose(name, item);
    await dialog().waitFor();
    await dialog().getByText("Asking the cluster").waitFor({ state: "detached" });

    const shown = await dialog().locator(".obstacles li").allInnerTexts();
    await picture(page, `situation-${name}-${item}`, {});

    assert.deepEqual(
      shown.map((line) => line.replace("force it with mkctl", "use --force")),
      obstacles,
    );
    assert.equal(await dialog().locator("[type=submit]").isDisabled(), obstacles.length > 0);
  });
}
