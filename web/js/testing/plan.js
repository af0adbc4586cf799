// @ts-check
// Draws the plan of a run from a seed. All times are in milliseconds.

import { between, oneOf, randomOf } from "./random.js";

/** @typedef {import("../testing.js").FaultKind} FaultKind */

/**
 * @typedef {object} Fault
 * @property {FaultKind} kind
 * @property {number} at
 * @property {number} lasts
 * @property {number} victim Selects a server.
 * @property {boolean} prefersLeader Whether the leader takes its place, if there is one.
 * @property {number} strength From 0 to 1: the size of a group, the share of lost messages, or the length of a delay.
 * @property {"to" | "from" | "both"} side The affected messages of the server.
 * @property {number} [copies] The largest number of messages that the fault `repeats` copies. An attack by hand has
 *   no limit, because its link must always play the same run.
 * @property {boolean} [stays] Whether a crashed server stays down, so that the others must make progress without it.
 * @property {boolean} [isMidway] Whether a crash waits for a handler in which a send or a save comes before a save.
 */

/**
 * @typedef {object} Plan
 * @property {number} seed Decides latencies and timeouts.
 * @property {number} servers
 * @property {Fault[]} faults
 * @property {{ at: number, number: number }[]} commands
 * @property {boolean} isThorough Whether the run also has the checks that take long.
 * @property {boolean} [isLarge] Whether it was drawn with a long burst of commands or a long partition.
 */

/** @type {readonly FaultKind[]} */
export const FAULTS = ["loss", "splits", "crashes", "delays", "repeats", "timeouts"];

const FAULTS_MAX = 8;
const SIZES = [3, 3, 3, 3, 3, 4, 5, 5];
/**
 * The repeated messages of a run. Each copy of a reply can cause a new request, which would be copied again, so a
 * network without this limit makes correct programs flood it.
 */
const COPIES_MAX = 100;
/** A burst must exceed the usual batch sizes, and a partition the usual timeouts of failure detectors. */
const LARGE = { commands: 200, partition: 8_000 };
/** The share of the plans that are enlarged. Such a run takes about ten times as long. */
const LARGE_SHARE = 0.04;

/**
 * @param {number} seed
 * @param {{ faults: readonly FaultKind[], servers?: number | undefined }} options
 * @param {number} commandsMax
 * @returns {Plan}
 */
export function draw(seed, options, commandsMax) {
  const random = randomOf(seed, 0);
  const span = between(random, 400, 1_800);
  // A run with few kinds of faults goes deeper than one with all of them.
  const some = options.faults.filter(() => random() < 0.6);
  const kinds = some.length > 0 ? some : options.faults;
  const faults = Array.from({ length: kinds.length > 0 ? between(random, 1, FAULTS_MAX) : 0 }, () => {
    const kind = oneOf(random, kinds);
    return {
      kind,
      at: between(random, 100, span),
      lasts: kind === "timeouts" ? 0 : between(random, 10, oneOf(random, [100, 500, 900])),
      victim: between(random, 0, 59),
      prefersLeader: kind !== "timeouts" && random() < 0.5,
      strength: random(),
      side: oneOf(random, /** @type {const} */ (["to", "from", "both", "both"])),
    };
  });
  // A reply outlives its term if one server is slow while the others elect twice. Chance alone rarely arranges this.
  const slow = faults.find(({ kind }) => kind === "delays");
  if (slow && options.faults.includes("timeouts") && random() < 0.5) {
    Object.assign(slow, {
      at: slow.at + 300,
      lasts: 900,
      strength: 0.7 + 0.3 * random(),
      side: "both",
      prefersLeader: false,
    });
    const early = (/** @type {number} */ place) => ({
      ...slow,
      kind: /** @type {const} */ ("timeouts"),
      at: slow.at + between(random, 50, 600),
      lasts: 0,
      victim: slow.victim + place,
    });
    faults.splice(0, faults.length, slow, early(1), early(2), early(1), early(2));
  }
  const repeats = faults.filter(({ kind }) => kind === "repeats");
  for (const fault of repeats) Object.assign(fault, { copies: Math.floor(COPIES_MAX / repeats.length) });
  // Commands just before and during a fault leave logs that differ.
  const time = () => {
    const near = faults.length > 0 && random() < 0.5;
    return near ? oneOf(random, faults).at + between(random, -30, 60) : between(random, 150, span);
  };
  const times = Array.from({ length: commandsMax > 0 ? between(random, 1, commandsMax) : 0 }, time).sort(
    (a, b) => a - b,
  );
  return {
    seed,
    servers: options.servers ?? oneOf(random, SIZES),
    faults: faults.sort((a, b) => a.at - b.at),
    commands: times.map((at, place) => ({ at, number: place + 1 })),
    isThorough: seed % 8 === 1,
  };
}

/**
 * Gives some plans for an own Raft a burst of commands, a server that stays down, or a crash inside a handler.
 *
 * @param {Plan} plan
 * @param {"persisted" | "everything"} disk
 * @returns {Plan}
 */
export function harden(plan, disk) {
  const random = randomOf(plan.seed, 5);
  const faults = plan.faults.map((fault) => ({ ...fault }));
  const times = plan.commands.map(({ at }) => at);
  if (times.length > 0 && random() < 0.2) times.push(...Array(between(random, 12, 24)).fill(oneOf(random, times)));
  const [crash, split] = ["crashes", "splits"].map((wanted) => faults.findLast(({ kind }) => kind === wanted));
  if (crash && plan.servers > 2 && random() < 0.3) crash.stays = true;
  // Two leaders in turn leave a long old log and a short new one. Then the second leader is gone.
  if (crash?.stays && split && times.length > 0 && random() < 0.5) {
    Object.assign(split, { at: split.at + 300, lasts: 600, strength: 0, prefersLeader: true });
    Object.assign(crash, { at: split.at + 590, prefersLeader: true });
    times.push(split.at + 10, split.at + 20, split.at + 540);
  }

  for (const fault of faults) {
    if (fault.kind === "crashes" && disk === "persisted" && !fault.stays && random() < 0.25) fault.isMidway = true;
  }
  return { ...plan, faults, commands: times.map((at, place) => ({ at, number: place + 1 })) };
}

/**
 * Gives a few plans a long burst of commands, or a long partition. Some mistakes show only when a backlog exceeds a
 * program's batch size, or when a silence exceeds one of its timeouts.
 *
 * @param {Plan} plan
 * @param {readonly FaultKind[]} kinds The faults that the test allows.
 * @returns {Plan}
 */
export function enlarge(plan, kinds) {
  const random = randomOf(plan.seed, 8);
  if (random() >= LARGE_SHARE) return plan;

  const faults = plan.faults.map((fault) => ({ ...fault }));
  const times = plan.commands.map(({ at }) => at);
  const hasLogs = times.length > 0;
  const split = faults.find(({ kind }) => kind === "splits");
  if (split) {
    // Each side of the partition gets a command, and then the leader may change again. This leaves logs to repair.
    const lasts = between(random, LARGE.partition / 8, LARGE.partition);
    Object.assign(split, { at: split.at + 400, lasts, strength: 0.99, prefersLeader: random() < 0.7 });
    const end = split.at + lasts;
    if (hasLogs) times.push(split.at + 10, end - 200);
    if (kinds.includes("timeouts"))
      faults.push({ ...split, kind: "timeouts", at: end - 50, lasts: 0, prefersLeader: false });
  }

  if (hasLogs && random() < 0.7) {
    const at = split && random() < 0.7 ? split.at - 150 : oneOf(random, times);
    times.push(...Array(between(random, LARGE.commands / 4, LARGE.commands)).fill(at));
  }
  return { ...plan, faults, commands: times.map((at, place) => ({ at, number: place + 1 })), isLarge: true };
}

/** Returns a plan for a program that is slower by a factor. @param {Plan} plan @param {number} pace @returns {Plan} */
export const paced = (plan, pace) => ({
  ...plan,
  faults: plan.faults.map((fault) => ({ ...fault, at: fault.at * pace, lasts: Math.round(fault.lasts * pace) })),
  commands: plan.commands.map((command) => ({ ...command, at: command.at * pace })),
});

/** Returns the time of the last change in a plan. @param {Plan} plan */
export const endOf = ({ faults, commands }) =>
  Math.max(0, ...faults.map(({ at, lasts }) => at + lasts), ...commands.map(({ at }) => at));
