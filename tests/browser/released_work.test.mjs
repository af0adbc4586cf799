// The page shows each kind of work that the releases since 0.1.3 have saved, and opens the addresses of that work.
// The tests look only at the screen, so that the page is free to convert the stored values.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";

import { startVisit } from "./harness.mjs";
import { eventually } from "./person.mjs";
import { openWith, sample, text } from "./released_samples.mjs";

const saved = sample("data/saved-state/0.1.3.json");
const links = sample("data/page-links/0.1.3.json");

const visit = await startVisit({ reducedMotion: "reduce" });
after(() => visit.close());

test("the addresses of 0.1.3 open", async (t) => {
  const { page, person, problems } = await openWith(visit, t, {}, links.run);
  const heading = (name) => page.getByRole("heading", { name }).first();
  await person.button("S1, crashed, term 1", { pressed: true }).waitFor();

  // Each address opens something that the previous address does not show.
  for (const [address, part] of [
    ["#learn", heading("Learn Raft")],
    ["#rules", heading("The rules of Raft")],
    ["#practice", page.locator(".quiz")],
    ["#whiteboard", page.getByRole("region", { name: "Logs and votes" })],
    ["#whiteboard=figure-8&step=11&entry=2-2&answer=entry", page.getByText("Step 11 of 16")],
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
  const { page, person, problems } = await openWith(visit, t, saved, "#learn");
  await person.part(1).click();
  await person.button(/^Attack 1: .* done$/).waitFor();
  await person.button(/^Lesson 1: .* done$/).waitFor();
  await person.button(/^Exam .* 11 of 12 left/).waitFor();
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

test("a stored lecture opens from its file, its link and the storage, and its result counts", async (t) => {
  const link = text("data/lecture-links/0.1.3-early.txt");
  const { page, person, problems } = await openWith(visit, t, sample("data/saved-state/0.1.3-early-lectures.json"), "#teach");
  await page.getByText("28 minutes 7 parts").waitFor();
  assert.equal(await person.field("Title of the lecture").inputValue(), "Wahlen");
  await person.button("Undo").click();
  await page.getByText("50 minutes 10 parts").waitFor();

  await page.getByLabel("File to open").setInputFiles({ name: "a.json", mimeType: "application/json", buffer: Buffer.from(text("data/lectures/0.1.3-early.json")) });
  await page.getByText("28 minutes 7 parts").waitFor();
  await page.goto(`${visit.url}${link}&part=end`);
  await page.getByText("You have answered 1 of 4 right").waitFor();
  await page.getByText("https://example.org/raft", { exact: true }).waitFor();

  await page.goto(`${visit.url}${link}&part=questions`);
  await page.getByText("Which servers can win the next election?").waitFor();
  await page.getByText("Wer führt?").waitFor();
  assert.equal(await page.getByText("S1 hat die Stimmen.").count(), 0, "the sheet has no explanation");
  await person.button("Key").click();
  await page.getByText("S1 hat die Stimmen.").waitFor();

  await page.goto(visit.url + text("data/result-links/0.1.3-early-lecture.txt"));
  await page.getByRole("row", { name: "Student 1 1 of 3 right wrong wrong" }).waitFor();
  assert.deepEqual(problems, []);
});

/** Presses a button, and returns the value of the JSON file that it saves. */
async function download(person, button) {
  const [file] = await Promise.all([person.page.waitForEvent("download"), person.button(button).click()]);
  return JSON.parse(await readFile(await file.path(), "utf8"));
}

for (const name of ["data/lectures/0.1.4.json", "data/lectures/0.1.5.json"]) {
  test(`${name} opens, and is saved again with the same whiteboards`, async (t) => {
    const { title, parts } = sample(name);
    const { page, person, problems } = await openWith(visit, t, {}, "#teach");
    await page.getByLabel("File to open").setInputFiles({ name: "a.json", mimeType: "application/json", buffer: Buffer.from(text(name)) });
    await eventually("the lecture is open", async () => (await person.field("Title of the lecture").inputValue()) === title);

    await person.button("File").click();
    assert.deepEqual((await download(person, "Save as a file")).parts, parts);
    assert.deepEqual(problems, []);
  });
}

test("a practice link of version 1 opens with stored results, and the keyboard gives a right answer", async (t) => {
  const { link, storage } = sample("data/practice-links/0.1.3-early.json");
  const { page, person, problems } = await openWith(visit, t, storage, link);

  await eventually("the question has the focus", () => page.evaluate(() => document.activeElement.id === "question"));
  for (const key of ["Tab", "Space", "Tab", "Space", "Tab", "Tab", "Tab", "Space", "PageDown"]) {
    await page.keyboard.press(key);
  }
  await page.getByRole("status").getByText("Your answer is right.").waitFor();
  await person.button("Who can win? 1 of 1 right").waitFor();
  await person.button("What is safe? 0 of 1 right, returns soon").waitFor();

  await person.button("Open the lesson").click();
  await eventually("the lesson opens", () => page.url().includes("#lesson=04-the-leader-crashes"));
  assert.deepEqual(problems, []);
});

test("a practice link of version 2 keeps its question and its answer", async (t) => {
  const { link, logs } = sample("data/practice-links/0.1.4-early.json");
  const { page, person, problems } = await openWith(visit, t, {}, link);
  for (const [server, ...terms] of logs.split("; ").map((log) => log.split(" "))) {
    for (const [place, term] of terms.entries()) {
      await person.button(new RegExp(`^${server} index ${place + 1}\\b.*term ${term}`)).waitFor();
    }
    assert.equal(await person.button(new RegExp(`^${server} index`)).count(), terms.length, server);
  }

  // Entry 3 of term 4 is safe with only three copies.
  for (const name of [/^S2 index 1/, /^S2 index 2/, /^S2 index 3/]) await person.button(name).click();
  await person.button("Check").click();
  await page.getByRole("status").getByText("Your answer is right.").waitFor();
  await page.getByRole("heading", { name: "Which entries can no longer be lost?" }).waitFor();
  assert.deepEqual(problems, []);
});

/** Opens the map on a first visit, and drops a file of saved work on it. */
async function openWithFile(t, name) {
  const opened = await openWith(visit, t, {}, "");
  await opened.person.goTo("Learn");
  await opened.page.getByRole("heading", { name: "Learn Raft" }).waitFor();
  await opened.page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], "raftarium-work (1).json"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, text(name));
  await opened.page.getByRole("dialog").getByText("raftarium-work (1).json").waitFor();
  await opened.person.button("Close").click();
  return opened;
}

// The later samples continue the work of the first sample, and have finished more of the course.
const FINISHED = [/^The tour .* done/, /^Attack 1: .* done$/, /^Lesson 1: .* done$/];

for (const { name, stations } of [
  { name: "data/work-files/0.1.4-early.json", stations: [] },
  { name: "data/work-files/0.1.4.json", stations: [...FINISHED, /^Continue with lesson 3/] },
  { name: "data/saved-state/0.1.4.json", stations: [...FINISHED, /^Continue with lesson 3/] },
  { name: "data/saved-state/0.1.5.json", stations: [...FINISHED, /^Continue with lesson 5/] },
]) {
  test(`the progress, the practice, the lectures and the code in ${name} are there`, async (t) => {
    const isFile = "format" in sample(name);
    const { page, person, problems } = await (isFile ? openWithFile(t, name) : openWith(visit, t, sample(name), "#learn"));
    await person.part(1).click();
    for (const station of [/^Exam .* 10 of 12/, ...stations]) await person.button(station).waitFor();

    for (const [address, part] of [
      ["#teach", person.button(/“School” \(0 parts\)/)],
      ["#practice=1.safe.1", person.button(/^Who can win\? 0 of 2/)],
      ["build/", person.field("Program").getByText("// at school")],
    ]) {
      await page.goto(visit.url + address);
      await part.waitFor();
    }
    await person.button(/^Versions/).click();
    await page.getByRole("group", { name: "Text of the version" }).getByText("// at home").waitFor();
    assert.deepEqual(problems, []);
  });
}

test("the answer in the offered lecture of 0.1.5 is there, and the histories reach the next file", async (t) => {
  const stored = sample("data/saved-state/0.1.5.json");
  const { page, person, problems } = await openWith(visit, t, stored, "#lecture=raft-in-45-minutes&part=end");
  await page.getByText("S1 asks S2 for its vote in a new term. What does S2 do?").waitFor();
  await page.getByText(/\b1 of \d+ right/).waitFor();

  await page.goto(`${visit.url}#learn`);
  await person.button("Save or load all work…").click();
  const { history } = await download(person, "Save to a file");
  for (const [key, fingerprints] of Object.entries(JSON.parse(stored["raftarium-history"]))) {
    assert.deepEqual(history[key].slice(0, fingerprints.length), fingerprints, key);
  }
  assert.deepEqual(problems, []);
});

test("the lab keeps the speed and the tab that a visitor of 0.1.4 has chosen", async (t) => {
  const { page, problems } = await openWith(visit, t, sample("data/saved-state/0.1.4.json"), "#seed=7&servers=3&at=900");
  await page.getByRole("region", { name: "Keys and values" }).waitFor();
  assert.equal(await page.getByLabel("Speed", { exact: true }).locator(":checked").textContent(), "1/20×");
  assert.deepEqual(problems, []);
});

for (const [name, tab] of [["data/saved-state/0.1.7.json", "Roles"], ["data/saved-state/0.1.7-clients.json", "Clients"]]) {
  test(`the lab keeps the tab in ${name}`, async (t) => {
    const { page, problems } = await openWith(visit, t, sample(name), "#seed=7&servers=3&at=900");
    await page.getByRole("tabpanel", { name: tab }).waitFor();
    assert.deepEqual(problems, []);
  });
}

test("a question that was answered in 0.1.7 doesn't count again", async (t) => {
  const { page, person, problems } = await openWith(visit, t, sample("data/saved-state/0.1.7.json"), "#practice=2.winners.1");
  await page.locator(".quiz").getByRole("button", { name: "S1" }).first().click();
  await person.button("Check").click();
  await page.locator(".practice.answered").waitFor();

  await page.reload();
  await person.button(/^Who can win\? 0 of 1\b/).waitFor();
  assert.deepEqual(problems, []);
});

test("a file of 0.1.7 brings the screen and the language of the tour, and the practice", async (t) => {
  const { page, person, problems } = await openWithFile(t, "data/work-files/0.1.7.json");
  await person.button("Continue the tour").click();
  await page.locator('#app [data-screen="log"]:lang(zh-Hans)').waitFor();

  await page.goto(`${visit.url}#practice=2.safe.1`);
  await person.button(/^Who can win\? 0 of 1\b/).waitFor();
  assert.deepEqual(problems, []);
});
