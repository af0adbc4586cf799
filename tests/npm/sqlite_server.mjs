// @ts-check
// A server of `sqlite.test.mjs`. Each command adds a row to a SQLite database, and nothing here prevents duplicates.
// The parent process carries the messages between the servers.

import { rmSync } from "node:fs";

import sqlite from "node-sqlite3-wasm";
import { RaftNode } from "raftarium/node";
import { fileStorage } from "raftarium/node/files";

/** @typedef {{ message?: Uint8Array, call?: number, command?: string }} Input A call without a command is a read. */

/** @type {{ id: number, firstStart: boolean, snapshotAfterEntries: number }} */
const options = JSON.parse(String(process.argv[2]));
const tell = (/** @type {object} */ output) => void process.send?.(output);
process.on("disconnect", () => process.exit());

// This build of SQLite locks a database with a folder, which a killed process leaves behind.
rmSync(`${options.id}.db.lock`, { recursive: true, force: true });
const database = new sqlite.Database(`${options.id}.db`);
database.exec("PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; CREATE TABLE IF NOT EXISTS commands (name TEXT)");

const rows = () => database.all("SELECT name FROM commands ORDER BY rowid").map(({ name }) => name);
const insert = (/** @type {string} */ name) => void database.run("INSERT INTO commands VALUES (?)", name);

const rowsAtStart = rows().length;
const node = await RaftNode.start({
  ...options,
  voters: [1, 2, 3],
  storage: fileStorage(`raft-${options.id}`),
  send: (to, message) => tell({ to, message }),
  apply: async (command) => insert(new TextDecoder().decode(command)),
  snapshot: () => Buffer.from(JSON.stringify(rows())),
  restore(snapshot) {
    database.exec("BEGIN; DELETE FROM commands");
    for (const name of JSON.parse(new TextDecoder().decode(snapshot))) insert(name);
    database.exec("COMMIT");
  },
});

process.on("message", async (/** @type {Input} */ { message, call, command }) => {
  if (message) return void node.receive(message);

  try {
    await (command ? node.propose(Buffer.from(command)) : node.read());
    tell({ call, rows: rows() });
  } catch {
    tell({ call });
  }
});

// Before the replay, `applied` is the last index in the stored snapshot.
tell({ started: { rowsAtStart, snapshotIndex: node.applied } });
await node.closed;
