// @ts-check
// Storage for a RaftNode in a file. Each write is one frame: a mark, its length, a checksum, and the records with their lengths.

import { createHash } from "node:crypto";
import { constants, mkdir, open, readFile, rename, truncate } from "node:fs/promises";
import path from "node:path";

import { lockFolder } from "./lock.js";

const MARK = Buffer.from("RFJ1");
const HEAD = 16;

/** @param {Uint8Array} body */
const checksum = (body) => createHash("sha256").update(body).digest().subarray(0, 8);

/** @param {Uint8Array} bytes */
function lengthOf(bytes) {
  const length = Buffer.alloc(4);
  length.writeUInt32LE(bytes.length);
  return length;
}

/** @param {Uint8Array[]} records */
function frame(records) {
  const body = Buffer.concat(records.flatMap((record) => [lengthOf(record), record]));
  return Buffer.concat([MARK, lengthOf(body), checksum(body), body]);
}

/** Returns the body of the frame at `start`, or `null` if it is not intact. @param {Buffer} file @param {number} start */
function bodyAt(file, start) {
  if (start + HEAD > file.length || !MARK.equals(file.subarray(start, start + 4))) return null;
  const end = start + HEAD + file.readUInt32LE(start + 4);
  const body = file.subarray(start + HEAD, end);
  return end <= file.length && checksum(body).equals(file.subarray(start + 8, start + HEAD)) ? body : null;
}

/** Whether an intact frame begins after `start`. @param {Buffer} file @param {number} start */
function goesOn(file, start) {
  let next = start;
  do next = file.indexOf(MARK, next + 1);
  while (next >= 0 && !bodyAt(file, next));
  return next >= 0;
}

/** Opens a file, writes the bytes, and waits for the disk. @param {string} file @param {string | number} flags @param {Buffer} [bytes] */
async function sync(file, flags, bytes) {
  const handle = await open(file, flags, 0o600);
  try {
    if (bytes) await handle.writeFile(bytes);
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/** Windows cannot sync folders. @param {string} folder */
const syncFolder = (folder) => process.platform !== "win32" && sync(folder, "r");

/** Creates a folder, so that it survives a crash. @param {string} folder */
async function create(folder) {
  const created = await mkdir(folder, { recursive: true });
  for (let name = folder; created && name.length >= created.length; name = path.dirname(name)) await syncFolder(path.dirname(name));
}

/** @param {string} folder @returns {import("../node.js").Storage} */
export function fileStorage(folder) {
  const file = path.resolve(folder, "records");
  return {
    claim: () => create(path.dirname(file)).then(() => lockFolder(path.dirname(file))),

    async load() {
      const bytes = await readFile(file).catch((error) => (error.code === "ENOENT" ? null : Promise.reject(error)));
      if (!bytes) return [];
      const records = [];
      let end = 0;
      for (let body = bodyAt(bytes, 0); body; body = bodyAt(bytes, end)) {
        for (let at = 0; at < body.length; at += 4 + body.readUInt32LE(at)) {
          records.push(body.subarray(at + 4, at + 4 + body.readUInt32LE(at)));
        }
        end += HEAD + body.length;
      }
      // A crash can tear only the last frame, and never the first one.
      if (end === 0 || goesOn(bytes, end)) throw new Error(`${file} is damaged after byte ${end}; replace this server by one with a new id, with setVoters`);
      if (end < bytes.length) await truncate(file, end);
      return records;
    },

    async save({ records, replace }) {
      // A deleted file must not come back without its start.
      if (!replace) return sync(file, constants.O_WRONLY | constants.O_APPEND, frame(records));
      await create(path.dirname(file));
      await sync(`${file}.new`, "w", frame(records));
      await rename(`${file}.new`, file);
      await syncFolder(path.dirname(file));
    },
  };
}
