// Mistakes of callers never damage the module.

import assert from "node:assert/strict";
import { before, test } from "node:test";

import { init, RaftariumError, Simulation } from "raftarium";

import { everything, importInstalled, refused } from "./harness.mjs";
import { seeds } from "./seeds.mjs";

before(() => init());

/** After each mistake, other simulations still work. */
function stillWorks() {
  const sim = new Simulation({ seed: 42 });
  sim.advance(1_000);
  assert.equal(sim.view().servers.length, 5);
  sim.free();
}

// Each growth can cost a full garbage collection. This test comes first, because the memory never shrinks.
test("simulations that nobody frees make the memory grow in a few large steps", async () => {
  const { default: load } = await importInstalled("pkg/raftarium.js");
  const { memory } = await load();
  const sizes = new Set();
  for (let seed = 1; seed <= 100; seed += 1) {
    new Simulation({ seed }).advance(1_000);
    sizes.add(memory.buffer.byteLength);
  }
  assert.ok(sizes.size > 1 && sizes.size < 40, `${sizes.size} sizes`);
});

test("a method without its simulation is refused, and the error names the fix", () => {
  const sim = new Simulation({ seed: 42 });
  const { stepForward } = sim;
  for (const act of [() => stepForward(), () => stepForward.call(new EventTarget(), new Event("click")), () => Simulation.prototype.now]) {
    const error = refused(RaftariumError, "no-simulation", act);
    assert.match(error.message, /write `\(\) => sim\.\w+\(\)`/);
  }
  refused(RaftariumError, "no-simulation", () => Object.create(sim).view());
  stillWorks();
});

test("a getter that frees the simulation is refused", () => {
  const sim = new Simulation({ seed: 42 });
  const meddler = { type: "crash", get server() { sim.free(); return 1; } };
  refused(RaftariumError, "freed", () => sim.dispatch(meddler));
  stillWorks();
});

test("special objects are refused, because their data would be lost", () => {
  for (const given of [new Map([["servers", 3]]), new Set(), new Date(), new Uint8Array(2), new (class Options {})()]) {
    refused(RaftariumError, "not-plain-data", () => new Simulation(given));
  }
  const bare = Object.assign(Object.create(null), { servers: 3 });
  assert.equal(new Simulation(bare).view().servers.length, 3);
});

test("a name that is no text is refused", () => {
  const error = refused(RaftariumError, "not-a-string", () => new Simulation().renameBranch(0, 5));
  assert.equal(error.given, 5);
  stillWorks();
});

test("errors name the invalid field", () => {
  const cases = [
    [() => new Simulation({ raft: { preVote: "yes" } }), /^raft\.preVote: /],
    [() => new Simulation({ hosts: [{}, { turnMax: "1" }] }), /^hosts\[1\]\.turnMax: /],
    [() => new Simulation().dispatch({ type: "request", client: 1, op: { type: "put", key: "x", value: 1 } }), /^op\.value: /],
  ];
  for (const [act, message] of cases) assert.throws(act, { name: "RaftariumError", message });
});

test("runUntil stops at the condition or at the limit", () => {
  const sim = new Simulation({ seed: 42 });
  assert.equal(sim.runUntil(() => sim.leader !== null), true);
  assert.equal(sim.leader, sim.view().servers.find((server) => server.role === "leader").id);
  const start = sim.now;
  assert.equal(sim.runUntil(() => false, { limit: 100 }), false);
  assert.ok(sim.now >= start + 100 && sim.now < start + 200);
  refused(RaftariumError, "out-of-range", () => sim.runUntil(() => true, { limit: NaN }));
  refused(RaftariumError, "not-plain-data", () => sim.runUntil("leader"));
  assert.throws(() => sim.runUntil(() => { throw new Error("mine"); }), { message: "mine" });
  stillWorks();
});

test("a view can leave out old entries and requests", () => {
  const sim = new Simulation({ seed: 42 });
  const ops = Array.from({ length: 50 }, (_, index) => ({ type: "put", key: "x", value: String(index) }));
  sim.advance(1_000);
  sim.dispatch({ type: "requests", client: 1, ops });
  sim.advance(5_000);
  const [all, last] = [sim.view(), sim.view({ last: 3 })];
  assert.deepEqual(last.requests, all.requests.slice(-3));
  assert.deepEqual(last.servers.map(({ log }) => log), all.servers.map(({ log }) => log.slice(-3)));
  refused(RaftariumError, "out-of-range", () => sim.view({ last: -1 }));
});

// This needs 4 GB of memory and a minute.
test("a full memory is a typed error, and free() helps", () => {
  const sims = [];
  const fill = () => {
    for (;;) {
      const sim = new Simulation({ seed: 1, servers: 51 });
      sims.push(sim);
      sim.advance(3_000);
    }
  };
  assert.match(refused(RaftariumError, "out-of-memory", fill).message, /free\(\)/);
  for (const sim of sims) sim.free();
  stillWorks();
});

/** `RAFTARIUM_SEEDS=0..1000000 node --test robust.test.mjs` makes more calls. */
test("random calls throw only typed errors, and change nothing in other simulations", () => {
  const { first, count: calls } = seeds(100_000);
  let state = first;
  const below = (end) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return Math.floor((state / 2 ** 32) * end);
  };
  const names = Reflect.ownKeys(Simulation.prototype).filter((name) => name !== "constructor");
  const statics = ["fromJSON", "fromURL", "fromFile", "fromScenario", "rules"];
  // These take long with valid arguments.
  const slow = new Set(["hindsight", "carryOut", "toScenario", "runUntil"]);
  const sims = [];
  const witness = new Simulation({ seed: 7 });
  witness.advance(500);
  const before = everything(witness);
  const types = ["crash", "restart", "cut", "heal", "partition", "request", "configure", "packet", "changeLocally", "attack", "explode"];
  const value = (depth = 0) => {
    const simple = [undefined, null, NaN, -1, 0, 1, 2, 2.5, 1e300, "", "x", true, 7n, Symbol("s"), () => 1, new Map()];
    switch (below(depth > 2 ? 2 : 6)) {
      case 0: case 1: return simple[below(simple.length)];
      case 2: return Array.from({ length: below(4) }, () => value(depth + 1));
      case 3: return { type: types[below(types.length)], server: below(7), from: below(6), to: below(6), client: below(4), op: value(depth + 1), groups: value(depth + 1) };
      case 4: return { get type() { sims[below(sims.length)]?.free(); return "crash"; }, server: 1 };
      default: return { [["servers", "seed", "raft", "last", "voters"][below(5)]]: value(depth + 1) };
    }
  };
  for (let call = 0; call < calls; call += 1) {
    if (sims.length < 5) sims.push(new Simulation({ seed: below(100), servers: 1 + below(5) }));
    const place = below(sims.length);
    const name = names[below(names.length)];
    const receiver = below(20) === 0 ? [undefined, {}, Simulation][below(3)] : sims[place];
    const given = Array.from({ length: below(3) }, () => value());
    try {
      if (below(50) === 0) Simulation[statics[below(statics.length)]](...given);
      else if (slow.has(name)) continue;
      else if (name === "advance" || name === "seek") sims[place][name](below(200));
      else {
        const { value: method, get } = Object.getOwnPropertyDescriptor(Simulation.prototype, name);
        (method ?? get).apply(receiver, given);
      }
    } catch (error) {
      assert.ok(error instanceof RaftariumError, `${String(name)}: ${error?.stack}`);
      assert.ok(!["panic", "poisoned"].includes(error.code), `${String(name)}: ${error.message}`);
      if (error.code === "freed") sims.splice(place, 1);
    }
    if (below(2_000) === 0) sims.splice(0).forEach((sim) => sim.free());
  }
  assert.deepEqual(everything(witness), before);
  stillWorks();
});
