// A silence shows beside its problem, which stays as bad as it is.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import { checkAccess, picture } from "../browser.js";
import { visit } from "../visit.js";
import { office } from "../worlds.js";

const clock = { code: "MK-CLOCK", severity: Severity.WARNING, about: { kind: "Node", name: "vapp1" }, headline: "The clock is wrong" };

function withProblem(problem) {
  const world = office();
  world.status.status.problems = [problem];
  return world;
}

test("a problem is acknowledged by its code and its object", () => {
  const world = withProblem(clock);
  return visit(world, async (page) => {
    await page.getByText("Details").click();
    await page.getByRole("button", { name: "Acknowledge" }).click();
    await page.getByText("Acknowledged: no more messages").waitFor();
    const { code, object, duration } = world.asked.SetSilence[0];
    assert.deepEqual([code, object, duration], ["MK-CLOCK", "vapp1", undefined]);
  });
});

test("an acknowledged problem says who knows of it, and why", () =>
  visit(withProblem({ ...clock, silence: { code: "MK-CLOCK", object: "vapp1", by: "root", reason: "ticket 4711" } }), async (page) => {
    await page.getByText("Acknowledged by root: ticket 4711").waitFor();
    await page.getByText("Details").click();
    await page.getByRole("button", { name: "Send messages again" }).waitFor();
    await checkAccess(page);
    await picture(page, "acknowledged");
  }));
