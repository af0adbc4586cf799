// Runs about which the lab could say something wrong. `lab_cases.json` has their links.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { startVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

const LINKS = JSON.parse(await readFile(new URL("lab_cases.json", import.meta.url), "utf8"));

let visit;
before(async () => {
  visit = await startVisit();
});
after(() => visit?.close());

const claim = (page, name) =>
  page.getByRole("region", { name: "Status", exact: true }).getByRole("button", { name });

for (const [name, cell, verdict] of [
  ["on-all-disks", "#entry-1-2", /^It is safe/],
  ["figure-7-entry-1", "#entry-2-1", /^It is safe/],
  ["figure-8-c-can-be-lost", "#entry-1-2", /can still be lost/],
]) {
  test(`${name}: the card of the entry begins with its fate`, async (t) => {
    const { page, person, problems } = await meet(visit, t, LINKS[name]);
    await page.locator(cell).click();
    assert.match(await person.inspector.getByRole("paragraph").first().innerText(), verdict);
    assert.deepEqual(problems, []);
  });
}

test("wiped-follower: the sentence, the card and the time bar know that S3 doesn't count", async (t) => {
  const { page, person, problems } = await meet(visit, t, LINKS["wiped-follower"]);
  await claim(page, "Writes need S2: S3 has lost its log.").waitFor();
  assert.match(await (await person.open("Status")).innerText(), /Replace a wiped server/);
  await page.keyboard.press("Escape");

  await person.select("S2");
  const fate = async () => (await person.facts())["If it fails"];
  await eventually("the loss is tried", async () => (await fate()) === "writes stop: S3 has lost its log");

  await page.keyboard.press("c");
  await claim(page, "Writes have stopped: S3 has lost its log.").waitFor();
  await person.wait(300);
  await page.getByTitle(/^S1 leads term 1 .* but can’t commit: S3 has lost its log$/).waitFor();
  assert.deepEqual(problems, []);
});

test("wiped-follower: the quorum manager names the repair, and has no plan that waits forever", async (t) => {
  const { page, person, problems } = await meet(visit, t, LINKS["wiped-follower"]);
  await claim(page, /Writes need S2/).click();
  await person.button("Open the quorum manager").click();
  await page.getByRole("complementary").getByText(/^S3 has lost its log\. Replace a wiped server/).waitFor();

  await person.button("Restart all").click();
  await page.getByText("There is no safe plan now: S3 has lost its log.").waitFor();
  assert.equal(await page.getByText("wait until S3 has the log").count(), 0);
  assert.deepEqual(problems, []);
});

test("full-disk: the server with the full disk is no reserve", async (t) => {
  const { page, problems } = await meet(visit, t, LINKS["full-disk"]);
  await claim(page, /Writes need/).click();
  assert.match(await page.getByRole("group", { name: "Status" }).innerText(), /has a full disk\. Free some space/);
  assert.deepEqual(problems, []);
});

test("lost-election: S7 has lost, and its log can't win", async (t) => {
  const { person, problems } = await meet(visit, t, LINKS["lost-election"]);
  await person.select("S7");
  await person.inspector.getByRole("button", { name: "Why is it not the leader?" }).click();
  const causes = await person.inspector.getByRole("list", { name: "Causes" }).innerText();
  assert.match(causes, /S7 started the election for term \d+, and lost it.*S7 can't win an election now/s);
  assert.doesNotMatch(causes, /has started as a follower/);
  assert.deepEqual(problems, []);
});

for (const [name, sentence] of [
  ["same-term-is-not-old", "S1 ignores a rejection from S2: it answers an earlier request."],
  ["figure-8-d", "S3 deletes entry 2"],
]) {
  test(`${name}: the sentence tells the real reason`, async (t) => {
    const { page, problems } = await meet(visit, t, LINKS[name]);
    await page.getByText(sentence).first().waitFor();
    assert.deepEqual(problems, []);
  });
}

test("figure-7-by-hand: the link opens at its moment", async (t) => {
  const { person, problems } = await meet(visit, t, LINKS["figure-7-by-hand"]);
  assert.deepEqual([Math.floor(await person.now()), problems], [1_240, []]);
});
