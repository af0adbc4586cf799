// @ts-check
// Keeps the ID of a cluster at the start of the first record. The core compares it with that of each message.

import { RaftariumError } from "../shell/error.js";

/** No first record without an ID begins like this, because no server has the id 0. */
const MARK = Uint8Array.of(0, ...new TextEncoder().encode("RFC1"));

/** Splits a first record into the ID and the rest. @param {Uint8Array} record @returns {[string | undefined, Uint8Array]} */
function split(record) {
  const end = MARK.length + 1 + (record[MARK.length] ?? Infinity);
  if (end > record.length || MARK.some((byte, at) => record[at] !== byte)) return [undefined, record];
  return [new TextDecoder().decode(record.subarray(MARK.length + 1, end)), record.subarray(end)];
}

/**
 * Returns the cluster of a server, and its records without the ID. Records without an ID get the wanted one.
 *
 * @param {string | undefined} wanted
 * @param {Uint8Array[]} records
 * @returns {[string | undefined, Uint8Array[]]}
 */
export function clusterOf(wanted, records) {
  const [stored] = records[0] ? split(records[0]) : [];
  if (stored !== undefined && wanted !== undefined && stored !== wanted) {
    const message = `the storage belongs to the cluster ${JSON.stringify(stored)}, but this server to ${JSON.stringify(wanted)}`;
    throw new RaftariumError({ code: "foreign-storage", message, given: wanted, allowed: stored }, undefined);
  }
  return [stored ?? wanted, records.map((record, at) => (at === 0 ? split(record)[1] : record))];
}

/** Returns a first record with the ID. @param {string | undefined} cluster @param {Uint8Array} record */
export function withCluster(cluster, record) {
  if (cluster === undefined) return record;
  const label = Uint8Array.of(...MARK, cluster.length, ...new TextEncoder().encode(cluster));
  const whole = new Uint8Array(label.length + record.length);
  whole.set(label);
  whole.set(record, label.length);
  return whole;
}
