// @ts-check
// Notices a server that has lost data, and words the remedy.
//
// An emptied storage looks like a new one, so only the option `firstStart` can allow a start on it. An older copy of a storage
// looks intact, so only the leader notices it, and sends a notice to the follower. Earlier versions refuse that message.

import { RaftariumError } from "../shell/error.js";
import { warn } from "../shell/warn.js";

/** @typedef {Pick<import("../node.js").RaftNodeOptions, "id" | "cluster" | "firstStart">} Identity */

/**
 * @typedef {object} Notice
 * @property {string | undefined} cluster
 * @property {number} to The follower.
 * @property {number} term The term of the leader.
 * @property {number} acknowledged The last index that the follower has acknowledged in this term.
 */

/** No message of Raft begins like this, because its kind would be unknown. */
const MARK = new TextEncoder().encode("RFL1");

export const REMEDY =
  "A server that has lost data must not vote again. Stop it, and keep its storage. Start a server with a new id, another " +
  "storage, a state machine in its initial state, `voters: []` and `firstStart: true`. Give its address to all servers. Then " +
  "replace the old id with `setVoters` on the leader";

/** @param {string} code @param {string} message */
const refusal = (code, message) => new RaftariumError({ code, message, given: undefined, allowed: undefined }, undefined);

/** Returns the error for a storage that has lost data. @param {string} cause */
export const damaged = (cause) => refusal("damaged-storage", `${cause}. ${REMEDY}`);

/** Throws an error if the stored records contradict the option `firstStart`. @param {Identity} server @param {Uint8Array[]} records */
export function checkFirstStart({ id, firstStart }, records) {
  if (firstStart === null) return;

  if (records.length > 0 && firstStart) {
    const message = `server ${id} has run on this storage before. Start it with \`firstStart: false\`, which also notices an emptied storage`;
    throw refusal("storage-not-empty", message);
  }
  if (records.length === 0 && !firstStart) {
    const lost = `If this id has run before, the path is wrong or the data is lost. ${REMEDY}`;
    throw refusal("storage-empty", `the storage of server ${id} is empty. ${lost}. If this id has never run, pass \`firstStart: true\` for this one start`);
  }
}

/** Warns on the leader, and returns the message for the follower. @param {Notice} notice */
export function noticeOfLoss(notice) {
  warn(`server ${notice.to} has lost entries that it had acknowledged, so the leader no longer counts it. ${REMEDY}.`);
  return Uint8Array.of(...MARK, ...new TextEncoder().encode(JSON.stringify(notice)));
}

/** Returns the notice in a message, or `undefined` for other messages. @param {Uint8Array} message @returns {Notice | undefined} */
export function noticeIn(message) {
  if (MARK.some((byte, at) => message[at] !== byte)) return undefined;
  try {
    return JSON.parse(new TextDecoder().decode(message.subarray(MARK.length))) ?? undefined;
  } catch {
    return undefined;
  }
}

/**
 * Compares a notice with the own log. A server whose right storage is back has the entries again, and ignores the notice.
 * Returns the error that stops the server. A program with `firstStart: null` accepts losses, and only gets a warning.
 *
 * @param {Notice} notice
 * @param {Identity & { term: number, lastIndex: number }} server
 */
export function confirmLoss({ cluster, to, term, acknowledged }, server) {
  const isAddressed = cluster === server.cluster && to === server.id && term === server.term;
  if (!isAddressed || !Number.isSafeInteger(acknowledged) || server.lastIndex >= acknowledged) return undefined;

  const error = damaged(`server ${to} has acknowledged the entries up to ${acknowledged}, but its storage has lost some of them`);
  if (server.firstStart !== null) return error;
  warn(`${error.message}.`);
  return undefined;
}
