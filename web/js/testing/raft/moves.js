// @ts-check
// Plays the moves of the adversary on a cluster that starts empty.
//
// A move only decides when timers end, which servers crash, and when the program's own messages arrive. So each list of
// moves is a run that a real cluster could have. A move that doesn't fit the situation does nothing, which lets the
// search shorten a run by leaving moves out.

import { names } from "../world.js";
import { isQuiet } from "./cluster.js";

/** @typedef {import("./cluster.js").Message} Message */
/** @typedef {import("./stage.js").Stage} Stage */

/**
 * A server sends one request to each of some peers, and a partition keeps the other servers out.
 *
 * @typedef {object} Round
 * @property {"campaign" | "append"} type An election, or the next AppendEntries of a leader.
 * @property {number} id
 * @property {number[]} peers
 * @property {"requests" | "replies" | undefined} [delays] The messages that only a later move can deliver.
 */

/**
 * A message arrives late, or for a second time.
 *
 * @typedef {object} Late
 * @property {"late"} type
 * @property {number} origin The label of the move in which the message was sent.
 * @property {number} from
 * @property {number} to
 * @property {number} [age] The number of newer requests to the same server in that move. By default, 0.
 */

/** @typedef {Round | Late | { type: "command" | "reboot" | "isolate", id: number }} Move */
/** @typedef {Move & { label: number }} Played A move keeps its label when the moves before it are left out. */
/** @typedef {{ origin: number, age: number, message: Message }} Sent */

/** A leader that waits for a lost reply gets this number of timeouts to send its request again. */
const TIMEOUTS_MAX = 6;
/** A leader with check-quorum steps down within this many election timeouts. */
const LONELY_TIMEOUTS = 3;
/** The number of round trips in which a leader can repair a short log, even entry by entry. */
export const ROUNDS_MAX = 12;

export class MovePlayer {
  /** The moves so far. @type {Played[]} */
  moves = [];
  /** The requests and replies of all rounds, whether they have arrived or not. @type {Sent[]} */
  sent = [];
  /** @type {Set<Message>} */
  #arrived = new Set();

  /** @param {Stage} stage */
  constructor(stage) {
    this.stage = stage;
  }

  /** The label of the latest move. */
  get label() {
    return this.moves.at(-1)?.label ?? 0;
  }

  /** @param {Move | Played} move */
  play(move) {
    this.moves.push({ label: this.label + 1, ...move });
    switch (move.type) {
      case "campaign":
        return this.#campaign(move);
      case "append":
        return this.#append(move);
      case "late":
        return this.#deliverLate(move);
      case "command":
        return void this.stage.cluster.command(move.id);
      case "reboot":
        return this.#reboot(move.id);
      case "isolate":
        return this.#isolate(move.id);
    }
  }

  /**
   * Lets a leader fill its log up to an index, and copy the log to all servers that obey it.
   *
   * @param {number} id
   * @param {number} index
   */
  overwrite(id, index) {
    const { world, state } = this.stage;
    const commands = Math.max(1, index + 1 - state(id).log.length);
    for (let given = 0; given < commands; given += 1) this.play({ type: "command", id });

    const peers = world.ids.filter((peer) => peer !== id && state(peer).term <= state(id).term);
    for (let round = 0; round < ROUNDS_MAX; round += 1) this.play({ type: "append", id, peers });
  }

  /** @param {Round} round */
  #campaign(round) {
    const { stage } = this;
    const { id, peers } = round;
    if (stage.state(id).role === "leader") return;

    this.#partition([id, ...peers]);
    if (!stage.stand(id) && stage.state(id).role !== "leader") {
      // With pre-vote, followers refuse until they have missed their leader for a whole timeout.
      for (const peer of peers) if (stage.state(peer).role === "follower") stage.wake(peer);
      stage.take(({ isPoll }) => isPoll);
      stage.stand(id);
    }
    this.#exchange(round, this.#takeRequests(id, "RequestVote"));
  }

  /** @param {Round} round */
  #append(round) {
    const { stage } = this;
    const { id, peers } = round;
    if (stage.state(id).role !== "leader") return;

    this.#partition([id, ...peers]);
    let requests = this.#takeRequests(id, "AppendEntries");
    for (let timeouts = 0; timeouts < TIMEOUTS_MAX; timeouts += 1) {
      if (requests.some(({ to }) => peers.includes(to)) || stage.state(id).role !== "leader") break;
      stage.wake(id);
      requests = this.#takeRequests(id, "AppendEntries");
    }
    this.#exchange(round, requests);
  }

  /**
   * Returns the newest waiting request of a server to each peer. It overtakes the older requests, which can arrive late.
   *
   * @param {number} id
   * @param {Message["call"]} call
   */
  #takeRequests(id, call) {
    const waiting = this.stage.take(({ from }) => from === id).filter((one) => one.call === call && !one.reply);
    const newest = [];
    for (const peer of this.stage.world.ids) {
      const [latest, ...overtaken] = waiting.filter(({ to }) => to === peer).toReversed();
      if (latest) newest.push(latest);
      overtaken.forEach((message, place) => this.sent.push({ origin: this.label, age: place + 1, message }));
    }
    return newest;
  }

  /** Delivers the requests of a round, and then their replies. @param {Round} round @param {Message[]} requests */
  #exchange(round, requests) {
    const { stage } = this;
    if (round.delays === "requests") this.#noteFault(`The network delays the requests of S${round.id}.`);
    else this.#deliver(requests.filter(({ to }) => round.peers.includes(to)));

    const replies = stage.take(({ reply }) => reply !== undefined);
    for (const message of [...requests, ...replies]) this.sent.push({ origin: this.label, age: 0, message });
    if (replies.length === 0) return;

    if (round.delays === "replies") {
      const senders = names(replies.map(({ from }) => from));
      this.#noteFault(`The network delays the ${replies.length > 1 ? "replies" : "reply"} of ${senders}.`);
    } else {
      this.#deliver(replies);
      this.#tick(round.id);
    }
  }

  /** @param {Late} late */
  #deliverLate({ origin, from, to, age = 0 }) {
    const { stage } = this;
    const found = this.sent.find(
      (one) => one.origin === origin && one.age === age && one.message.from === from && one.message.to === to,
    );
    if (!found) return;

    const { message } = found;
    if (stage.world.isCut(from, to)) this.#partition(stage.world.ids);
    const what = `${message.reply ? "reply" : "request"} of S${from}`;
    if (this.#arrived.has(message)) this.#noteFault(`An earlier ${what} arrives at S${to} for a second time.`);
    else stage.note(`A delayed ${what} arrives at S${to}.`);

    this.#deliver([message]);
    for (const answer of stage.take(({ reply }) => reply !== undefined))
      this.sent.push({ origin: this.label, age: 0, message: answer });
    if (message.reply) this.#tick(to);
  }

  /** @param {Message[]} messages */
  #deliver(messages) {
    for (const message of messages) this.#arrived.add(message);
    this.stage.deliverAll(messages);
  }

  /** Gives a tick to a program that has ticks, because it may count its replies only then. @param {number} id */
  #tick(id) {
    const { stage } = this;
    const { timer } = stage.cluster.machine(id);
    if (timer && stage.state(id).role !== "follower" && stage.events.some(isQuiet)) stage.wake(id, timer.at);
  }

  /** @param {number} id */
  #reboot(id) {
    const { cluster, world } = this.stage;
    world.faults.push(world.now);
    cluster.crash(id);
    cluster.restart(id);
  }

  /** Cuts a server off until it times out. A leader gets the time in which check-quorum would end its term. @param {number} id */
  #isolate(id) {
    const { stage } = this;
    const end = stage.world.now + LONELY_TIMEOUTS * stage.watch.timing.longest;
    this.#partition([id]);
    while (stage.wake(id, end) && stage.state(id).role === "leader");
    stage.take(({ from }) => from === id);
  }

  /** Separates a group from the other servers, in place of the earlier partition. @param {number[]} group */
  #partition(group) {
    const { world } = this.stage;
    const inside = world.ids.filter((id) => group.includes(id));
    const outside = world.ids.filter((id) => !group.includes(id));
    const [member = 0] = inside;
    if (world.ids.every((id) => world.isCut(member, id) === outside.includes(id))) return;

    world.cut(world.links(), -Infinity);
    world.cut(world.around(inside));
    if (outside.length === 0) this.stage.note("The network heals.");
    else this.#noteFault(`A partition now separates ${names(inside)} from ${names(outside)}.`);
  }

  /** @param {string} words */
  #noteFault(words) {
    const { world } = this.stage;
    world.faults.push(world.now);
    this.stage.note(words);
  }
}

/**
 * Leaves out all moves, partitions and delays that a harm doesn't need.
 *
 * @param {Played[]} moves
 * @param {number[]} ids All servers.
 * @param {(moves: Played[]) => boolean} doesHarm
 */
export function shorten(moves, ids, doesHarm) {
  let best = withoutStretches(moves, [16, 8, 4, 2, 1], doesHarm);

  for (const group of new Set(best.filter((move) => "peers" in move).map(groupOf))) {
    const healed = best.map((move) => {
      const isInGroup = "peers" in move && groupOf(move) === group;
      return isInGroup ? { ...move, peers: ids.filter((id) => id !== move.id) } : move;
    });
    if (doesHarm(healed)) best = healed;
  }
  best = withoutStretches(best, [3, 2, 1], doesHarm);

  for (const round of best.filter((move) => "delays" in move && move.delays)) {
    const rest = best.filter((move) => move.type !== "late" || move.origin !== round.label);
    const prompt = rest.map((move) => (move === round ? { ...round, delays: undefined } : move));
    if (doesHarm(prompt)) best = prompt;
  }
  return best;
}

/** Returns a key for the servers that take part in a round. @param {Round} round */
const groupOf = ({ id, peers }) => [id, ...peers].sort((a, b) => a - b).join();

/**
 * Leaves out stretches of moves. Some moves can only go together, such as an election and all that its winner does.
 *
 * @param {Played[]} moves
 * @param {number[]} sizes The lengths of the stretches to try.
 * @param {(moves: Played[]) => boolean} doesHarm
 */
function withoutStretches(moves, sizes, doesHarm) {
  let best = moves;
  for (const size of sizes) {
    const stride = Math.ceil(size / 4);
    for (let start = best.length - size; start >= 0; start = Math.min(start - stride, best.length - size)) {
      const fewer = best.toSpliced(start, size);
      if (doesHarm(fewer)) best = fewer;
    }
  }
  return best;
}
