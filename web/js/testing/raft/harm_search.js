// @ts-check
// Searches for a run in which a broken rule does harm: two leaders in a term, a lost entry, or an outage.
//
// The search uses every fault that the program's step allows, whatever the options of the test that found the cause. An
// unfinished program loses entries under some faults without any mistake, so a run counts only if its harm follows from
// the cause (`causality.js`). The seeds are fixed and the limits count events, so each computer finds the same run.

import { shrink } from "../hunt.js";
import { FAULTS } from "../plan.js";
import { between, oneOf, randomOf } from "../random.js";
import { Adversary } from "./adversary.js";
import { ATTACKS, playAttack, playToHarm } from "./attacks.js";
import { Causality } from "./causality.js";
import { MovePlayer, shorten } from "./moves.js";
import { planOf, playPlan } from "./run.js";
import { sceneOf } from "./scene.js";
import { OPTIONS_OF_STEPS } from "./scope.js";
import { Trace } from "./trace.js";

/** @typedef {import("../plan.js").Plan} Plan */
/** @typedef {import("./adversary.js").Targets} Targets */
/** @typedef {import("./cluster.js").Setup & { pace: number }} Setup */
/** @typedef {import("./judge.js").Cause} Cause */
/** @typedef {import("./moves.js").Played} Played */
/** @typedef {import("./run.js").Options} Options */
/** @typedef {import("./scope.js").Scope} Scope */

/** @typedef {{ servers: number, moves: Played[] }} Script */

/**
 * The events for the adversary by its target, for timed runs, and for making a run smaller. The adversary needs about
 * 6,000 events on average for the hardest known mistakes. A whole search takes about three seconds on a slow core.
 */
const WORK = { entries: 32_000, elections: 12_000, timed: 20_000, shrinking: 10_000 };
/** Most mistakes show with three servers. A wrong count of votes or copies needs four or five. */
const SIZES = [3, 3, 3, 4, 5, 5];
/** The adversary's turns in a new run, and after the opening of an earlier run. */
const TURNS = { fresh: 7, continued: 3 };

/**
 * Returns a run with the harm of a cause. If there is none, the mistake can still do harm in other runs.
 *
 * @param {Omit<Setup, "disk">} program
 * @param {Cause} cause
 * @param {Scope} scope
 */
export async function searchHarm(program, { scene, run }, scope) {
  if (scene.kind !== "departure" || !scene.sentence) return undefined;

  // A disk that forgets would add the harm of a missing save to that of any other mistake.
  const disk = scene.sentence === "persist" ? "persisted" : "everything";
  const causality = new Causality(scene.sentence, scope);
  const search = new Search({ ...program, disk }, causality, scope);

  // The first step's runs have no network, and their goal needs every server.
  if (scope.step === 1) return search.withoutFaults();

  // No entry is safe before the voters compare logs. A program may do that ahead of its step.
  const entries = causality.threatensEntries && (scope.has("upToDate") || comparesLogs({ ...program, disk }));
  const targets = { entries, elections: causality.threatensElections };
  if (!targets.entries && !targets.elections) return search.byTimedFaults(run);

  // The course comes first, because students know its stories. A cluster that fails without faults needs no adversary.
  return search.byCourse() ?? search.withoutFaults() ?? search.byAdversary(targets) ?? search.byTimedFaults(run);
}

/** Each way of searching returns the scene of the first harm that follows from the cause. */
class Search {
  #setup;
  #causality;
  #scope;
  #options;

  /** @param {Setup} setup @param {Causality} causality @param {Scope} scope */
  constructor(setup, causality, scope) {
    this.#setup = setup;
    this.#causality = causality;
    this.#scope = scope;
    this.#options = timedOptionsOf(scope, setup.disk);
  }

  /** Plays the attacks of the course "Make it lie". */
  byCourse() {
    for (const attack of ATTACKS.filter(({ step }) => step <= this.#scope.step)) {
      const { stage, problem } = playAttack(this.#setup, attack);
      if (!this.#causality.explains(problem, stage.watch)) continue;

      const traced = playAttack({ ...this.#setup, trace: new Trace("scripted") }, attack);
      return this.#sceneOf(traced.problem, traced.stage);
    }
    return undefined;
  }

  /** Plays one run on a calm network. */
  withoutFaults() {
    const options = this.#options;
    const calm = { ...planOf(1, options), servers: 3, faults: [], commands: [] };
    return this.#playTimed(calm, options).problem && this.#showTimed(calm, options);
  }

  /** Lets the adversary play short runs. @param {Targets} targets */
  byAdversary(targets) {
    /** The beginnings of runs, up to the turn in which the program breaks the rule. @type {Script[]} */
    const openings = [];
    // Without logs, there are far fewer situations to try.
    const limit = targets.entries ? WORK.entries : WORK.elections;

    for (let seed = 1, work = 0; work < limit && !this.#isLate(); seed += 1) {
      // If the wrong step is rare, it is cheaper to go on from one than to wait for the next.
      const random = randomOf(seed, 6);
      const continues = openings.length > 0 && random() < 0.3;
      // Some mistakes, such as a wrong majority, break their rule only in clusters of a certain size.
      const sizes = [...SIZES, ...openings.slice(0, SIZES.length).map(({ servers }) => servers)];
      const start = continues ? oneOf(random, openings) : { servers: oneOf(random, sizes), moves: [] };

      const { stage, problem, script, opening } = this.#improvise(start, random, targets);
      if (this.#causality.explains(problem, stage.watch)) return this.#show(script);
      if (opening && !continues) openings.push(opening);
      work += workOf(stage);
    }
    return undefined;
  }

  /**
   * Lets the adversary continue a script.
   *
   * @param {Script} start
   * @param {import("../random.js").Random} random
   * @param {Targets} targets
   */
  #improvise({ servers, moves }, random, targets) {
    /** @type {Script} */
    const script = { servers, moves: [] };
    /** @type {Script | undefined} */
    let opening;

    const outcome = playToHarm(this.#setup, servers, (stage) => {
      const player = new MovePlayer(stage);
      script.moves = player.moves;
      for (const move of moves) player.play(move);

      const adversary = new Adversary(player, random, targets);
      for (let turns = moves.length > 0 ? TURNS.continued : TURNS.fresh; turns > 0; turns -= 1) {
        adversary.turn();
        if (stage.watch.harm.begun) return;
        if (this.#causality.wrongStep(stage.watch)) opening ??= { servers, moves: [...player.moves] };
      }
    });
    return { ...outcome, script, opening };
  }

  /** Shortens a harmful script, and returns its scene. @param {Script} script */
  #show({ servers, moves }) {
    let work = 0;
    const ids = Array.from({ length: servers }, (_, place) => place + 1);
    const shortest = shorten(moves, ids, (fewer) => {
      if (work >= WORK.shrinking || this.#isLate()) return false;
      const { stage, problem } = replay(this.#setup, { servers, moves: fewer });
      work += workOf(stage);
      return this.#causality.explains(problem, stage.watch);
    });

    const { stage, problem } = replay({ ...this.#setup, trace: new Trace("scripted") }, { servers, moves: shortest });
    return this.#sceneOf(problem, stage);
  }

  /**
   * Plays random runs, beginning with the run of the cause. Only these runs can show an outage, because their timers
   * run freely and their faults end.
   *
   * @param {Cause["run"]} first
   */
  async byTimedFaults(first) {
    const { faults, keepLeader } = this.#options;
    const isBearable =
      first?.plan.faults.every(({ kind }) => faults.includes(kind)) && (first.options.keepLeader || !keepLeader);

    for (let seed = isBearable ? 0 : 1, work = 0; work < WORK.timed && !this.#isLate(); seed += 1) {
      const { plan, options } =
        first && seed === 0 ? first : { plan: harshPlanOf(seed, this.#options), options: this.#options };
      const outcome = this.#playTimed(plan, options);
      work += Math.max(outcome.work, 1);
      if (!outcome.problem) continue;

      const smallest = await shrink(plan, outcome, (smaller) => this.#playTimed(smaller, options), WORK.shrinking);
      return this.#showTimed(smallest, options);
    }
    return undefined;
  }

  /** @param {Plan} plan @param {Options} options */
  #showTimed(plan, options) {
    const { problem, network } = playPlan({ ...this.#setup, trace: new Trace("random") }, plan, options, () => false);
    return this.#sceneOf(problem, network);
  }

  /**
   * Plays a plan. Its outcome has a problem only if that is harm from the cause.
   *
   * @param {Plan} plan
   * @param {Options} options
   */
  #playTimed(plan, options) {
    const { problem, end, work, network } = playPlan(this.#setup, plan, options, () => false);
    const isExplained = this.#causality.explains(problem, network.watch);
    return { problem: isExplained ? problem : undefined, end, work: this.#isLate() ? Infinity : work };
  }

  /**
   * Returns the scene of a traced run, unless the program has behaved differently this time.
   *
   * @param {import("../hunt.js").Problem | undefined} problem
   * @param {Parameters<typeof sceneOf>[1]} run
   */
  #sceneOf(problem, run) {
    if (!problem || !this.#causality.explains(problem, run.watch)) return undefined;
    return sceneOf({ ...problem, cause: this.#causality.wrongStep(run.watch) }, run);
  }

  #isLate() {
    return this.#setup.probe?.isLate?.() ?? false;
  }
}

/** Whether a server with an entry refuses its vote to a server without that entry. @param {Setup} setup */
function comparesLogs(setup) {
  let refuses = false;
  playToHarm(setup, 3, (stage) => {
    stage.elect(1, [2, 3]);
    stage.write(1);
    new MovePlayer(stage).play({ type: "campaign", id: 2, peers: [1] });
    refuses = stage.state(2).role !== "leader";
  });
  return refuses;
}

/**
 * Returns the options with all faults from which a correct program of a step recovers.
 *
 * @param {Scope} scope
 * @param {Setup["disk"]} disk
 * @returns {Options}
 */
function timedOptionsOf({ step, has }, disk) {
  const { goal = "committed" } = OPTIONS_OF_STEPS[step - 1] ?? {};
  // Until a program can repair logs, a second leader or a late request leaves them different for good.
  const isFragile = has("command") && !has("backOff");
  const faults = FAULTS.filter((kind) => !isFragile || (kind !== "delays" && kind !== "repeats"));
  return { goal, keepLeader: isFragile, faults, disk, seed: 1, runs: 1 };
}

/**
 * Draws a plan. In every second one, one of three servers stays crashed, so that the others can't hide a stuck server.
 *
 * @param {number} seed
 * @param {Options} options
 */
function harshPlanOf(seed, options) {
  if (seed % 2 === 1) return planOf(seed, options);

  const random = randomOf(seed, 7);
  for (;;) {
    const plan = planOf(between(random, 0, 2 ** 30), { ...options, servers: 3 });
    if (plan.faults.some(({ stays }) => stays)) return plan;
  }
}

/**
 * Returns the cost of a run in events. A tick that only counts time is cheap.
 *
 * @param {import("./stage.js").Stage} stage
 */
const workOf = ({ events, cluster }) => events.length + (cluster.events - events.length) / 5;

/**
 * Plays a script. A leader that lacks a committed entry then gets to overwrite it.
 *
 * @param {Setup} setup
 * @param {Script} script
 */
function replay(setup, { servers, moves }) {
  return playToHarm(setup, servers, (stage) => {
    const player = new MovePlayer(stage);
    for (const move of moves) {
      player.play(move);
      const usurper = stage.watch.harm.begun?.server;
      if (usurper) return player.overwrite(usurper, stage.watch.harm.lastCommit);
    }
  });
}
