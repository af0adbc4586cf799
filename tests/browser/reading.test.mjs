// The worker that reads logs and recordings: it loads on demand, shows its progress, and can be cancelled.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { sharedVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

const visit = await sharedVisit();

const read = (file) => readFileSync(new URL(`../../${file}`, import.meta.url));
const file = (name, buffer) => ({ name, mimeType: "text/plain", buffer });
const LOGS = ["node-a.log", "node-b.log", "node-c.log"].map((name) => file(name, read(`static/outages/${name}`)));
const [BROKEN, CLEAN] = ["broken/forgotten-one-vote-per-term", "clean/two-leaders-in-turn"].map((name) =>
  read(`observe/tests/recordings/${name}.jsonl`),
);
const MODULE = /readers\/.*\.wasm$/;

const KINDS = [
  { kind: "logs", address: "#your-cluster", field: "Logs to explain", files: LOGS, bar: "Part of the logs", answer: /^No leader for/, module: "explain" },
  { kind: "a recording", address: "#seed=42&at=1000", field: "File to open", files: [file("run.jsonl", BROKEN)], bar: "Part of the recording", answer: /Line 7: One Vote Per Term is broken/, module: "check" },
];

for (const { kind, address, field, files, bar, answer, module } of KINDS) {
  test(`the module for ${kind} loads on demand, and the bar reaches its end`, async (t) => {
    const modules = [];
    const note = (request) => MODULE.test(request.url()) && modules.push(request.url().split("/").at(-1));
    visit.context.on("request", note);
    t.after(() => visit.context.off("request", note));
    const { page } = await meet(visit, t, address);
    await page.evaluate(() => {
      const Real = Worker;
      globalThis.parts = [];
      globalThis.Worker = class extends Real {
        constructor(...given) {
          super(...given);
          this.addEventListener("message", ({ data }) => typeof data === "number" && globalThis.parts.push(data));
        }
      };
    });
    assert.deepEqual(modules, []);

    await page.getByLabel(field).setInputFiles(files);
    await page.getByText(answer).first().waitFor();

    const parts = await page.evaluate(() => globalThis.parts);
    assert.deepEqual([parts.length, parts.at(-1)], [files.length, 1]);
    assert.deepEqual(modules, [`raftarium-${module}-js_bg.wasm`]);
    await eventually("the worker has ended", () => page.workers().length === 0);
  });

  test(`the reading of ${kind} can be cancelled, and started again`, async (t) => {
    const { page, person } = await meet(visit, t, address);
    // The first request of the worker gets no answer.
    await page.route(MODULE, () => {}, { times: 1 });
    const asked = page.waitForRequest(MODULE);
    await page.getByLabel(field).setInputFiles(files);
    await asked;
    await page.getByRole("progressbar", { name: bar }).waitFor();

    await person.button("Cancel").press("Enter");
    await page.getByRole("progressbar", { name: bar }).waitFor({ state: "detached" });
    await eventually("the worker has ended", () => page.workers().length === 0);

    await page.getByLabel(field).setInputFiles(files);
    await page.getByText(answer).first().waitFor();
  });

  for (const missing of [/reader\.js$/, MODULE]) {
    test(`without ${missing}, the page says why it can't read ${kind}`, async (t) => {
      const { page } = await meet(visit, t, address, { expectsProblems: true });
      await page.route(missing, (route) => route.abort());
      await page.getByLabel(field).setInputFiles(files);
      await page.getByText(/^The reader for these files could not be loaded/).first().waitFor();
      assert.equal(await page.getByRole("progressbar", { name: bar }).count(), 0);
    });
  }
}

test("another test of a recording opens, and its messages have their fields", async (t) => {
  const { page, person } = await meet(visit, t);
  await page.getByLabel("File to open").setInputFiles(file("run.jsonl", Buffer.concat([CLEAN, BROKEN])));
  await page.getByText(/One Vote Per Term is broken/).first().waitFor();

  await page.keyboard.press("n");
  await person.inspector.getByText("PrevLogIndex", { exact: true }).waitFor();
  await page.keyboard.press("Escape");

  await person.choice("Test").selectOption("Test 1: nothing found");
  await page.getByText("The recording shows no broken rule in this test.").waitFor();
});

test("the complaint about a damaged archive goes away with the next logs", async (t) => {
  const { page } = await meet(visit, t, "#your-cluster");
  const complaint = page.getByText(/^“bad\.gz” can't be read/);
  await page.getByLabel("Logs to explain").setInputFiles(file("bad.gz", gzipSync(LOGS[0].buffer).fill(0xff, 20)));
  await complaint.waitFor();

  await page.getByLabel("Logs to explain").setInputFiles(LOGS);
  await page.getByRole("heading", { name: /^No leader for/ }).waitFor();
  assert.equal(await complaint.count(), 0);
});
