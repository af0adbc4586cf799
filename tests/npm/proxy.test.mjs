// The package's objects work through proxies such as Vue's, and print their state in a console.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { inspect } from "node:util";

import { ask, init, RaftariumError, Simulation } from "raftarium";
import { check } from "raftarium/check";
import { explain } from "raftarium/explain";
import { RaftNode } from "raftarium/node";
import { testStateMachine } from "raftarium/testing";

import { everything, repository } from "./harness.mjs";
import { until } from "./until.mjs";

await init();

/** Wraps an object, and all objects and functions that it hands out. */
function deep(value) {
  if (Object(value) !== value) return value;
  return new Proxy(value, {
    get(target, key, receiver) {
      const found = Reflect.get(target, key, receiver);
      return key === "prototype" ? found : deep(found);
    },
  });
}

const PROXIES = {
  "an empty proxy": (value) => new Proxy(value, {}),
  "a deep proxy": deep,
  "a proxy of a proxy": (value) => deep(deep(value)),
};

/** Uses a simulation, with `wrap` around it and around all arguments. */
function play(wrap) {
  const sim = wrap(new Simulation(wrap({ seed: 1, raft: { preVote: true } })));
  const heard = [];
  sim.subscribe(({ id }) => heard.push(id));
  sim.runUntil(() => sim.view().servers.some(({ role }) => role === "leader"), wrap({ limit: 5_000 }));

  const writes = ["1", "2", "3"].map((value) => wrap(sim.write("x", value, wrap({ client: 1 }))));
  sim.crash(2);
  sim.restart(2);
  sim.dispatch(wrap({ type: "partition", groups: [[2]] }));
  sim.advance(1_000);

  const copy = wrap(Simulation.fromJSON(wrap(sim.toJSON())));
  return JSON.stringify([everything(sim), everything(copy), heard, writes, writes.map(({ ok }) => ok), inspect(sim)]);
}

function startNode(wrap) {
  let bytes = Uint8Array.of();
  const machine = {
    apply: (command) => [...(bytes = command)],
    snapshot: () => wrap(bytes),
    restore: (snapshot) => (bytes = snapshot),
  };
  const storage = { load: async () => null, save: async () => {} };
  return RaftNode.start(wrap({ id: 1, voters: [1], firstStart: true, storage, send() {}, ...machine }));
}

for (const [name, wrap] of Object.entries(PROXIES)) {
  test(`a simulation and its requests work through ${name}`, () => {
    assert.equal(play(wrap), play((value) => value));
  });

  test(`${name} and its simulation share subscribers, errors and their end`, () => {
    const sim = new Simulation({ seed: 1 });
    const heard = [];
    wrap(sim).subscribe(({ type }) => heard.push(type));
    sim.advance(500);
    assert.ok(heard.includes("becameLeader"));

    assert.throws(() => wrap(sim).crash(9), (error) => wrap(error) instanceof RaftariumError && wrap(error).code === "unknown-server");

    wrap(sim).free();
    wrap(sim)[Symbol.dispose]();
    assert.throws(() => sim.now, { code: "freed" });
  });

  test(`a whiteboard works through ${name}`, () => {
    const logs = [[1, 2], [1], [1, 3]];
    assert.equal(wrap(ask(wrap(logs))).toText(wrap({ topic: "all" })), ask(logs).toText({ topic: "all" }));
    assert.match(wrap(wrap(ask("S1: 1\nS2: 1")).findHarm(wrap({ budget: 1_000 }))).toText(), /\w/);
  });

  test(`a server works through ${name}`, async (t) => {
    const node = wrap(await startNode(wrap));
    t.after(() => node.close());
    await until("the server leads", () => node.role === "leader");

    assert.deepEqual([...(await node.propose(wrap(Uint8Array.of(7, 8)), wrap({ timeout: 60_000 })))], [7, 8]);
    await node.read();
    await assert.rejects(node.propose(wrap(new ArrayBuffer(2))), TypeError, "an unreadable buffer must not become an empty command");
    assert.equal(node.receive(wrap(Uint8Array.of(1)))?.code, "invalid-message");
    assert.deepEqual([node.id, node.term, node.leader, node.applied, [...node.voters]], [1, 1, 1, 2, [1]]);

    await node.close();
    await node.closed;
  });
}

test("check and explain read bytes through a proxy", async () => {
  const recording = readFileSync(path.join(repository, "observe/tests/recordings/broken/forgotten-one-vote-per-term.jsonl"));
  assert.deepEqual(await check(deep(recording), deep({ fields: {} })), await check(recording));

  const log = Buffer.from('{"level":"info","ts":"2026-01-01T00:00:00.000Z","logger":"raft","msg":"a1 became leader at term 2"}\n');
  assert.deepEqual(await explain(deep({ log })), await explain({ log }));
});

test("the failure of a test is readable through a proxy", async () => {
  const create = () => ({ apply() {}, snapshot: () => Uint8Array.of(), restore() {} });
  const options = { create, command: () => Uint8Array.of(1), invariant: () => false, runs: 1, seed: 1, file: false };
  await assert.rejects(testStateMachine(deep(options)), (error) => deep(error).failure.seed === 1);
});

test("a simulation and its request print their state, also after `free`", () => {
  const sim = new Simulation({ seed: 42 });
  assert.equal(inspect(sim), "Simulation { seed 42, at 0 ms, no leader }");

  const write = sim.write("x", "1");
  sim.seek(1_000);
  assert.equal(inspect(sim), `Simulation { seed 42, at 1000 ms, leader S${sim.leader} }`);
  assert.equal(inspect(Simulation.fromURL(sim.toURL())), "Simulation { seed 42, at 0 ms, no leader }");
  assert.match(inspect(write), /done: true/);

  assert.ok(sim.runUntil(() => /at 2\d{3}/.test(inspect(sim))), "a condition sees the present time");

  sim.free();
  assert.equal(inspect(sim), "Simulation { freed }");
  assert.equal(inspect(write), "{ op: { type: 'put', key: 'x', value: '1' }, simulation: 'freed' }");
});

test("a frozen simulation keeps working", () => {
  const sim = Object.freeze(new Simulation({ seed: 42 }));
  sim.advance(500);
  assert.equal(sim.now, 500);
});

test("a server prints its state, also after `close`", async (t) => {
  const node = await startNode((value) => value);
  t.after(() => node.close());
  await until("the server has applied its no-op", () => node.applied === 1);
  assert.equal(inspect(node), "RaftNode { S1, leader in term 1, leader S1, applied 1 }");

  await node.close();
  assert.equal(inspect(node), "RaftNode { S1, closed, applied 1 }");
});
