// @ts-check
// The keys that hold work, and the kind of each. `docs/contributing/stored-data.md` describes their values.

import { UNREADABLE } from "../merge.js";
import { CODE, program, progress, PROGRESS, version, VERSION } from "./build.js";
import { objectIn, setting, writtenText } from "./common.js";
import { course } from "./course.js";
import { answers, draft, DRAFT, OTHER_DRAFT } from "./lecture.js";
import { practice } from "./practice.js";

const COURSE = "raftarium-course";
const REPLACED_DRAFT = "raftarium-lecture-replaced";
export const PRACTICE = "raftarium-practice";

const unreadable = writtenText(
  (text) => text === "",
  (text) => ({ prefix: UNREADABLE, text }),
);

/** A name that ends with a colon is the prefix of many keys. */
const WORK = new Map([
  [COURSE, course],
  [PRACTICE, practice],
  [DRAFT, draft],
  [REPLACED_DRAFT, draft],
  [OTHER_DRAFT, draft],
  ["raftarium-lecture-answers:", answers],
  ["raftarium-lecture-address:", setting],
  [CODE, program],
  [PROGRESS, progress],
  [VERSION, version],
  [UNREADABLE, unreadable],
  // Only 0.1.3 writes this key.
  ["raftarium-lecture-unreadable", unreadable],
]);

/** The keys in which the newer side prevails when a file is loaded. The other kinds of work merge without such a choice. */
export const WITH_HISTORY = [COURSE, DRAFT, REPLACED_DRAFT, CODE, PROGRESS];

/** @param {string} key */
const nameOf = (key) => key.replace(/:.*/s, ":");

/** Whether a key belongs into the file of all work. The other keys are settings of one browser. @param {string} key */
export const isWork = (key) => WORK.has(nameOf(key));

/** @param {string} key */
export const kindOf = (key) => WORK.get(nameOf(key)) ?? setting;

/** Returns the part of a copy that tells it from other copies. @param {import("../merge.js").Copy} copy */
export const contentOf = ({ prefix, text }) => (prefix === VERSION ? objectIn(text)?.code : text);
