// Addresses of the first release still open, and the page still reads the state that it has saved.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { startVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";
import { sample } from "./released_samples.mjs";

/** @type {Awaited<ReturnType<typeof startVisit>>} */
let visit;
before(async () => {
  visit = await startVisit();
});
after(() => visit?.close());

/** Addresses, and the form that the page gives them when it has opened them. */
const ADDRESSES = {
  "#seed=7&servers=3&at=900": "#seed=7&servers=3",
  "#seed=9&servers=4&with=pre_vote:true": "#seed=9&servers=4&with=pre_vote:true",
  // The page adds a check to the run.
  [sample("data/saved-state/0.1.0.json")["raftarium-last-run"]]: "#run=1.",
  "#lesson=6&beat=5": "#lesson=06-when-is-an-entry-safe&step=9",
  "#lesson=08-clients": "#lesson=08-clients",
  "#scenario=8": "#scenario=08-figure-8",
  "#scenario=07-fast-backup&at=12": "#scenario=07-fast-backup",
  "#mistake=3&at=12.5": "#mistake=03-acknowledge-before-term-durable",
};

test("released addresses open", async (t) => {
  const { page, person, problems } = await meet(visit, t, "?view=present");
  assert.equal(await page.evaluate(() => document.documentElement.dataset.view), "present");
  for (const [address, opened] of Object.entries(ADDRESSES)) {
    await page.evaluate((to) => (location.hash = to), address);
    // The page shortens the address of a scenario or a mistake when it has loaded the file.
    const isFile = /^#(scenario|mistake)=/.test(opened);
    const hasOpened = async () => {
      // The entry gets its state when the page has opened the address.
      const hash = await page.evaluate(() => (history.state === null ? "" : location.hash));
      return isFile ? hash === opened : hash.startsWith(opened);
    };
    await eventually(`${address} opens`, hasOpened);
    assert.equal((await person.alert.allInnerTexts()).join(""), "", address);
    if (opened === "#run=1.") {
      const hasCrashed = async (/** @type {string} */ id) => (await person.see(id)).role === "crashed";
      await eventually("the run has its two actions", async () => (await hasCrashed("S2")) && hasCrashed("S3"));
    }
  }
  assert.deepEqual(problems, []);
});

test("the state that a released page has saved is there, whole", async (t) => {
  const saved = sample("data/saved-state/0.1.0.json");
  const { page, person, problems } = await meet(visit, t, "");
  /** Loads the page again, with these items in the browser's storage. @param {Record<string, string>} items */
  const returnWith = async (items) => {
    // The page saves its own run when it closes.
    await page.goto(`${visit.url}questions/`);
    await page.evaluate((all) => Object.entries(all).forEach(([key, value]) => localStorage.setItem(key, value)), items);
    await page.goto(visit.url);
  };
  // Outside of the course, the page continues the last run.
  await returnWith({ ...saved, "raftarium-course": saved["raftarium-course"].replace(/^@\S+ /, "") });
  await eventually("the run has its moment", () => page.evaluate(() => /^#run=1\..*&at=900/.test(location.hash)));
  assert.equal(await page.locator("[data-server]").count(), 3);
  await person.events.waitFor();
  await person.open("More");
  assert.equal(await person.choice("Screen readers say").inputValue(), saved["raftarium-voice"]);
  assert.equal(await page.getByLabel("Shortcuts with single letters").isChecked(), false);

  await returnWith(saved);
  await eventually("the course continues", () => page.evaluate(() => location.hash === "#lesson=12-safe-to-apply&beat=3"));
  const { theme, large } = await page.evaluate(() => ({ ...document.documentElement.dataset }));
  assert.deepEqual([theme, large], ["dark", ""]);
  // The page keeps the values of the first release.
  const now = await page.evaluate(() => ({ ...localStorage }));
  assert.deepEqual({ ...now, ...saved }, now);
  assert.deepEqual(problems, []);
});
