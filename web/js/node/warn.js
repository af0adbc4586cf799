// @ts-check
// Warns about mistakes in the set-up that would otherwise stay silent.

/** Strangers can cause different warnings without end. */
const WARNINGS_MAX = 50;
/** @type {Set<string>} */
const printed = new Set();

/** Prints each text only once. @param {string} text */
export function warn(text) {
  if (printed.has(text) || printed.size >= WARNINGS_MAX) return;
  printed.add(text);
  console.warn(`Raftarium: ${text}`);
}
