// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { init, Simulation } from "raftarium";

/** Tests a cluster with a leader. @type {(name: string, options: import("raftarium").SimulationOptions, act: (sim: Simulation) => void) => unknown} */
export const lab = (name, options, act) => test(name, async (t) => {
  await init();
  const sim = new Simulation({ seed: Number(process.env.SEED ?? 1), servers: 3, clients: 9, retries: "session", requestTimeout: 300, ...options });
  try { leader(sim); act(sim); assert.deepEqual(sim.view({ last: 0 }).violations, []); }
  catch (error) { t.diagnostic((process.env.RAFTARIUM_PAGE ?? "http://127.0.0.1:8080/") + sim.toURL()); throw error; }
});
/** Waits for a leader other than `old`. @type {(sim: Simulation, old?: number) => number} */
export const leader = (sim, old) => (sim.runUntil(() => sim.leader !== null && sim.leader !== old, { throws: true }), Number(sim.leader));
/** Writes a value, and waits until `count` servers have applied it. @type {(sim: Simulation, value: string, count: number) => void} */
export const agree = (sim, value, count) => {
  const write = sim.write(value, value);
  sim.runUntil(() => write.ok && sim.view({ last: 0 }).servers.filter(({ state }) => Object.hasOwn(state, value)).length >= count, { throws: true });
};
