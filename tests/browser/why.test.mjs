// Questions about anything on the page. Each answer leads to the causes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

const visit = await sharedVisit();

/** Opens a page in which the leader S1 is cut off with an entry that no other server has. */
async function isolated(t, options) {
  const met = await meet(visit, t, undefined, options);
  await met.person.shortcut("1", "i", "Escape");
  await met.person.ask({ server: "S1", key: "x", value: "1" });
  await met.person.reach(1_100);
  return met;
}

const entry = (person) => person.logGrid.getByRole("button", { name: /^S1 index 2, x=1/ });

test("the inspector explains why an entry is not committed, and leads to the causes and back", async (t) => {
  const { page, person } = await isolated(t);
  await entry(person).click();
  await person.inspector.getByRole("button", { name: "Why is it not committed?" }).click();
  const { question, causes } = await person.answer();
  assert.equal(question, "Why is entry 2 on S1 not committed?");
  assert.match(causes[0].words, /1 of 5 servers \(S1\), less than a majority \(§5\.3\)\.$/);
  const cut = causes.find(({ words }) => words.includes("the network is cut there"));
  assert.match(await page.evaluate(() => document.activeElement.textContent), /^Why is entry 2/);

  await person.follow(/the network is cut there/);
  await eventually("the page shows the moment of the cause", async () => Math.floor(await person.now()) === cut.at);
  await person.inspector.getByRole("heading", { name: /^Link / }).waitFor();
  assert.equal((await person.answer()).question, question, "the answer stays open");
  await person.inspector.getByRole("button", { name: /when you asked$/ }).click();
  await eventually("the page returns to the moment of the question", async () => (await person.now()) === 1_100);
  await person.inspector.getByRole("heading", { name: "Entry 2 on S1", exact: true }).waitFor();
  await person.button("Close answer").click();
  assert.equal(await person.inspector.getByRole("list", { name: "Causes" }).count(), 0);
});

test("menus, the palette, the sentence and the events have questions, too", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.choose(person.server("S2"), "Why is it not a candidate?", "Why?");
  const { question, causes } = await person.answer();
  assert.equal(question, "Why is S2 not a candidate?");
  assert.match(causes[0].words, /has just heard from S1/);
  assert.ok(causes.some(({ words, at }) => words.startsWith("Its election timer expires at") && at > causes[0].at));
  await person.selectNothing();

  for (const id of ["S2", "S3"]) await person.choose(person.server(id), "Start an election");
  await person.reach(1_050);
  assert.equal(await person.say("why S3 refuse vote"), "Why did S3 refuse to vote?");
  const refusal = await person.answer();
  assert.equal(refusal.causes[0].words, "S3 does not vote for S2, because S3 has already voted for itself (§5.2).");
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await eventually("the page shows the moment of the refusal", async () => Math.floor(await person.now()) === refusal.causes[0].at);

  // The line beside the buttons has a question about the latest event.
  await person.selectNothing();
  await page.getByText("Last event: ").locator("..").getByRole("button", { name: /^Why\? / }).click();
  assert.ok((await person.answer()).causes.length > 0);
  await person.selectNothing();

  await person.shortcut("e");
  const elected = "S1 is elected leader of term 1.";
  const { at } = (await person.sentences()).find(({ words }) => words === elected);
  await person.events.getByRole("button", { name: `Why? ${elected}`, exact: true }).press("Enter");
  assert.equal((await person.answer()).question, "Why is S1 the leader?");
  assert.equal(Math.floor(await person.now()), at, "the answer is about that moment");
});

test("the page explains a former leader and an unanswered request", async (t) => {
  const { page, person } = await isolated(t);
  await person.select("S1");
  assert.ok(!(await person.inspector.getByRole("list", { name: "Questions" }).innerText()).includes("step down"), "only matching questions are offered");
  await person.reach(1_500);
  await person.heal.click();
  await person.playUntil("S1 steps down", async () => (await person.see("S1")).role === "follower");
  await person.select("S1");
  await person.inspector.getByRole("button", { name: "Why did it step down?" }).click();
  const { causes } = await person.answer();
  assert.match(causes[0].words, /^S\d steps down as leader: S\d is in a higher term \(§5\.1\)\.$/);
  assert.ok(causes.some(({ words }) => words.includes("the network was cut")), JSON.stringify(causes));
  await person.shortcut("w");
  await eventually("there is a new answer", async () => (await person.answer()).question === "Why is S1 not a candidate?");
  await page.getByRole("button", { name: /^Why put x=1 of C1: / }).click();
  await eventually("there is an answer", async () => /^Why (did|has) this request/.test((await person.answer()).question));
  await person.selectNothing();
});
