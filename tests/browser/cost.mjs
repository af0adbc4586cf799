// @ts-check
// Compares the processor time of frames and clicks between built sites: `node tests/browser/cost.mjs OLD NEW`.
//
// Each frame advances the page's clock by the same step, so all sites play as many events on any machine. The sites take
// turns, and the table has the median of the rounds. The times are those of the page's main thread.

import path from "node:path";
import { startVisit } from "./harness.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {Record<string, number>} Cost Milliseconds for each of {@link PARTS}. */

const ROUNDS = Number(process.env.RAFTARIUM_ROUNDS ?? 3);
const WRITES = 10;
const FRAMES_PER_WRITE = 24;
/** The columns of the table, with the names of Chromium's metrics. */
const PARTS = { all: "TaskDuration", script: "ScriptDuration", style: "RecalcStyleDuration", layout: "LayoutDuration" };

/** Makes each frame a sixtieth of a second long. Runs in the page. */
function fixFrameClock() {
  const request = requestAnimationFrame;
  let frames = 0;
  let last = 0;
  window.requestAnimationFrame = (callback) =>
    request((time) => {
      if (time !== last) frames += 1;
      last = time;
      callback((frames * 1_000) / 60);
    });
}

/**
 * Clicks the targets in turn, and waits for some frames after each click. Runs in the page, because Playwright's search
 * for an element would count as the page's work.
 *
 * @param {{ targets: string[], frames: number }} plan A target is an id, or the start of a button's text.
 */
async function press({ targets, frames }) {
  for (const target of targets) {
    const buttons = [...document.querySelectorAll(".doing button, .controls button")];
    const element = document.getElementById(target) ?? buttons.find((it) => it.textContent?.startsWith(target));
    if (!element) throw new Error(`the page has no button "${target}"`);

    element.dispatchEvent(new MouseEvent("click", { bubbles: true }));
    for (let frame = 0; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
  }
}

/**
 * Returns the cost of some clicks with their frames, divided by `count`.
 *
 * @param {Page} page
 * @param {Parameters<typeof press>[0]} plan
 * @param {number} count
 * @returns {Promise<Cost>}
 */
async function costOf(page, plan, count) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  await page.evaluate(press, plan);
  const { metrics } = await devtools.send("Performance.getMetrics");
  await devtools.detach();

  const seconds = Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
  return Object.fromEntries(Object.entries(PARTS).map(([part, name]) => [part, (seconds[name] * 1_000) / count]));
}

/** Measures one site. @param {string} folder @returns {Promise<Record<string, Cost>>} */
async function measure(folder) {
  const visit = await startVisit({ folder, viewport: { width: 1440, height: 900 }, realistic: false });
  try {
    await visit.context.addInitScript(fixFrameClock);
    const { page } = await visit.open("#seed=42&at=1000");
    await page.locator(".speed select, select.speed").selectOption("20", { force: true });
    // The browser compiles each function at its first call.
    await page.evaluate(press, { targets: ["Play", "Write", "Write"], frames: FRAMES_PER_WRITE });

    const writes = { targets: Array(WRITES).fill("Write"), frames: FRAMES_PER_WRITE };
    const frame = await costOf(page, writes, WRITES * FRAMES_PER_WRITE);

    // While the run is paused, the frames after a click contain only the work of that click.
    await page.evaluate(press, { targets: ["Pause"], frames: 2 });
    const targets = ["server-1", "Write", "server-3", "Split", "Heal", "server-2", "Crash", "Heal"];
    const click = await costOf(page, { targets, frames: 2 }, targets.length);
    return { "a frame with regular writes": frame, "a click": click };
  } finally {
    await visit.close();
  }
}

/** @param {number[]} values */
function median(values) {
  const middle = values.toSorted((one, other) => one - other)[Math.floor(values.length / 2)];
  return Number(middle.toFixed(2));
}

const folders = process.argv.slice(2).map((folder) => path.resolve(folder));
if (folders.length === 0) throw new Error("name the folders of the built sites, the older one first");

/** @type {Record<string, Cost>[][]} */
const results = folders.map(() => []);
for (let round = 0; round < ROUNDS; round += 1) {
  for (const [site, folder] of folders.entries()) results[site].push(await measure(folder));
}

for (const work of Object.keys(results[0][0])) {
  const costs = results.map((rounds) =>
    Object.fromEntries(Object.keys(PARTS).map((part) => [part, median(rounds.map((round) => round[work][part]))])),
  );
  console.log(`${work}, in ms of processor time`);
  console.table(costs.map((cost, site) => ({ site: folders[site], ...cost, ratio: (cost.all / costs[0].all).toFixed(2) })));
}
