import type { Storage } from "../node.js";

/** Opens the storage of one server in the database `name` of IndexedDB. Two running servers must never share it. */
export function indexedDBStorage(name: string): Promise<Storage>;
