// The layout test that the lab, the tour, the attacks and the lessons share.

import { covered, cutOff, illegible } from "./looks.mjs";
import { painted } from "./picture.mjs";

/** Two phones between the bars of their browsers, a laptop and a large screen. */
export const WINDOWS = ["375×553", "390×664", "1280×720", "1920×1080"];

/** The smallest phone and a laptop. A walk through all screens takes long, so other windows get only samples. */
export const WALKED_WINDOWS = ["375×553", "1280×720"];

/** Returns the viewport for a size such as `390×664`. @param {string} size */
export function viewport(size) {
  const [width, height] = size.split("×").map(Number);
  return { width, height };
}

/** Changes the window, and waits until the page fits it. @param {import("playwright-core").Page} page @param {string} size */
export async function resize(page, size) {
  await page.setViewportSize(viewport(size));
  // The first picture after a change of the size measures the panels for the next one.
  for (let picture = 0; picture < 2; picture++) await painted(page);
}

/**
 * Returns a line for each text that overlaps another, is cut off or is smaller than 11 px, and for each covered control.
 *
 * @param {import("playwright-core").Page} page
 * @returns {Promise<string[]>}
 */
export async function faults(page) {
  const measure = async () => (await Promise.all([illegible(page), cutOff(page), covered(page)])).flat();
  if ((await measure()).length === 0) return [];

  // A panel that has changed its size is drawn again in the next frame. Only a fault that stays counts.
  await painted(page);
  return [...new Set(await measure())];
}

/**
 * Speeds up a long walk. Chromium lays out a nearly transparent page and finds its elements as usual, but needn't paint it.
 *
 * @param {import("playwright-core").Page} page
 */
export const skipPainting = (page) => page.addStyleTag({ content: "html { opacity: 0.0001 }" });
