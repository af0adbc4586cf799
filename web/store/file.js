// @ts-check
// The file of all work: JSON with the stored text of each key that holds work, and the histories of `history.js`.
//
// The values keep their stored formats, so the file needs no second reader for them. A file is checked as a whole before
// anything is merged, and it can't write to any other key.

import { isObject, objectIn } from "./kinds/common.js";
import { isWork, PRACTICE } from "./kinds/index.js";
import { withId } from "./kinds/practice.js";

const FORMAT = "raftarium-work";
const VERSION = 1;
export const FILE_NAME = `${FORMAT}.json`;

/** Browsers store about five million characters for a site, and a character takes up to three bytes. */
const BYTES_MAX = 16_000_000;
/** A full storage holds about 2,000 versions of a finished program. */
const ITEMS_MAX = 10_000;

/** In a JSON text, these quotes can't be part of a string, where they would be escaped. */
const MARK = new RegExp(String.raw`^\s*\{.*"format"\s*:\s*"${FORMAT}"`, "s");
/** The page writes the mark first. The rest is for editors that add other fields or spaces. */
const START_BYTES = 65_536;

/** Whether a file begins like a file of work, whatever its name is. It can still be damaged. @param {Blob} file */
export async function isWorkFile(file) {
  try {
    return MARK.test(await file.slice(0, START_BYTES).text());
  } catch {
    // The reader of the other files reports the cause.
    return false;
  }
}

/** Returns the text of the file, with any work that the browser could not store. @param {import("./store.js").Store} store */
export function writeWorkFile(store) {
  const record = store.read(PRACTICE);
  if (record !== null) store.replace(PRACTICE, withId(record));

  const keys = store.keys("").filter(isWork);
  const items = Object.fromEntries(keys.map((key) => [key, store.read(key)]));
  const history = store.recordHistories();
  return `${JSON.stringify({ format: FORMAT, version: VERSION, items, history }, null, 2)}\n`;
}

/** Returns the start of a value for a message. @param {unknown} value */
const quote = (value) => JSON.stringify(value ?? null).slice(0, 60);

/**
 * Returns the values in a file by their keys, and its histories, or throws an error whose message tells people the cause.
 *
 * @param {Blob} file
 * @returns {Promise<{ items: Record<string, string>, history: unknown }>}
 */
export async function readWorkFile(file) {
  if (file.size > BYTES_MAX) {
    throw new Error(`It has ${Math.ceil(file.size / 1e6)} MB, but a file of work has at most ${BYTES_MAX / 1e6} MB.`);
  }

  const text = await file.text().catch(() => {
    throw new Error("The browser can't read it.");
  });
  const content = objectIn(text);
  if (!content && text.includes(FORMAT)) throw new Error("It is damaged or incomplete. Save it again.");
  if (content?.format !== FORMAT) throw new Error(`It is not a file of saved work, such as ${FILE_NAME}.`);

  const { version, items, history } = content;
  if (Number.isInteger(version) && version > VERSION) {
    throw new Error(`It has version ${version}, but this page reads version ${VERSION}. Reload the page to update it.`);
  }
  if (version !== VERSION) throw new Error(`Its version is ${quote(version)}, but must be ${VERSION}.`);
  if (!isObject(items)) throw new Error(`Its items are ${quote(items)}, but must be an object.`);

  const entries = Object.entries(items);
  if (entries.length > ITEMS_MAX) throw new Error(`It has ${entries.length} items, but can have at most ${ITEMS_MAX}.`);
  for (const [key, value] of entries) {
    if (!isWork(key)) throw new Error(`Its item ${quote(key)} is not a kind of work that this page knows.`);
    if (typeof value !== "string") throw new Error(`Its item ${quote(key)} is ${quote(value)}, but must be a text.`);
  }
  return { items, history };
}
