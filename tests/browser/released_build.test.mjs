// The links, the saved work and the runs of "Build" from all releases still open.

import assert from "node:assert/strict";
import { after, test } from "node:test";

import { build, linkOn } from "./builder.mjs";
import { startVisit } from "./harness.mjs";
import { openWith, sample, text } from "./released_samples.mjs";

const visit = await startVisit({ viewport: { width: 1280, height: 720 } });
visit.context.setDefaultTimeout(90_000);
after(() => visit.close());

/** Returns the texts of all versions, in the order of their list. */
async function versionsOf(page) {
  await page.getByRole("button", { name: /^Versions/ }).click();
  const texts = [];
  for (const radio of await page.getByRole("radio").all()) {
    await radio.check();
    texts.push(await page.getByRole("group", { name: "Text of the version" }).textContent());
  }
  await page.getByRole("button", { name: "Close" }).click();
  return texts;
}

test("a link of 0.1.2 runs, and the work of 0.1.2 becomes versions beside a damaged version", async (t) => {
  const { code, progress } = sample("data/build-work/0.1.2-early.json");
  const { own, proven } = JSON.parse(progress);
  const { page, editor, button, saved, problems } = await build(visit, t, { code, link: text("data/build-links/0.1.2-early.txt") });
  await editor.getByText("onTimeout").first().waitFor();
  await button("Attack it yourself").click();
  await page.getByRole("combobox", { name: "Speed" }).selectOption("5×");
  await button(/^Crash S\d.*, leader/).first().waitFor();

  const stored = { "raftarium-build": progress, "raftarium-build-version:damaged": "{" };
  await page.evaluate((values) => void Object.assign(localStorage, values), stored);
  await page.getByRole("link", { name: "Write your own" }).click();
  await button("8. Final test, passed").waitFor();
  await button("Break my Raft").waitFor();
  assert.deepEqual((await versionsOf(page)).sort(), [own[1], proven].sort());
  assert.equal(await saved(), code);

  await button("1. Elections").click();
  await button("Bring back my code").click();
  assert.equal(await saved(), own[1]);
  assert.deepEqual(problems, []);
});

test("a link repeats an attack by hand, and its copy keeps own work as a version", async (t) => {
  const link = text("data/build-links/0.1.3-early.txt");
  const { page, button, result, story, saved, problems } = await build(visit, t, { code: "// mine", link });
  await button("Play the shared attack").click();
  assert.match(await result(), /^Term 1 has two leaders\s+S1 has won term 1, and now S3/);
  const told = await story.innerText();
  assert.match(told, /arrive twice[^]*crashes/);
  assert.equal(await saved(), "// mine");

  await button("Copy a link").click();
  const again = await build(visit, t, { code: "// mine", link: await linkOn(page) });
  await again.button("Play the shared attack").click();
  await again.result();
  assert.equal(await again.story.innerText(), told);

  await again.button("Edit a copy").click();
  await again.page.getByText("This copy is now your work.").waitFor();
  assert.match(await again.saved(), /^class Raft/);
  await again.button(/^Versions/).click();
  await again.page.getByRole("group", { name: "Text of the version" }).getByText("// mine").waitFor();
  assert.deepEqual([problems, again.problems], [[], []]);
});

test("stored versions open with their texts, times and steps", async (t) => {
  const stored = sample("data/build-work/0.1.3-early-versions.json");
  const [passing, pasted, extended] = Object.values(stored).map((value) => JSON.parse(value));
  const { page, button, saved, problems } = await build(visit, t);
  await page.evaluate((values) => void Object.assign(localStorage, values), stored);
  await page.reload();
  assert.deepEqual(await versionsOf(page), [pasted.code, extended.code, passing.code]);

  await button("Versions (3)").click();
  // The day and the hour depend on the time zone.
  await page.getByRole("radio", { name: /^Your code, passed step 1 (Dec 31|Jan 1), .* · 19 lines$/ }).waitFor();
  await page.getByRole("radio", { name: /^Your code for step 2 .* · 2 lines$/ }).check();
  await button("Use this version").click();
  assert.equal(await saved(), "// My votes, für später\nclass Raft extends Server {}\n");
  assert.deepEqual(problems, []);
});

test("the code, the steps and the versions of 0.1.3 are in Build", async (t) => {
  const saved = sample("data/saved-state/0.1.3.json");
  const { page, person, problems } = await openWith(visit, t, saved, "build/");
  await person.field("Program").getByText("// Read this again").waitFor();
  await person.button("1. Elections, passed").waitFor();

  const keys = Object.keys(saved).filter((key) => key.startsWith("raftarium-build-version:"));
  assert.deepEqual((await versionsOf(page)).sort(), keys.map((key) => JSON.parse(saved[key]).code).sort());

  await person.button("Bring back my code").click();
  await person.field("Program").getByText("// My votes, für später").waitFor();
  assert.deepEqual(problems, []);
});

test("a stored run opens before its harm, with its story, the test's verdict and no other", async (t) => {
  const { address, storage } = sample("data/build-work/0.1.3-early-run.json");
  const { page, problems, button } = await build(visit, t);
  await page.evaluate((stored) => Object.assign(sessionStorage, stored), storage);
  await page.goto(visit.url + address);

  await page.getByText("The test's verdict: A committed entry is lost").waitFor();
  await page.getByLabel(/^S3 index 1, x=1, term 1, committed/).waitFor();
  await page.getByRole("tab", { name: "History" }).click();
  const story = page.getByRole("region", { name: "History" });
  const deletion = story.getByText("S3 deletes its log from entry 1 on.");
  await story.getByText("S5 becomes a leader in term 4.").waitFor();
  assert.equal(await deletion.count(), 0);

  await button("Go to this step").click();
  await deletion.waitFor();
  await page.getByRole("tab", { name: "Logs" }).click();
  await page.getByLabel(/^S3 index 1, y=2, term 2/).waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /is broken/);
  assert.deepEqual(problems, []);
});
