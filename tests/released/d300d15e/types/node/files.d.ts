import type { Storage } from "../node.js";

/**
 * Returns the storage of one server in the file `records` of `folder`, which is created if necessary. Each write waits for
 * the disk. Two running servers must never share a folder.
 *
 * An unfinished last write is dropped. If an earlier one is damaged, the server does not start, and the file stays as it is.
 */
export function fileStorage(folder: string): Storage;
