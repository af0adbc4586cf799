// The first attack is for people who have never heard of Raft, so its own texts explain each term that they use.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

const visit = await sharedVisit({ reducedMotion: "reduce" });

/** Presses a button, and waits for the caption that it leads to. */
async function press(page, target) {
  const text = () => page.locator("#beat-text").textContent();
  const earlier = await text();
  await target.press("Enter");
  await eventually("the caption has changed", async () => (await text()) !== earlier);
}

/** The beginnings of the words that a programmer who has never heard of Raft would have to guess. */
const JARGON = /\b(follower|candidate|put\b|commit|member|log|entr[yi]|index|vot|term|heartbeat|no-op|acknowledg|appl[yi]|session|confirm|receipt)/gi;

/** Returns the words of the caption that have no definition. The meter, the name of the rule and its source aren't its sentences. */
function undefinedWords(caption) {
  const copy = caption.cloneNode(true);
  for (const part of copy.querySelectorAll(".defined, .meter, .source > :is(strong, a)")) part.remove();
  return copy.textContent;
}

for (const [width, height] of [[375, 553], [1280, 720]]) {
  test(`the first attack explains each term of its captions, at ${width}×${height}`, async (t) => {
    const { page, person } = await meet(visit, t, "#attack=1", { wishes: { first: true } });
    await page.setViewportSize({ width, height });
    const check = async () => {
      const text = await page.locator("#beat-text").evaluate(undefinedWords);
      assert.deepEqual(text.match(JARGON) ?? [], [], text);
    };

    await page.getByText("One of them, the leader, copies each write").waitFor();
    await check();
    do {
      await press(page, person.button("Hint"));
      await check();
    } while (await page.locator(".task-hint").count());

    while (!(await person.button("See all rules").count())) {
      await press(page, page.locator("#next-step"));
      await check();
    }
  });
}
