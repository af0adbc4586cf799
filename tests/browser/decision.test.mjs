// The decision of an attack comes in small steps that fit every window, and the opening attack explains its terms.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { startVisit } from "./harness.mjs";
import { resize } from "./layout.mjs";
import { eventually, meet } from "./person.mjs";
import { painted } from "./picture.mjs";

/** Only these windows are so small that the picture cannot simply scale. */
const SMALLEST = [[640, 360], [375, 553]];
const SIZES = [...SMALLEST, [390, 844], [844, 390], [1280, 720], [1920, 1080]];

let visit;
before(async () => {
  visit = await startVisit({ reducedMotion: "reduce", serviceWorkers: "block" });
});
after(() => visit?.close());

const button = (page, name) => page.locator(".attack").getByRole("button", { name, exact: true, disabled: false });

/** Presses a button of the panel, and waits for the text that it leads to. */
async function press(page, target) {
  const text = () => page.locator("#beat-text").textContent();
  const earlier = await text();
  await target.press("Enter");
  await eventually("the text has changed", async () => (await text()) !== earlier);
}

const next = (page) => press(page, page.locator("#next-step"));

/** Returns the texts and drawings that reach out of their card, or out of the window. */
function strays(picture) {
  const leaves = [...picture.querySelectorAll("h2, b, small, svg, .cell, .legend, .said, .part, .weight > span")];
  const outside = (leaf) => {
    const box = leaf.getBoundingClientRect();
    const card = (leaf.closest(".decision-card") ?? picture).getBoundingClientRect();
    const margins = [box.left - card.left, box.top - card.top, card.right - box.right, card.bottom - box.bottom];
    return box.width > 0 && Math.min(...margins, box.top, innerWidth - box.right, innerHeight - box.bottom) < -1;
  };
  return leaves.filter(outside).map((leaf) => leaf.textContent || leaf.tagName);
}

test("each step of each decision fits the smallest windows, and its comparison fits all", async (t) => {
  const { page, problems } = await meet(visit, t, "#attack=1");
  const picture = page.getByRole("region", { name: "The decision" });

  const found = [];
  for (let number = 1; number <= 9; number++) {
    await page.evaluate((hash) => (location.hash = hash), `#attack=${number}`);
    await page.getByText(`Attack ${number} of`).waitFor({ state: "attached" });
    while (await button(page, "Hint").count()) await press(page, button(page, "Hint"));
    await press(page, button(page, "Show me"));
    while (!(await picture.count())) await next(page);

    let steps = 0;
    for (; await picture.count(); await next(page)) {
      steps++;
      for (const [width, height] of steps === 2 ? SIZES : SMALLEST) {
        await resize(page, `${width}×${height}`);
        const place = `attack ${number}, step ${steps}, ${width}×${height}`;
        found.push(...(await picture.evaluate(strays)).map((stray) => `${place}: ${stray}`));
      }
    }
    assert.ok(steps >= 4, `attack ${number} has ${steps} steps`);
  }
  assert.deepEqual(found, []);
  assert.deepEqual(problems, []);
});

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
  test(`the opening attack explains each term before it leads to the tour, at ${width}×${height}`, async (t) => {
    const { page, person, problems } = await meet(visit, t, "", { wishes: { first: true } });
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
    assert.deepEqual(problems, []);
  });
}
