// In each task and challenge, the goal, its hint and the answer to a move are legible, and leave the picture whole.

import assert from "node:assert/strict";
import { test } from "node:test";
import { unreadable } from "./attack_layout.mjs";
import { hidden } from "./fit.mjs";
import { sharedVisit } from "./harness.mjs";
import { WALKED_WINDOWS, faults, skipPainting, viewport } from "./layout.mjs";
import { STILL, go, meet } from "./person.mjs";
import { openWith } from "./released_samples.mjs";
import { LANGUAGES, SCREENS, reach, tourFile } from "./tour_walk.mjs";

const visit = await sharedVisit(STILL.media);

/** The lessons that are followed by a task, and those with another task for a learner who has finished the tour. */
const TASKS = [
  { learner: "a new learner", course: "", lessons: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] },
  { learner: "a learner after the tour", course: "tour", lessons: [1, 2, 4] },
];

const CHALLENGES = SCREENS.filter((screen) => `${screen}.hint` in tourFile("en").texts);

/** Pauses the cluster, so that nothing changes between two measurements. */
async function pause(page) {
  await page.evaluate(() => document.querySelector("main.playing .step-bar .play")?.click());
  await page.locator("main:not(.playing)").waitFor();
}

/** Yields the name of each state of the free play: its start, and the answer to each kind of move, without and with the hint. */
async function* statesOfPlay(page) {
  const hint = page.locator(".tray button[aria-expanded]");
  async function* withHint(name) {
    await pause(page);
    yield name;

    // A reached goal has no hint.
    if (await hint.isDisabled()) return;
    await hint.press("Enter");
    await page.locator(".task-hint").waitFor();
    yield `${name}, with the hint`;
    await hint.press("Enter");
  }

  const takesClicks = (await page.locator(".usage").count()) > 0;
  yield* withHint("at the start");

  if (takesClicks) {
    await page.keyboard.press("2");
    await page.locator(".commentary").waitFor();
    yield* withHint("after a click on S2");
  }

  for (const control of await page.locator(".tray button:not([aria-expanded])").all()) {
    if (await control.isDisabled()) continue;
    await control.press("Enter");
    await page.locator(".commentary").waitFor();
    yield* withHint(`after “${await control.innerText()}”`);
  }
}

async function flawsOfPlay(page, name) {
  const found = [];
  for await (const state of statesOfPlay(page)) {
    const flaws = [...(await hidden(page)), ...(await faults(page)), ...(await page.locator(".player").evaluate(unreadable))];
    found.push(...flaws.map((flaw) => `${name}, ${state}: ${flaw}`));
  }
  return found;
}

for (const size of WALKED_WINDOWS) {
  for (const { learner, course, lessons } of TASKS) {
    test(`the tasks of ${learner} fit ${size}`, async (t) => {
      const { page, problems } = await openWith(visit, t, { "raftarium-course": course }, "#learn");
      await page.setViewportSize(viewport(size));
      await skipPainting(page);

      const found = [];
      for (const lesson of lessons) {
        await go(page, `#lesson=${lesson}&step=99`);
        await page.getByRole("button", { name: "Try it yourself" }).click();
        await page.getByRole("region", { name: "Task" }).waitFor();
        found.push(...(await flawsOfPlay(page, `task ${lesson}`)));
      }
      assert.ok(found.length === 0, found.join("\n"));
      assert.deepEqual(problems, []);
    });
  }

  for (const language of LANGUAGES) {
    test(`the challenges in ${language} fit ${size}`, async (t) => {
      const { page } = await meet(visit, t, `#tour&lang=${language}`, { size: viewport(size) });
      await skipPainting(page);
      assert.ok(CHALLENGES.length > 0);

      const found = [];
      for (const screen of CHALLENGES) {
        await go(page, `#tour&screen=${screen}&lang=${language}`);
        await reach(page, screen);
        found.push(...(await flawsOfPlay(page, screen)));
      }
      assert.ok(found.length === 0, found.join("\n"));
    });
  }
}
