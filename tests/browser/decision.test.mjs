// The picture of a decision is whole at every size.

import assert from "node:assert/strict";
import { test } from "node:test";
import { startVisit } from "./harness.mjs";
import { painted } from "./picture.mjs";

const SIZES = [[640, 360], [390, 844], [844, 390], [1280, 720], [1920, 1080]];

/** Returns the texts and drawings that reach out of their card, or out of the window. */
function strays(picture) {
  const leaves = [...picture.querySelectorAll("b, small, svg, th, button, .cell, .legend, .said, .caption, .weight > span")];
  const outside = (leaf) => {
    const box = leaf.getBoundingClientRect();
    const card = (leaf.closest(".comparison, .outcome-card, .later-on") ?? picture).getBoundingClientRect();
    const margins = [box.left - card.left, box.top - card.top, card.right - box.right, card.bottom - box.bottom];
    return box.width > 0 && Math.min(...margins, box.top, innerWidth - box.right, innerHeight - box.bottom) < -1;
  };
  return leaves.filter(outside).map((leaf) => leaf.textContent || leaf.tagName);
}

test("the decision of each attack fits at five sizes", async (t) => {
  const visit = await startVisit({ reducedMotion: "reduce", serviceWorkers: "block" });
  t.after(() => visit.close());
  const { page } = await visit.open("#rules");
  const picture = page.getByRole("figure", { name: /^The decision of/ });

  for (let number = 1; number <= 9; number++) {
    await page.getByRole("button", { name: `Play attack ${number}` }).click();
    const button = (name) => page.locator(".attack").getByRole("button", { name, exact: true, disabled: false });
    await button("Hint").waitFor();
    while (await button("Hint").count()) await button("Hint").press("Enter");
    await button("Show me").press("Enter");
    while (!(await picture.count())) await page.keyboard.press("ArrowRight");

    for (const [width, height] of SIZES) {
      await page.setViewportSize({ width, height });
      await painted(page);
      assert.deepEqual(await picture.evaluate(strays), [], `attack ${number} at ${width}×${height}`);
    }
    await page.evaluate(() => (location.hash = "#rules"));
  }
});
