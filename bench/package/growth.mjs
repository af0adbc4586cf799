// @ts-check
// node growth.mjs FOLDER [WORD]: times the calls of `raftarium/node` and the conditions of scenarios in the npm package in FOLDER, at
// a large size and at ten times that size. A factor far above 10 shows a cost that grows faster than the work. WORD selects rows.

import { setMaxListeners } from "node:events";
import { resolve } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { pathToFileURL } from "node:url";

/** @import { RaftNode, RaftNodeOptions } from "../../web/js/node.js" */
/** @typedef {(size: number) => Promise<number> | number} Measure Returns the milliseconds for this size. */

/** The best of this many rounds counts, because Node compiles the hot code during the first round. */
const ROUNDS = 3;
const COMMAND = new Uint8Array(16);

const [folder = "", word = ""] = process.argv.slice(2);
const load = (/** @type {string} */ file) => import(pathToFileURL(resolve(folder, file)).href);
const server = /** @type {typeof import("../../web/js/node.js")} */ (await load("node.js"));
const simulator = /** @type {typeof import("../../web/js/index.js")} */ (await load("index.js"));
await simulator.init();

/** Returns the processor time of some work, with its garbage collection. @param {() => unknown} work */
async function time(work) {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e3;
}

/** Returns a storage in memory. */
function memory() {
  /** @type {Uint8Array[]} */
  let stored = [];
  return {
    load: async () => stored,
    save: async (/** @type {import("../../web/js/node.js").Write} */ { records, replace }) => {
      if (replace) stored = [];
      for (const record of records) stored.push(record);
    },
  };
}

/** Starts a cluster that S1 leads. Its clocks stand still afterwards, so a long call causes no election. @param {number} count */
async function start(count, /** @type {Partial<RaftNodeOptions>} */ options = {}) {
  /** @type {RaftNode[]} */
  const nodes = [];
  let end = Infinity;
  const clock = { now: () => Math.min(performance.now(), end), setTimeout, clearTimeout };
  const voters = Array.from({ length: count }, (_, place) => place + 1);
  for (const id of voters) {
    const send = (/** @type {number} */ to, /** @type {Uint8Array} */ message) => queueMicrotask(() => nodes[to - 1]?.receive(message));
    const times = id === 1 ? {} : { electionTimeoutMin: 60_000, electionTimeoutMax: 70_000 };
    const machine = { apply() {}, snapshot: () => COMMAND, restore() {} };
    nodes.push(await server.RaftNode.start({ id, voters, firstStart: null, storage: memory(), send, clock, ...times, ...machine, ...options }));
  }

  while (nodes.some((node) => node.applied === 0)) await nextTurn();
  end = performance.now();
  return nodes;
}

/** Makes many calls at once at one server. @param {number} count @param {number} id @param {(node: RaftNode) => Promise<unknown>} call */
function atOnce(count, id, call, /** @type {Partial<RaftNodeOptions>} */ options = {}) {
  return async (/** @type {number} */ size) => {
    const nodes = await start(count, options);
    const node = /** @type {RaftNode} */ (nodes[id - 1]);
    const ms = await time(() => Promise.all(Array.from({ length: size }, () => call(node))));
    await Promise.all(nodes.map((one) => one.close()));
    return ms;
  };
}

/** Waits without Raft. Its factor is that of the garbage collector, which has more work with objects that live longer. @type {Measure} */
function plainPromises(size) {
  return time(async () => {
    /** @type {((value: unknown) => void)[]} */
    const waiting = [];
    const results = Promise.all(Array.from({ length: size }, async () => new Promise((resolve) => void waiting.push(resolve))));
    await nextTurn();
    for (const resolve of waiting) resolve(undefined);
    await results;
  });
}

/** @type {Measure} */
async function restart(size) {
  const options = { storage: memory(), snapshotAfterEntries: 2 * size };
  await atOnce(1, 1, (node) => node.propose(COMMAND), options)(size);
  const machine = { apply() {}, snapshot: () => COMMAND, restore() {} };
  return time(async () => {
    const node = await server.RaftNode.start({ id: 1, voters: [1], send() {}, electionTimeoutMin: 2, electionTimeoutMax: 3, heartbeatInterval: 1, ...machine, ...options });
    while (node.applied < size) await nextTurn();
    await node.close();
  });
}

/** Plays a write in each second, with a condition that must never hold. @param {object} condition @returns {Measure} */
function never(condition) {
  return (seconds) => {
    const write = (/** @type {number} */ number) => ({ after: 1_000, never: [condition], do: [{ put: { client: 1, key: `k${number}`, value: "1" } }] });
    const steps = [{ at: 1, do: [{ time_out: "S1" }] }, { at: 100, name: "led" }, ...Array.from({ length: seconds }, (_, number) => write(number))];
    return time(() => simulator.Simulation.fromScenario(JSON.stringify({ version: 1, world: { servers: 3 }, steps })).free());
  };
}

const { signal } = new AbortController();
setMaxListeners(0, signal);
const huge = { at_least: 1e9 };
const conditions = [
  { leads: "S2" },
  { count: { what: "became_leader", since: "led", is: huge } },
  { delivered: { kind: "heartbeat", is: huge } },
  { led: { of: "S2", terms: [2] } },
  { granted: { to: "S2", term: 2, by: ["S1"] } },
  { refused: { to: "S2", term: 2, by: ["S1"] } },
  { term: { is: huge } },
  { commit: { is: huge } },
  { durable: { is: huge } },
  { log: { terms: [9] } },
  { log_length: { is: huge } },
  { base: { of: "S1", is: huge } },
  { value: { key: "k0", is: "2" } },
  { sessions: { is: huge } },
  { request: { number: 1, is: "superseded" } },
  { members: { voters: ["S1"] } },
  { tickets: { from: "counter", left: -1 } },
  { merged_value: { key: "k0", is: "2" } },
  { any: [{ under_way: { kind: "snapshot" } }, { leaders: 2 }, { role: { of: "S2", is: "leader" } }, { not: { up: "S2" } }, { not: { broken: [] } }] },
  { all: [{ same_logs: [] }, { same_states: [] }, { merged: [] }, "quiet", { leads: "S2" }] },
];

/** @type {[name: string, size: number, measure: Measure][]} */
const rows = [
  ["plain promises", 5_000, plainPromises],
  ["read, one server", 5_000, atOnce(1, 1, (node) => node.read())],
  ["read, leader", 5_000, atOnce(3, 1, (node) => node.read())],
  ["read, follower", 5_000, atOnce(3, 2, (node) => node.read())],
  ["read, one signal", 5_000, atOnce(1, 1, (node) => node.read({ signal }))],
  ["propose, one server", 5_000, atOnce(1, 1, (node) => node.propose(COMMAND))],
  ["propose, async apply", 5_000, atOnce(1, 1, (node) => node.propose(COMMAND), { apply: async () => {} })],
  ["propose, leader", 5_000, atOnce(3, 1, (node) => node.propose(COMMAND))],
  ["propose, follower", 5_000, atOnce(3, 2, (node) => node.propose(COMMAND))],
  ["start with a log", 5_000, restart],
  ["snapshot, kB", 1_000, (size) => atOnce(1, 1, (node) => node.propose(COMMAND), { snapshotAfterEntries: 1, snapshot: () => new Uint8Array(size << 10) })(1)],
  ...conditions.map((condition) => /** @type {[string, number, Measure]} */ ([`never ${Object.keys(condition).join()}, s`, 30, never(condition)])),
];

for (const [name, size, measure] of rows.filter(([name]) => name.includes(word))) {
  const best = [Infinity, Infinity];
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const [place, factor] of [1, 10].entries()) best[place] = Math.min(Number(best[place]), await measure(size * factor));
  }
  const [small = NaN, large = NaN] = best;
  console.log(`${name.padEnd(24)} ${size}: ${small.toFixed(0)} ms, ten times: ${large.toFixed(0)} ms, factor ${(large / small).toFixed(1)}`);
}
