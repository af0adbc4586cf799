// @ts-check
// Short calls, partial settings, and waiting for a condition.

import assert from "node:assert/strict";
import { test } from "node:test";

import { init, Simulation } from "raftarium";

await init();

/** @param {import("raftarium").SimulationOptions} options */
function led(options = {}) {
  const sim = new Simulation({ seed: 1, ...options });
  sim.runUntil(() => sim.leader !== null);
  return { sim, leader: Number(sim.leader) };
}

test("commands change only the settings that they get", () => {
  const raft = { electionTimeoutMin: 1_000, electionTimeoutMax: 2_000 };
  const { sim } = led({ link: { latencyMin: 100, latencyMax: 200 }, disk: { writeMax: 50 }, raft });
  const link = (from = 1, to = 2) => sim.view().links.find((one) => one.from === from && one.to === to)?.settings;
  sim.dispatch({ type: "setLink", from: 1, to: 2, both: false, settings: { latencyMin: 150 } });
  sim.dispatch({ type: "setAllLinks", settings: { loss: 0.01 } });
  sim.schedule(sim.now + 1, { type: "setLink", from: 2, to: 1, settings: { duplicates: 0.5 } });
  sim.schedule(sim.now + 2, { type: "setAllLinks", settings: { latencyMax: 300 } });
  sim.advance(3);
  const usual = { ...sim.toJSON().setup.link, loss: 0.01, latencyMax: 300 };
  assert.deepEqual([link(), link(2, 1), link(3, 4)], [{ ...usual, duplicates: 0.5, latencyMin: 150 }, { ...usual, duplicates: 0.5 }, usual]);
  const { hash } = sim;
  assert.throws(() => sim.dispatch({ type: "setAllLinks", settings: { latencyMax: 120 } }), { code: "out-of-range" });
  assert.equal(sim.hash, hash);

  sim.dispatch({ type: "setDisk", server: 1, settings: { stalled: true } });
  assert.deepEqual(sim.view().servers[0]?.disk, { ...sim.toJSON().setup.disk, stalled: true });
  sim.dispatch({ type: "configure", server: 2, settings: { heartbeatInterval: 400 } });
  const { setup, commands } = sim.toJSON();
  assert.deepEqual(commands.at(-1)?.command, { type: "configure", server: 2, settings: { ...setup.raft, heartbeatInterval: 400 } });
});

test("a write does not wait for a deposed leader, and its run replays", () => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const { sim, leader } = led({ seed });
    sim.advance(100);
    sim.dispatch({ type: "partition", groups: [[leader, (leader % 5) + 1]] });
    const early = sim.write("x", "0");
    sim.runUntil(() => sim.leader !== leader);
    const late = sim.write("x", "1");
    sim.advance(500);
    assert.deepEqual([early.done, late.ok], [true, true], `seed ${seed}`);
    const copy = Simulation.fromURL(sim.toURL());
    copy.seek(sim.now);
    assert.equal(copy.hash, sim.hash);
  }
});

test("runUntil refuses an async condition, and can throw at its limit", () => {
  const { sim } = led();
  // @ts-expect-error A promise is no boolean.
  assert.throws(() => sim.runUntil(async () => false), /must not be async/);
  assert.throws(() => sim.runUntil(() => false, { limit: 10, throws: true }), { code: "limit-reached", message: /The run: .*#/ });
});

test("the views of a condition share old entries, and equal whole views", () => {
  const { sim, leader } = led({ servers: 3, raft: { snapshotAfterEntries: 40 }, requestTimeout: 400 });
  sim.dispatch({ type: "requests", client: 1, ops: Array(60).fill({ type: "put", key: "x", value: "1" }), every: 20 });
  sim.schedule(sim.now + 600, { type: "crash", server: leader });
  sim.schedule(sim.now + 1_100, { type: "restart", server: leader });
  /** @type {unknown[]} */
  const firsts = [];
  const compare = () => {
    assert.deepEqual(sim.view(), sim.view({ last: 1_000 }));
    return !firsts.push(sim.view().requests[0]);
  };
  sim.runUntil(compare, { limit: 1_600 });
  assert.ok(new Set(firsts).size < firsts.length / 2);
});

test("dispatch returns the time, or the things that it has created", () => {
  const { sim } = led();
  assert.equal(sim.dispatch({ type: "addServer" }), sim.now);
  assert.deepEqual(sim.dispatch({ type: "addServer" }, { created: true }), { at: sim.now, server: 7, request: null });
  const writes = ["a", "b", "c"].map((key) => sim.write(key, "1"));
  assert.throws(() => sim.rejoin(9), { code: "unknown-server" });
  sim.advance(500);
  assert.deepEqual(writes.map(({ id, client, ok }) => [id, client, ok]), [[0, 1, true], [1, 2, true], [2, 3, true]]);
  sim.seek(0);
  assert.equal(writes[0]?.done, false);
});

test("restart undoes a crash, and leaves the cut links", () => {
  const { sim } = led();
  sim.isolate(2);
  sim.crash(2);
  const { cuts } = sim.view();

  sim.restart(2);

  assert.equal(sim.view().servers[1]?.role, "follower");
  assert.deepEqual(sim.view().cuts, cuts);
  assert.throws(() => sim.restart(2), { code: "server-up" });
  assert.throws(() => sim.restart(9), { code: "unknown-server" });
});

test("subscribers get each event once and in order, whatever the others do", () => {
  const sim = new Simulation({ seed: 1 });
  const { next } = sim.events();
  /** @type {unknown[]} */
  const heard = [];
  const end = sim.subscribe((event) => {
    if (event.type !== "becameLeader") return;
    sim.crash(event.server);
    throw new Error("a listener fails");
  });
  sim.subscribe((event) => heard.push(event));
  assert.throws(() => sim.advance(1_000), /a listener fails/);
  end();
  sim.advance(1_000);
  assert.deepEqual(heard, sim.events(next).events);
});

test("a link delays one kind of message", () => {
  const { sim, leader } = led({ servers: 2 });
  sim.advance(100);
  sim.dispatch({ type: "delay", from: 1, to: 2, classes: ["append"], by: 5_000 });
  sim.write("x", "1", { server: leader });
  sim.advance(200);
  const slow = sim.view().packets.filter(({ sent, arrives }) => arrives - sent > 5_000);
  assert.deepEqual([[...new Set(slow.map(({ kind }) => kind.type))], sim.leader], [["append"], leader]);
  assert.equal(Simulation.fromScenario(sim.toScenario()).hash, sim.hash);
});
