// @ts-check
// The screens of "Make it lie": each level before the attack, at its loss, at its decision, and with the rule on.

import { readdirSync, readFileSync } from "node:fs";

/** @typedef {import("./person.mjs").Person} Person */
/** @typedef {[string, (person: Person) => Promise<unknown>]} Screen */

const folder = new URL("../../static/attacks/", import.meta.url);

/** Returns the steps from a shared attack to the stage with these words. */
const upTo = (/** @type {string} */ words) => async (/** @type {Person} */ { page }) => {
  await page.getByText("Somebody made this cluster lie").waitFor();
  const goal = page.getByText(words).first();
  for (let steps = 0; steps < 16 && (await goal.count()) === 0; steps++) await page.keyboard.press("ArrowRight");
  await goal.waitFor();
};
const STAGES = { torn: "It lied, after", decision: "What the rule checks", held: "the promise holds." };

/** Stops the clock, unless the level waits for a first move. @param {Person} person */
async function pause(person) {
  const button = person.page.locator(".attacking .play");
  if ((await button.getAttribute("aria-label")) === "Pause") await button.click();
}

/** @type {Record<string, Screen>} */
const LEVELS = Object.fromEntries(
  readdirSync(folder)
    .filter((file) => file.endsWith(".json"))
    .sort()
    .flatMap((file) => {
      const { solution } = JSON.parse(readFileSync(new URL(file, folder), "utf8"));
      const [number, name] = [file.slice(0, 2), file.slice(0, -".json".length)];
      const before = [`attack-${number}`, [`#attack=${name}`, pause]];
      const link = `#attack=${name}&moves=${solution}&edition=2`;
      const after = Object.entries(STAGES).map(([stage, words]) => [`${stage}-${number}`, [link, upTo(words)]]);
      return solution ? [before, ...after] : [before];
    }),
);

/** @param {Person} person */
const ending = async (person) => {
  await person.button("See all rules").click();
  await person.page.waitForURL(/#rules$/);
};

/** @type {Record<string, Screen>} */
export const ATTACKS = { ...LEVELS, ending: ["#attack=10", ending] };
