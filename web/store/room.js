// @ts-check
// Decides what a full storage holds. Current work is written before old copies, and only the user deletes old copies.

import { VERSION } from "./kinds/build.js";
import { objectIn } from "./kinds/common.js";
import { isWork } from "./kinds/index.js";
import { OTHER_DRAFT } from "./kinds/lecture.js";
import { UNREADABLE } from "./merge.js";

/** Making room keeps this many of the newest versions, because people return mostly to recent texts. */
const RECENT_VERSIONS = 10;

/** The order in which waiting values are written. */
const RANKS = { deletion: 0, currentWork: 1, setting: 2, keptText: 3, passedVersion: 4, otherVersion: 5 };

/** @typedef {{ key: string, text: string | null }} Item */

/** Returns the time of a version, and the steps that it has passed. @param {string | null} text */
function readVersion(text) {
  const { at, passed } = objectIn(text ?? "") ?? {};
  return { at: Number.isFinite(at) ? Number(at) : 0, passed: Array.isArray(passed) ? passed : [] };
}

/** @param {Item} item */
function urgencyOf({ key, text }) {
  if (text === null) return { rank: RANKS.deletion, at: 0 };
  if (key.startsWith(VERSION)) {
    const { at, passed } = readVersion(text);
    return { rank: passed.length > 0 ? RANKS.passedVersion : RANKS.otherVersion, at };
  }
  if (key.startsWith(OTHER_DRAFT) || key.startsWith(UNREADABLE)) return { rank: RANKS.keptText, at: 0 };
  return { rank: isWork(key) ? RANKS.currentWork : RANKS.setting, at: 0 };
}

/** Returns the keys of waiting values, in the order in which they get the remaining room. @param {Item[]} items */
export function inOrderOfUrgency(items) {
  const ranked = items.map((item) => ({ key: item.key, ...urgencyOf(item) }));
  return ranked.sort((a, b) => a.rank - b.rank || b.at - a.at).map(({ key }) => key);
}

/** Returns the keys of all versions except the recent ones, and the newest one that has passed each step. @param {import("./store.js").Store} store */
function oldVersions(store) {
  const versions = store.keys(VERSION).map((key) => ({ key, ...readVersion(store.read(key)) }));
  versions.sort((a, b) => b.at - a.at);

  const steps = new Set(versions.flatMap(({ passed }) => passed));
  const proofs = [...steps].map((step) => versions.find(({ passed }) => passed.includes(step)));
  const old = versions.slice(RECENT_VERSIONS).filter((version) => !proofs.includes(version));
  return old.map(({ key }) => key);
}

/** Returns the groups of copies that the user can delete, with the noun for one copy. @param {import("./store.js").Store} store */
export function deletableCopies(store) {
  const groups = [
    { noun: "old version", keys: oldVersions(store) },
    { noun: "other draft", keys: store.keys(OTHER_DRAFT) },
    { noun: "unreadable item", keys: store.keys(UNREADABLE) },
  ];
  return groups.filter(({ keys }) => keys.length > 0);
}
