// @ts-check
// Tries `snapshot` and `restore` at the start. Otherwise, a mistake would show only after thousands of commands.
//
// A program without the option `firstStart` may predate this trial. It gets warnings in place of errors, and no additional
// call of `restore`, which could harm its state.

import { RaftariumError } from "../shell/error.js";
import { warn } from "../shell/warn.js";

/** @typedef {Pick<import("../node.js").RaftNodeOptions, "id" | "snapshot" | "restore" | "firstStart">} Program */

const SKIP = Symbol("skip the trial of snapshots");
/** A hidden option for `raftarium/testing`, which compares the states themselves. */
export const WITHOUT_TRIAL = { [SKIP]: true };

/** Returns the result of `snapshot` as bytes, or throws an error. @param {unknown} given */
export function snapshotBytes(given) {
  if (given instanceof Uint8Array) return given;
  if (given instanceof ArrayBuffer) return new Uint8Array(given);

  const allowed = "a Uint8Array or an ArrayBuffer";
  const hint = typeof given === "string" ? ". Convert a text with `new TextEncoder().encode(text)`" : "";
  const message = `snapshot returns a value of type ${typeof given}, but must return ${allowed}${hint}`;
  throw new RaftariumError({ code: "invalid-argument", message, given, allowed }, undefined);
}

/**
 * Checks that `snapshot` returns bytes, and that it returns the same bytes after `restore`.
 *
 * @param {Program} program
 * @param {Uint8Array | undefined} stored The snapshot that the state machine has just restored.
 */
export async function trySnapshots(program, stored) {
  if (SKIP in program) return;

  const isStrict = typeof program.firstStart === "boolean";
  try {
    const restored = stored ?? (await take(program));
    if (!stored && !isStrict) return;
    if (!stored) await attempt("restore", () => program.restore(restored.slice()));

    const again = await take(program);
    // Snapshots with a time or a random number always differ, so their bytes prove nothing.
    if (areEqual(again, restored) || !areEqual(again, await take(program))) return;

    // A new format or another order of keys also changes the bytes, so this is no error.
    const advice = "Unless you have changed their format, one of them loses data. `testStateMachine` of raftarium/testing finds the difference.";
    warn(`snapshot returns other bytes than restore has just got, on server ${program.id}. ${advice}`);
  } catch (error) {
    if (isStrict || !(error instanceof RaftariumError)) throw error;
    warn(`${error.message}. Server ${program.id} may stop at its first snapshot.`);
  }
}

/** Returns a copy, because the program may reuse its buffer. @param {Program} program */
async function take(program) {
  return new Uint8Array(snapshotBytes(await attempt("snapshot", () => program.snapshot())));
}

/** Calls a function of the program, and names it in an error. @param {string} name @param {() => unknown} act */
async function attempt(name, act) {
  try {
    return await act();
  } catch (cause) {
    const message = `${name} fails when the server tries it at its start: ${cause instanceof Error ? cause.message : String(cause)}`;
    throw new RaftariumError({ code: "invalid-argument", message, given: undefined, allowed: undefined }, { cause });
  }
}

/** @param {Uint8Array} one @param {Uint8Array} other */
const areEqual = (one, other) => one.length === other.length && one.every((byte, at) => byte === other[at]);
