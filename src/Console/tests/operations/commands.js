// Any agent's commands are offered and run, although the console has never heard of them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AgentParameterType } from "../../generated/microkernel/v1/agent_pb.js";
import { checkAccess, go, picture } from "../browser.js";
import { answer, dialogOf, press, submitOf } from "../dialogs.js";
import { visit } from "../visit.js";
import { workshop } from "./world.js";

const signal = {
  name: "signal",
  summary: "Send a signal",
  warning: "A <b>program</b> may end.",
  arguments: [
    { name: "name", type: AgentParameterType.SELECT, options: ["HUP", "CONT"], required: true, summary: "The signal." },
    { name: "delay", unit: "seconds", defaultValue: "0" },
  ],
};
const agents = {
  "process:daemon": { commands: [signal, { name: "admin-wipe", summary: "Wipe it" }] },
  "drbd:volume": { commands: [{ name: "verify", summary: "Compare the copies" }] },
};
const panel = (page) => page.getByRole("region", { name: "Commands of its agent" });
const orders = (world) =>
  world.asked.InstructResource.map(({ resource, node, command, arguments: values }) => [resource, node, command, values]);

test("a command asks for its arguments, warns, runs on the best node, and shows its results as text", () => {
  const world = workshop({ agents, answers: { InstructResource: () => ({ succeeded: true, results: { pid: "<i>42</i>" } }) } });
  return visit(world, async (page) => {
    await go(page, "#/resource/daemon");
    await press(panel(page), "Send a signal");
    await dialogOf(page).getByText(signal.warning).waitFor();
    assert.ok(await submitOf(page).isDisabled(), "without the signal's name");
    await answer(page, { name: "CONT" });
    await picture(page, "command", {});
    await checkAccess(page);
    await submitOf(page).click();
    assert.equal(await dialogOf(page).getByRole("definition").innerText(), "<i>42</i>");
    await picture(page, "command-results", {});
    assert.deepEqual(orders(world), [["daemon", "vapp2", "signal", { name: "CONT" }]]);
  });
});

test("the promoted instance comes first; another node is asked for its own commands, and its failure is shown", () => {
  const world = workshop({ agents, answers: { InstructResource: () => ({ reason: "there is no such process" }) } });
  world.status.resources[0].instances[0].promoted = true;
  return visit(world, async (page) => {
    await go(page, "#/resource/daemon");
    await press(panel(page), "Wipe it");
    await submitOf(page).click();
    await dialogOf(page).getByText("vapp1: there is no such process").waitFor();
    world.answers.GetAgent = () => ({ agent: {} });
    await answer(page, { Node: "vapp2" });
    await dialogOf(page).getByText("The agent on vapp2 has no command admin-wipe.").waitFor();
    assert.ok(await submitOf(page).isDisabled());
  });
});

test("an operator gets no command for administrators, and runs one from the Storage page", () => {
  const world = workshop({ agents, role: "operator" });
  return visit(world, async (page) => {
    await go(page, "#/resource/daemon");
    await panel(page).waitFor();
    assert.deepEqual(await panel(page).getByRole("button").allInnerTexts(), ["Send a signal …"]);
    await go(page, "#/storage");
    await press(page.getByRole("article", { name: "web-disk0" }), "Compare the copies");
    await submitOf(page).click();
    await dialogOf(page).getByText("verify of web-disk0 succeeded on vapp1.").waitFor();
    assert.deepEqual(orders(world), [["web-disk0", "vapp1", "verify", {}]]);
  });
});
