import type { Storage } from "../node.js";

/**
 * Opens the storage of one server in the database `name` of IndexedDB. A running server locks it, and closes it at its end.
 *
 * In a window, this asks the browser never to clear the storage. For a worker, call `navigator.storage.persist()` in its page.
 */
export function indexedDBStorage(name: string): Promise<Storage>;
