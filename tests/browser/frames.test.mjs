// The page between two frames: the cluster follows each frame, and the panels follow an action at once.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { meet } from "./person.mjs";

const visit = await sharedVisit();

/** Plays a write slowly. The page gets a frame of 20 ms only with each call of `step`. */
async function playByHand(t) {
  const met = await meet(visit, t);
  await met.page.evaluate(() => {
    const wanted = [];
    let time = 0;
    globalThis.requestAnimationFrame = (callback) => wanted.push(callback);
    globalThis.step = () => {
      time += 20;
      for (const callback of wanted.splice(0)) callback(time);
      return globalThis.rendered();
    };
  });
  await met.person.button("Write").click();
  await met.person.play("1/20×");

  const step = () => met.page.evaluate(() => globalThis.step());
  // The first frame only starts the clock.
  await step();
  return { ...met, step };
}

test("the page draws a new picture in each frame, without a worker", async (t) => {
  const { page, step } = await playByHand(t);
  const pictures = new Set();
  for (let frame = 0; frame < 6; frame += 1) {
    await step();
    pictures.add(await page.locator(".cluster canvas").evaluate((canvas) => canvas.toDataURL()));
  }
  assert.deepEqual([pictures.size, page.workers()], [6, []]);
});

test("after a crash, all panels are right before the next frame", async (t) => {
  const { page, person, step } = await playByHand(t);
  await step();
  const spare = page.getByRole("button", { name: /You can lose any 2 servers/ });
  await spare.waitFor();
  const logs = () => person.logGrid.evaluate((grid) => grid.innerHTML);

  await person.server("S3").click();
  const before = await logs();
  await page.keyboard.press("c");

  await spare.waitFor({ state: "detached" });
  assert.notEqual(await logs(), before);
});
