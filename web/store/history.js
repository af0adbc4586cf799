// @ts-check
// Tells whether a loaded text continues the text in this browser.
//
// Clocks can't tell: they differ between computers, and a later edit may have started from an older text. So each value in
// which only one side can prevail has a history, which lists the fingerprints of its texts. A text joins the history when it
// is saved to a file or meets a loaded file, and the file carries the history along.
//
// A history ends with the current text. If a person returns to an earlier text, the history has that fingerprint twice, so
// the return counts as a new change.

import { isObject } from "./kinds/common.js";
import { WITH_HISTORY } from "./kinds/index.js";

export const HISTORY = "raftarium-history";

/** A browser that has missed more transfers than this sees a conflict, which keeps both texts. */
const LENGTH_MAX = 100;

/** @typedef {Record<string, string[]>} Histories The history of each key in `WITH_HISTORY`. */
/** @typedef {(key: string) => string | null} Read Returns the current text of a key. */

/** FNV-1a. Saved files contain its results, so it must never change. @param {string} text */
function fingerprint(text) {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(36);
}

/** @param {(key: string) => string[]} historyOf @returns {Histories} */
const forEachKey = (historyOf) =>
  Object.fromEntries(WITH_HISTORY.map((key) => [key, historyOf(key).slice(-LENGTH_MAX)]));

/** Reads the JSON value of a file or of the storage. A missing or damaged history is empty. @param {unknown} value */
export function readHistories(value) {
  const lists = /** @type {Record<string, unknown>} */ (isObject(value) ? value : {});
  return forEachKey((key) => {
    const list = lists[key];
    return Array.isArray(list) ? list.filter((print) => typeof print === "string") : [];
  });
}

/** Adds each current text that has changed since the end of its history. @param {Histories} histories @param {Read} read */
export function withCurrentTexts(histories, read) {
  return forEachKey((key) => {
    const [history = [], text] = [histories[key], read(key)];
    return text === null || history.at(-1) === fingerprint(text) ? history : [...history, fingerprint(text)];
  });
}

/** Returns the keys whose loaded text continues the browser's text. @param {Histories} own @param {Histories} loaded */
export function newerKeys(own, loaded) {
  return WITH_HISTORY.filter((key) => hasSeen(loaded[key], own[key]) && !hasSeen(own[key], loaded[key]));
}

/** Whether a history includes the last change of another history. @param {string[]} history @param {string[]} other */
function hasSeen(history = [], other = []) {
  const last = other.at(-1);
  return history.filter((print) => print === last).length >= other.filter((print) => print === last).length;
}

/**
 * Returns the histories after a merge. Each has the changes of both sides, and ends with the merged text.
 *
 * @param {Histories} own
 * @param {Histories} loaded
 * @param {Read} read
 */
export function joinHistories(own, loaded, read) {
  return forEachKey((key) => {
    const [history = [], text] = [own[key], read(key)];
    if (text === null) return history;

    const joined = [...history, ...without(loaded[key] ?? [], history)];
    return [...without(joined, [fingerprint(text)]), fingerprint(text)];
  });
}

/** Removes one occurrence of each fingerprint in `prints`, the latest first. @param {string[]} history @param {string[]} prints */
function without(history, prints) {
  const rest = [...history];
  for (const print of prints) {
    if (rest.includes(print)) rest.splice(rest.lastIndexOf(print), 1);
  }
  return rest;
}
