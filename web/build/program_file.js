// @ts-check
// Reads the program in a file: `raft.js` of a project, a downloaded version, or the project's zip file.
//
// Sizes are checked before anything is read or unpacked. The message of each error is a cause that people can read.

import { unzipSync } from "fflate";

import { withoutModuleLines } from "./module_lines.js";
import { CODE_MAX } from "./program.js";

/** No encoding needs more than four bytes for a character or a line break. The rest is for imports and exports. */
const TEXT_BYTES_MAX = 4 * CODE_MAX + 1_000;
/** A project that people have packed again may contain its history and its packages. */
const FILE_BYTES_MAX = 30_000_000;
const ENTRIES_MAX = 65_535;

const TOO_LONG = `A program can have at most ${CODE_MAX.toLocaleString("en")} characters, and this one is longer.`;
const NO_TEXT =
  "It is no text, or it is in UTF-16 without a byte-order mark. Choose raft.js or my-raft.txt in UTF-8, or my-raft.zip.";
/** Our own files may hold any text of the editor. Browsers add a number to a repeated name. */
const OWN_NAME = /^(my-)?raft\b[^.]*\.(js|txt)$/i;
const PROGRAM_ENTRY = /(^|[/\\])raft\.js$/;

/**
 * @param {Uint8Array} zip
 * @param {import("fflate").UnzipFileFilter} filter
 */
function unzip(zip, filter) {
  try {
    return unzipSync(zip, { filter });
  } catch {
    throw new Error("This zip file is damaged or encrypted.");
  }
}

/**
 * Returns the bytes of `raft.js`.
 *
 * @param {Uint8Array} zip
 */
function unpack(zip) {
  /** @type {import("fflate").UnzipFileInfo[]} */
  const entries = [];
  unzip(zip, (entry) => {
    if (entries.push(entry) > ENTRIES_MAX) throw new RangeError("The number of entries is invalid.");
    return false;
  });

  const [entry, other] = entries.filter(({ name }) => PROGRAM_ENTRY.test(name) && !name.includes("node_modules"));
  if (!entry) throw new Error("This zip file has no raft.js.");
  if (other) throw new Error("This zip file has more than one raft.js. Unpack it, and choose one.");
  if (Math.max(entry.size, entry.originalSize) > TEXT_BYTES_MAX) throw new Error(TOO_LONG);

  return unzip(zip, ({ name }) => name === entry.name)[entry.name] ?? new Uint8Array();
}

/**
 * Returns the text in UTF-8, in UTF-16 with a byte-order mark, or in the western encoding of Windows.
 *
 * @param {Uint8Array} bytes
 */
function decode(bytes) {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return decodeAs("utf-16le", bytes);
  if (first === 0xfe && second === 0xff) return decodeAs("utf-16be", bytes);

  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return decodeAs("windows-1252", bytes);
  }
}

/**
 * @param {string} encoding
 * @param {Uint8Array} bytes
 */
const decodeAs = (encoding, bytes) => new TextDecoder(encoding).decode(bytes);

/**
 * Returns the program as the editor shows it, or throws an error with the cause.
 *
 * @param {File} file
 */
export async function readProgram(file) {
  if (/\.jsonl$/i.test(file.name)) throw new Error("It is a run, and no program. Drop it on the lab to play it.");
  if (file.size > FILE_BYTES_MAX) throw new Error(`It has more than ${FILE_BYTES_MAX / 1e6} MB.`);

  const buffer = await file.arrayBuffer().catch(() => {
    throw new Error("The browser can't read it. If it is a folder, choose raft.js in it.");
  });
  const whole = new Uint8Array(buffer);
  const isZip = whole[0] === 0x50 && whole[1] === 0x4b && (whole[2] === 3 || whole[2] === 5);
  const bytes = isZip ? unpack(whole) : whole;

  const text = decode(bytes.subarray(0, TEXT_BYTES_MAX)).replace(/\r\n?/g, "\n");
  if (text.includes("\0")) throw new Error(NO_TEXT);
  if (bytes.length > TEXT_BYTES_MAX || text.length > 2 * CODE_MAX) throw new Error(TOO_LONG);

  const code = withoutModuleLines(text);
  if (code.length > CODE_MAX) throw new Error(TOO_LONG);
  if (code.trim() === "") throw new Error("It is empty.");
  if (!isZip && !OWN_NAME.test(file.name) && !/^[ \t]*(class|const|let|var)\s+Raft\b/m.test(code))
    throw new Error("It has no class Raft.");

  return code;
}
