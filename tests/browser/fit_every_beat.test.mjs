// On every beat, all servers and the entries in question are visible without scrolling. The lessons and the attacks
// also pass the layout test on every screen. Each walk stays in one page, without motion.

import assert from "node:assert/strict";
import { test } from "node:test";
import { flawsOfDecision, unreadable } from "./attack_layout.mjs";
import { FRAME, SIZES, hidden } from "./fit.mjs";
import { hiddenInStory, ownExercise, stories } from "./fit_walk.mjs";
import { sharedVisit } from "./harness.mjs";
import { WALKED_WINDOWS, faults, skipPainting, viewport } from "./layout.mjs";
import { STILL, go, meet } from "./person.mjs";

const visit = await sharedVisit();

/** Walks through the stories in one page. */
async function assertFit(t, all, { view = "", withLayout, ...options }) {
  const { page } = await meet(visit, t, `${view}#seed=42&at=1`, { ...STILL, ...options });
  await skipPainting(page);
  const found = [];
  let beats = 0;
  for (const story of all) {
    const walked = await hiddenInStory(page, story, { withLayout });
    found.push(...walked.found);
    beats += walked.count;
  }

  t.diagnostic(`${beats} beats in ${all.length} stories`);
  assert.ok(found.length === 0, found.join("\n"));
}

const course = async () => [...(await stories(visit, "lessons")), ownExercise()];

for (const size of WALKED_WINDOWS) {
  test(`every beat of the course and the exam is legible at ${size}`, async (t) => {
    await assertFit(t, await course(), { size: viewport(size), withLayout: true });
  });
}

/** Lesson 1 has marks and a slider, and lesson 3 has cards and variables. */
const CROWDED_LESSONS = [1, 3];

for (const name of ["200 % zoom", "a phone on its side", "an upright phone", "a large screen"]) {
  test(`crowded lessons and a long question fit ${name}`, async (t) => {
    const crowded = (await stories(visit, "lessons")).filter(({ file }) => CROWDED_LESSONS.includes(file.number));
    assert.equal(crowded.length, CROWDED_LESSONS.length);
    await assertFit(t, [...crowded, ownExercise()], { size: SIZES[name] });
  });
}

/** More steps than the solution of any attack has. */
const STEPS_MAX = 40;

/** Yields at each screen of an attack: its task, each hint, and each step from its solution to its ending. */
async function* screensOfAttack({ page, person }, { number, title, file }) {
  await go(page, `#attack=${number}`);
  await page.getByText(title, { exact: true }).first().waitFor({ state: "attached" });
  yield;

  const { hints, solution } = await (await fetch(`${visit.url}attacks/${file}`)).json();
  for (const _ of hints) yield person.button("Hint").press("Enter");

  if (!solution) return;
  yield person.button("Show me").press("Enter");

  for (let steps = 0; (await person.button("See all rules").count()) === 0; steps++) {
    assert.ok(steps < STEPS_MAX, `attack ${number} never ends`);
    yield page.keyboard.press("ArrowRight");
  }
}

async function flawsOfAttack(page) {
  const panel = page.getByRole("region", { name: "Attack", exact: true });
  return [...(await hidden(page)), ...(await faults(page)), ...(await flawsOfDecision(page)), ...(await panel.evaluate(unreadable))];
}

for (const size of WALKED_WINDOWS) {
  test(`every screen of the attacks is legible at ${size}`, async (t) => {
    const met = await meet(visit, t, "#seed=42&at=1", { size: viewport(size), ...STILL });
    await skipPainting(met.page);
    const { scenarios } = await (await fetch(`${visit.url}attacks/index.json`)).json();

    const found = [];
    for (const attack of scenarios) {
      let step = 0;
      for await (const _ of screensOfAttack(met, attack)) {
        step += 1;
        found.push(...(await flawsOfAttack(met.page)).map((flaw) => `attack ${attack.number}, step ${step}: ${flaw}`));
      }
    }
    assert.ok(found.length === 0, found.join("\n"));
  });
}

test("every attack fits 200 % zoom, at its start and with each hint", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1", { size: SIZES["200 % zoom"], ...STILL });
  const { scenarios } = await (await fetch(`${visit.url}attacks/index.json`)).json();
  const found = [];
  for (const { number, title, file } of scenarios) {
    await go(page, `#attack=${number}`);
    await page.getByText(title, { exact: true }).first().waitFor({ state: "attached" });
    found.push(...(await hidden(page)).map((flaw) => `attack ${number}: ${flaw}`));

    const { hints } = await (await fetch(`${visit.url}attacks/${file}`)).json();
    for (const _ of hints) {
      await person.button("Hint").press("Enter");
      found.push(...(await hidden(page)).map((flaw) => `attack ${number} with a hint: ${flaw}`));
    }
  }
  assert.ok(found.length === 0, found.join("\n"));
});

// These stories are many, and have the layout of the lessons. So they get only the smallest window.
for (const folder of ["scenarios", "mistakes"]) {
  test(`every beat of the ${folder} fits 200 % zoom`, async (t) => {
    await assertFit(t, await stories(visit, folder), { size: SIZES["200 % zoom"] });
  });
}

const VIEWS = {
  "a frame": { view: "?view=embed", size: FRAME },
  "a projector": { view: "?view=present", size: SIZES["a laptop"] },
  "200 % zoom with large type": { size: SIZES["200 % zoom"], wishes: { large: true } },
};

for (const [name, options] of Object.entries(VIEWS)) {
  test(`the exam and a long question fit ${name}`, async (t) => {
    const exam = (await stories(visit, "lessons")).filter(({ file }) => file.group === "exam");
    await assertFit(t, [...exam, ownExercise()], options);
  });
}
