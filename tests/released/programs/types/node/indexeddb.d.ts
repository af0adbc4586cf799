import type { Storage } from "../node.js";
export function indexedDBStorage(name: string): Promise<Storage>;
