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

/**
 * Warns about each unknown option. Earlier programs may pass such options, so they are no errors.
 *
 * @param {string} owner The function that takes the options.
 * @param {unknown} options
 * @param {readonly string[]} known
 */
export function warnOfUnknownOptions(owner, options, known) {
  if (typeof options !== "object" || options === null) return;
  for (const name of Object.keys(options)) {
    if (!known.includes(name)) warn(`${owner} has no option ${name}. It has ${known.join(", ")}.`);
  }
}
