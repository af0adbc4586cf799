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
 * Warns about each unknown option, and about a value such as a number in place of the options. The manual
 * lists the functions that warn instead of throwing.
 *
 * @param {string} owner The function that takes the options.
 * @param {unknown} options
 * @param {readonly string[]} known
 */
export function warnOfUnknownOptions(owner, options, known) {
  if (options === undefined || options === null) return;

  // `typeof` can't tell options from a list, a `Map` or an `AbortSignal`.
  const type = Object.prototype.toString.call(options).slice("[object ".length, -1);
  if (type !== "Object") {
    warn(`${owner} ignores the ${type} in place of its options. Pass an object, such as { ${known[0]}: … }.`);
    return;
  }

  for (const name of Object.keys(options)) {
    if (!known.includes(name)) warn(`${owner} has no option ${name}. It has ${known.join(", ")}.`);
  }
}
