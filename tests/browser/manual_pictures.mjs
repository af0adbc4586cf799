// @ts-check
// Takes the pictures of docs/lab.md from the built page: `node tests/browser/manual_pictures.mjs`.
//
// It follows the first steps of the manual. Each step happens at a fixed moment, so the pictures change only with the page.

import assert from "node:assert/strict";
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
try {
  const { page, problems } = await visit.open("#seed=42&at=300");
  const person = new Person(page);
  await person.pause();

  await person.button("Write").click();
  await person.reach(400);
  await save(person, "overview", page.locator("#app"));

  await person.button("Cluster").click();
  await save(person, "menu", person.menu);
  await page.keyboard.press("Escape");

  await person.button("Split").click();
  await person.reach(1_000);
  await person.writeTo("S1");
  await person.reach(1_100);
  await save(person, "partition", page.getByRole("main"));

  assert.deepEqual(problems, []);
} finally {
  await visit.close();
}
