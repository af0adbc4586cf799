// The first attack explains its terms.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";
import { painted } from "./picture.mjs";

const visit = await sharedVisit({ reducedMotion: "reduce" });

const button = (page, name) => page.locator(".attack").getByRole("button", { name, exact: true, disabled: false });

/** Presses a button of the panel, and waits for the text that it leads to. */
async function press(page, target) {
  const text = () => page.locator("#beat-text").textContent();
  const earlier = await text();
  await target.press("Enter");
  await eventually("the text has changed", async () => (await text()) !== earlier);
}

const next = (page) => press(page, page.locator("#next-step"));

/** The beginnings of the words that a programmer who has never heard of Raft would have to guess. */
const JARGON =
  /\b(leader|follower|candidate|put\b|commit|member|log|entr[yi]|index|vot|elect|term|majorit|heartbeat|no-op|acknowledg|appl[yi]|session|both runs|the paper)/gi;

/** Returns the visible texts of the picture and the panel, and the terms that they introduce. */
function visibleWords() {
  const isSeen = (element) => element.checkVisibility({ visibilityProperty: true }) && !element.closest(".unseen, title");
  const seen = [...document.querySelectorAll("main *, .attack *")].filter(isSeen);
  const texts = seen.flatMap((element) => [...element.childNodes]).filter((node) => node.nodeType === Node.TEXT_NODE);
  const join = (nodes) => nodes.map((node) => node.textContent).join(" ");
  return { text: join(texts), introduced: join(seen.filter((element) => element.matches(".introduced"))) };
}

for (const [width, height] of [[375, 553], [1280, 720]]) {
  test(`the first attack explains each term before it leads to the tour, at ${width}×${height}`, async (t) => {
    const { page, person } = await meet(visit, t, "#attack=1", { wishes: { first: true } });
    await page.setViewportSize({ width, height });
    const known = new Set();
    const terms = (text) => text.toLowerCase().match(JARGON) ?? [];
    const check = async () => {
      await painted(page);
      const { text, introduced } = await page.evaluate(visibleWords);
      // The first screen explains its one term in passing, so that it needs no glossary.
      if (text.includes("One server, the leader, copies each write")) known.add("leader");
      for (const term of terms(introduced)) known.add(term);
      assert.deepEqual(terms(text).filter((term) => !known.has(term)), [], text);
    };

    await button(page, "Hint").waitFor();
    await check();
    while (await button(page, "Hint").count()) {
      await press(page, button(page, "Hint"));
      await check();
    }

    // A move that fails, and then the move that wins.
    await press(page, person.server("S3"));
    await button(page, "Pause").click();
    await check();
    await press(page, person.server("S1"));
    while (await button(page, "Skip ahead").count()) {
      await button(page, "Skip ahead").click();
      await check();
    }

    while (!(await button(page, "Take the tour").count())) {
      await next(page);
      await check();
    }
    assert.deepEqual([...known], ["leader", "commit", "majorit"]);
    await button(page, "Take the tour").click();
    await page.waitForURL(/#tour/);
  });
}
