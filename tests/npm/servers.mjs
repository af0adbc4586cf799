// @ts-check
// Servers of `raftarium/node` in one process and in real time. Each of them keeps a list of numbers.

import { mkdtempSync, rmSync } from "node:fs";
import path from "node:path";

import { RaftNode } from "raftarium/node";
import { fileStorage } from "raftarium/node/files";

import { until } from "./until.mjs";

/** @typedef {{ node: RaftNode, list: number[], errors: any[] }} Server */
/** @typedef {(server: Server) => Partial<import("raftarium/node").RaftNodeOptions>} Changes */

export class Servers {
  /** @type {Map<number, Server>} */
  running = new Map();
  /** The ids whose messages get lost. @type {Set<number>} */
  cut = new Set();
  #folder = mkdtempSync(path.join(import.meta.dirname, "servers-"));
  #voters;
  #warn;

  /** @param {import("node:test").TestContext} t @param {number[]} voters */
  constructor(t, voters) {
    this.#voters = voters;
    this.#warn = t.mock.method(console, "warn", () => {});
    t.after(async () => {
      for (const id of this.running.keys()) await this.close(id);
      rmSync(this.#folder, { recursive: true });
    });
  }

  get warnings() {
    return this.#warn.mock.calls.map((call) => String(call.arguments[0]));
  }

  /** @param {number} id */
  folderOf(id) {
    return path.join(this.#folder, String(id));
  }

  /** @param {number} id @param {Changes} changes */
  async start(id, changes = () => ({})) {
    const server = /** @type {Server} */ (/** @type {unknown} */ ({ list: [], errors: [] }));
    server.node = await RaftNode.start({
      id,
      voters: this.#voters,
      storage: fileStorage(this.folderOf(id)),
      send: (to, message) => void setImmediate(() => this.cut.has(id) || this.cut.has(to) || this.running.get(to)?.node.receive(message)),
      apply: (command) => server.list.push(...command),
      snapshot: () => Uint8Array.from(server.list),
      restore: (bytes) => void (server.list = [...bytes]),
      onError: (error) => server.errors.push(error),
      ...changes(server),
    });
    this.running.set(id, server);
    return server;
  }

  /** @param {number} id */
  async close(id) {
    await this.running.get(id)?.node.close().catch(() => {});
    this.running.delete(id);
  }

  /** Waits for a leader that can serve a read. */
  async leader() {
    /** @type {Server | undefined} */
    let leader;
    await until("a server leads", () => {
      leader = [...this.running.values()].find(({ node }) => node.role === "leader" && !this.cut.has(node.id));
      return leader?.node.read().then(() => true, () => false);
    });
    return /** @type {Server} */ (leader);
  }
}

/** Returns a promise that the test resolves. */
export function gate() {
  let open = () => {};
  /** @type {Promise<void>} */
  const opened = new Promise((resolve) => (open = resolve));
  return { opened, open };
}
