// The first screens of the tour, while the program and the tour's files are still on their way.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

import { sharedVisit, watchProblems } from "./harness.mjs";
import { painted } from "./picture.mjs";
import { awaitRendering } from "./rendering.mjs";

const visit = await sharedVisit();

const wordsIn = async (tag) => JSON.parse(await readFile(new URL(`../../static/tour/${tag}.json`, import.meta.url)));

/** Holds back the requests that match `pattern`, and returns the function that lets them through. */
async function hold(page, pattern) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

/** Returns a tab for a first visit. In every frame, it notes whether the lab, an attack or a lesson is visible. */
async function newTab(t) {
  const page = await visit.context.newPage();
  await awaitRendering(page);
  t.after(() => page.close());
  await page.addInitScript(() => {
    localStorage.clear();
    const watch = () => {
      globalThis.sawOtherScreen ||= document.querySelector("#app > main.places")?.checkVisibility({ visibilityProperty: true });
      requestAnimationFrame(watch);
    };
    watch();
  });
  return page;
}

/** Returns the words and the box of each text, button, server and row of the logs. Runs in the page. */
async function layout(root) {
  await document.fonts.ready;
  const parts = root.querySelectorAll(".headline, small, button, .server .rim, .name-disc");
  return [...parts]
    .filter((part) => part.checkVisibility())
    .map((part) => {
      const { x, y, width, height } = part.getBoundingClientRect();
      return { name: part.textContent.trim() || part.getAttribute("class"), box: [x, y, width, height] };
    });
}

/** The program rounds the sizes of the logs to whole pixels, and the style sheet doesn't. */
const ROUNDING_PX = 3;

const screen = (page, name) => page.locator(`.tour[data-screen="${name}"]`);
const next = (page) => page.locator("#tour-opening .primary");
const handedOver = (page) => page.locator("#tour-opening").waitFor({ state: "detached" });

const CASES = [
  { link: "#tour", tag: "en", size: { width: 1280, height: 720 }, reducedMotion: "no-preference" },
  { link: "#tour&screen=leader", tag: "en", size: { width: 390, height: 664 }, reducedMotion: "no-preference" },
  { link: "#tour&lang=zh-CN", tag: "zh-Hans", size: { width: 390, height: 664 }, reducedMotion: "reduce" },
  { link: "#tour&screen=welcome", tag: "en", size: { width: 1280, height: 720 }, reducedMotion: "reduce", reads: ["zh-CN"] },
];

for (const { link, tag, size, reducedMotion, reads = ["en"] } of CASES) {
  test(`${link} can be read before the program arrives, and nothing moves when it starts`, async (t) => {
    const page = await newTab(t);
    const problems = watchProblems(page);
    await page.setViewportSize(size);
    await page.emulateMedia({ reducedMotion });
    await page.addInitScript((value) => Object.defineProperty(navigator, "languages", { value }), reads);
    const [sendProgram, sendTour] = [await hold(page, /\.wasm$/), await hold(page, /\/tour\/.*\.json$/)];
    const tour = page.locator(`.tour[lang="${tag}"]`);

    await page.goto(visit.url + link);
    const before = await tour.evaluate(layout);
    const isAlive = await page.evaluate(() => document.getAnimations().some(({ playState }) => playState === "running"));
    assert.equal(isAlive, reducedMotion !== "reduce");

    const asksForTour = page.waitForRequest(/\/tour\//);
    sendProgram();
    await asksForTour;
    assert.ok(await tour.isVisible(), "the screen stays while the files load");

    sendTour();
    await handedOver(page);
    await painted(page);
    const now = await tour.evaluate(layout);
    assert.deepEqual(now.map(({ name }) => name), before.map(({ name }) => name));
    const hasMoved = ({ box }, at) => box.some((length, side) => Math.abs(length - before[at].box[side]) > ROUNDING_PX);
    const ring = await tour.locator("svg.ring").getAttribute("viewBox");
    assert.deepEqual(now.filter(hasMoved), [], `RING_SIZES in opening.rs may lack the size of the ring: ${ring}`);
    assert.ok(!(await page.evaluate(() => globalThis.sawOtherScreen)));
    assert.deepEqual(problems, []);
  });
}

test("the reader turns screens and changes the language without the program, which continues there", async (t) => {
  const page = await newTab(t);
  const [sendProgram, sendTour] = [await hold(page, /\.wasm$/), await hold(page, /\/tour\/.*\.json$/)];
  await page.goto(visit.url);

  const toTour = page.getByRole("link", { name: "Take the tour" });
  await toTour.click();
  await page.getByRole("button", { name: (await wordsIn("en")).page.start }).click();
  await screen(page, "leader").waitFor();
  await page.goBack();
  await toTour.click();

  await screen(page, "welcome").waitFor();
  await page.keyboard.press("ArrowRight");
  await screen(page, "leader").waitFor();
  // Going back cancels the move.
  await next(page).click();
  await page.getByRole("button", { name: "Back" }).click();
  await screen(page, "welcome").waitFor();
  await page.getByRole("button", { name: (await wordsIn("zh-Hans")).language.name }).click();
  await page.locator('.tour[lang="zh-Hans"]').waitFor();

  // The program has read the address by now.
  const asksForTour = page.waitForRequest(/\/tour\//);
  sendProgram();
  await asksForTour;
  await page.keyboard.press("ArrowRight");
  await screen(page, "leader").waitFor();

  sendTour();
  await handedOver(page);
  await painted(page);
  assert.equal(await screen(page, "leader").getAttribute("lang"), "zh-Hans");
  assert.ok(await page.locator("#next-step").evaluate((button) => button === document.activeElement));
});

const WAYS_TO_WRITE = {
  button: (page) => next(page).click({ clickCount: 3 }),
  server: (page) => page.locator("#tour-opening .server.invited").click({ clickCount: 3 }),
  key: (page) => page.keyboard.press("ArrowRight"),
};

for (const [way, write] of Object.entries(WAYS_TO_WRITE)) {
  test(`a move shows the download, and then happens once: ${way}`, async (t) => {
    const page = await newTab(t);
    const sendProgram = await hold(page, /\.wasm$/);
    await page.goto(`${visit.url}#tour&screen=leader`);

    await write(page);
    await page.getByRole("status").getByText("Loading").waitFor();
    assert.ok(await page.getByRole("progressbar").isVisible());

    sendProgram();
    await handedOver(page);
    await page.locator(".log").getByText("x=1").nth(2).waitFor();
    assert.equal(await page.locator(".tour").getAttribute("data-screen"), "copies");
  });
}

test("a later screen and a language without generated screens show the download, and then open", async (t) => {
  const [plan, english] = [await wordsIn("tour"), await wordsIn("en")];
  for (const [link, opened] of [
    ["#tour&screen=choose", '.tour[data-screen="choose"]'],
    ["#tour&lang=pt", '.tour[lang="pt"]'],
  ]) {
    const page = await newTab(t);
    await page.route(/\/tour\/tour\.json$/, (route) => route.fulfill({ json: { ...plan, languages: ["en", "pt"] } }));
    await page.route(/\/tour\/pt\.json$/, (route) => route.fulfill({ json: english }));
    const sendProgram = await hold(page, /\.wasm$/);

    await page.goto(visit.url + link);
    await page.getByRole("progressbar").waitFor();
    assert.equal(await page.locator(".tour").count(), 0);

    sendProgram();
    await page.locator(opened).waitFor();
  }
});

test("a later screen that is asked for while the tour's files load leaves no download behind", async (t) => {
  const page = await newTab(t);
  const sendTour = await hold(page, /\/tour\/lesson\.json$/);
  await Promise.all([page.waitForRequest(/\/tour\/lesson\.json$/), page.goto(`${visit.url}#tour`)]);

  await page.evaluate(() => (location.hash = "#tour&screen=choose"));
  await page.locator("#tour-opening").waitFor({ state: "detached" });
  sendTour();
  await page.locator('#app > .tour[data-screen="choose"]').waitFor();
  assert.equal(await page.locator("#app > .starting").count(), 0);
});

test("the page with the preview of a language leads to the first screen", async (t) => {
  for (const [tag, link] of [
    ["en", "#tour"],
    ["zh-Hans", "#tour&lang=zh-Hans"],
  ]) {
    const page = await newTab(t);
    await page.goto(`${visit.url}tour/${tag}.html`);
    await page.waitForURL(visit.url + link);
    await page.locator(`#app .tour[data-screen="welcome"][lang="${tag}"]`).waitFor();
  }
  assert.ok((await fetch(`${visit.url}tour/preview.png`)).ok);
});

test("the first screen gives way to the error if the program or the tour cannot be loaded", async (t) => {
  for (const missing of [/\.wasm$/, /\/tour\/lesson\.json$/]) {
    const page = await newTab(t);
    await page.route(missing, (route) => route.fulfill({ status: 404 }));
    await page.goto(`${visit.url}#tour`);

    await page.getByRole("alert").getByText(/could not|cannot/).waitFor();
    assert.equal(await page.locator(".tour").count(), 0);
  }
});
