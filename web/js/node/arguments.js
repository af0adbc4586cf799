// Checks the arguments of RaftNode before anything else happens.

import { RaftariumError } from "../shell/error.js";
import { bytesOf } from "../shell/proxy.js";
import { warnOfUnknownOptions } from "../shell/warn.js";

const SYSTEM_CLOCK = {
  now: () => performance.now(),
  setTimeout: (act, milliseconds) => setTimeout(act, milliseconds),
  clearTimeout: (timer) => clearTimeout(timer),
};

const TIMEOUT = 30_000;
// Longer timers expire at once.
const TIMEOUT_MAX = 2 ** 31 - 1;

const isId = (value) => Number.isSafeInteger(value) && value > 0;
const areIds = (value) => Array.isArray(value) && value.every(isId);
const isFunction = (value) => typeof value === "function";
const has = (...names) => (value) => names.every((name) => isFunction(value?.[name]));
const milliseconds = [(value) => Number.isFinite(value) && value > 0, "a number of milliseconds above 0"];
const optional = ([test, allowed]) => [(value) => value === undefined || test(value), allowed];

const OPTIONS = {
  id: [isId, "a whole number from 1"],
  voters: [areIds, "a list of server ids"],
  cluster: optional([(value) => typeof value === "string" && /^[ -~]{1,64}$/.test(value), "1 to 64 characters of ASCII"]),
  storage: [has("load", "save"), "an object with the methods load and save"],
  firstStart: optional([(value) => typeof value === "boolean" || value === null, "true, false or null"]),
  send: [isFunction, "a function"],
  apply: [isFunction, "a function"],
  snapshot: [isFunction, "a function"],
  restore: [isFunction, "a function"],
  changed: optional([isFunction, "a function"]),
  onError: optional([isFunction, "a function"]),
  clock: optional([has("now", "setTimeout", "clearTimeout"), "an object with now, setTimeout and clearTimeout"]),
  seed: optional([(value) => Number.isSafeInteger(value) && value >= 0, "a whole number from 0"]),
  electionTimeoutMin: optional(milliseconds),
  electionTimeoutMax: optional(milliseconds),
  heartbeatInterval: optional(milliseconds),
  snapshotAfterEntries: optional([isId, "a whole number from 1"]),
};

// Returns a copy of the options, with a clock and a seed.
export function checked(options) {
  for (const name of Object.keys(options ?? {})) {
    if (!(name in OPTIONS)) throw invalid(`there is no option ${name}`, name, Object.keys(OPTIONS).join(", "));
  }
  for (const [name, [test, allowed]] of Object.entries(OPTIONS)) {
    const given = options?.[name];
    if (!test(given)) throw invalid(`${name} must be ${allowed}`, given, allowed);
  }
  const [seed] = crypto.getRandomValues(new Uint32Array(1));
  return { ...options, seed: options.seed ?? seed, clock: options.clock ?? SYSTEM_CLOCK };
}

export function toBytes(given) {
  const bytes = bytesOf(given);
  if (bytes) return bytes;
  throw invalid("expected bytes: a Uint8Array or an ArrayBuffer", given, "a Uint8Array or an ArrayBuffer");
}

// Returns the timeout and the signal of a call. A signal that has aborted ends the call before it begins.
export function toLimits(method, options) {
  warnOfUnknownOptions(method, options, ["timeout", "signal"]);
  const { timeout = TIMEOUT, signal } = options ?? {};
  if (!(timeout === Infinity || (typeof timeout === "number" && timeout >= 0 && timeout <= TIMEOUT_MAX))) {
    const allowed = `0 to ${TIMEOUT_MAX} ms, or Infinity`;
    throw invalid(`timeout is ${String(timeout)}, but must be ${allowed}`, timeout, allowed);
  }
  if (signal !== undefined && !has("addEventListener", "removeEventListener")(signal)) {
    throw invalid("signal must be an AbortSignal", signal, "an AbortSignal");
  }
  if (signal?.aborted) throw signal.reason;
  return { timeout, signal };
}

export function timeOf(clock) {
  const now = clock.now();
  if (Number.isFinite(now)) return now;
  throw invalid(`clock.now() returns ${String(now)}, but must return a number`, now, "a number of milliseconds");
}

export function toIds(given) {
  if (areIds(given)) return given;
  throw invalid("expected a list of server ids: whole numbers from 1", given, "a list of server ids");
}

function invalid(message, given, allowed) {
  return new RaftariumError({ code: "invalid-argument", message, given, allowed });
}
