// @ts-check
// Plays the plan of a random run: its faults, and then the time in which the cluster must reach its goal.

import { draw, endOf, harden, paced } from "../plan.js";
import { seconds } from "../text.js";
import { Stop } from "./cluster.js";
import { agreed, aimsOf } from "./goals.js";
import { Flood, Network } from "./network.js";
import { symptomOf } from "./symptoms.js";

/** @typedef {import("../hunt.js").Problem} Problem */
/** @typedef {import("../../testing.js").RaftTestOptions} Given */
/** @typedef {Required<Omit<Given, "step" | "servers" | "file">> & Pick<Given, "step" | "servers" | "file">} Options */

/** The time for each aim, and between two looks at it, in milliseconds at the usual pace. */
const [WAIT, LOOK] = [10_000, 10];
/** A Raft whose timeouts grow gets the time of this many elections, up to `WAIT_MAX`. */
const [TIMEOUTS, WAIT_MAX] = [33, 120_000];
/** A Raft may send one entry per heartbeat, after it has gone back as slowly. Each command then needs this time. */
const WAIT_PER_COMMAND = 300;
const COMMANDS_MAX = 8;
/** A large run ends without a verdict after the work of this many plain events: about half a second. */
const LARGE_WORK_MAX = 200_000;

/** Draws the plan of a random run at the usual scale. @param {number} seed @param {Options} options */
export function planOf(seed, options) {
  const hasLogs = options.goal === "copied" || options.goal === "committed";
  return harden(draw(seed, options, hasLogs ? COMMANDS_MAX : 0), options.disk);
}

class Run {
  /** @type {import("./goals.js").Aim | undefined} */
  #aim;
  #plan;
  #options;

  /**
   * @param {import("./cluster.js").Setup & { pace: number }} setup
   * @param {import("../plan.js").Plan} plan
   * @param {Options} options
   * @param {import("./scope.js").Scope["has"]} stopsAt
   */
  constructor(setup, plan, options, stopsAt) {
    this.#plan = paced(plan, setup.pace);
    this.#options = options;
    this.network = new Network(setup, { ...plan, pace: setup.pace });

    const { watch, world } = this.network;
    this.network.listener = (event) => {
      const problem = (watch.departures.length > 0 && watch.first(stopsAt)) || watch.harm.final;
      if (problem) throw new Stop(problem);
      if (plan.isLarge && this.network.work > LARGE_WORK_MAX) throw new Stop();

      // With check-quorum, a leader that has lost its followers steps down. A run that keeps its leader ends there.
      const { handler, before, after } = event;
      const resigns = before.role === "leader" && after.role === "follower" && after.term === before.term;
      if (resigns && handler === "onTimeout" && this.network.keepsLeader && world.faults.length > 0) throw new Stop();
      this.#aim?.see(event);
    };
  }

  play() {
    const { network } = this;
    const { world, cluster } = network;
    const { goal, keepLeader } = this.#options;
    const { faults, commands } = this.#plan;
    const calm = (/** @type {string} */ waited) => `After ${waited},`;

    if (goal === "candidates") {
      world.cut(world.links());
      network.note("In this test, all links are cut.");
    }
    for (const id of world.ids) network.restart(id);
    if (keepLeader) this.#reach(agreed(network), calm);
    network.keepsLeader = keepLeader;

    for (const fault of faults) world.plan(fault, network);
    const times = commands.map(({ at }) => at);
    for (const at of new Set(times))
      world.after(at, () => network.writeBurst(times.filter((one) => one === at).length));
    network.pass(endOf(this.#plan));

    const down = cluster.machines.find(({ server }) => !server);
    if (down) {
      this.#reachGoal((waited) => `Only S${down.id} is still crashed, but after ${waited}`);
      network.restart(down.id);
    }
    const ended = seconds(world.now);
    this.#reachGoal(faults.length > 0 ? (waited) => `The faults ended at ${ended}, but ${waited} later` : calm);
  }

  /** @param {(waited: string) => string} begin */
  #reachGoal(begin) {
    for (const aim of aimsOf(this.#options.goal, this.network, this.#plan)) this.#reach(aim, begin);
  }

  /**
   * Waits for an aim. `begin` begins the sentence about its lack.
   *
   * @param {import("./goals.js").Aim} aim
   * @param {(waited: string) => string} begin
   */
  #reach(aim, begin) {
    const { world, cluster } = this.network;
    const since = world.now;
    const wait = Math.max(WAIT, WAIT_PER_COMMAND * this.#plan.commands.length) * world.pace;
    this.#aim = aim;
    for (let lack = aim.lack(); lack; lack = aim.lack()) {
      const limit = Math.max(wait, Math.min(TIMEOUTS * cluster.longestTimer, WAIT_MAX));
      if (world.now >= since + limit) {
        throw new Stop(this.#outage(lack, since, `${begin(`${Math.round(limit / 1_000)} s`)} ${lack.words}.`));
      }
      this.network.pass(LOOK * world.pace);
    }
  }

  /**
   * Only a traced run has the events for a reason.
   *
   * @param {import("./goals.js").Lack} lack
   * @param {number} since
   * @param {string} words
   * @returns {Problem}
   */
  #outage(lack, since, words) {
    const { network } = this;
    const all = network.cluster.trace?.events ?? [];
    const events = all.filter(({ at }) => at >= since);
    const symptom = symptomOf({ lack, events, all, network, goal: this.#options.goal });
    return {
      kind: "progress",
      title: "The cluster makes no progress",
      sentences: symptom ? [words, `${symptom.words}.`] : [words],
      questions: symptom?.questions,
      server: symptom?.event.id ?? lack.server,
      event: symptom?.event.number,
      since,
    };
  }
}

/**
 * Plays a plan up to its harm, or up to a departure from a sentence for which `stopsAt` holds.
 *
 * @param {ConstructorParameters<typeof Run>} given
 * @returns {import("../hunt.js").Outcome & { network: Network }}
 */
export function playPlan(...given) {
  const [, plan, , stopsAt] = given;
  const run = new Run(...given);
  const { network } = run;
  let stopped;
  try {
    network.cluster.within(() => run.play());
  } catch (error) {
    if (!(error instanceof Stop)) throw error;
    // A correct but wasteful program can reach the limits in a large run, which then just ends.
    const isExcused = error instanceof Flood && plan.isLarge;
    // An error of the program can reveal the broken rule that has caused it.
    stopped = network.watch.first(stopsAt) ?? (isExcused ? undefined : error.problem);
  }

  const { final, begun } = network.watch.harm;
  const problem = stopped?.kind === "departure" ? stopped : (final ?? begun ?? stopped);
  return { problem, end: problem?.at ?? network.world.now, work: network.work, network };
}
