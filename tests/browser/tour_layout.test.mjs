// Checks the layout of every screen of the tour, in every language.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { FRAME, SIZES, hidden } from "./fit.mjs";
import { STILL } from "./fit_walk.mjs";
import { startVisit } from "./harness.mjs";
import { WALKED_WINDOWS, faults, viewport } from "./layout.mjs";
import { meet } from "./person.mjs";
import { LANGUAGES, reach, walk } from "./tour_walk.mjs";

let visit;
before(async () => {
  visit = await startVisit();
});
after(() => visit?.close());

async function flawsOfScreen(page) {
  const also = [".tour-text p", ".tour-panel .button"];
  if ((await page.locator(".primer-logs .cell").count()) > 0) also.push(".primer-logs .cell");
  return [...(await hidden(page, { also })), ...(await faults(page))];
}

for (const language of LANGUAGES) {
  for (const size of WALKED_WINDOWS) {
    test(`the tour in ${language} fits ${size}`, async (t) => {
      const { page, problems } = await meet(visit, t, `#tour&lang=${language}`, { media: STILL, size: viewport(size) });

      const found = [];
      for await (const screen of walk(page)) {
        found.push(...(await flawsOfScreen(page)).map((flaw) => `${screen}: ${flaw}`));
      }
      assert.deepEqual([...found, ...problems], []);
    });
  }
}

/** This screen has five servers, their logs and a question. */
const CROWDED_SCREEN = "two-leaders";

const VIEWS = {
  "a frame": { view: "?view=embed", size: FRAME },
  "a projector": { view: "?view=present", size: SIZES["a laptop"] },
  "a large screen": { size: SIZES["a large screen"] },
  "a zoom of 200 %": { size: SIZES["200 % zoom"] },
  "a phone with large type": { size: viewport("390×664"), wishes: { large: true } },
};

for (const [name, { view = "", ...options }] of Object.entries(VIEWS)) {
  test(`a crowded screen fits ${name}`, async (t) => {
    const address = `${view}#tour&screen=${CROWDED_SCREEN}`;
    const { page, problems } = await meet(visit, t, address, { media: STILL, ...options });
    await reach(page, CROWDED_SCREEN);
    assert.deepEqual([...(await flawsOfScreen(page)), ...problems], []);
  });
}
