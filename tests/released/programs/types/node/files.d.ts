import type { Storage } from "../node.js";
export function fileStorage(folder: string): Storage;
