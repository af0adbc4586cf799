// @ts-check
// The rules about time (§5.2): when a server calls an election, and how often a leader sends heartbeats.
//
// A call of `setTimer` says little, because a program may count ticks, compare deadlines, or set a flag. So the rules
// look at the elections. A server has missed a restart of its timer if it calls an election right after the message. It
// restarts its timer wrongly if a stream of requests that it refuses keeps it from calling an election.

import { names } from "../../world.js";
import { asksForPreVotes, hearsLeader } from "../witness.js";
import { Rules } from "./rules.js";

/** @typedef {import("../cluster.js").Event} Event */
/** @typedef {{ sentence: import("../sentences.js").Name, did: string, event: Event }} Occasion */

/** No election timeout is shorter than this, unless the measured ones are short. In milliseconds. */
const SOON = 75;
/** An election is overdue after this many of the longest timeouts. Timeouts may grow, so the margins are wide. */
export const OVERDUE = { refusing: 6, alone: 30 };

/** Returns the reason why an event must restart the election timer. @param {Event} event @returns {Occasion | undefined} */
function restartOf(event) {
  const { before, after, answer } = event;
  if (answer && hearsLeader(event)) {
    return { sentence: answer.reply?.accepts ? "follow" : "leaderLives", did: "hears its leader", event };
  }
  const isNewVote = after.vote !== before.vote || after.term > before.term;
  if (answer?.reply?.accepts && !answer.isPoll && isNewVote)
    return { sentence: "noteVote", did: "grants its vote", event };
  if (before.role === "leader" && after.term > before.term) return { sentence: "timerAgain", did: "steps down", event };
  return undefined;
}

/** Returns the reason why an event must leave the timer alone. A new term may restart it. @param {Event} event @returns {Occasion | undefined} */
function refusalOf(event) {
  const { before, after, answer } = event;
  if (!answer || answer.reply?.accepts || answer.isPoll || after.term > before.term) return undefined;
  if (answer.call === "RequestVote") return { sentence: "refuseVote", did: `refuses its vote to S${answer.to}`, event };
  if (answer.request.term >= after.term) return undefined;
  return { sentence: "oldLeader", did: "rejects the leader of an earlier term", event };
}

export class TimerRules extends Rules {
  /** The last event that had to restart the timer. @type {Occasion | undefined} */
  #restart;
  /** The refusals of one kind since the last other message. @type {Occasion[]} */
  #refusals = [];
  /** The first timeout since the last message or election. @type {Event | undefined} */
  #idle;
  /** The longest timer or timeout that the server has had. */
  #longest = this.witness.timing.longest;
  /** The time of its last election, or of its last reason to restart the timer. @type {number | undefined} */
  #waitsSince;
  #hasCalled = false;
  /** Whether it has asked for pre-votes since its last real election. */
  #hasPolled = false;

  /** @param {Event} event */
  see(event) {
    const { witness } = this;
    const { handler, after, timer } = event;
    if (handler === "onStart") this.#starts(event);

    if (after.role === "leader") this.#leads(event);
    else if (witness.stands || asksForPreVotes(event)) this.#callsElection(event);
    else this.#waits(event);

    this.#longest = Math.max(this.#longest, timer ?? 0);
  }

  /** @param {Event} event */
  #starts({ timer }) {
    const { witness } = this;
    const { firsts, middle } = witness.timing;
    if (timer === undefined) return witness.departs("start", "starts, and has no timer");
    if (firsts.length < 2) return;

    witness.exercises("start");
    if (new Set(firsts.map(Math.round)).size > 1) return;
    witness.departs("start", `waits ${Math.round(middle)} ms for its first election, and so do all other servers`);
  }

  /** @param {Event} event */
  #callsElection({ clock, awake, timer }) {
    const { witness } = this;
    // With pre-vote, the timeout starts the poll. The election follows when the replies arrive, whatever the timer says.
    const endsPoll = witness.stands && this.#hasPolled;
    this.#hasPolled = !witness.stands;

    if (this.#restart && !endsPoll) {
      const { sentence, did, event } = this.#restart;
      const waited = clock - event.clock;
      witness.exercises(sentence);
      if (waited < Math.min(SOON, witness.timing.shortest / 2)) {
        const calls = `calls an election only ${Math.round(waited)} ms later`;
        witness.departs(sentence, `${did}, but doesn't wait for a new election timeout: it ${calls}`, { event });
      }
    }
    if (this.#refusals[1]) witness.exercises(this.#refusals[1].sentence);
    if (this.#hasCalled) witness.exercises("retry");
    if (timer === undefined) witness.departs("retry", "calls an election, and has no timer afterwards");

    this.#longest = Math.max(this.#longest, awake - (this.#waitsSince ?? awake));
    this.#waitsSince = awake;
    this.#hasCalled = true;
    this.#restart = this.#idle = undefined;
    this.#refusals = [];
  }

  /** @param {Event} event */
  #waits(event) {
    const { witness } = this;
    const { handler, got, before, after, awake, timer } = event;
    const restart = restartOf(event);
    if (restart) this.#waitsSince = awake;
    if (restart && !witness.repeatsReply && !witness.isOutdated) this.#restart = restart;
    if (got) this.#refuses(event);

    if (before.role === "leader") {
      this.#idle = undefined;
      this.#refusals = [];
      if (timer === undefined) witness.departs("timerAgain", "steps down, and has no timer");
      return;
    }

    this.#idle = handler === "onTimeout" ? (this.#idle ?? event) : undefined;
    if (!this.#idle) return;
    const sentence = after.role === "candidate" ? "retry" : "stand";
    if (timer === undefined) witness.departs(sentence, "times out, but neither calls an election nor sets its timer");
    if (awake - this.#idle.awake > OVERDUE.alone * this.#longest) {
      const did = `times out again and again, but never calls an election in term ${after.term + 1}`;
      witness.departs(sentence, did, { event: this.#idle });
    }
  }

  /** @param {Event} event */
  #refuses(event) {
    const refusal = refusalOf(event);
    if (this.#refusals.length > 0 && refusal?.sentence !== this.#refusals[0]?.sentence) this.#refusals = [];
    if (!refusal) return;

    const count = this.#refusals.push(refusal);
    const first = this.#refusals[0] ?? refusal;
    const waited = event.awake - first.event.awake;
    if (count <= OVERDUE.refusing || waited <= OVERDUE.refusing * this.#longest) return;

    const effect = `While such requests keep coming, it calls no election for ${Math.round(waited)} ms`;
    const variable = this.witness.isTick(event.timer) ? undefined : "timer";
    this.witness.departs(first.sentence, `${first.did}. ${effect}`, {
      questions: ["Does your code restart its election timer when it refuses a request?"],
      event: first.event,
      variable,
    });
  }

  /** @param {Event} event */
  #leads({ got, before, sent, timer }) {
    const { witness } = this;
    const { patience } = witness.timing;
    if (before.role !== "leader") {
      const missed = witness.peers.filter((peer) => !sent.some(({ to }) => to === peer));
      if (missed.length > 0 && !witness.isTick(timer))
        witness.departs("heartbeat", `wins, but sends ${names(missed)} no AppendEntries`);
      for (const peer of missed) this.#owesHeartbeat(peer);
    }

    if (timer === undefined) witness.departs("heartbeat", "leads, but has no timer for its next heartbeats");
    else if (!witness.isTick(timer)) {
      const did = `leads with a timer of ${Math.round(timer)} ms, but a follower can time out after ${patience} ms`;
      witness.departs("heartbeat", did);
    }

    // A leader may wait for a follower's reply before it sends the next request.
    if (got?.call === "AppendEntries" && witness.isAwaited) this.#owesHeartbeat(got.from);
  }

  /** @param {number} peer */
  #owesHeartbeat(peer) {
    const { patience } = this.witness.timing;
    this.witness.owes("heartbeat", {
      isDone: ({ sent }) => sent.some(({ to, call }) => to === peer && call === "AppendEntries"),
      missed: () => `leads, but sends S${peer} no AppendEntries in the next ${patience} ms, so S${peer} can time out`,
    });
  }
}
