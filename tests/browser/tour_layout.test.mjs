// Checks the layout of every screen of the tour, in every language.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { FRAME, SIZES, hidden } from "./fit.mjs";
import { STILL } from "./fit_walk.mjs";
import { startVisit } from "./harness.mjs";
import { WINDOWS, faults, viewport } from "./layout.mjs";
import { meet } from "./person.mjs";
import { LANGUAGES, walk } from "./tour_walk.mjs";

let visit;
before(async () => {
  visit = await startVisit();
});
after(() => visit?.close());

async function checkEveryScreen(t, address, options) {
  const { page, problems } = await meet(visit, t, address, { media: STILL, ...options });
  const found = [];

  for await (const screen of walk(page)) {
    const also = [".tour-text p", ".tour-panel .button"];
    if ((await page.locator(".primer-logs .cell").count()) > 0) also.push(".primer-logs .cell");

    const flaws = [...(await hidden(page, { also })), ...(await faults(page))];
    found.push(...flaws.map((flaw) => `${screen}: ${flaw}`));
  }
  assert.deepEqual([...found, ...problems], []);
}

for (const language of LANGUAGES) {
  for (const size of WINDOWS) {
    test(`the tour in ${language} fits ${size}`, (t) =>
      checkEveryScreen(t, `#tour&lang=${language}`, { size: viewport(size) }));
  }
}

test("the tour fits a frame", (t) => checkEveryScreen(t, "?view=embed#tour", { size: FRAME }));

test("the tour fits a projector", (t) => checkEveryScreen(t, "?view=present#tour", { size: SIZES["a laptop"] }));

test("the tour fits a zoom of 200 %", (t) => checkEveryScreen(t, "#tour", { size: SIZES["200 % zoom"] }));

test("the tour fits a phone with large type", (t) =>
  checkEveryScreen(t, "#tour", { size: viewport("390×664"), wishes: { large: true } }));
