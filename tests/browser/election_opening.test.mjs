// The pictures of a first visit's election, while the program is still on its way. The tests give the page its frames.

import assert from "node:assert/strict";
import { test } from "node:test";

import { sharedVisit, watchProblems } from "./harness.mjs";
import { viewport } from "./layout.mjs";
import { awaitRendering } from "./rendering.mjs";

const visit = await sharedVisit();

const FRAME_MS = 50;
const WORDS_PER_SECOND = 4;
/** The program rounds the sizes of the logs to whole pixels, and the style sheet doesn't. */
const ROUNDING_PX = 3;

/** Replaces the browser's frames by those of `giveFrames`. Runs in the page. */
function installFrames(frameMs) {
  const waiting = new Map();
  let [now, lastId] = [0, 0];
  globalThis.requestAnimationFrame = (callback) => {
    waiting.set((lastId += 1), callback);
    return lastId;
  };
  globalThis.cancelAnimationFrame = (id) => waiting.delete(id);
  globalThis.giveFrames = async (count) => {
    for (let frame = 0; frame < count; frame += 1) {
      const due = [...waiting.values()];
      waiting.clear();
      now += frameMs;
      for (const callback of due) callback(now);
      await globalThis.rendered();
    }
  };
}

const pass = (page, ms) => page.evaluate((count) => globalThis.giveFrames(count), Math.ceil(ms / FRAME_MS));
const moment = async (page) => Number(await page.locator("#app > main").getAttribute("data-now"));
const sentence = async (page) => (await page.locator("#app .story :is(.headline, .detail)").allTextContents()).join(" ");
const readingMs = (text) => (1_000 * text.split(" ").length) / WORDS_PER_SECOND;

/** Opens a first visit, and holds the program back. `start` lets it through, and waits until it has drawn the page. */
async function openHeld(t, { size = "1280×720", address = "", stored = {}, reducedMotion = "no-preference" } = {}) {
  const page = await visit.context.newPage();
  const problems = watchProblems(page);
  t.after(async () => {
    const found = [...problems];
    await page.close();
    assert.deepEqual(found, []);
  });
  await awaitRendering(page);
  await page.addInitScript(installFrames, FRAME_MS);
  await page.addInitScript((items) => {
    localStorage.clear();
    Object.assign(localStorage, items);
  }, stored);
  await page.setViewportSize(viewport(size));
  await page.emulateMedia({ reducedMotion });

  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(/\.wasm$/, (route) => released.then(() => route.continue()));
  await page.goto(visit.url + address, { waitUntil: "domcontentloaded" });

  const start = async () => {
    release();
    await page.locator("#app > .starting").waitFor({ state: "detached", timeout: 90_000 });
    await page.locator("canvas.pulses[width]").waitFor();
    await page.evaluate(() => globalThis.rendered());
  };
  return { page, start };
}

/** Gives frames until `read` has another result, and returns their time. */
async function untilNext(page, read) {
  const before = await read(page);
  for (let ms = FRAME_MS; ms < 20_000; ms += FRAME_MS) {
    await pass(page, FRAME_MS);
    if ((await read(page)) !== before) return ms;
  }
  assert.fail(`${before} stays for ever`);
}

async function skipPictures(page, count) {
  for (let picture = 0; picture < count; picture += 1) await untilNext(page, moment);
}

/** Returns the words and the box of the sentences, the meter, the servers, the logs and the buttons. Runs in the page. */
async function layout() {
  await document.fonts.ready;
  for (const animation of document.getAnimations()) animation.finish();
  const parts = document.querySelectorAll("#app :is(.headline, .detail, .meter, .rim, .ring text, .name-disc, .cell, .first button)");
  return [...parts].map((part) => {
    const { x, y, width, height } = part.getBoundingClientRect();
    return { name: `${part.getAttribute("class")}: ${part.textContent}`, box: [x, y, width, height] };
  });
}

test("the pictures show the whole election, and each sentence can be read", async (t) => {
  const { page } = await openHeld(t);
  const messages = new Set();
  const watch = async () => {
    for (const word of await page.locator(".sketch text").allTextContents()) messages.add(word);
    return sentence(page);
  };
  const spoken = () => page.locator("[aria-live]:not([aria-live=off]), [role=status], [role=alert]").allTextContents();
  const spokenAtFirst = await spoken();

  while ((await page.locator("[data-server].leader").count()) === 0) {
    const text = await sentence(page);
    assert.ok((await untilNext(page, watch)) >= readingMs(text) - FRAME_MS, text);
  }

  assert.match(await sentence(page), /leads term 1/);
  assert.ok(messages.has("vote?") && messages.has("yes"), [...messages].join());
  assert.deepEqual(await spoken(), spokenAtFirst);
});

for (const [size, skipped] of [["390×664", 0], ["390×664", 3], ["390×664", 5], ["1280×720", 2], ["1280×720", 4]]) {
  test(`at ${size}, the program continues from picture ${skipped + 1}, and nothing moves`, async (t) => {
    const { page, start } = await openHeld(t, { size });
    await skipPictures(page, skipped);
    const [shown, before] = [await moment(page), await page.evaluate(layout)];

    await start();
    assert.equal(await moment(page), shown);
    const now = await page.evaluate(layout);
    assert.deepEqual(now.map(({ name }) => name), before.map(({ name }) => name));
    const hasMoved = ({ box }, at) => box.some((length, side) => Math.abs(length - before[at].box[side]) > ROUNDING_PX);
    const ring = await page.locator("svg.ring").getAttribute("viewBox");
    assert.deepEqual(now.filter(hasMoved), [], `WINDOWS in opening/election.rs may lack the size of the ring: ${ring}`);

    await untilNext(page, moment);
    assert.ok((await moment(page)) > shown);
  });
}

test("in windows of other sizes, the words of the last picture are legible and fit into their cells", async (t) => {
  for (const size of ["375×553", "412×780", "820×1100", "1024×768", "1920×1080"]) {
    const { page } = await openHeld(t, { size });
    await pass(page, 15_000);

    const scale = await page.locator("svg.ring").evaluate((ring) => ring.clientWidth / ring.viewBox.baseVal.width);
    assert.ok(scale >= 0.85, `${size}: ${scale}`);
    const excess = await page.locator(".log .cell").evaluateAll((cells) => cells.map((cell) => cell.scrollHeight - cell.clientHeight));
    assert.ok(excess.length > 0 && Math.max(...excess) <= 1, `${size}: ${excess}`);
  }
});

test("a sentence that was partly read stays only for the rest of its time", async (t) => {
  const { page, start } = await openHeld(t);
  const needed = readingMs(await sentence(page));
  await pass(page, 0.7 * needed);

  await start();
  const rest = await untilNext(page, sentence);
  assert.ok(Math.abs(rest - 0.3 * needed) <= 4 * FRAME_MS, `${rest} ms of ${needed} ms`);
});

test("the focus and the clicks outlast the pictures", async (t) => {
  const { page, start } = await openHeld(t);
  const [crash, why] = [page.getByRole("button", { name: "Crash the leader" }), page.locator("#why-headline")];
  await crash.click();
  await why.click();
  await skipPictures(page, 5);
  assert.equal(await page.locator("[data-awaited]").count(), 2);
  assert.equal(await page.locator("#why-headline:focus").count(), 1);

  await start();
  await pass(page, 3 * FRAME_MS);
  await page.getByRole("button", { name: /^S\d, crashed/ }).waitFor();
});

for (const presses of [false, true]) {
  test(`after the last picture, x=1 is the only write, ${presses ? "if the visitor has pressed Write" : "and a dare follows"}`, async (t) => {
    const { page, start } = await openHeld(t);
    await pass(page, 8_000);
    if (presses) await page.getByRole("button", { name: "Write" }).click();

    await start();
    await pass(page, 7_000);
    assert.match(await sentence(page), presses ? /^x=1 is committed/ : /^x=1 is saved on all five servers/);
  });
}

test("a click reaches a control that a later picture has moved", async (t) => {
  const { page, start } = await openHeld(t);
  await page.locator("#why-headline").click();
  await skipPictures(page, 4);

  await start();
  await pass(page, 3 * FRAME_MS);
  await page.getByRole("region", { name: "Reason" }).waitFor();
});

test("the election waits while the tour covers it", async (t) => {
  const { page } = await openHeld(t);
  await page.getByRole("link", { name: "Take the tour" }).click();
  await page.locator("#tour-opening").waitFor();
  await pass(page, 5_000);

  await page.goBack();
  await page.locator("#tour-opening").waitFor({ state: "detached" });
  assert.equal(await moment(page), 0);
  await untilNext(page, moment);
});

const OTHER_VISITS = {
  "a link": { address: "#seed=7&servers=3" },
  "a saved run": { stored: { "raftarium-last-run": "#seed=7&servers=3" } },
  "reduced motion": { reducedMotion: "reduce" },
};

for (const [name, options] of Object.entries(OTHER_VISITS)) {
  test(`with ${name}, the run starts at its beginning`, async (t) => {
    const { page, start } = await openHeld(t, options);
    await pass(page, 5_000);
    assert.equal(await moment(page), 0);

    await start();
    assert.equal(await moment(page), 0);
  });
}
