// Released links to the tour, and saved places in it, open the same screen or the nearest screen that still exists.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";

import { plain } from "./fit_walk.mjs";
import { startVisit } from "./harness.mjs";
import { go } from "./person.mjs";
import { openWith, restoreTab, sample, text } from "./released_samples.mjs";

/**
 * `screens` has each screen of a release in reading order, with its `link` and the `saved` progress of a reader who stops there.
 * Until 0.1.6, these places are numbers, so a new or removed screen shifts all later places. Each of the `stops` costs a load
 * of the page.
 */
const TOURS = {
  "0.1.4": { screens: sample("data/tour-links/0.1.4.json"), stops: ["timeout", "holders", "step-down"] },
  "0.1.5": { screens: sample("data/tour-links/0.1.5.json"), stops: ["copies", "your-leader", "refusal", "your-faults"] },
  "0.1.6": { screens: sample("data/tour-links/0.1.6.json"), stops: ["tie", "partitions"] },
  "0.1.7": { screens: sample("data/tour-links/0.1.7.json"), stops: ["overwritten"] },
};

/** A screen that was removed or renamed has the screen that its readers get instead. */
const { replaced } = JSON.parse(await readFile(new URL("../../static/tour/tour.json", import.meta.url), "utf8"));

const visit = await startVisit({ reducedMotion: "reduce" });
after(() => visit.close());

const shows = (page, screen) => page.locator(`#app [data-screen="${replaced[screen] ?? screen}"]`).waitFor();

test("each link to the tour opens its screen, in its language and its view", async (t) => {
  const { page, problems } = await openWith(visit, t, {}, "#tour");
  for (const { screen, link } of Object.values(TOURS).flatMap(({ screens }) => screens)) {
    await go(page, link);
    // Since 0.1.5, the address of the last screen opens the beginning.
    await shows(page, link === "#tour" ? "welcome" : screen);
  }

  await page.goto(`${visit.url}?view=embed#tour&screen=election&lang=zh-Hans`);
  await shows(page, "election");
  await page.locator("[data-view=embed] [data-screen]:lang(zh-Hans)").waitFor();
  assert.deepEqual(problems, []);
});

for (const [release, { screens, stops }] of Object.entries(TOURS)) {
  for (const name of stops) {
    test(`a reader who stopped at the screen ${name} of ${release} continues there`, async (t) => {
      const { saved } = screens.find(({ screen }) => screen === name);
      const { page, problems } = await openWith(visit, t, { "raftarium-course": saved }, "");
      await shows(page, name);
      assert.deepEqual(problems, []);
    });
  }
}

test("a tab of 0.1.7 returns to the last screen, which has no address", async (t) => {
  const { page, problems } = await openWith(visit, t, {}, "#learn");
  await restoreTab(page, sample("data/saved-tabs/0.1.7-tour.json"));
  await shows(page, "rules");
  assert.deepEqual(problems, []);
});

test("a translation of 0.1.5 shows its texts on the screens that still exist", async (t) => {
  const translation = sample("data/tour-languages/0.1.5.json");
  await visit.context.route("**/tour/zh-Hans.json", (route) => route.fulfill({ json: translation }));
  t.after(() => visit.context.unrouteAll());
  const { page, problems } = await openWith(visit, t, {}, "#tour&lang=zh-Hans");

  const kept = TOURS["0.1.5"].screens.filter(({ screen }) => !replaced[screen]);
  for (const { screen } of [kept[0], kept[Math.floor(kept.length / 2)], kept.at(-1)]) {
    await go(page, `#tour&screen=${screen}&lang=zh-Hans`);
    await shows(page, screen);
    await page.locator("#app").getByText(plain(translation.texts[screen])).first().waitFor();
  }
  assert.deepEqual(problems, []);
});

test("a lecture keeps the tour and a question without logs, and its result counts skipped questions", async (t) => {
  const { page, person, problems } = await openWith(visit, t, {}, `${text("data/lecture-links/0.1.4-early.txt")}&part=8`);
  await shows(page, "welcome");
  await person.button("Next part").click();
  await page.locator(".text-only").getByText("Is <b>x</b> safe?").waitFor();

  await page.goto(visit.url + text("data/result-links/0.1.4-early-lecture.txt"));
  await page.getByRole("row", { name: "Student 1 1 of 8 right" }).waitFor();
  assert.deepEqual(problems, []);
});
