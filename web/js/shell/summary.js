// @ts-check
// Gives a console something to print for a simulation, which has only getters. A browser's console calls no code of an object,
// so the summary is a stored text, which each change updates.

/** @import { Simulation } from "../index.js" */

/** No subclass uses this name. */
const SUMMARY = "(summary)";
/** Node, Bun and Deno print the result of the method with this name. */
export const INSPECT = Symbol.for("nodejs.util.inspect.custom");
/** The simulations that are in `summarizingOnce`. @type {WeakSet<Simulation>} */
const running = new WeakSet();

/** Stores the text. A frozen object keeps its old one. @param {object} object @param {string} text */
function setSummary(object, text) {
  Reflect.defineProperty(object, SUMMARY, { value: text, configurable: true });
}

/** @param {Simulation} sim */
export const summaryOf = (sim) => Reflect.get(sim, SUMMARY);

/** @param {number | null} leader */
export const leaderWords = (leader) => (leader === null ? "no leader" : `leader S${leader}`);

/** Stores the state of a simulation, or the reason why it can't answer, such as `freed`. @param {Simulation} sim */
export function summarize(sim) {
  try {
    setSummary(sim, `seed ${sim.seed}, at ${sim.now} ms, ${leaderWords(sim.leader)}`);
  } catch (error) {
    setSummary(sim, Object(error).code);
  }
}

/** @param {Simulation} sim */
export function summarizeChange(sim) {
  if (!running.has(sim)) summarize(sim);
}

/**
 * Summarizes only the end of many changes. A summary after each step would double the time of `runUntil`.
 *
 * @template T @param {Simulation} sim @param {() => T} run
 */
export function summarizingOnce(sim, run) {
  running.add(sim);
  setSummary(sim, "running");
  try {
    return run();
  } finally {
    running.delete(sim);
    summarize(sim);
  }
}
