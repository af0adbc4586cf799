// The addresses of release 0.1.3 still open, and the page shows each kind of work that this release has saved.
// The tests look only at the screen, so that the page is free to convert the stored values.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";

import { startVisit, watchProblems } from "./harness.mjs";
import { Person } from "./person.mjs";

const sample = (name) => JSON.parse(readFileSync(new URL(`../released/${name}`, import.meta.url), "utf8"));
const saved = sample("70059bb6/page.json");
const links = sample("70059bb6/page-links.json");

const visit = await startVisit({ reducedMotion: "reduce" });
visit.context.setDefaultTimeout(90_000);
after(() => visit.close());

/** Opens an address in a browser whose local storage has only these values. */
async function openWith(t, values, address) {
  // A plain file shares the storage of the page, and runs no code that could write to it.
  const file = await visit.context.newPage();
  await file.goto(`${visit.url}site.webmanifest`);
  await file.evaluate((values) => {
    localStorage.clear();
    Object.assign(localStorage, values);
  }, values);
  await file.close();

  const page = await visit.context.newPage();
  t.after(() => page.close());
  const problems = watchProblems(page);
  await page.goto(visit.url + address);
  return { page, problems, person: new Person(page) };
}

test("the addresses of 0.1.3 open", async (t) => {
  const { page, person, problems } = await openWith(t, {}, links.run);
  const heading = (name) => page.getByRole("heading", { name }).first();
  await person.button("S1, crashed, term 1", { pressed: true }).waitFor();

  // Each address opens something that the previous address does not show.
  for (const [address, part] of [
    ["#learn", heading("Learn Raft")],
    ["#rules", heading("The rules of Raft")],
    ["#practice", page.locator(".quiz")],
    ["#whiteboard", page.getByRole("region", { name: "Logs and votes" })],
    ["#whiteboard=figure-8&step=11&entry=2-2&answer=entry", heading("Insert a step after step 11")],
    [links.practice, page.locator(".quiz").getByRole("button", { name: /^S2 index 4.*term 5/ })],
    ["#teach", person.field("Title of the lecture")],
    ["#lecture=raft-in-50-minutes", heading("Raft in 50 minutes")],
    [`${links.lecture}&part=key`, page.getByText("S1 hat die Stimmen.")],
    [links.result, page.getByRole("row", { name: "Student 2 1 of 1 right" })],
    [links.build, person.field("Program").getByText("// Read this again")],
  ]) {
    await page.goto(visit.url + address);
    await part.waitFor();
    assert.equal((await person.alert.allInnerTexts()).join(""), "", address);
  }
  assert.deepEqual(problems, []);
});

test("the progress, the practice, the answers and the lectures of 0.1.3 are there", async (t) => {
  const { page, person, problems } = await openWith(t, saved, "#learn");
  await person.button(/^Attack 1: .* done$/).waitFor();
  await person.button(/^Lesson 1: .* done$/).waitFor();
  await person.button(/^Exam 11 of 12 exercises are left/).waitFor();
  await person.button("Continue with lesson 3").click();
  await page.waitForURL(/#lesson=03-copying-the-log&step=8$/);

  await page.goto(visit.url + links.practice);
  await person.button("Who can win? 1 of 1 right").waitFor();
  await person.button("What is safe? 0 of 1 right, returns soon").waitFor();

  await page.goto(`${visit.url}${links.lecture}&part=end`);
  await page.getByText("You have answered 1 of 4 right").waitFor();
  await page.getByText("https://example.org/failures", { exact: true }).waitFor();

  await page.goto(`${visit.url}#teach`);
  await page.getByText("28 minutes 7 parts").waitFor();
  assert.equal(await person.field("Title of the lecture").inputValue(), "Ausfälle");
  await person.button("Undo").click();
  await page.getByText("50 minutes 10 parts").waitFor();
  assert.deepEqual(problems, []);
});

test("the code, the steps and the versions of 0.1.3 are in Build", async (t) => {
  const { page, person, problems } = await openWith(t, saved, "build/");
  await person.field("Program").getByText("// Read this again").waitFor();
  await person.button("1. Elections, passed").waitFor();

  await person.button(/^Versions/).click();
  const shown = [];
  for (const radio of await page.getByRole("radio").all()) {
    await radio.check();
    shown.push(await page.getByRole("group", { name: "Text of the version" }).textContent());
  }
  const keys = Object.keys(saved).filter((key) => key.startsWith("raftarium-build-version:"));
  assert.deepEqual(shown.sort(), keys.map((key) => JSON.parse(saved[key]).code).sort());
  await person.button("Close").click();

  await person.button("Bring back my code").click();
  await person.field("Program").getByText("// My votes, für später").waitFor();
  assert.deepEqual(problems, []);
});
