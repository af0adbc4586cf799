// @ts-check
// The entry point `raftarium/check`: the first impossible step in a recorded run of any Raft.

import { checker } from "./shell/check.js";
import { RaftariumError } from "./shell/error.js";
import { bytesOf } from "./shell/proxy.js";
import { warnOfUnknownOptions } from "./shell/warn.js";

export { RaftariumError };

/** @param {string} code @param {string} message @param {unknown} given */
const error = (code, message, given) => new RaftariumError({ code, message, given, allowed: undefined }, undefined);

/** @type {typeof import("./check.js").check} */
export async function check(recording, options = {}) {
  warnOfUnknownOptions("check", options, ["fields"]);
  const { fields = {} } = options;
  const bytes = typeof recording === "string" ? new TextEncoder().encode(recording) : bytesOf(recording);
  if (!bytes) throw error("invalid-argument", "the recording must be a text or a Uint8Array", recording);
  if (typeof fields !== "object" || fields === null) throw error("invalid-argument", "fields must be an object", fields);
  const names = Object.entries(fields).map(([theirs, ours]) => `${theirs}=${ours}`);
  const report = (await checker())(bytes, names);
  if (report.code) throw error(report.code, report.message, report.given);
  return report;
}
