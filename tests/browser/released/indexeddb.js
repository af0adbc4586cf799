// @ts-check
// Storage for a RaftNode in IndexedDB. A transaction takes effect completely or not at all.

/** @param {string} name @returns {Promise<import("../node.js").Storage>} */
export async function indexedDBStorage(name) {
  const opening = indexedDB.open(name);
  opening.onupgradeneeded = () => opening.result.createObjectStore("records", { autoIncrement: true });
  const database = await resultOf(opening);
  return {
    load: () => resultOf(database.transaction("records").objectStore("records").getAll()),
    save({ records, replace }) {
      // "strict" waits until the records are on the disk.
      const transaction = database.transaction("records", "readwrite", { durability: "strict" });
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
