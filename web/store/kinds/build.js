// @ts-check
// The program, the progress and the versions of "Build". Code that loses a conflict becomes a version.
//
// The store treats code only as text. Nothing but the sandbox of "Build" runs it.

import { isObject, objectIn, writtenText } from "./common.js";

export const CODE = "raftarium-build-code";
export const PROGRESS = "raftarium-build";
export const VERSION = "raftarium-build-version:";

/** Opening a step adds its empty handlers to the class, which is nobody's work. */
const EMPTY_CLASS = /^class Raft extends Server \{(\s*on\w+\([\w, ]*\) \{\s*\})*\s*\}\s*$/;

/** @param {string} code */
const isBlank = (code) => code.trim() === "" || EMPTY_CLASS.test(code);

/** @param {string} code */
const versionOf = (code) => ({ prefix: VERSION, text: JSON.stringify({ version: 1, code, at: Date.now() }) });

export const program = writtenText(isBlank, versionOf);

/** @param {string} name */
const holdsCode = (name) => name === "field code" || name === "field proven" || name.startsWith("own ");

/** Returns the facts whose names begin with `group`, as entries. @param {Map<string, string>} facts @param {string} group */
function entriesOf(facts, group) {
  const members = [...facts].filter(([name]) => name.startsWith(group));
  return members.map(([name, value]) => [name.slice(group.length), JSON.parse(value)]);
}

/**
 * Returns the kind of a JSON object. Each passed step, each entry of `own` and each other field is a fact. A field with its
 * default value is no fact, so it never wins a conflict.
 *
 * @param {Record<string, unknown>} defaults
 * @returns {import("../merge.js").Kind}
 */
function record(defaults) {
  return {
    isNewer: (text) => objectIn(text)?.version > 1,

    parse(text) {
      const object = objectIn(text);
      const { passed = [], own = {}, ...fields } = object ?? {};
      if (!object || !Array.isArray(passed) || !isObject(own)) throw new TypeError("The record has another form.");

      const facts = new Map();
      for (const step of passed) facts.set(`passed ${step}`, JSON.stringify(step));
      for (const [step, code] of Object.entries(own)) facts.set(`own ${step}`, JSON.stringify(code));
      for (const [name, value] of Object.entries(fields)) {
        if (value !== defaults[name]) facts.set(`field ${name}`, JSON.stringify(value));
      }

      for (const [name, value] of facts) {
        if (holdsCode(name) && !value.startsWith('"')) throw new TypeError("The code is no text.");
      }
      return facts;
    },

    format(facts) {
      const object = { ...defaults, ...Object.fromEntries(entriesOf(facts, "field ")) };
      object.passed = entriesOf(facts, "passed ").map(([, step]) => step);

      const own = entriesOf(facts, "own ");
      if (own.length > 0) object.own = Object.fromEntries(own);
      return JSON.stringify(object);
    },

    resolve({ name, preferred, other }) {
      if (!holdsCode(name) || preferred === other) return { value: preferred };
      return { value: preferred, copy: versionOf(JSON.parse(other)) };
    },

    position: "field step",
    hasWork: (facts) => [...facts.keys()].some((name) => name !== "field step"),
  };
}

export const progress = record({ version: 1, step: 1, passed: [], own: {}, proven: "" });
export const version = record({ version: 1 });
