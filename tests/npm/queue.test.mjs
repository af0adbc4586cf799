// A request waits for a free client.

import assert from "node:assert/strict";
import { test } from "node:test";

import { init, Simulation } from "raftarium";

await init();

const writeMany = (sim, count, options) => Array.from({ length: count }, (_, number) => sim.write("x", String(number), options));
const finish = (sim, requests) => sim.runUntil(() => requests.every(({ done }) => done), { throws: true });
const fields = (requests) => requests.map((request) => ({ ...request }));

test("the fourth write leaves when the first client gets its answer", () => {
  const sim = new Simulation({ seed: 1 });
  const [sent, fourth] = [writeMany(sim, 3), sim.write("y", "1")];
  assert.deepEqual([fourth.done, fourth.tries, fourth.id], [false, 0, -1]);
  assert.deepEqual(Object.keys(fourth), Object.keys(sent[0]));
  assert.deepEqual(sim.toJSON().commands.map(({ command }) => command.type), ["request", "request", "request", "enqueue"]);

  finish(sim, [...sent, fourth]);

  const [first] = sent.toSorted((one, other) => one.status.at - other.status.at);
  assert.deepEqual([fourth.ok, fourth.id, fourth.client, fourth.asked], [true, 3, first.client, first.status.at]);
});

test("the requests of a chosen client keep their order, and hold up no other request", () => {
  const sim = new Simulation({ seed: 1, clients: 2 });
  const writes = writeMany(sim, 8, { client: 2 });
  const read = sim.read("x", { client: 2 });
  const others = [sim.read("y"), sim.read("z")];

  finish(sim, [read, ...others]);

  assert.equal(read.value, "7");
  assert.ok(writes.every(({ ok, client }) => ok && client === 2));
  assert.ok(others[1].asked < read.asked);
});

test("waiting requests survive crashes, jumps in time, links and files", () => {
  for (const [seed, retries] of ["never", "plain", "session", "never"].entries()) {
    const sim = new Simulation({ seed, retries, servers: 3, clients: seed + 1, requestTimeout: 400 });
    sim.runUntil(() => sim.leader !== null);
    const writes = writeMany(sim, 20);
    sim.advance(60);
    sim.crash(sim.leader);
    const early = { now: sim.now, writes: fields(writes), link: sim.toURL(), run: sim.toJSON() };
    assert.equal(writes.at(-1).tries, 0);

    finish(sim, writes);
    sim.advance(1);
    const late = { now: sim.now, hash: sim.hash, writes: fields(writes) };
    assert.deepEqual(writes.map(({ id, op }) => [id, op.value]), writes.map((_, number) => [number, String(number)]));
    assert.deepEqual(sim.view().violations, []);
    assert.equal(Simulation.fromScenario(sim.toScenario()).hash, late.hash);

    sim.seek(early.now);
    assert.deepEqual(fields(writes), early.writes);
    for (const copy of [sim, Simulation.fromURL(early.link), Simulation.fromJSON(early.run)]) {
      copy.seek(late.now);
      assert.equal(copy.hash, late.hash, `seed ${seed}`);
    }
    assert.deepEqual(fields(writes), late.writes);
  }
});

test("a waiting request has its own outcome in each branch", () => {
  const sim = new Simulation({ seed: 1, servers: 3, clients: 1, requestTimeout: 1_000 });
  const [, write] = writeMany(sim, 2);
  finish(sim, [write]);

  sim.seek(1);
  for (const server of [1, 2]) sim.crash(server);
  finish(sim, [write]);
  assert.equal(write.status.type, "unknown");

  sim.switchBranch(0);
  assert.equal(write.ok, true);
  sim.seek(0);
  assert.equal(write.done, false);
});

test("a client that gives up drops only the requests that no other busy client may send", () => {
  const sim = new Simulation({ seed: 1, clients: 2 });
  const [, , shared] = writeMany(sim, 3);
  const own = sim.write("y", "1", { client: 1 });

  sim.dispatch({ type: "giveUp", client: 1 });
  assert.deepEqual([own.status, own.tries], [{ type: "unknown", at: sim.now }, 0]);

  finish(sim, [shared]);
  assert.equal(shared.ok, true);
});

test("the command enqueue needs no busy client, and can be scheduled", () => {
  const sim = new Simulation({ seed: 1, clients: 1 });
  const command = { type: "enqueue", op: { type: "increment", key: "n", by: 1 } };
  assert.equal(sim.dispatch(command, { created: true }).request.id, 0);

  for (let count = 0; count < 3; count += 1) sim.schedule(5, command);
  sim.seek(5);
  const read = sim.read("n");
  finish(sim, [read]);

  assert.equal(read.value, "4");
});

test("an invalid request is refused at once, even if it would wait", () => {
  const sim = new Simulation({ seed: 1 });
  writeMany(sim, 4);
  const [{ hash }, op] = [sim, { type: "get", key: "x" }];

  assert.throws(() => sim.write("x", "1", { client: 4 }), { code: "unknown-client" });
  assert.throws(() => sim.dispatch({ type: "enqueue", client: 4, op }), { code: "unknown-client" });
  assert.throws(() => sim.dispatch({ type: "enqueue", server: 9, op }), { code: "unknown-server" });
  assert.throws(() => sim.dispatch({ type: "enqueue", op: { ...op, key: "x".repeat(65) } }), /65 bytes/);
  assert.throws(() => sim.dispatch({ type: "request", client: 1, op }), { code: "client-busy", message: /enqueue/ });
  assert.equal(sim.hash, hash);
});

test("a write is a single command, however many clients are busy", (t) => {
  const sim = new Simulation({ seed: 1 });
  const dispatch = t.mock.method(sim, "dispatch");

  writeMany(sim, 5);
  sim.write("x", "1", { client: 2 });

  const types = dispatch.mock.calls.map((call) => call.arguments[0].type);
  assert.deepEqual(types, ["request", "request", "request", "enqueue", "enqueue", "enqueue"]);
});
