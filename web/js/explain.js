// @ts-check
// The entry point `raftarium/explain`: why a real cluster had no leader, from its logs.

import { RaftariumError } from "./shell/error.js";
import { observe } from "./shell/observe.js";
import { bytesOf } from "./shell/proxy.js";
import { warnOfUnknownOptions } from "./shell/warn.js";

export { RaftariumError };

const refuse = (/** @type {unknown} */ given) => {
  const allowed = "a text, a list of texts, or an object with texts by their names; a Uint8Array can replace a text";
  throw new RaftariumError({ code: "invalid-argument", message: `the logs must be ${allowed}`, given, allowed }, undefined);
};

/** @type {(value: unknown) => value is import("./explain.js").LogFile} */
const isFile = (value) => typeof value === "string" || value instanceof Uint8Array;

/**
 * Returns pairs of a name and a file.
 *
 * @param {import("./explain.js").Logs} logs
 * @returns {[string, import("./explain.js").LogFile][]}
 */
function named(logs) {
  if (isFile(logs)) return [["log", logs]];
  if (typeof logs !== "object" || logs === null) return refuse(logs);
  const pairs = Array.isArray(logs)
    ? logs.map((file, at) => /** @type {[string, import("./explain.js").LogFile]} */ ([`log ${at + 1}`, file]))
    : Object.entries(logs);
  return pairs.every(([, file]) => isFile(file)) ? pairs : refuse(logs);
}

/** @type {typeof import("./explain.js").explain} */
export async function explain(logs, options = {}) {
  warnOfUnknownOptions("explain", options, ["hideNames"]);
  const { hideNames = false } = options;
  const pairs = named(logs);
  const generated = await observe();
  const names = pairs.map(([name]) => name);
  const files = pairs.map(([, file]) => bytesOf(file) ?? new TextEncoder().encode(String(file)));
  const lengths = Uint32Array.from(files, (file) => file.length);
  const bytes = new Uint8Array(lengths.reduce((sum, length) => sum + length, 0));
  let end = 0;
  for (const file of files) {
    bytes.set(file, end);
    end += file.length;
  }
  const report = JSON.parse(generated.explain(names, bytes, lengths, Boolean(hideNames)));
  if (report.unreadable) {
    const { file, message } = report.unreadable;
    throw new RaftariumError({ code: "unreadable-file", message, given: file ?? undefined, allowed: undefined }, undefined);
  }
  if (report.unknown) {
    const message = "this is no log of etcd, Consul, Vault, Nomad or rqlite";
    throw new RaftariumError({ code: "unknown-logs", message, given: report.unknown, allowed: undefined }, undefined);
  }
  return report;
}
