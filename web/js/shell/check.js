// @ts-check
// Loads the wasm that `raftarium/check` and `raftarium/testing` share.

import * as generated from "../check-pkg/raftarium_check.js";
import { wasm } from "../check-pkg/raftarium_check_inline.js";
import { load } from "./load.js";
import { unpack } from "./unpack.js";

/** @type {Promise<void> | undefined} */
let loading;

/** Returns the function that checks a recording. Its result is a report, or an error with a `code`. */
export async function checker() {
  await (loading ??= load(generated, unpack(wasm), undefined));
  return (/** @type {Uint8Array} */ bytes, /** @type {string[]} */ fields = []) => JSON.parse(generated.check(bytes, fields));
}
