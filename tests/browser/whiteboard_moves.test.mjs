// The moves inside a step of the whiteboard, as a teacher goes through them with a clicker.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { PHONE, openBoard } from "./whiteboard.mjs";

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"], reducedMotion: "reduce" });

/**
 * Presses a key of the clicker, and waits for a move.
 *
 * @param {import("playwright-core").Page} page
 * @param {string} key
 * @param {string} name
 */
async function click(page, key, name) {
  await page.keyboard.press(key);
  await page.getByRole("img", { name, exact: true }).waitFor();
}

test("a clicker goes through a repair inside its step, and the marks stand at their entries", async (t) => {
  const text = "index: 11 12 13\nS1: 1 3 3 leader term 4\nS2: 1 3 3\nS3: 1 2\nS1 replicates to S3";
  const { page, board } = await openBoard(visit, t, { address: "?view=present#whiteboard" });
  await board.paste(text);
  await page.getByText("Next: S1 replicates to S3").waitFor();
  await click(page, "PageDown", "Move 1 of 6");
  const place = await board.cell("S3", 11).boundingBox();

  await click(page, "PageDown", "Move 2 of 6");
  await board.table.getByText("no entry 13: rejects").waitFor();
  await click(page, "PageDown", "Move 3 of 6");
  await board.step.getByText(/nextIndex goes back to 12/).waitFor();
  const entry = await board.cell("S3", 12, "term 2").boundingBox();
  for (const mark of [".repaired .is-different", ".pin.nextIndex"]) {
    const { x } = await board.table.locator(mark).boundingBox();
    assert.ok(Math.abs(x - entry.x) < entry.width / 4, mark);
  }

  for (const move of [4, 5]) await click(page, "PageDown", `Move ${move} of 6`);
  assert.equal(await board.cell("S3", 12).count(), 0);
  await click(page, "PageDown", "Move 6 of 6");
  await board.cell("S3", 13, "term 3").waitFor();
  assert.deepEqual(await board.cell("S3", 11).boundingBox(), place);
  await page.getByText("Step 1 of 1").waitFor();
});

test("a phone shows each vote of Figure 7 together with its sentence", async (t) => {
  const { page, board } = await openBoard(visit, t, { address: "#whiteboard=figure-7", size: PHONE });
  await board.steps.fill("(a) wins");
  await page.getByRole("img", { name: "Move 7 of 7" }).waitFor();
  await board.steps.blur();
  await page.evaluate(() => scrollTo(0, 0));
  for (const move of [6, 5, 4]) await click(page, "PageUp", `Move ${move} of 7`);

  assert.deepEqual(await board.table.getByRole("cell", { name: /^(yes|no)$/ }).allInnerTexts(), ["yes", "yes", "no", "no"]);
  for (const part of [board.table, board.step.getByText(/^\(d\) would refuse/), board.button("Next")]) await board.isInSight(part);
});
