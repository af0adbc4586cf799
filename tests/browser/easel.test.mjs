// The worker that draws the cluster on a slow device.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { startVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

let visit;
before(async () => {
  visit = await startVisit();
});
after(() => visit?.close());

/** Keeps the places and angles of the last picture in `drawn`. Runs in the page or in its worker. */
function watch() {
  const { prototype } = globalThis.CanvasRenderingContext2D ?? OffscreenCanvasRenderingContext2D;
  for (const name of ["reset", "arc", "setTransform"]) {
    const real = prototype[name];
    prototype[name] = function (...values) {
      if (name === "reset") [globalThis.drawn, this.isWatched] = [[], true];
      if (this.isWatched) globalThis.drawn.push(...values.slice(4));
      real.apply(this, values);
    };
  }
}

/** Plays a write slowly. The page gets a frame of 100 ms only with each call of `step`. */
async function playByHand(t) {
  const met = await meet(visit, t);
  await met.page.evaluate(watch);
  await met.page.evaluate(() => {
    const wanted = [];
    let time = 0;
    globalThis.requestAnimationFrame = (callback) => wanted.push(callback);
    globalThis.step = () => {
      time += 100;
      for (const callback of wanted.splice(0)) callback(time);
    };
  });
  await met.person.button("Send").click();
  await met.person.play("1/100×");
  const [own, lent] = await met.page.locator(".cluster canvas").all();
  return { ...met, own, lent, step: () => met.page.evaluate(() => globalThis.step()) };
}

test("while the page is busy, a worker moves everything to its place in the next frame", async (t) => {
  const { page, person, problems, own, lent, step } = await playByHand(t);
  // The frames' times must be over, so that the worker goes all the way at once.
  await eventually("a second has passed", () => page.evaluate(() => performance.now() > 1_000));
  for (let frame = 0; frame < 3; frame += 1) await step();
  await own.waitFor({ state: "hidden" });
  const worker = await eventually("there is a worker", () => page.workers()[0]);
  await worker.evaluate(watch);
  await step();
  const foreseen = await eventually("the worker draws", () => worker.evaluate(() => globalThis.drawn));
  await step();
  await person.pause();
  assert.deepEqual([await own.isVisible(), await lent.isVisible()], [true, false]);
  const real = await page.evaluate(() => globalThis.drawn);
  assert.ok(real.length > 15 && real.length === foreseen.length, `five countdowns and a message: ${real}\n${foreseen}`);
  for (const [at, value] of real.entries()) assert.ok(Math.abs(value - foreseen[at]) < 0.01, `${at}: ${real}\n${foreseen}`);
  assert.deepEqual(problems, []);
});

for (const [fault, script] of [
  ["doesn't run", "Worker = class { addEventListener() {} postMessage() {} terminate() {} }"],
  ["is forbidden", "Worker = class { constructor() { throw new Error('forbidden') } }"],
]) {
  test(`the page goes on drawing if the worker ${fault}`, async (t) => {
    const { page, problems, own, step } = await playByHand(t);
    await page.evaluate(`void (${script})`);
    const pictures = new Set();
    for (let frame = 0; frame < 6; frame += 1) {
      await step();
      pictures.add(await page.evaluate(() => String(globalThis.drawn)));
    }
    assert.deepEqual([pictures.size, await own.isVisible(), problems], [6, true, []]);
  });
}

test("after a crash, the number of spare servers is right before the next frame", async (t) => {
  const { page, person } = await playByHand(t);
  const spare = page.getByText("You can lose any 2 servers.");
  await spare.waitFor();
  await person.server("S3").click();
  await page.keyboard.press("c");
  await spare.waitFor({ state: "detached" });
});
