// The main button alone leads from the first screen of the tour to the exam.

import assert from "node:assert/strict";
import { test } from "node:test";

import { sharedVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

// Without motion, each screen is complete as soon as it appears.
const visit = await sharedVisit({ reducedMotion: "reduce" });

/** Returns the station and the caption on the screen, and the place of the main button. Runs in the page. */
function look() {
  // The generated first screen stands in for the program until the tour has loaded.
  if (document.querySelector("#tour-opening")) return undefined;

  const header = document.querySelector("header .place")?.textContent ?? "";
  const station = document.querySelector(".tour") ? "Tour" : /^\w+ \d+/.exec(header)?.[0];
  const button = document.querySelector("#next-step");
  const caption = document.querySelector("#beat-text");
  if (!station || !button || !caption) return undefined;

  const { right, bottom } = button.getBoundingClientRect();
  const text = [...caption.querySelectorAll("p")].map((line) => line.textContent).join(" ");
  return { station, text, corner: `${Math.round(right)} ${Math.round(bottom)}`, isOff: button.ariaDisabled === "true" };
}

test("the main button leads through every part to the exam, and shows no screen twice", async (t) => {
  const { page, problems } = await meet(visit, t, "#tour");
  const seen = new Set();
  const stations = new Set();
  const corners = new Set();

  for (let last; last?.station !== "Exercise 1"; ) {
    let screen;
    await eventually(`a new screen follows ${JSON.stringify(last)}`, async () => {
      screen = await page.evaluate(look);
      return screen && (screen.station !== last?.station || screen.text !== last.text);
    });
    last = screen;

    const name = `${screen.station}: ${screen.text}`;
    assert.ok(!seen.has(name), `${name} appears twice`);
    seen.add(name);
    stations.add(screen.station);
    corners.add(screen.corner);

    if (screen.station === "Exercise 1") break;
    assert.ok(!screen.isOff, `the main button is off at ${name}`);
    await page.locator("#next-step").click();
  }

  const parts = Array.from({ length: 10 }, (_, index) => ["Attack", "Lesson", "Task"].map((kind) => `${kind} ${index + 1}`));
  assert.deepEqual([...stations], ["Tour", ...parts.flat(), "Exercise 1"]);
  assert.equal(corners.size, 1, "the main button stays in its corner");

  // A shown solution is no won attack, and a shown answer is no wrong answer.
  assert.doesNotMatch(await page.evaluate(() => localStorage.getItem("raftarium-course")), /[=!]/);
  assert.deepEqual(problems, []);
});
