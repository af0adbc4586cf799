// "Let it run" takes a whiteboard into the lab. The Rust tests check the sentences for many boards.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { eventually } from "./person.mjs";
import { openBoard } from "./whiteboard.mjs";

const REPAIR = "S1: 1 1 1 4 4 leader term 7\nS2: 1 1 1 4\nS3: 1 1 1 2 2 2";

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"] });

test("the lab shows bare entries and nothing of their preparation, also from the run's link", async (t) => {
  const { page, board } = await openBoard(visit, t, { text: REPAIR });
  await board.press("Let it run");
  await eventually("the run has its address", () => page.url().includes("#run="));
  await page.reload();

  await page.getByRole("tab", { name: "History" }).waitFor();
  const shown = await page.locator("#app").innerText();
  assert.match(shown, /term 7/);
  assert.doesNotMatch(shown, /no-op|link between|is dropped|may stop writes/);
});
