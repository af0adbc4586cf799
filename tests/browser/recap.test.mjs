// A learner who has finished the tour skips its recap in the lessons of the path. The unit tests in `lesson/recap` walk
// through all lessons. These tests check the ways into a lesson, and the reload.

import assert from "node:assert/strict";
import { test } from "node:test";

import { sharedVisit } from "./harness.mjs";
import { eventually, go, hash } from "./person.mjs";
import { openWith } from "./released_samples.mjs";

const visit = await sharedVisit({ reducedMotion: "reduce" });

const AFTER_TOUR = { "raftarium-course": "tour" };
const LESSON = "#lesson=01-one-server-is-not-enough";
const REMARK = "The recap of the tour is skipped. Back shows it.";

const shows = (page, address) => eventually(`the address is ${address}`, async () => (await hash(page)) === address);
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

test("the map opens a lesson at its first new step, and a reload keeps skipping the recap", async (t) => {
  const { page, problems } = await openWith(visit, t, AFTER_TOUR, "#learn");
  await page.getByRole("button", { name: /^Lesson 1:/ }).press("Enter");
  await shows(page, `${LESSON}&step=2`);
  await page.getByText(REMARK).waitFor();

  await page.reload();
  await page.getByText(REMARK).waitFor();
  await press(page, "Next");
  await shows(page, `${LESSON}&step=6`);
  await press(page, "Back");
  await shows(page, `${LESSON}&step=5`);
  assert.deepEqual(problems, []);
});

test("a link shows the whole lesson after the tour, also after a reload", async (t) => {
  const { page } = await openWith(visit, t, AFTER_TOUR, "#lesson=1");
  await shows(page, LESSON);
  await press(page, "Next");
  await shows(page, `${LESSON}&step=2`);

  await page.reload();
  await page.getByText("The position of an").waitFor();
  assert.equal(await page.getByText(REMARK).count(), 0);
  await press(page, "Next");
  await shows(page, `${LESSON}&step=3`);
});

test("a lecture shows the whole lesson, even in a tab that has skipped its recap", async (t) => {
  const { page } = await openWith(visit, t, AFTER_TOUR, "#learn");
  await page.getByRole("button", { name: /^2 · / }).click();
  await page.getByRole("button", { name: /^Lesson 2:/ }).press("Enter");
  await shows(page, "#lesson=02-choosing-a-leader&step=5");

  await go(page, "#lecture=raft-in-50-minutes&part=2&step=5");
  await eventually("the lesson is whole", async () => (await page.getByText(REMARK).count()) === 0);
  await press(page, "Next");
  await page.getByText("S1 votes for itself").waitFor();
  await press(page, "Next");
  await page.getByText("S5 times out too").waitFor();
});
