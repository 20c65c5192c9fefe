// The page gives the figures of `mkctl availability`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { DowntimeKind } from "../../generated/microkernel/v1/availability_pb.js";
import { checkAccess, go, picture } from "../browser.js";
import { visit } from "../visit.js";
import { office } from "../worlds.js";

test("a month shows each service's downtime, what is unknown, and never rounds up to 100 %", () => {
  const world = office();
  const [since, until] = [{ seconds: 1_799_000_000n }, { seconds: 1_799_000_007n }];
  const downtimes = [{ service: "shop", since, until, kind: DowntimeKind.UNPLANNED, cause: "vapp1 was lost" }];
  world.availability = [
    { name: "shop", percent: 99.9997, unplanned: { seconds: 7n }, unknown: { seconds: 3725n }, checked: true, downtimes },
  ];
  return visit(world, async (page) => {
    await go(page, "#/availability");
    await page.getByRole("row", { name: "shop 99.999 % 7.0 s - 1 h 2 min 5 s its check" }).waitFor();
    await page.getByRole("row", { name: /7.0 s unplanned vapp1 was lost/ }).waitFor();
    await checkAccess(page);
    await picture(page, "availability");
    const asked = page.waitForResponse(/GetAvailability/);
    await page.getByLabel("Month").selectOption({ index: 1 });
    await asked;
    assert.deepEqual(world.asked.GetAvailability.at(-1).until, world.asked.GetAvailability[0].since);
  });
});
