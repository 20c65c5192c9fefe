// Jobs are started, followed, cancelled and found again.
import assert from "node:assert/strict";
import { test } from "node:test";
import { JobPhase, JobState } from "../../generated/microkernel/v1/job_pb.js";
import { checkAccess, go, picture } from "../browser.js";
import { answer, confirm, dialogOf, press, pressAt, submitOf } from "../dialogs.js";
import { failing } from "../scripted.js";
import { visit } from "../visit.js";
import { started, workshop } from "./world.js";

const heading = (page) => page.locator(".page-heading");
const article = (name) => (page) => page.getByRole("article", { name, exact: true });
const row = (name) => (page) => page.getByRole("row", { name: new RegExp(`^${name} `) });
const pool = article("Pool fast");

const starts = [
  ["jobs", heading, "Patch all hosts", { Command: "apt-get -y upgrade" }, { patch: { command: ["sh", "-c", "apt-get -y upgrade"] } }],
  [
    "node/vapp2",
    heading,
    "Patch",
    { Command: "true", "Reboot each": false, "Allow warnings": true },
    { patch: { command: ["sh", "-c", "true"], nodes: ["vapp2"], noReboot: true, allowWarnings: true } },
  ],
  ["nodes", heading, "Rebalance", { "Only live": true }, { rebalance: { live: true } }],
  ["storage", article("mail"), "Destroy", { Type: "mail" }, { destroyVolume: { volume: "mail" } }],
  ["storage", pool, "Destroy old", { Type: "old" }, { destroyVolume: { volume: "old" } }],
  [
    "storage",
    pool,
    "Replace a disk",
    { "New disk": "/dev/sdc", Type: "fast" },
    { replaceDisk: { pool: "fast", node: "vapp2", disk: "/dev/sdc" } },
  ],
  [
    "storage",
    pool,
    "Continue with the copies of vapp1",
    { Type: "fast" },
    { resolvePool: { pool: "fast", keep: "vapp1", volumes: ["mail"] } },
  ],
  [
    "storage",
    row("md0"),
    "Start without a leg",
    { "Leave out": "vapp2", Type: "md0" },
    { repairArray: { resource: "md0", acceptedNodes: ["vapp1"] } },
  ],
  ["storage", row("md0"), "Forget its record", { Type: "md0" }, { repairArray: { resource: "md0", forget: true } }],
  ["storage", row("web"), "Put back to a backup", { Type: "web" }, { revertGuest: { guest: "web", backup: "/backup/office/web" } }],
  ["storage", row("web"), "Make a snapshot", { Name: "before" }, { snapshotGuest: { guest: "web", name: "before" } }],
  ["storage", row("web"), "Test a restore", {}, { testRestore: { guest: "web" } }],
  ["storage", row("web"), "Add a disk", { Size: "2G" }, { addDisk: { guest: "web", pool: "fast", size: "2G" } }],
  [
    "storage",
    row("web"),
    "Clone",
    { "Name of the copy": "web2", Bridges: "br0, br1" },
    { cloneGuest: { guest: "web", name: "web2", bridges: ["br0", "br1"], network: {} } },
  ],
  [
    "storage",
    (page) => page.getByRole("article", { name: "Pool fast" }),
    "Follow a guest of another site",
    { Backups: "nas:office/mail/" },
    { followGuest: { guest: "mail", backups: "nas:office/mail/", pool: "fast" } },
  ],
];

test("each job is started with what was entered, and its page opens", () => {
  const world = workshop();
  return visit(world, async (page) => {
    for (const [index, [address, within, label, values, spec]] of starts.entries()) {
      await go(page, `#/${address}`);
      if (address === "storage") await page.getByText("No good backup is known").waitFor();
      if (index === 3) await picture(page, "job-storage");
      await press(within(page), label);
      await answer(page, values);
      await picture(page, `job-start-${index}`, {});
      await confirm(page);
      await page.getByRole("heading", { name: `Job ${index + 1}: ` }).waitFor();
      assert.deepEqual(started(world).at(-1), spec);
    }
  });
});

test("a job is followed to its failure, and found again after a reload", () => {
  const GetHostCommand = ({ offset }) => ({
    started: true,
    ...(offset === 0n ? { output: Buffer.from("E: no space") } : { exitCode: 100 }),
  });
  return visit(workshop({ answers: { GetHostCommand } }), async (page, server) => {
    await pressAt(page, "jobs", "Patch all hosts");
    assert.ok(await submitOf(page).isDisabled(), "without a command");
    await checkAccess(page);
    await confirm(page, { Command: "upgrade" });
    await page.getByText("checking").waitFor();
    const notes = [{ message: "The command starts on vapp2.", node: "vapp2", commandId: "c1" }];
    server.advance(1, { phase: JobPhase.PATCHING, node: "vapp2", done: 1, total: 2, waiting: "the command has not ended", notes });
    await page.getByText("patching vapp2, 1 of 2 done").waitFor();
    await page.getByText("Waiting: the command has not ended").waitFor();

    const failure = { message: "The command failed.", details: ["Its exit code is 100."], remedy: "Fix that and repeat." };
    server.advance(1, { state: JobState.FAILED, failure, situation: "vapp2 is out of service." });
    await page.getByText(failure.message).waitFor();
    await go(page, "#/jobs");
    await page.reload();
    await page.getByText("while patching vapp2").waitFor();
    await picture(page, "jobs");
    await page.getByRole("link", { name: "1: Patch the hosts" }).click();
    await page.getByText("Output on vapp2").click();
    for (const text of [...failure.details, failure.remedy, "vapp2 is out of service.", "E: no space", "It ended with exit code 100."])
      await page.getByText(text).waitFor();
    assert.equal(await page.getByText(/Waiting:|Cancel the job/).count(), 0);
    await picture(page, "job-failed");
    await checkAccess(page);
    await go(page, "#/job/7");
    await page.getByRole("alert").getByText("there is no job 7").waitFor();
  });
});

test("cancelling says beforehand what stays unfinished, and afterwards whether it came too late", () => {
  const job = { id: 4, spec: { work: { case: "rebalance", value: {} } }, state: JobState.RUNNING, situation: "web may be moving." };
  const world = workshop({ jobs: [job], answers: { CancelJob: () => ({ job: { ...job, state: JobState.SUCCEEDED, situation: "" } }) } });
  return visit(world, async (page) => {
    await pressAt(page, "job/4", "Cancel the job");
    await dialogOf(page).getByText(job.situation).waitFor();
    await confirm(page);
    await page.getByText("The job had already succeeded.").waitFor();
    assert.equal(world.asked.CancelJob[0].id, 4);
  });
});

test("a cluster that cannot run a job says why", () => {
  const why = "the jobs sidecar does not run on vapp2: start it, or install microkernel-jobs";
  return visit(workshop({ answers: { StartJob: () => failing(12, why) } }), async (page) => {
    await pressAt(page, "jobs", "Rebalance");
    await submitOf(page).click();
    assert.equal(await dialogOf(page).getByRole("alert").innerText(), why);
  });
});

test("an operator is offered only the jobs that an operator may start", () =>
  visit(workshop({ role: "operator" }), async (page) => {
    await go(page, "#/jobs");
    assert.deepEqual(await heading(page).getByRole("button").allInnerTexts(), ["Rebalance …"]);
    await go(page, "#/storage");
    await pool(page).waitFor();
    assert.deepEqual(await pool(page).getByRole("button").allInnerTexts(), ["Continue with the copies of vapp1 …"]);
  }));
