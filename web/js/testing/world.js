// @ts-check
// Virtual time, and a network that loses, repeats, delays and splits. Times are in milliseconds, and servers count from
// 1.

import { between, randomOf } from "./random.js";

/** @typedef {import("./plan.js").Fault} Fault */

/**
 * The servers of a world.
 *
 * @typedef {object} Cluster
 * @property {() => number | undefined} leader
 * @property {(id: number, fault: Fault) => boolean} crash Returns whether the server was running.
 * @property {(id: number) => void} restart
 * @property {(id: number) => void} timeOut
 * @property {(words: string, weight?: number) => void} note Hears of each fault, and of its end, which has the weight
 *   0.
 */

const DELAY_MIN = 20;
const DELAY_MAX = 700;

/** Returns words such as "S1, S2 and S3". @param {number[]} ids */
export function names(ids) {
  const all = ids.map((id) => `S${id}`);
  const last = all.pop() ?? "";
  return all.length > 0 ? `${all.join(", ")} and ${last}` : last;
}

export class World {
  now = 0;
  /** The times at which faults have begun. @type {number[]} */
  faults = [];
  /** The latest event first. @type {{ at: number, act: () => void }[]} */
  #queue = [];
  /** The number of reasons for which each link is cut. @type {Map<number, number>} */
  #cuts = new Map();
  /** @type {Set<{ fault: Fault, id: number, random: () => number, copies: number }>} */
  #troubles = new Set();
  /** @type {Map<number, number>} */
  #latencies = new Map();
  /** @param {{ seed: number, servers: number, pace?: number }} plan `pace` is the factor of all delays. */
  constructor({ seed, servers, pace = 1 }) {
    this.seed = seed;
    this.pace = pace;
    this.ids = Array.from({ length: servers }, (_, place) => place + 1);
    // Messages of a calm link stay in order.
    for (const [one, other] of this.links())
      this.#latencies.set(linkOf(one, other), between(randomOf(seed, 1, one, other), 4, 14));
  }

  /** @returns {[number, number][]} */
  links() {
    return this.ids.flatMap((one) =>
      this.ids.slice(one).map((other) => /** @type {[number, number]} */ ([one, other])),
    );
  }

  get waiting() {
    return this.#queue.length;
  }

  /** @param {number} delay @param {() => void} act */
  after(delay, act) {
    this.at(this.now + delay, act);
  }

  /** Events of the same moment keep their order. @param {number} at @param {() => void} act */
  at(at, act) {
    const queue = this.#queue;
    let place = queue.length;
    while (place > 0 && (queue[place - 1]?.at ?? 0) <= at) place -= 1;
    queue.splice(place, 0, { at, act });
  }

  /** Carries out the next event. Returns `false` if there is none up to `until`. @param {number} until */
  step(until) {
    const next = this.#queue.at(-1);
    if (!next || next.at > until) {
      this.now = until;
      return false;
    }
    this.#queue.pop();
    this.now = next.at;
    next.act();
    return true;
  }

  /** @param {number} one @param {number} other */
  isCut = (one, other) => (this.#cuts.get(linkOf(one, other)) ?? 0) > 0;

  /** Cuts links, or heals them with -1. @param {[number, number][]} links */
  cut(links, by = 1) {
    for (const [one, other] of links) {
      const link = linkOf(one, other);
      this.#cuts.set(link, Math.max(0, (this.#cuts.get(link) ?? 0) + by));
    }
  }

  /** Returns the links between a group and the other servers. @param {number[]} group */
  around = (group) => this.links().filter(([one, other]) => group.includes(one) !== group.includes(other));

  /**
   * Sends a message. Calls `copy` for each copy with its travel time, and whether it gets lost.
   *
   * @param {number} from @param {number} to @param {(delay: number, isLost: boolean) => void} copy
   */
  send(from, to, copy) {
    let [delay, isLost] = [this.#latencies.get(linkOf(from, to)) ?? 0, this.isCut(from, to)];
    const repeats = [];
    for (const trouble of this.#troubles) {
      const { fault, id, random } = trouble;
      if (!((id === from && fault.side !== "to") || (id === to && fault.side !== "from"))) continue;
      if (fault.kind === "loss") isLost ||= random() < 0.4 + fault.strength;
      else if (fault.kind === "delays") delay += Math.round(delayOf(fault, this.pace) * (0.5 + random() / 2));
      else if (trouble.copies > 0) {
        trouble.copies -= 1;
        repeats.push(Math.round(delayOf(fault, this.pace) * random()));
      }
    }
    copy(delay, isLost);
    if (!isLost) for (const later of repeats) copy(delay + later, false);
  }

  /** Starts a fault at its time from now on, and ends it. @param {Fault} fault @param {Cluster} cluster */
  plan(fault, cluster) {
    this.after(fault.at, () => {
      const id = (fault.prefersLeader && cluster.leader()) || (fault.victim % this.ids.length) + 1;
      const end = this.#begin(fault, id, cluster);
      if (end === undefined) return;
      this.faults.push(this.now);
      this.after(fault.lasts, end);
    });
  }

  /** Returns the function that ends the fault. @param {Fault} fault @param {number} id @param {Cluster} cluster */
  #begin(fault, id, cluster) {
    const { kind, strength, side, lasts } = fault;
    if (kind === "crashes") return cluster.crash(id, fault) ? () => fault.stays || cluster.restart(id) : undefined;
    if (kind === "timeouts") {
      cluster.timeOut(id);
      return () => {};
    }
    if (kind === "splits") {
      const size = 1 + Math.floor(strength * Math.floor(this.ids.length / 2));
      const group = [...this.ids.slice(id - 1), ...this.ids].slice(0, size).sort((a, b) => a - b);
      this.cut(this.around(group));
      cluster.note(`The network cuts off ${names(group)} for ${lasts} ms.`);
      return () => {
        this.cut(this.around(group), -1);
        cluster.note(`The network reaches ${names(group)} again.`, 0);
      };
    }
    const { copies = Infinity } = fault;
    const trouble = { fault, id, random: randomOf(this.seed, 2, fault.victim), copies };
    const messages = `messages ${side === "both" ? "to and from" : side} S${id}`;
    const late = `up to ${delayOf(fault, this.pace)} ms`;
    const words = {
      loss: `${messages} get lost`,
      delays: `${messages} are ${late} late`,
      repeats: `${fault.copies ? `the first ${copies} ` : ""}${messages} arrive twice, ${late} apart`,
    };
    this.#troubles.add(trouble);
    cluster.note(`For ${lasts} ms, ${words[kind]}.`);
    return () => {
      this.#troubles.delete(trouble);
      cluster.note(`New ${messages} travel normally again.`, 0);
    };
  }
}

/** @param {number} one @param {number} other */
const linkOf = (one, other) => Math.min(one, other) * 64 + Math.max(one, other);

/** @param {Fault} fault @param {number} pace */
const delayOf = ({ strength }, pace) => Math.round(pace * (DELAY_MIN + strength ** 2 * (DELAY_MAX - DELAY_MIN)));
