// @ts-check
// Turns a failure into an error for a test runner, and saves its run.

import { RaftariumError } from "../shell/error.js";
import { count, seconds } from "./text.js";

/** @typedef {import("../testing.js").Failure} Failure */

/** @param {Failure["moments"]} moments */
export const linesOf = (moments) => moments.map(({ at, words }) => `  ${seconds(at)}  ${words}`);

/** @param {{ servers: number, faults: number }} failure */
export const sizeOf = ({ servers, faults }) =>
  `The smallest run has ${count(servers, "server")} and ${count(faults, "fault")}.`;

/** Returns the options that repeat a failure, as code. Functions can't be printed. @param {number} seed @param {object} given */
function repeating(seed, given) {
  const fields = [`seed: ${seed}`, "runs: 1"];
  for (const [name, value] of Object.entries(given)) {
    const text = JSON.stringify(value);
    if (text && !["seed", "runs", "file"].includes(name)) fields.push(`${name}: ${text}`);
  }
  return `{ ${fields.join(", ")} }`;
}

/**
 * @param {Failure} found
 * @param {string[]} story The lines of the message between the title and the seed.
 * @param {unknown} cause
 * @param {{ file?: string | false | undefined }} given The options of the test, without their defaults.
 */
export async function report(found, story, cause, given) {
  const path = given.file;
  let trouble = "";
  const unsaved = (/** @type {Error} */ { message }) => {
    trouble = `The run could not be saved: ${message}`;
    return null;
  };
  const failure = { ...found, file: path === false ? null : await save(found, path).catch(unsaved) };

  const lines = [`${failure.title}.`, ...story, `Repeat it with the options ${repeating(failure.seed, given)}.`];
  if (failure.file) lines.push(`To play it, drop this file on the lab of the page: ${failure.file}`);
  if (trouble) lines.push(trouble);

  const details = { code: "test-failed", message: lines.join("\n"), given: undefined, allowed: undefined };
  const error = new RaftariumError(details, cause === undefined ? undefined : { cause });
  // Test runners print the visible fields of an error, and the recording is long.
  return Object.defineProperty(error, "failure", { value: failure, configurable: true });
}

/** Returns the path of the file. `null` in a browser. @param {Failure} failure @param {string | undefined} path */
async function save({ seed, recording }, path) {
  if (/** @type {any} */ (globalThis).process?.versions?.node === undefined) return null;
  // With constant names, bundlers for the browser would search for the modules and fail.
  const [fs, os] = await Promise.all(
    ["fs/promises", "os"].map((name) => import(/* webpackIgnore: true */ /* @vite-ignore */ ["node", name].join(":"))),
  );
  const file = path ?? `${await fs.mkdtemp(`${os.tmpdir()}/raftarium-`)}/seed-${seed}.jsonl`;
  await fs.writeFile(file, recording);
  return file;
}
