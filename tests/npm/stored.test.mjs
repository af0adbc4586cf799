// @ts-check
// Saved runs have a check, which tells whether this version plays them differently.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { init, RaftariumError, Simulation } from "raftarium";

import { refused, repository } from "./harness.mjs";

await init();

/** @param {string} name */
const sample = (name) => readFileSync(path.join(repository, "tests/released", name), "utf8").trim();
/** @param {string} link */
const ofLink = (link) => Simulation.fromURL(link).compareWithSaved();
/** @param {string} seconds */
const same = (seconds) => ({ likeness: "same", words: `This version plays the run as it was saved, up to ${seconds} s.`, warns: false });

/** Returns a simulation in which the leader has crashed, at 2 seconds. */
function crashed() {
  const sim = new Simulation({ seed: 42 });
  sim.advance(1_000);
  sim.crash(1);
  sim.seek(2_000);
  return sim;
}

test("data and links are checked up to the end of their branch", () => {
  const sim = crashed();
  assert.equal(sim.compareWithSaved(), null);
  sim.seek(300);
  assert.match(sim.toJSON().check ?? "", /^2000:[0-9a-f]{8}$/);
  assert.deepEqual(Simulation.fromJSON(JSON.parse(JSON.stringify(sim))).compareWithSaved(), same("2.000"));
  assert.deepEqual(ofLink(sim.toURL()), same("2.000"));
  sim.crash(2);
  assert.deepEqual(Simulation.fromJSON(sim.toJSON(0)).compareWithSaved(), same("2.000"));
  assert.deepEqual(Simulation.fromJSON(sim.toJSON(1)).compareWithSaved(), same("0.300"));
});

test("more time and new commands cause no warning", () => {
  const sim = Simulation.fromURL(crashed().toURL());
  sim.seek(3_000);
  assert.deepEqual(ofLink(sim.toURL()), same("3.000"));
  sim.seek(100);
  sim.crash(3);
  sim.seek(1_500);
  assert.deepEqual(sim.compareWithSaved(), same("2.000"));
  assert.deepEqual(ofLink(sim.toURL()), same("1.500"));
});

test("another run is called different, also after it is saved again", () => {
  const run = crashed().toJSON();
  const sim = Simulation.fromJSON({ ...run, setup: { ...run.setup, seed: 43 } });
  sim.seek(5_000);
  for (const comparison of [sim.compareWithSaved(), ofLink(sim.toURL()), Simulation.fromJSON(sim.toJSON()).compareWithSaved()]) {
    assert.deepEqual([comparison?.likeness, comparison?.warns], ["different", true]);
    assert.match(comparison?.words ?? "", /^This version plays the run differently\./);
  }
});

test("a run without a check is never called the same", () => {
  const { setup, commands } = crashed().toJSON();
  const sims = [Simulation.fromJSON({ setup, commands }), Simulation.fromJSON({ setup, commands, check: "a later form" }), Simulation.fromURL("#seed=7")];
  assert.deepEqual(sims.map((sim) => sim.compareWithSaved()?.likeness), ["unknown", "unknown", "unknown"]);
  refused(RaftariumError, "malformed-run", () => Simulation.fromJSON(JSON.parse(JSON.stringify({ setup, commands, check: 7 }))));
});

test("links of the first fuzzer tell whether their failure is gone", () => {
  const [gone, kept] = ["data/run-links/0.1.0-changed.txt", "data/run-links/0.1.0-failing.txt"].map((name) => ofLink(sample(name)));
  assert.deepEqual([gone?.likeness, gone?.warns, kept?.likeness, kept?.warns], ["different", true, "unknown", true]);
});

test("replay files of the first fuzzer tell whether they have changed", () => {
  const likeness = (/** @type {string} */ name) => Simulation.fromFile(sample(name)).compareWithSaved()?.likeness;
  const runs = ["data/runs/0.1.0-changed.json", "data/runs/0.1.0-replay.json", "data/runs/0.1.0.json"];
  assert.deepEqual(runs.map(likeness), ["different", "same", "unknown"]);
  assert.throws(() => Simulation.fromFile(sample("data/traces/0.1.0-changed.json")), { code: "malformed-run", message: /no trace/ });
});
