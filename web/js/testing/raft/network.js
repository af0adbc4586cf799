// @ts-check
// The medium of random and live runs: messages and timers follow the time and the faults of a world.

import { count, seconds } from "../text.js";
import { World } from "../world.js";
import { Cluster, Stop } from "./cluster.js";
import { Watch } from "./watch.js";

/** @typedef {import("./cluster.js").Event} Event */
/** @typedef {{ requests: number, event: Event }} Sender */

/** At the usual pace, more messages under way than this are a flood, and so are more messages in a run. */
const UNDER_WAY_MAX = 1_500;
export const MESSAGES_MAX = 30_000;
/** A story tells a burst of more commands than this in one line. */
const TOLD_MAX = 3;

/** Ends a run that has too many messages. */
export class Flood extends Stop {}

export class Network {
  /** The number of messages that have arrived. */
  messages = 0;
  /** The cost of the run so far, in plain events. Long queues and long requests cost more. */
  work = 0;
  /** Whether only the leader's timer runs, and it never crashes. */
  keepsLeader = false;
  /** Hears of each event after the watch. It can throw a `Stop`. @type {(event: Event) => void} */
  listener = () => {};
  #underWay = 0;
  /** By handler: the number of its requests, and its last event that has sent one. @type {Map<string, Sender>} */
  #senders = new Map();

  /** @param {import("./cluster.js").Setup} setup @param {{ seed: number, servers: number, pace: number }} plan */
  constructor(setup, plan) {
    this.world = new World(plan);
    this.watch = new Watch(this.world.ids, setup);
    this.cluster = new Cluster(setup, this.world, this);
  }

  /** Lets time pass. @param {number} time */
  pass(time) {
    const { world } = this;
    for (const until = world.now + time; world.step(until);) {
      if (this.#underWay > UNDER_WAY_MAX * world.pace)
        throw this.#flood(`${count(this.#underWay, "message")} are under way.`);
      if (this.messages > MESSAGES_MAX * world.pace)
        throw this.#flood(`They have handled ${count(this.messages, "message")} in ${seconds(world.now)}.`);
    }
  }

  /** Gives a new command to each server that regards itself as the leader, so also to a deposed one. */
  write() {
    for (const id of this.world.ids) this.cluster.command(id);
  }

  /** Writes several commands at the same moment. @param {number} commands */
  writeBurst(commands) {
    const { trace } = this.cluster;
    const write = () => {
      for (let written = 0; written < commands; written += 1) this.write();
    };
    if (trace && commands > TOLD_MAX) trace.summarize(this.world, `Clients send ${commands} commands at once.`, write);
    else write();
  }

  leader = () => this.cluster.leader();
  /** @param {number} id */
  restart = (id) => this.cluster.restart(id);
  /** @param {string} words */
  note = (words, weight = 2) => this.cluster.trace?.note(this.world, words, weight);

  /** Returns whether the server was running. @param {number} id @param {import("../plan.js").Fault} [fault] */
  crash(id, fault) {
    const machine = this.cluster.machine(id);
    if (!machine.state || (this.keepsLeader && machine.state.role === "leader")) return false;
    if (!fault?.isMidway) return this.cluster.crash(id);
    machine.isDoomed = true;
    return true;
  }

  /** Lets a server time out early. @param {number} id */
  timeOut(id) {
    if (!this.#isHeld(id)) this.cluster.timeOutEarly(id);
  }

  /** @param {import("./cluster.js").Machine} machine */
  schedule(machine) {
    const { id, timer } = machine;
    if (!timer) return;
    this.world.at(Math.max(timer.at, this.world.now), () => {
      if (machine.timer === timer && (!this.#isHeld(id) || this.#owes(id))) this.cluster.timeOut(id);
    });
  }

  /** @param {import("./cluster.js").Message} message */
  transmit(message) {
    const { world, cluster } = this;
    const { from, to } = message;
    world.send(from, to, (delay, isLost) => {
      const packet = cluster.trace?.packet(message, { sent: world.now, delay, isLost });
      if (isLost) return;

      this.#underWay += 1;
      world.after(delay, () => {
        this.#underWay -= 1;
        if (!world.isCut(from, to) && cluster.machine(to).server) {
          this.messages += 1;
          cluster.deliver(message);
        } else if (packet) packet.lost = packet.sent + delay / 2;
      });
    });
  }

  /** @param {Event} event */
  see(event) {
    this.work += 1 + this.world.waiting / 30 + (event.got?.request.entries.length ?? 0) / 2;
    if (event.sent.length > 0) {
      const { requests = 0 } = this.#senders.get(event.handler) ?? {};
      this.#senders.set(event.handler, { requests: requests + event.sent.length, event });
    }

    this.watch.see(event);
    if (event.got && this.#isHeld(event.id) && this.#owes(event.id)) this.schedule(this.cluster.machine(event.id));
    this.listener(event);
  }

  /** Points to the handler that has sent the most requests. @param {string} sign */
  #flood(sign) {
    const senders = [...this.#senders.values()];
    const { requests, event } = senders.reduce((most, other) => (other.requests > most.requests ? other : most));
    const all = senders.reduce((sum, sender) => sum + sender.requests, 0);
    const { handler, got, id, number } = event;
    return new Flood({
      kind: "misuse",
      title: "The servers flood the network",
      sentences: [sign, `${handler} has sent ${count(requests, "request")}, and the other handlers ${all - requests}.`],
      questions: [
        got?.reply ? "Does each reply cause a new request?" : `Does ${handler} send more often than it must?`,
      ],
      server: id,
      event: number,
    });
  }

  /** A follower whose timer is held still gets the ticks that it needs to commit. @param {number} id */
  #owes(id) {
    return this.watch.owedBy(id).includes("followerCommit");
  }

  /** @param {number} id */
  #isHeld(id) {
    return this.keepsLeader && this.cluster.machine(id).state?.role !== "leader";
  }
}
