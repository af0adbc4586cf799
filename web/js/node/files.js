// @ts-check
// Storage for a RaftNode in a file. Each write is one frame: a mark, its length, a checksum, and the records with their lengths.
//
// A file that was cut looks like one with an unfinished write. So a second file, `end`, has the length after the last
// completed write. It needs no sync: after a power cut, it is older or unreadable, and never demands too much.

import { createHash } from "node:crypto";
import { constants, mkdir, open, readFile, rename, rm, truncate, writeFile } from "node:fs/promises";
import path from "node:path";

import { warn } from "../shell/warn.js";
import { lockFolder } from "./lock.js";
import { damaged, REMEDY } from "./loss.js";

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

/** @param {Buffer} body */
function recordsIn(body) {
  const records = [];
  for (let at = 0; at < body.length; at += 4 + body.readUInt32LE(at)) {
    records.push(body.subarray(at + 4, at + 4 + body.readUInt32LE(at)));
  }
  return records;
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

/** Returns the bytes of a file, or `null` if it is missing. @param {string} file */
const readIfPresent = (file) => readFile(file).catch((error) => (error.code === "ENOENT" ? null : Promise.reject(error)));

/**
 * @typedef {object} End
 * @property {Buffer} head The head of the first frame. An earlier version replaces the records without a new `end`.
 * @property {number} length
 */

/** Overwrites the file in place, so a killed process never leaves it empty. @param {string} file @param {End} end */
function writeEnd(file, { head, length }) {
  const number = Buffer.alloc(8);
  number.writeBigUInt64LE(BigInt(length));
  return writeFile(file, frame([head, number]), { flag: constants.O_WRONLY | constants.O_CREAT, mode: 0o600 });
}

/** Returns the length of the completed writes, or 0 if it is unknown. @param {string} file @param {Buffer} head */
async function completedLength(file, head) {
  const bytes = await readIfPresent(file);
  const body = bytes && bodyAt(bytes, 0);
  const [ownHead, number] = body ? recordsIn(body) : [];
  return ownHead?.equals(head) && number?.length === 8 ? Number(number.readBigUInt64LE()) : 0;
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
  const [file, endFile] = [path.resolve(folder, "records"), path.resolve(folder, "end")];
  /** @type {End | undefined} */
  let end;
  return {
    claim: () => create(path.dirname(file)).then(() => lockFolder(path.dirname(file))),

    async load() {
      const bytes = await readIfPresent(file);
      if (!bytes) return [];

      const records = [];
      let length = 0;
      for (let body = bodyAt(bytes, 0); body; body = bodyAt(bytes, length)) {
        for (const record of recordsIn(body)) records.push(record);
        length += HEAD + body.length;
      }

      // A crash can tear only the last frame, and never the first one.
      if (length === 0 || goesOn(bytes, length)) throw new Error(`${file} is damaged after byte ${length}. ${REMEDY}`);
      const head = Buffer.from(bytes.subarray(0, HEAD));
      const completed = await completedLength(endFile, head);
      if (length < completed) throw damaged(`${file} had ${completed} bytes, but only ${length} are left intact`);

      if (length < bytes.length) {
        if (completed === 0) warn(`${file} ends with an incomplete write. This is normal after a crash. If the file was cut, data is lost. ${REMEDY}.`);
        await truncate(file, length);
      }
      end = { head, length };
      return records;
    },

    async save({ records, replace }) {
      const bytes = frame(records);
      if (replace && records.length === 0) {
        await create(path.dirname(file));
        for (const name of [endFile, file]) await rm(name, { force: true });
        await syncFolder(path.dirname(file));
        end = undefined;
      } else if (replace) {
        await create(path.dirname(file));
        await sync(`${file}.new`, "w", bytes);
        await rename(`${file}.new`, file);
        await syncFolder(path.dirname(file));
        end = { head: Buffer.from(bytes.subarray(0, HEAD)), length: bytes.length };
      } else {
        // A deleted file must not come back without its start.
        await sync(file, constants.O_WRONLY | constants.O_APPEND, bytes);
        if (end) end.length += bytes.length;
      }

      if (end) await writeEnd(endFile, end);
    },
  };
}
