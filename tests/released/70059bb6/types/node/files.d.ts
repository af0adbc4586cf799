import type { Storage } from "../node.js";

/**
 * Returns the storage of one server in the file `records` of `folder`, which is created if necessary. Each write waits for
 * the disk. A running server locks the folder with a socket in it, so a second one on this machine does not start.
 *
 * An unfinished last write is dropped. If a completed write is damaged or missing, the server does not start, and changes
 * nothing. The file `end` has the length of the completed writes.
 */
export function fileStorage(folder: string): Storage;
