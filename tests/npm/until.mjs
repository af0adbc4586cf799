// Waits for a condition in real time.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

/** Only a test that hangs reaches this limit, in milliseconds. */
export const LIMIT = 120_000;

/**
 * Calls `holds` until its result is truthy.
 *
 * @param {string} story The condition, for the error.
 * @param {() => unknown} holds
 */
export async function until(story, holds) {
  const deadline = performance.now() + LIMIT;
  while (!(await holds())) {
    assert.ok(performance.now() < deadline, `waited in vain until ${story}`);
    await sleep(10);
  }
}
