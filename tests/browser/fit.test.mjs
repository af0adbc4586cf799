// Samples of the picture in small windows. `fit_every_beat.test.mjs` walks through all beats.

import assert from "node:assert/strict";
import { test } from "node:test";
import { FRAME, SIZES, hidden } from "./fit.mjs";
import { hiddenInStory, ownExercise } from "./fit_walk.mjs";
import { sharedVisit } from "./harness.mjs";
import { STILL, eventually, meet } from "./person.mjs";
import { Whiteboard } from "./whiteboard.mjs";

const visit = await sharedVisit();

const ZOOMED = { size: SIZES["200 % zoom"], ...STILL };

/** Returns an exercise in which three servers have a log of this length. */
function withLog(length, say) {
  const log = Array.from({ length }, (_, at) => ({ term: 1, key: "x", value: `${at + 1}` }));
  const world = { servers: 3, start: [{ servers: ["S1", "S2", "S3"], log }] };
  const about = { version: 1, number: 1, title: `${length} entries`, group: "exam", chapter: "Logs", look: "Logs" };
  return ownExercise({ ...about, world, steps: [{ at: 20, say }] });
}

test("a long question leaves the picture whole in every window", async (t) => {
  const { page } = await meet(visit, t, ownExercise().address, ZOOMED);
  await page.getByRole("group", { name: "Answers" }).waitFor();
  for (const [name, size] of Object.entries({ ...SIZES, FRAME })) {
    await page.setViewportSize(size);
    assert.deepEqual(await hidden(page), [], name);
  }
});

test("a long text scrolls by keyboard, and the next one begins at its top", async (t) => {
  const { page, person } = await meet(visit, t, ownExercise().address, { ...ZOOMED, wishes: { large: true } });
  const text = page.getByRole("region", { name: "Text", exact: true });
  const scrolled = () => text.evaluate((element) => element.scrollTop);
  await page.getByRole("group", { name: "Answers" }).waitFor();

  await text.press("End");
  // The browser animates this scroll, and would continue it in the next text.
  const isAtEnd = () => text.evaluate((element) => element.scrollTop + element.clientHeight >= element.scrollHeight - 1);
  await eventually("the text scrolls to its end", async () => (await scrolled()) > 0 && (await isAtEnd()));
  assert.deepEqual(await hidden(page), []);

  await page.getByRole("button", { name: /^Nobody can win/ }).click();
  await person.lesson.getByText("” is not right.").waitFor();
  await eventually("the verdict is visible", async () => (await scrolled()) === 0);
});

test("long logs shrink to their terms, and longer ones show the entry in question", async (t) => {
  const { page } = await meet(visit, t, "#seed=42&at=1", ZOOMED);
  assert.deepEqual((await hiddenInStory(page, withLog(15, "The logs are equal."))).found, []);

  await hiddenInStory(page, withLog(60, "Look at entry 21, and at x=24."));
  assert.deepEqual(await hidden(page, { entries: [] }), []);
  assert.ok((await hidden(page)).includes("the beginning of the logs is cut off"));
});

test("the measurement finds each way to hide a server or an entry", async (t) => {
  const { page } = await meet(visit, t, ownExercise().address, ZOOMED);
  await page.getByRole("group", { name: "Answers" }).waitFor();
  const cases = {
    "#server-3 { display: none }": "server S3 is not drawn",
    "#server-3 { translate: 0 400px }": "server S3 is outside the window",
    "#server-3 { translate: 0 40px }": "server S3 is clipped by svg.ring",
    ".bar { position: fixed; inset: 0; z-index: 9 }": "entry 2 of S5 is covered by header.bar.lesson.teaching.story",
    "#entry-5-2 { font-size: 8px }": "entry 2 of S5 has a type of only 8.0 px",
  };
  for (const [content, flaw] of Object.entries(cases)) {
    const style = await page.addStyleTag({ content });
    const found = await hidden(page);
    assert.ok(found.includes(flaw), `${content}: ${found}`);
    await style.evaluate((element) => element.remove());
  }
});

test("the lab and the whiteboard show all servers at 200 % zoom", async (t) => {
  const { page, person } = await meet(visit, t, undefined, ZOOMED);
  // The logs of the lab are in a column that scrolls.
  const servers = async (also) => (await hidden(page, { also })).filter((flaw) => !/^(the log|entry) /.test(flaw));
  assert.deepEqual(await servers(), []);

  await person.server("S3").click();
  await person.inspector.waitFor();
  assert.deepEqual(await servers([".inspector"]), []);

  await page.evaluate(() => (location.hash = "#whiteboard"));
  await new Whiteboard(page).answered();
  assert.deepEqual(await hidden(page, { also: ['[aria-label="Logs by index"] [role=rowheader]'] }), []);
});
