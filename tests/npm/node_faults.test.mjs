// @ts-check
// Faults of the caller's functions, calls that must end, and damaged files.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { RaftNode } from "raftarium/node";
import { fileStorage } from "raftarium/node/files";

import { until } from "./until.mjs";

const BYTE = new Uint8Array(1);
const failure = new Error("broken");
const throws = () => {
  throw failure;
};
const rejects = async () => throws();

/** @param {import("node:test").TestContext} t @param {object} more */
async function start(t, more = {}) {
  const storage = { load: async () => null, save: async () => {} };
  const node = await RaftNode.start({ id: 1, voters: [1], firstStart: null, storage, send() {}, apply: () => 7, snapshot: () => BYTE, restore() {}, ...more });
  t.after(() => node.close().catch(() => {}));
  return node;
}

test("the faults of one server harm neither the process nor other servers", async (t) => {
  const healthy = await start(t);
  for (const [load, code] of [[throws, "storage-failed"], [rejects, "storage-failed"], [() => ["text"], "invalid-argument"], [() => "", "invalid-argument"], [() => ({}), "invalid-argument"]]) {
    await assert.rejects(start(t, { storage: { load, save() {} } }), { code });
  }
  await assert.rejects(start(t, { clock: { now: throws, setTimeout, clearTimeout } }), failure);
  for (const name of ["send", "apply", "snapshot", "changed"]) {
    for (const fault of [throws, rejects]) {
      let errors = 0;
      const onError = () => (errors += 1) && fault();
      const node = await start(t, { [name]: fault, onError, voters: name === "send" ? [1, 2] : [1], snapshotAfterEntries: 1 });
      await until(`${name} fails`, () => {
        node.propose(BYTE).catch(() => {});
        return errors > 0;
      });
      if (name !== "send") assert.deepEqual([node.role, node.leader], ["follower", null], name);
    }
  }
  await until("the healthy server leads", () => healthy.leader);
  assert.equal(await healthy.propose(BYTE), 7);
});

test("a call ends with its timeout or its signal", async (t) => {
  /** @type {RaftNode[]} */
  const nodes = [];
  const send = (/** @type {number} */ to, /** @type {Uint8Array} */ message) => nodes[to - 1]?.receive(message);
  // The clock stops after the election. Otherwise, the leader could step down before the timeouts on a slow machine.
  let end = Infinity;
  const clock = { now: () => Math.min(performance.now(), end), setTimeout, clearTimeout };
  for (const id of [1, 2]) nodes.push(await start(t, { id, voters: [1, 2], send, clock }));
  await until("a server leads", () => nodes.some(({ role }) => role === "leader"));
  end = performance.now();
  const leader = nodes.splice(0).find(({ role }) => role === "leader");
  assert.ok(leader);
  const controller = new AbortController();
  const calls = [
    assert.rejects(leader.propose(BYTE, { timeout: 1 }), { code: "unknown-outcome", message: /timeout of 1 ms/ }),
    assert.rejects(leader.read({ timeout: 1 }), { code: "leader-lost" }),
    assert.rejects(leader.propose(BYTE, controller), failure),
    assert.rejects(leader.read(controller), failure),
    assert.rejects(leader.propose(BYTE, { signal: AbortSignal.abort(failure) }), failure),
    assert.rejects(leader.propose(BYTE, { timeout: -1 }), { code: "invalid-argument" }),
  ];
  controller.abort(failure);
  await Promise.all(calls);
});

test("a file drops a torn last write, and refuses other damage", async (t) => {
  const folder = mkdtempSync(path.join(import.meta.dirname, "files-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const [storage, file] = [fileStorage(path.join(folder, "a/b")), path.join(folder, "a/b/records")];
  const load = async () => [...((await storage.load()) ?? [])].join(" ");
  assert.equal(await load(), "");
  for (const text of ["old", "one", "two"]) await storage.save({ records: [Buffer.from(text)], replace: text !== "two" });
  const { length } = readFileSync(file);
  const end = readFileSync(path.join(folder, "a/b/end"));
  await storage.save({ records: [Buffer.from("three"), Buffer.from("four")], replace: false });
  assert.equal(await load(), "one two three four");
  const whole = readFileSync(file);
  // A crash during the last write leaves the earlier `end`.
  writeFileSync(path.join(folder, "a/b/end"), end);
  for (let at = 0; at < whole.length; at += 1) {
    const damaged = at < length ? whole.map((byte, place) => byte ^ Number(place === at)) : whole.subarray(0, at);
    writeFileSync(file, damaged);
    if (at < length) await assert.rejects(load(), /is damaged after byte/);
    else assert.equal(await load(), "one two");
    assert.equal(readFileSync(file).length, at < length ? whole.length : length);
  }
});
