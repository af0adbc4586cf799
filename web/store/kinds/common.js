// @ts-check
// The rules and formats that several kinds of work share.

/** @import { Conflict, Copy, Kind, Resolution } from "../merge.js" */

export const randomId = () => crypto.getRandomValues(new Uint32Array(2)).join("-");

/** A single value without parts, for which the last choice counts. @type {Kind} */
export const setting = {
  parse: (text) => new Map([["text", text]]),
  format: (facts) => facts.get("text") ?? null,
  resolve: ({ preferred }) => ({ value: preferred }),
  hasWork: () => false,
};

/**
 * Returns the kind of a text that people write. A conflict keeps both texts, unless one of them is blank.
 *
 * @param {(text: string) => boolean} isBlank
 * @param {(text: string) => Copy} copyOf
 * @returns {Kind}
 */
export function writtenText(isBlank, copyOf) {
  return {
    ...setting,
    hasWork: (facts) => [...facts.values()].some((text) => !isBlank(text)),
    resolve({ preferred, other }) {
      if (preferred === other || isBlank(other)) return { value: preferred };
      if (isBlank(preferred)) return { value: other };
      return { value: preferred, copy: copyOf(other) };
    },
  };
}

/**
 * Keeps the stored answer, because only the first answer to a question counts.
 *
 * @param {Conflict} conflict
 * @returns {Resolution}
 */
export const keepFirstAnswer = ({ stored, incoming }) => ({ value: stored, isSecondAnswer: stored !== incoming });

/**
 * Returns the JSON object in a text, or `undefined` if the text is something else.
 *
 * @param {string} text
 * @returns {Record<string, any> | undefined}
 */
export function objectIn(text) {
  try {
    const value = JSON.parse(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** @param {unknown} value */
export const isObject = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
