// @ts-check
// Seeded random numbers. Each server, link and command has its own stream, so a change in one place spares the others.

/** @typedef {() => number} Random Returns a number from 0 to below 1. */

/** Returns the stream with this name, after SplitMix32. @param {...number} name @returns {Random} */
export function randomOf(...name) {
  let state = 0;
  const next = () => {
    state = (state + 0x9e3779b9) | 0;
    let bits = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    bits = Math.imul(bits ^ (bits >>> 15), 0x735a2d97);
    return (bits ^ (bits >>> 15)) >>> 0;
  };
  for (const part of name) state = next() ^ part;
  return () => next() / 2 ** 32;
}

/** Returns a whole number from `least` to `most`. @param {Random} random @param {number} least @param {number} most */
export const between = (random, least, most) => least + Math.floor(random() * (most - least + 1));

/** @template T @param {Random} random @param {readonly T[]} items Not empty. */
export const oneOf = (random, items) => /** @type {T} */ (items[Math.floor(random() * items.length)]);

/** Continues the FNV-1a hash `start` with a text. @param {string} text */
export function hashOf(text, start = 0x811c9dc5) {
  let hash = start;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}
