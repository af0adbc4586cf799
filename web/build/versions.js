// @ts-check
// The versions of people's program: each replaced text, and each text that has passed. Only the user removes them.
//
// Each version has its own key in the storage. So two tabs can't overwrite each other's list, and a damaged value costs only
// one version.

import { store } from "../store/index.js";
import { VERSION } from "../store/kinds/build.js";
import { randomId } from "../store/kinds/common.js";
import { isStep } from "./saved.js";

/**
 * @typedef {object} Version
 * @property {string} code
 * @property {number} at The time at which it was last kept, in milliseconds since 1970. 0 if it is unknown.
 * @property {number} step The step that was open at that time. 0 if it is unknown.
 * @property {number[]} passed The steps whose tests it has passed.
 */

/** Whether a reload would lose a version. */
export const hasUnsavedVersions = () => store.keys(VERSION).some((key) => !store.isSaved(key));

/** @param {string} key @returns {Version | undefined} */
function load(key) {
  try {
    const { code, at, step, passed } = JSON.parse(store.read(key) ?? "");
    if (typeof code !== "string") return undefined;
    return {
      code,
      at: Number.isFinite(at) ? at : 0,
      step: isStep(step) ? step : 0,
      passed: Array.isArray(passed) ? passed.filter(isStep) : [],
    };
  } catch {
    return undefined;
  }
}

/** Returns all versions by their keys. */
function byKey() {
  /** @type {Map<string, Version>} */
  const all = new Map();
  for (const key of store.keys(VERSION)) {
    const version = load(key);
    if (version) all.set(key, version);
  }
  return all;
}

/** Combines two versions with the same text. @param {Version} old @param {Version} version */
function combine(old, version) {
  const passed = [...new Set([...old.passed, ...version.passed])].sort((a, b) => a - b);
  return { ...(old.at >= version.at ? old : version), passed };
}

/** Returns the versions, with the newest first. Two tabs or browsers can keep the same text, but the list has it only once. */
export function listVersions() {
  /** @type {Map<string, Version>} */
  const byCode = new Map();
  for (const version of byKey().values())
    byCode.set(version.code, combine(byCode.get(version.code) ?? version, version));
  return [...byCode.values()].sort((a, b) => b.at - a.at);
}

/** Adds a version, or updates the one with the same text. Returns whether the storage has the text. @param {Version} version */
export function keepVersion(version) {
  if (version.code.trim() === "") return true;

  const all = byKey();
  const key = [...all.keys()].find((one) => all.get(one)?.code === version.code) ?? VERSION + randomId();
  const wasSaved = all.has(key) && store.isSaved(key);

  store.replace(key, JSON.stringify(combine(all.get(key) ?? version, version)));
  return wasSaved || store.isSaved(key);
}
