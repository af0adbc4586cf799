// @ts-check
// The progress of "Build" in the store. `docs/contributing/stored-data.md` describes the keys.

import { store } from "../store/index.js";
import { PROGRESS } from "../store/kinds/build.js";
import { ALL } from "./steps.js";

/**
 * @typedef {object} Progress
 * @property {number} step From 1.
 * @property {number[]} passed
 * @property {Record<string, string>} own The code that our solution of a step has replaced.
 * @property {string} proven The last code that has passed the final test.
 */

export const isStep = (/** @type {any} */ step) => Number.isInteger(step) && step >= 1 && step <= ALL.length;

/** Saves a change of the progress. @param {Progress} before @param {Progress} after */
export function saveProgress(before, after) {
  store.save(PROGRESS, JSON.stringify(before), JSON.stringify(after));
}

/** @returns {Progress} */
export function loadProgress() {
  let saved;
  try {
    saved = JSON.parse(store.read(PROGRESS) ?? "{}");
  } catch {
    // The code has its own key, so it survives.
  }
  return {
    step: isStep(saved?.step) ? saved.step : 1,
    passed: Array.isArray(saved?.passed) ? saved.passed.filter(isStep) : [],
    own: Object.fromEntries(Object.entries(saved?.own ?? {}).filter(([, code]) => typeof code === "string")),
    proven: typeof saved?.proven === "string" ? saved.proven : "",
  };
}
