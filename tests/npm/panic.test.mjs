// A bug in the engine: the error contains the run that leads to it, and all later calls are refused.

import assert from "node:assert/strict";
import { test } from "node:test";

import { init, RaftariumError, Simulation } from "raftarium";

import { importInstalled, refused } from "./harness.mjs";

test("after a panic, every call throws an error that contains the run", async () => {
  // The package's own function for a test panic. It is not exported.
  const { panicOnPurpose } = await importInstalled("pkg/raftarium.js");
  await init();
  const sim = new Simulation({ seed: 42 });
  const other = new Simulation({ seed: 43 });
  other.advance(10);
  sim.advance(1_000);
  sim.dispatch({ type: "crash", server: 1 });
  assert.throws(() => sim.crash(1), RaftariumError);
  const { setup, commands } = sim.toJSON();
  const run = { setup, commands };

  assert.throws(panicOnPurpose, WebAssembly.RuntimeError);

  for (const act of [() => sim.view(), () => other.now, () => sim.free(), () => new Simulation()]) {
    const error = refused(RaftariumError, "poisoned", act);
    assert.deepEqual(error.given, run);
    assert.match(error.message, /on purpose/);
    assert.equal(error.cause.code, "panic");
    assert.match(error.cause.message, /panic\.rs:\d+/, "the message contains the file and the line");
    assert.match(error.cause.message, /seed 42, 1 commands/);
  }
});
