// @ts-check
// Nothing overtakes an async `apply`, `snapshot` or `restore`.

import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";

import { gate, Servers } from "./servers.mjs";
import { until } from "./until.mjs";

const NUMBERS = Array.from({ length: 30 }, (_, place) => place + 1);

/** The options of a server that calls no election. */
const PATIENT = { firstStart: null, electionTimeoutMin: 600_000, electionTimeoutMax: 700_000 };

/** A clock that moves only with `tick`, so that a leader never steps down on a slow machine. Its timers are real. */
function steppedClock() {
  let now = 0;
  return { now: () => now, setTimeout, clearTimeout, tick: () => (now += 50) };
}

/** Returns a storage in memory. `has` tells whether its first record contains the bytes. */
function memory() {
  /** @type {Uint8Array[]} */
  let stored = [];
  return {
    load: async () => stored,
    save: async (/** @type {import("raftarium/node").Write} */ { records, replace }) => (stored = [...(replace ? [] : stored), ...records]),
    has: (/** @type {number[]} */ bytes) => Buffer.from(stored[0] ?? []).includes(Buffer.from(bytes)),
  };
}

test("concurrent commands take effect in order, and all survive snapshots and a restart", async (t) => {
  const servers = new Servers(t, [1]);
  let [running, most] = [0, 0];
  /** @template T @param {number} turns @param {() => T} act */
  const slowly = async (turns, act) => {
    most = Math.max(most, (running += 1));
    for (let turn = 0; turn < turns; turn += 1) await nextTurn();
    running -= 1;
    return act();
  };
  /** @type {import("./servers.mjs").Changes} */
  const changes = (server) => ({
    firstStart: null,
    snapshotAfterEntries: 4,
    apply: ([number = 0]) => slowly(40 - number, () => server.list.push(number)),
    snapshot: () => slowly(5, () => Uint8Array.from(server.list)),
    restore: (bytes) => slowly(50, () => (server.list = [...bytes])),
  });
  await servers.start(1, changes);
  const { node } = await servers.leader();

  const answers = await Promise.all(NUMBERS.slice(0, 15).map((number) => node.propose(Uint8Array.of(number))));
  for (const number of NUMBERS.slice(15)) answers.push(await node.propose(Uint8Array.of(number)));
  await servers.close(1);
  const again = await servers.start(1, changes);
  assert.ok(again.list.length > 0, "the start waits for the snapshot");
  await servers.leader();

  assert.deepEqual({ answers, list: again.list, most }, { answers: NUMBERS, list: NUMBERS, most: 1 });
});

test("a read sees each earlier command, and no half of a later one", async (t) => {
  const servers = new Servers(t, [1]);
  const { list } = await servers.start(1, (server) => ({
    firstStart: null,
    storage: memory(),
    async apply([number = 0]) {
      server.list.push(number);
      await nextTurn();
      server.list.push(number);
    },
  }));
  const { node } = await servers.leader();

  // Commands come faster than the server applies them.
  const proposals = [];
  const reads = [];
  for (const number of NUMBERS) {
    const begun = list.length;
    proposals.push(node.propose(Uint8Array.of(number)), node.propose(Uint8Array.of(number)));
    reads.push(node.read().then(() => ({ begun, seen: list.length })));
    await nextTurn();
  }
  await Promise.all(proposals);
  const lengths = await Promise.all(reads);

  assert.deepEqual(lengths.filter(({ begun, seen }) => seen % 2 === 1 || seen < begun), []);
});

test("a rejected apply stops the server before the next command, and a restart repeats it", async (t) => {
  for (const reason of [new Error("the database is down"), undefined]) {
    const servers = new Servers(t, [1]);
    const { node, list } = await servers.start(1, (server) => ({
      firstStart: null,
      snapshotAfterEntries: 1,
      apply: async ([number = 0]) => (number === 2 ? Promise.reject(reason) : server.list.push(number)),
    }));
    await servers.leader();

    await Promise.allSettled([1, 2, 3].map((number) => node.propose(Uint8Array.of(number))));
    assert.deepEqual(list, [1]);
    await assert.rejects(node.closed, reason ?? /rejected with undefined/);

    await servers.start(1);
    assert.deepEqual((await servers.leader()).list, [1, 2, 3]);
  }
});

test("close waits for the running apply, and a slow apply gets a warning", async (t) => {
  const servers = new Servers(t, [1]);
  const [begun, slow] = [gate(), gate()];
  // Long timers end at once.
  const clock = { now: () => performance.now(), setTimeout: (/** @type {() => void} */ act, /** @type {number} */ delay) => setTimeout(act, delay > 1_000 ? 0 : delay), clearTimeout };
  const { node, list } = await servers.start(1, (server) => ({
    firstStart: null,
    clock,
    async apply(command) {
      begun.open();
      await slow.opened;
      server.list.push(...command);
    },
  }));
  await until("the server leads", () => node.leader);
  const proposals = Promise.allSettled([1, 2].map((number) => node.propose(Uint8Array.of(number), { timeout: Infinity })));
  await begun.opened;

  const closing = node.close().then(() => [...list]);
  await proposals;
  await assert.rejects(servers.start(1), { code: "storage-in-use" });
  await until("the server warns", () => servers.warnings.some((text) => text.includes("apply takes more than 10 seconds on server 1")));
  slow.open();

  assert.deepEqual([await closing, list], [[1], [1]]);
});

for (const slowCall of ["apply", "snapshot"]) {
  test(`a snapshot of the leader waits for a slow ${slowCall}, and reads wait for its restore`, async (t) => {
    const [begun, slow, restoring, restored] = [gate(), gate(), gate(), gate()];
    t.after(() => [slow, restored].forEach(({ open }) => open()));
    const servers = new Servers(t, [1, 2, 3]);
    const hold = async (/** @type {string} */ name) => name === slowCall && (begun.open(), slow.opened);
    const [storage, leadersStorage] = [memory(), memory()];
    const clock = steppedClock();
    const leader = await servers.start(1, () => ({ firstStart: null, clock, storage: leadersStorage, snapshotAfterEntries: 1 }));
    await servers.start(2, () => ({ ...PATIENT, storage: memory() }));
    /** Each read keeps the leader's majority while its time passes. @param {string} story @param {() => unknown} holds */
    const leadUntil = (story, holds) => until(story, () => leader.node.read().then(clock.tick).then(holds));
    const follower = await servers.start(3, (server) => ({
      ...PATIENT,
      storage,
      snapshotAfterEntries: 2,
      apply: (command) => hold("apply").then(() => server.list.push(...command)),
      snapshot: () => (server.node ? hold("snapshot") : Promise.resolve()).then(() => Uint8Array.from(server.list)),
      async restore(bytes) {
        restoring.open();
        await restored.opened;
        server.list = [...bytes];
      },
    }));
    await until("a server leads", () => leader.node.role === "leader" || void clock.tick());
    await leader.node.propose(Uint8Array.of(1));
    await leadUntil("the follower is busy", () => Promise.race([begun.opened.then(() => true), nextTurn()]));

    servers.cut.add(3);
    for (let round = 0; round < 3; round += 1) await Promise.all(Array.from({ length: 1_000 }, () => leader.node.propose(Uint8Array.of(7))));
    // With a snapshot of the last entry, no later command hides a missing wait.
    await leadUntil("the leader has a snapshot of all commands", () => leadersStorage.has(leader.list));
    await leader.node.read();
    servers.cut.clear();
    await leadUntil("the follower stores the snapshot", () => storage.has(leader.list));
    const read = follower.node.read().then(() => [...follower.list]);
    slow.open();
    await restoring.opened;
    for (let trip = 0; trip < 3; trip += 1) await leader.node.read();
    assert.ok(follower.node.applied < 100, "`applied` waits for the restore");
    restored.open();
    assert.deepEqual(await read, leader.list);

    await servers.close(3);
    const again = await servers.start(3, () => ({ ...PATIENT, storage }));
    await leadUntil("the follower is up to date", () => again.node.applied === leader.node.applied);
    assert.deepEqual(again.list, leader.list);
  });
}

test("calls that wait together share one timer and one listener, and end by themselves", async (t) => {
  const servers = new Servers(t, [1]);
  /** The running timers with the timeout of this test. @type {Set<() => void>} */
  const timers = new Set();
  const clock = {
    now: () => performance.now(),
    setTimeout: (/** @type {() => void} */ act, /** @type {number} */ time) => (time === 77_000 ? (timers.add(act), act) : setTimeout(act, time)),
    clearTimeout: (/** @type {any} */ timer) => void (timers.delete(timer) || clearTimeout(timer)),
  };
  const applying = gate();
  await servers.start(1, () => ({ firstStart: true, clock, apply: () => applying.opened }));
  const { node } = await servers.leader();
  const stopping = new AbortController();
  const propose = (/** @type {{ signal?: AbortSignal }} */ options) =>
    Promise.all(NUMBERS.map((number) => node.propose(Uint8Array.of(number), { timeout: 77_000, ...options }).then(() => "done", (error) => error.code ?? error)));

  const [aborted, expired] = [propose({ signal: stopping.signal }), propose({})];
  await nextTurn();
  const later = propose({});
  assert.deepEqual([timers.size, getEventListeners(stopping.signal, "abort").length], [2, 1]);

  stopping.abort("aborted");
  [...timers][0]?.();
  applying.open();
  const ends = await Promise.all([aborted, expired, later]);
  assert.deepEqual(ends.map((all) => [...new Set(all)]), [["aborted"], ["unknown-outcome"], ["done"]]);
  assert.deepEqual([timers.size, getEventListeners(stopping.signal, "abort").length], [0, 0]);
});
