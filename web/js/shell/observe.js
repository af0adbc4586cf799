// @ts-check
// Loads the wasm of `raftarium/explain`.

import * as generated from "../explain-pkg/raftarium_explain.js";
import { wasm } from "../explain-pkg/raftarium_explain_inline.js";
import { load } from "./load.js";
import { unpack } from "./unpack.js";

/** @type {Promise<void> | undefined} */
let loading;

export async function observe() {
  await (loading ??= load(generated, unpack(wasm), undefined));
  return generated;
}
