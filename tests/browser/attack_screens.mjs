// @ts-check
// The screens of "Make it lie": each level before the attack, after it, and with the rule on.

import { readdirSync, readFileSync } from "node:fs";

/** @typedef {import("./person.mjs").Person} Person */
/** @typedef {[string, (person: Person) => Promise<unknown>]} Screen */

const folder = new URL("../../static/attacks/", import.meta.url);

const torn = async (/** @type {Person} */ person) => {
  const { page } = person;
  await page.getByText("Somebody made this cluster lie").waitFor();
  for (let waits = 0; waits < 60 && (await page.locator(".slip.torn").count()) === 0; waits++) await page.keyboard.press("ArrowRight");
  await page.locator(".slip.torn").waitFor();
};
const held = async (/** @type {Person} */ person) => {
  await torn(person);
  await person.page.keyboard.press("ArrowRight");
  await person.page.getByText("With the rule", { exact: true }).waitFor();
  await person.page.keyboard.press("ArrowRight");
  await person.page.getByRole("button", { name: "Start again" }).waitFor();
};

/** @type {Record<string, Screen>} */
const LEVELS = Object.fromEntries(
  readdirSync(folder)
    .filter((file) => file.endsWith(".json"))
    .sort()
    .flatMap((file) => {
      const { solution } = JSON.parse(readFileSync(new URL(file, folder), "utf8"));
      const [number, name] = [file.slice(0, 2), file.slice(0, -".json".length)];
      const before = [`attack-${number}`, [`#attack=${name}`, (/** @type {Person} */ person) => person.button("Pause").click()]];
      const link = `#attack=${name}&moves=${solution}`;
      return solution ? [before, [`torn-${number}`, [link, torn]], [`held-${number}`, [link, held]]] : [before];
    }),
);

/** @param {Person} person */
const ending = async (person) => {
  for (const name of ["Hint", "Hint", "Hint", "I give up"]) await person.button(name).click();
  await person.button("Share your score").waitFor();
};

/** @type {Record<string, Screen>} */
export const ATTACKS = { ...LEVELS, ending: ["#attack=10", ending] };
