// Passes records to the storage, one call at a time. Records that come during a call share the next one.

import { RaftariumError } from "../shell/error.js";
import { toBytes } from "./arguments.js";

function storageFailed(cause) {
  const message = `the storage failed, so the server has stopped: ${cause?.message ?? String(cause)}`;
  return new RaftariumError({ code: "storage-failed", message }, { cause });
}

export function inUse(place) {
  const message = `another server is running on ${place}. Stop it first, or give this server a storage of its own`;
  return new RaftariumError({ code: "storage-in-use", message, given: place });
}

// Makes this server the only one on the storage. Returns the function that ends this.
export async function claim(storage) {
  try {
    const release = await storage.claim?.();
    return async () => (typeof release === "function" ? release() : undefined);
  } catch (cause) {
    throw cause?.code === "storage-in-use" ? cause : storageFailed(cause);
  }
}

// Returns the stored records. A new storage may return nothing at all.
export async function loadRecords(storage) {
  let records;
  try {
    records = (await storage.load()) ?? [];
    if (typeof records === "object" && Symbol.iterator in records) records = [...records];
  } catch (cause) {
    throw cause instanceof RaftariumError && cause.code === "damaged-storage" ? cause : storageFailed(cause);
  }
  try {
    return records.map(toBytes);
  } catch {
    const allowed = "a list of the Uint8Arrays that `save` got, or null";
    const given = Array.isArray(records) ? `a list with a value of type ${typeof records.find((one) => !ArrayBuffer.isView(one))}` : `a value of type ${typeof records}`;
    const message = `storage.load() returns ${given}, but must return ${allowed}. If you store text, convert it back to bytes`;
    throw new RaftariumError({ code: "invalid-argument", message, given: records, allowed });
  }
}

export async function replaceRecords(storage, records) {
  try {
    await storage.save({ records, replace: true });
  } catch (cause) {
    throw storageFailed(cause);
  }
}

export class Disk {
  // The id of the last write that the storage has completed.
  written = 0;
  #storage;
  #failed;
  #queue = [];
  #saving;
  #closed = false;

  constructor(storage, failed) {
    this.#storage = storage;
    this.#failed = failed;
  }

  // Calls `done` when the storage contains the record.
  write(write, done) {
    this.#queue.push({ ...write, done });
    this.#saving ??= this.#save();
  }

  // Forgets the waiting records, and returns a promise for the end of the current call.
  async close() {
    this.#closed = true;
    await this.#saving;
  }

  async #save() {
    try {
      while (this.#queue.length > 0 && !this.#closed) {
        const batch = this.#queue.splice(0);
        const first = batch.findLastIndex(({ replace }) => replace);
        const records = batch.slice(Math.max(0, first)).map(({ record }) => record);
        await this.#storage.save({ records, replace: first >= 0 });
        for (const { id, done } of batch) {
          this.written = id ?? this.written;
          done();
        }
      }
    } catch (cause) {
      this.#failed(storageFailed(cause));
    } finally {
      this.#saving = undefined;
    }
  }
}
