// The step bar and its keys are the same in every place.

import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

import { STEP_KEYS } from "../../web/js/element/steps.js";
import { sharedVisit } from "./harness.mjs";
import { meet } from "./person.mjs";

const visit = await sharedVisit({ reducedMotion: "reduce" });

const attacks = new URL("../../static/attacks/", import.meta.url);
const firstAttack = readdirSync(attacks).find((file) => file.startsWith("01-"));
const { solution } = JSON.parse(readFileSync(new URL(firstAttack, attacks), "utf8"));

/** Each place has two steps in a row, which differ in these words of the bar. `prepare` leads to the first one. */
const PLACES = {
  "a lesson": { address: "#lesson=4", first: "Step 1 of", second: "Step 2 of" },
  "the whiteboard": { address: "#whiteboard=figure-8", first: "The start", second: "Step 1 of" },
  practice: {
    address: "#practice=1.safe.1",
    first: "Step 1 of",
    second: "Step 2 of",
    async prepare(page) {
      for (const name of ["S5 index 1", "S2 index 2", "S4 index 3", /^Check$/]) {
        await page.getByRole("button", { name }).first().click();
      }
    },
  },
  "an attack": {
    address: `#attack=1&moves=${solution}&edition=2`,
    first: "Switch the rule on",
    second: "Next",
    async prepare(page) {
      await page.getByText("Somebody made this cluster lie").waitFor();
      const goal = page.getByRole("button", { name: "Switch the rule on" });
      for (let steps = 0; steps < 10 && (await goal.count()) === 0; steps++) await page.keyboard.press("ArrowRight");
    },
  },
};

// The keys come from the element's key map, so the two maps can't drift apart.
const keysOf = (direction) => Object.keys(STEP_KEYS).filter((key) => STEP_KEYS[key] === direction);

for (const [place, { address, first, second, prepare }] of Object.entries(PLACES)) {
  test(`${place} has the common step bar and its keys`, async (t) => {
    const { page } = await meet(visit, t, address);
    const bar = page.getByRole("group", { name: "Steps", exact: true });
    const shows = (hasText) => bar.filter({ hasText }).waitFor();
    await prepare?.(page);
    await shows(first);

    for (const key of keysOf(1)) {
      await page.keyboard.press(key);
      await shows(second);
      await bar.getByRole("button", { name: "Back" }).click();
      await shows(first);
    }
    for (const key of keysOf(-1)) {
      await bar.getByRole("button").last().click();
      await shows(second);
      await page.keyboard.press(key);
      await shows(first);
    }
  });
}
