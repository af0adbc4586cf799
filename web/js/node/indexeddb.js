// @ts-check
// Storage for a RaftNode in IndexedDB. A transaction takes effect completely or not at all.

import { inUse } from "./disk.js";

/** The time in which the browser ends the lock of a tab that has closed, in milliseconds. */
const HANDOVER = 1_000;

/** Returns the function that ends the lock. @param {string} name @returns {Promise<() => Promise<unknown>>} */
function lock(name) {
  const locks = globalThis.navigator?.locks;
  if (!locks) {
    console.warn(`Raftarium can lock ${name} only in a page with https or on localhost, so never start two servers on it.`);
    return Promise.resolve(async () => {});
  }
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(HANDOVER);
    const hold = () => new Promise((end) => resolve(() => (end(undefined), held)));
    /** @type {Promise<unknown>} */
    const held = locks.request(`raftarium/node ${name}`, { signal }, hold);
    held.catch((error) => reject(signal.aborted ? inUse(`the database ${name}`) : error));
  });
}

/** @param {string} name */
function open(name) {
  const opening = indexedDB.open(name);
  opening.onupgradeneeded = () => opening.result.createObjectStore("records", { autoIncrement: true });
  return resultOf(opening);
}

/** @param {string} name @returns {Promise<import("../node.js").Storage>} */
export async function indexedDBStorage(name) {
  /** @type {IDBDatabase | undefined} */
  let opened = await open(name);
  const database = async () => (opened ??= await open(name));
  // A browser that is short of space clears other storage first.
  globalThis.navigator?.storage?.persist?.().catch(() => {});
  return {
    async claim() {
      const close = () => (opened = void opened?.close());
      const release = await lock(name).catch((error) => (close(), Promise.reject(error)));
      return () => (close(), release());
    },
    load: async () => resultOf((await database()).transaction("records").objectStore("records").getAll()),
    async save({ records, replace }) {
      // "strict" waits until the records are on the disk.
      const transaction = (await database()).transaction("records", "readwrite", { durability: "strict" });
      const store = transaction.objectStore("records");
      if (replace) store.clear();
      for (const record of records) store.add(record);
      return new Promise((resolve, reject) => {
        transaction.oncomplete = resolve;
        transaction.onabort = () => reject(transaction.error);
      });
    },
  };
}

/** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
function resultOf(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
