// What every lesson offers: definitions, feedback, "Go deeper" and a task.

import assert from "node:assert/strict";
import { test } from "node:test";
import { ownExercise } from "./fit_walk.mjs";
import { sharedVisit } from "./harness.mjs";
import { WINDOWS, faults, resize, viewport } from "./layout.mjs";
import { STILL, go, meet } from "./person.mjs";

const visit = await sharedVisit();

const { address } = ownExercise({
  version: 1,
  title: "Terms",
  group: "course",
  steps: [
    { say: "**Leaders|leader** need a [[quorum]], and **my stars** stay." },
    { after: 20, ask: { question: "Are two of five enough?", answers: [{ text: "Yes" }, { text: "No", right: true }] } },
    { say: "It takes three servers." },
  ],
});

test("a definition opens by tap and by key, within the window, and nothing moves", async (t) => {
  const size = viewport("375×553");
  const { page, person } = await meet(visit, t, address, { size, ...STILL });
  const text = person.lesson.getByText("Leaders need a quorum, and **my stars** stay.");
  await text.waitFor();
  const boxes = () => Promise.all([person.lesson, person.button("quorum"), person.button("Yes")].map((part) => part.boundingBox()));
  const closed = await boxes();

  const definition = person.lesson.getByRole("note");
  await person.button("Leaders").click();
  await definition.getByText("leader", { exact: true }).waitFor();
  const { x, y, width, height } = await definition.boundingBox();
  assert.ok(x >= 0 && y >= 0 && x + width <= size.width && y + height <= size.height);
  assert.deepEqual(await boxes(), closed);

  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await definition.getByText("quorum", { exact: true }).waitFor();
  await page.keyboard.press("Escape");
  await definition.waitFor({ state: "hidden" });
  await text.waitFor();
});

test("a question has Again, and stays visible with a whole sentence about the answer", async (t) => {
  const { page, person } = await meet(visit, t, address);
  await person.button("Again").click();

  const verdicts = {
    1: "Your answer “Yes” is not right. The right answer is “No”.",
    2: "Your answer “No” is right.",
    ".": "The right answer is “No”.",
  };
  for (const [key, verdict] of Object.entries(verdicts)) {
    await person.button("Yes").waitFor();
    await page.keyboard.press(key);
    await person.lesson.getByText(`Are two of five enough? ${verdict}`, { exact: true }).waitFor();
    await person.button("Back").click();
  }
});

test("a lecture opens an old link at its passage, and a clicker can enter or skip Go deeper", async (t) => {
  const lecture = ownExercise({ version: 1, title: "Logs", parts: [{ lesson: "03-copying-the-log" }] }).address;
  const { page, person } = await meet(visit, t, `?view=present${lecture}&part=1&beat=4`, STILL);
  await page.waitForURL(/&part=1&step=8$/);

  await go(page, `${lecture}&part=1&step=99`);
  const offer = person.button("Go deeper");
  await offer.waitFor();
  await page.keyboard.press("b");
  await offer.waitFor({ state: "detached" });
  await page.keyboard.press("PageUp");
  await offer.waitFor();
  await page.keyboard.press("PageDown");
  await page.waitForURL(/&part=end$/);
});

test("a lesson and the lab replace each other", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=1&step=2", STILL);
  await person.enterLab();
  await go(page, address);
  await person.button("Yes").waitFor();
});

test("the task with the most buttons fits each window, and leads back to its lesson", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=4&step=99", STILL);
  assert.equal(await page.getByRole("link", { name: "Read the chapter “Who may lead”" }).getAttribute("href"), "read/#who-may-lead");
  await person.button("Try it yourself").click();
  await person.button("Write").waitFor();
  await person.button("Heal", { disabled: true }).waitFor();
  await page.keyboard.press("5");
  await person.button("Heal", { disabled: false }).waitFor();

  for (const size of WINDOWS) {
    await resize(page, size);
    assert.deepEqual(await faults(page), [], size);
  }
  await person.button("Back").click();
  await person.button("Go deeper").waitFor();
});
