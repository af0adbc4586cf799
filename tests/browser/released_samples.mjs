// Reads the samples in `tests/released`, and opens the page with the storage that a release has left in a browser.

import { readFileSync } from "node:fs";

import { watchProblems } from "./harness.mjs";
import { Person } from "./person.mjs";
import { awaitRendering } from "./rendering.mjs";

/** A busy machine needs long to compile a debug build. */
const PATIENCE_MS = 90_000;

/** Returns the text of a sample. @param {string} name */
export const text = (name) => readFileSync(new URL(`../released/${name}`, import.meta.url), "utf8").trim();

/** Returns the value of a sample in JSON. @param {string} name */
export const sample = (name) => JSON.parse(text(name));

/**
 * Loads the page again, with the history and the session storage that a release has left in a tab.
 *
 * @param {import("playwright-core").Page} page
 * @param {{ entries: { state: number, address: string }[], storage: Record<string, string> }} tab
 */
export async function restoreTab(page, { entries, storage }) {
  await page.evaluate((tab) => {
    Object.assign(sessionStorage, tab.storage);
    for (const { state, address } of tab.entries) history.pushState(state, "", address);
    // The page must not write its own address in the meantime.
    history.replaceState = history.pushState = () => {};
  }, { entries, storage });
  await page.reload();
}

/**
 * Opens an address in a browser whose local storage has only these values.
 *
 * @param {{ context: import("playwright-core").BrowserContext, url: string }} visit
 * @param {import("node:test").TestContext} t
 * @param {Record<string, string>} values
 * @param {string} address
 */
export async function openWith({ context, url }, t, values, address) {
  // A plain file shares the storage of the page, and runs no code that could write to it. Its tab stays open, so that the
  // browser keeps its process.
  const [file] = context.pages();
  await file.goto(`${url}site.webmanifest`);
  await file.evaluate((items) => {
    localStorage.clear();
    Object.assign(localStorage, items);
  }, values);

  const page = await context.newPage();
  t.after(() => page.close());
  page.setDefaultTimeout(PATIENCE_MS);
  const problems = watchProblems(page);
  await awaitRendering(page);
  await page.goto(url + address);
  // Until the program has started, the page is only a picture.
  await page.locator("#app > .starting").waitFor({ state: "detached" });
  return { page, problems, person: new Person(page) };
}
