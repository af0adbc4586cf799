// Time in both directions, events, branches and saved runs.

import assert from "node:assert/strict";
import { before, test } from "node:test";

import { init, RaftariumError, Simulation } from "raftarium";

import { everything, leaders, refused } from "./harness.mjs";

before(() => init());

const put = (key, value) => ({ type: "request", client: 1, op: { type: "put", key, value } });

test("times are exact to a microsecond", () => {
  const sim = new Simulation({ seed: 42 });
  sim.advance(0.001);
  assert.equal(sim.now, 0.001);
  sim.advance(0.1 + 0.2);
  assert.equal(sim.now, 0.301);
  sim.seek(86_400.123);
  assert.equal(sim.now, 86_400.123);
  assert.equal(sim.view().now, 86_400.123);
});

test("a command takes effect 0.001 ms after the current time", () => {
  const sim = new Simulation({ seed: 42 });
  sim.advance(1_000);
  assert.equal(sim.dispatch({ type: "crash", server: 1 }), 1_000.001);
  assert.equal(sim.now, 1_000.001);
  assert.equal(sim.view().servers[0].role, null);
  assert.deepEqual(sim.toJSON().commands, [{ at: 1_000.001, command: { type: "crash", server: 1 } }]);
});

test("a cursor reads every event once", () => {
  const sim = new Simulation({ seed: 42 });
  let cursor;
  const read = [];
  for (let round = 0; round < 20; round += 1) {
    sim.advance(100);
    const { events, next } = sim.events(cursor);
    read.push(...events);
    cursor = next;
    assert.equal(next, sim.view().records);
  }
  assert.deepEqual(read, sim.events().events);
  assert.deepEqual(read.map((event) => event.id), read.map((_, index) => index));
  assert.deepEqual(sim.events(cursor), { events: [], next: cursor });

  sim.seek(500);
  const back = sim.events(cursor);
  assert.deepEqual(back.events, []);
  assert.ok(back.next < cursor, "the cursor is lower after going back");
});

test("causes come before their effects, and every chain of causes ends", () => {
  const sim = new Simulation({ seed: 42 });
  sim.advance(500);
  const at = sim.dispatch(put("x", "1"));
  sim.advance(300);
  const { events } = sim.events();
  const answered = events.find((event) => event.type === "answered");
  const chain = sim.causes(answered.id);
  assert.deepEqual(chain[0], answered);
  for (const [index, event] of chain.entries()) {
    const cause = chain[index + 1];
    assert.equal(event.cause, cause?.id ?? null);
    if (cause) assert.ok(cause.id < event.id && cause.at <= event.at);
  }
  assert.ok(events.some((event) => event.type === "commanded" && event.at === at && event.command.type === "request"));
});

test("going back and forward again shows the same states", () => {
  const sim = new Simulation({ seed: 7, servers: 3, link: { loss: 0.1 } });
  const seen = [];
  for (let at = 0; at <= 2_000; at += 250) {
    sim.seek(at);
    if (at === 1_000) sim.dispatch(put("x", "1"));
    seen.push([sim.now, sim.hash, sim.view()]);
  }
  for (const [at, hash, view] of [...seen.toReversed(), ...seen]) {
    sim.seek(at);
    assert.equal(sim.hash, hash);
    assert.deepEqual(sim.view(), view);
    assert.equal(sim.end, 2_000);
  }
});

test("one step back undoes one step", () => {
  const sim = new Simulation({ seed: 42 });
  sim.advance(1_000);
  sim.stepForward();
  const was = sim.view();
  assert.equal(sim.stepForward(), true);
  assert.notDeepEqual(sim.view(), was);
  assert.equal(sim.stepBack(), true);
  assert.deepEqual({ ...sim.view(), now: 0 }, { ...was, now: 0 });
  sim.seek(0);
  while (sim.stepBack());
  assert.equal(sim.now, 0);
  assert.equal(sim.stepBack(), false);
});

test("a command in the past creates a branch, and the old one remains", () => {
  const sim = new Simulation({ seed: 42 });
  sim.advance(1_000);
  sim.dispatch(put("x", "1"));
  sim.advance(1_000);
  const first = { hash: sim.hash, run: sim.toJSON() };
  sim.seek(500);
  sim.dispatch(put("x", "2"));
  sim.seek(2_000);
  const second = sim.hash;
  const about = { name: null, parent: null, from: 0, end: 2_000.001, active: false };
  assert.deepEqual(sim.branches, [
    { ...about, id: 0 },
    { ...about, id: 1, parent: 0, from: 500.001, end: 2_000, active: true },
  ]);
  assert.deepEqual(sim.toJSON(0), first.run);
  assert.deepEqual(sim.toJSON(1), sim.toJSON());

  sim.switchBranch(0);
  assert.equal(sim.now, 2_000);
  sim.seek(sim.end);
  assert.equal(sim.hash, first.hash);
  assert.deepEqual(sim.toJSON(), first.run);
  sim.switchBranch(1);
  assert.equal(sim.hash, second);

  sim.renameBranch(0, "x is 1");
  assert.equal(sim.branches[0].name, "x is 1");
  sim.renameBranch(0);
  assert.equal(sim.branches[0].name, null);
  refused(RaftariumError, "out-of-range", () => sim.renameBranch(0, ""));
  refused(RaftariumError, "active-branch", () => sim.deleteBranch(1));
  for (const call of ["switchBranch", "renameBranch", "deleteBranch", "toJSON"]) {
    refused(RaftariumError, "unknown-branch", () => sim[call](7));
    refused(RaftariumError, "unknown-branch", () => sim[call](-1));
    // `JSON.stringify` passes a text to `toJSON`, which ignores it.
    if (call !== "toJSON") refused(RaftariumError, "not-a-number", () => sim[call]("main"));
  }
  sim.deleteBranch(0);
  assert.deepEqual(sim.branches.map(({ id }) => id), [1]);
});

test("a command in the past drops the known future from its branch", () => {
  const sim = new Simulation({ seed: 42 });
  sim.advance(1_000);
  sim.dispatch(put("x", "1"));
  sim.advance(1_000);
  const first = sim.hash;
  sim.seek(500);
  sim.dispatch(put("x", "2"));
  assert.equal(sim.end, sim.now);
  assert.equal(sim.toJSON().commands.length, 1);
  sim.advance(1_500.001);
  assert.notEqual(sim.hash, first);
});

test("a scheduled command that has become impossible leaves an event", () => {
  const sim = new Simulation({ seed: 42 });
  sim.schedule(100, { type: "crash", server: 1 });
  sim.schedule(200, { type: "crash", server: 1 });
  sim.seek(300);
  const refusal = sim.events().events.find((event) => event.type === "commandRefused");
  assert.equal(refusal.at, 200);
  assert.equal(refusal.code, "server-down");
  assert.deepEqual(refusal.command, { type: "crash", server: 1 });
});

test("a run survives JSON unchanged", () => {
  const sim = new Simulation({
    seed: 18446744073709551615n,
    servers: 4,
    clients: 2,
    raft: { electionTimeoutMin: 100.5, noOpOnElection: false },
    link: { latencyMin: 0.001, loss: 0.123457 },
    disk: { writeMax: 7.777 },
    requestTimeout: 250,
    hosts: [{ turnMax: 0.5, applyMax: 3, snapshotEvery: 40 }, { blocksOnWrites: true, readsClockEarly: true, chunkBytes: 64 }],
    lateCopies: 0.25,
  });
  sim.advance(700);
  sim.dispatch(put("ключ", "значение"));
  sim.dispatch({ type: "setLink", from: 1, to: 2, both: false, settings: { latencyMin: 1, latencyMax: 99.999, loss: 1 } });
  sim.dispatch({ type: "partition", groups: [[1], [2, 3]] });
  sim.advance(700);
  sim.dispatch({ type: "heal", from: 1, to: 4 });
  sim.advance(1_000);
  assert.equal(sim.seed, "18446744073709551615");

  const run = sim.toJSON();
  assert.deepEqual(JSON.parse(JSON.stringify(run)), run, "the run is plain JSON");
  assert.equal(run.setup.lateCopies, 0.25);
  const unset = { readMax: 0, failingSnapshots: 0, stopsIfRemoved: false };
  assert.deepEqual(run.setup.hosts, [
    { turnMax: 0.5, blocksOnWrites: false, readsClockEarly: false, applyMax: 3, snapshotEvery: 40, chunkBytes: 256, ...unset },
    { turnMax: 0, blocksOnWrites: true, readsClockEarly: true, applyMax: 0, snapshotEvery: null, chunkBytes: 64, ...unset },
  ]);
  const again = Simulation.fromJSON(JSON.parse(JSON.stringify(run)));
  assert.equal(again.now, 0);
  again.seek(sim.now);
  assert.deepEqual(everything(again), everything(sim));
});

test("a link contains the whole run", () => {
  const sim = new Simulation({ seed: 7, servers: 3 });
  assert.equal(sim.toURL(), "#seed=7&servers=3");
  sim.advance(700);
  sim.dispatch({ type: "crash", server: 2 });
  sim.advance(1_000.5);
  const link = sim.toURL();
  assert.match(link, /^#run=1\.[A-Za-z0-9_-]+&at=[0-9.]+$/);
  for (const given of [link, link.slice(1), `https://example.org/raft/?a=b${link}`]) {
    const again = Simulation.fromURL(given);
    assert.equal(again.now, 0);
    again.seek(sim.now);
    assert.deepEqual(everything(again), everything(sim));
  }
});

test("a view is plain JSON, and a copy", () => {
  const sim = new Simulation({ seed: 42 });
  sim.advance(1_000);
  const view = sim.view();
  assert.deepEqual(JSON.parse(JSON.stringify(view)), view);
  const before = structuredClone(view);
  view.servers.length = 0;
  sim.advance(1);
  assert.deepEqual({ ...sim.view(), now: 1_000 }.servers.length, before.servers.length);
});

test("a view keeps the data of its moment, however late it is read", () => {
  const sim = new Simulation({ seed: 42, servers: 3 });
  sim.advance(1_000);
  const follower = (sim.leader % 3) + 1;

  // A state with more than 100 keys is created when it is read. The follower lags behind, and is then down.
  const [model, moments] = [new Map(), []];
  for (let number = 0; number < 400; number += 1) {
    const key = ["__proto__", "\uffff", "😀"][number] ?? `k${(number * 7) % 150}`;
    const isRemoval = number % 9 === 8;
    sim.dispatch(isRemoval ? { type: "request", client: 1, op: { type: "delete", key } } : put(key, `${number}`));
    sim.advance(150);
    if (isRemoval) model.delete(key);
    else model.set(key, `${number}`);

    if (number === 200) sim.isolate(follower);
    if (number === 300) sim.crash(follower);
    const pairs = [...model].sort(([a], [b]) => Buffer.compare(Buffer.from(a), Buffer.from(b)));
    const states = [1, 2, 3].map((id) => (id !== follower || number <= 200 ? pairs : number < 300 ? moments[200].states[id - 1] : []));
    moments.push({ view: sim.view({ last: 1 }), states });
  }
  for (const { view, states } of [moments[250], moments[20], moments[399]]) {
    sim.seek(view.now);
    moments.push({ view: sim.view(), states });
  }
  sim.free();

  for (const { view, states } of moments.toReversed()) {
    assert.deepEqual(structuredClone(view).servers.map((server) => Object.entries(server.state)), states);
    assert.deepEqual(JSON.parse(JSON.stringify(view)), view);
  }
});

test("keys can have the names of JavaScript's own properties", () => {
  const sim = new Simulation({ seed: 42 });
  sim.advance(1_000);
  const keys = ["__proto__", "constructor", "toString", "x"];
  for (const key of keys) {
    sim.dispatch(put(key, `of ${key}`));
    sim.advance(300);
  }
  const [leader] = leaders(sim.view());
  assert.deepEqual(Object.entries(leader.state).sort(), keys.map((key) => [key, `of ${key}`]).sort());
  assert.equal(Object.getPrototypeOf(leader.state), Object.prototype);
});

test("simulations do not affect each other", () => {
  const sims = Array.from({ length: 20 }, (_, seed) => new Simulation({ seed, servers: 3 }));
  for (const sim of sims) sim.advance(500);
  for (const [seed, sim] of sims.entries()) {
    const alone = new Simulation({ seed, servers: 3 });
    alone.advance(500);
    assert.equal(sim.hash, alone.hash);
    alone.free();
  }
  sims[3].free();
  refused(RaftariumError, "freed", () => sims[3].hash);
  assert.equal(sims[4].seed, 4);
});
