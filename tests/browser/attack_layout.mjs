// Checks the layout of the parts that only an attack has: its caption and buttons, and the cards of its decision.

import { painted } from "./picture.mjs";

/**
 * Returns the texts of the panel that are cut off, outside of the window or too small. Runs in the page.
 *
 * @param {Element} panel
 */
export function unreadable(panel) {
  const found = [];
  const text = /** @type {HTMLElement} */ (panel.querySelector("#beat-text"));
  if (text.scrollHeight > text.clientHeight + 1) found.push(`cut off: ${text.innerText}`);

  for (const element of panel.querySelectorAll("*")) {
    if (!element.checkVisibility()) continue;
    const { left, right, bottom } = element.getBoundingClientRect();
    if (left < 0 || right > innerWidth || bottom > innerHeight) found.push(`outside: ${element.textContent}`);
    if (Number.parseFloat(getComputedStyle(element).fontSize) < 11) found.push(`too small: ${element.textContent}`);
  }
  return found;
}

/**
 * Returns the texts and drawings that reach out of their card, or out of the window. Runs in the page.
 *
 * @param {Element} picture
 */
function strays(picture) {
  const leaves = [...picture.querySelectorAll("h2, b, small, svg, .said, .part, .weight > span")];
  const outside = (/** @type {Element} */ leaf) => {
    const box = leaf.getBoundingClientRect();
    const card = (leaf.closest(".decision-card") ?? picture).getBoundingClientRect();
    const margins = [box.left - card.left, box.top - card.top, card.right - box.right, card.bottom - box.bottom];
    return box.width > 0 && Math.min(...margins, box.top, innerWidth - box.right, innerHeight - box.bottom) < -1;
  };
  return leaves.filter(outside).map((leaf) => leaf.textContent || leaf.tagName);
}

/**
 * Returns a line for each stray part of the decision, if the page shows a decision.
 *
 * @param {import("playwright-core").Page} page
 */
export async function flawsOfDecision(page) {
  const picture = page.getByRole("region", { name: "The decision" });
  if ((await picture.count()) === 0) return [];

  await painted(page);
  return (await picture.evaluate(strays)).map((stray) => `“${stray}” leaves its card or the window`);
}
