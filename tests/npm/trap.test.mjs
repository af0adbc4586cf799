// A trap without a panic, caused by exhausted or damaged memory. The call that hits it throws an error.

import assert from "node:assert/strict";
import { test } from "node:test";

import { init, RaftariumError, Simulation } from "raftarium";

import { importInstalled, refused } from "./harness.mjs";

test("a trap throws an error, and so does every later call", async () => {
  await init();
  const sim = new Simulation({ seed: 42 });
  const { default: memoryOf } = await importInstalled("pkg/raftarium.js");
  const { memory } = await memoryOf();
  new Uint8Array(memory.buffer).fill(0xff, 4_096);

  const error = refused(RaftariumError, "panic", () => sim.advance(1_000));
  assert.ok(error.message);
  refused(RaftariumError, "poisoned", () => sim.view());
});
