// @ts-check
// Recordings of real servers open in the lab.

import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { sharedVisit } from "./harness.mjs";
import { meet } from "./person.mjs";

const visit = await sharedVisit();

const sample = fileURLToPath(new URL("../../flight/tests/sample.flight", import.meta.url));

test("a recording opens like a run, and nobody can change it", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.openFile(sample);
  await page.getByText(/^Opened a recording of S3 /).waitFor();
  await person.logGrid.getByRole("button", { name: /^S3 index 35, 27 bytes, term 2, committed/ }).waitFor();
  assert.equal(await person.button("Write").count(), 0);
  await person.shortcut("1", "c");
  await person.alert.getByText(/^This is a recording of a real cluster\./).waitFor();
});

test("the run of another Raft opens before its broken step, and leads to a similar mistake", async (t) => {
  const { page, person } = await meet(visit, t);
  const file = new URL("../../observe/tests/recordings/broken/forgotten-one-vote-per-term.jsonl", import.meta.url);
  await person.openFile(fileURLToPath(file));
  await page.getByText("Line 7: One Vote Per Term is broken.").waitFor();
  await page.getByText("S1 → S2 AppendEntries {Term: 2,").waitFor();
  const entry = person.logGrid.getByRole("button", { name: /^S2 index 3, 103, term 2/ });
  assert.equal(await entry.count(), 0);
  await page.getByRole("button", { name: "Go to line 7" }).press("Enter");
  await entry.waitFor();
  const numbers = (/** @type {Element[]} */ servers) => servers.map((server) => server.getAttribute("data-server"));
  assert.deepEqual(await page.locator("[data-server]").evaluateAll(numbers), ["0", "1", "2"]);
  await page.keyboard.press("0");
  const inspector = page.getByRole("complementary", { name: "Inspector" });
  await inspector.getByRole("heading", { name: /^S0/ }).waitFor();
  assert.equal(await inspector.getByRole("button", { name: "Crash" }).count(), 0);
  const link = page.getByRole("link", { name: "Play a similar mistake" });
  const [gallery] = await Promise.all([page.context().waitForEvent("page"), link.click()]);
  await gallery.getByText(/forgets its vote/).first().waitFor();
});

test("the story of a mistake ends with its public reports", async (t) => {
  const { person } = await meet(visit, t, "#mistake=34&beat=50");
  await person.button("Follow the rule").click();
  await person.lesson.getByRole("link", { name: /#\d+$/ }).first().waitFor();
});
