// @ts-check
// Takes the pictures of docs/lab.md from the built page: `node tests/browser/manual_pictures.mjs`.
//
// It follows the first steps of the manual. Each step happens at a fixed moment, so the pictures change only with the page.

import { fileURLToPath } from "node:url";
import { startVisit } from "./harness.mjs";
import { Person } from "./person.mjs";

/**
 * @param {Person} person
 * @param {string} name
 * @param {import("playwright-core").Locator} part
 */
async function save(person, name, part) {
  await person.page.mouse.move(0, 0);
  await person.page.locator(".margin.trying").waitFor({ state: "detached" });

  const file = `docs/lab-${name}.png`;
  const bytes = await part.screenshot({ path: fileURLToPath(new URL(`../../${file}`, import.meta.url)) });
  console.log(`${file}: ${Math.round(bytes.length / 1_000)} kB`);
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

try {
  const start = await open("#seed=42&at=300");
  const written = await after(start, () => start.button("Write").click(), 400);
  await save(written, "overview", written.page.locator("#app"));

  await written.button("Cluster").click();
  await save(written, "menu", written.menu);
  await written.page.keyboard.press("Escape");

  const split = await after(written, () => written.button("Split").click(), 1_000);
  const lost = await after(split, () => split.writeTo("S1"), 1_100);
  await save(lost, "partition", lost.page.getByRole("main"));
} finally {
  await visit.close();
}
