// @ts-check
// Takes the pictures of the guides from the release site, for `cargo xtask generate --screenshots`.
//
// It follows the first steps of the guides. Each step happens at a fixed moment, so the pictures change only with the page.

import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { solutionOf } from "../../web/build/solutions.js";
import { build } from "./builder.mjs";
import { startVisit } from "./harness.mjs";
import { Person } from "./person.mjs";

const UPNG = createRequire(import.meta.url)("upng-js");
/** A palette makes a picture about a third as large. */
const COLOURS = 256;

/**
 * @param {string} file A path in the repository.
 * @param {import("playwright-core").Locator | import("playwright-core").Page} part
 */
async function shoot(file, part) {
  const picture = UPNG.decode(new Uint8Array(await part.screenshot()).buffer);
  const bytes = new Uint8Array(UPNG.encode(UPNG.toRGBA8(picture), picture.width, picture.height, COLOURS));
  writeFileSync(new URL(`../../${file}`, import.meta.url), bytes);
  console.log(`${file}: ${Math.round(bytes.length / 1_000)} kB`);
}

/**
 * @param {Person} person
 * @param {string} name
 * @param {import("playwright-core").Locator} part
 */
async function save(person, name, part) {
  await person.page.mouse.move(0, 0);
  await person.page.locator(".margin.trying").waitFor({ state: "detached" });
  await shoot(`docs/pictures/lab-${name}.png`, part);
}

const visit = await startVisit({ viewport: { width: 1100, height: 640 }, colorScheme: "light" });

/** @param {string} link */
async function open(link) {
  const { page } = await visit.open(link);
  const person = new Person(page);
  await person.pause();
  return person;
}

/**
 * Acts, and opens the link of the changed run at a later moment. Playing would pass that moment, and the next action
 * would then start a branch.
 *
 * @param {Person} person
 * @param {() => Promise<void>} act
 * @param {number} at In milliseconds.
 */
async function after({ page }, act, at) {
  const runOf = (/** @type {URL} */ url) => url.hash.split("&")[0];
  const before = runOf(new URL(page.url()));
  await act();
  await page.waitForURL((/** @type {URL} */ url) => runOf(url) !== before);
  return open(`${runOf(new URL(page.url()))}&at=${at}`);
}

/** Shows "Build" with a program that votes twice in a term. */
async function shootBuild() {
  const code = solutionOf(2).replace("this.votedFor === null ||", "true ||");
  const { page, run, button } = await build(visit, { after() {} }, { code, step: 2 });
  await page.setViewportSize({ width: 1280, height: 720 });
  await run();
  await button("Watch the harm").waitFor();
  await page.mouse.move(0, 0);
  await shoot("docs/pictures/build.png", page);
}

/** Runs in the page. Stops the element while its leader sends a second write, with one follower down. @param {any} cluster */
async function sendSecondWrite(cluster) {
  if (!cluster.simulation) await new Promise((resolve) => cluster.addEventListener("ready", resolve));
  const sim = cluster.simulation;
  sim.write("x", "1");
  sim.advance(1_000);
  sim.crash(sim.leader === 4 ? 5 : 4);
  sim.advance(500);

  sim.write("x", "2");
  sim.runUntil(() => sim.view().servers[sim.leader - 1].log.length === 3);
  sim.advance(4);
}

/** Shows `<raft-cluster>` for the guide to JavaScript. */
async function shootElement() {
  const page = await visit.context.newPage();
  await page.setContent(`<raft-cluster seed="42" controls paused style="width: 720px; height: 420px"></raft-cluster>`);
  await page.addScriptTag({ url: `${visit.url}raft-cluster.js` });
  const cluster = page.locator("raft-cluster");
  await cluster.evaluate(sendSecondWrite);
  await cluster.getByText("x=2 waiting").waitFor();
  await shoot("web/js/element.png", cluster);
}

try {
  const start = await open("#seed=42&at=300");
  const written = await after(start, () => start.button("Write").click(), 400);
  await save(written, "overview", written.page.locator("#app"));

  const split = await after(written, () => written.button("Split").click(), 1_000);
  const lost = await after(split, () => split.writeTo("S1"), 1_100);
  await save(lost, "partition", lost.page.getByRole("main"));

  await shootBuild();
  await shootElement();
} finally {
  await visit.close();
}
