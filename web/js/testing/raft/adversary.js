// @ts-check
// Chooses moves that strain the safety of any Raft. The adversary sees all servers' variables, but knows no mistake.
//
// Timed random faults rarely lose an entry, because a cluster repairs itself between two of them. The adversary leaves
// it no time for that. It changes the leader often, lets each leader reach only some followers, and brings old messages
// back. As soon as a server without a committed entry could win an election, it elects that server.

import { between, oneOf } from "../random.js";
import { commonEnd, endOf, lastOf } from "./figure2.js";
import { ROUNDS_MAX } from "./moves.js";

/** @typedef {import("./figure2.js").Entry} Entry */
/** @typedef {import("./moves.js").Sent} Sent */

/**
 * The harms that are worth the adversary's time.
 *
 * @typedef {object} Targets
 * @property {boolean} elections Two leaders in a term.
 * @property {boolean} entries The loss of a committed entry.
 */

/** A candidate may need one election to learn the voters' term, and another because they have voted in that term. */
const ELECTIONS_MAX = 3;
/** The elections of a minority. A program may change its behaviour after it has lost several in a row. */
const LOST_ELECTIONS = 8;
/** The number of old messages that come back together. More of them mostly undo each other's effect. */
const LATE_MAX = 3;

/**
 * Whether a correct voter would accept a candidate's log (§5.4.1).
 *
 * @param {Entry[]} candidate
 * @param {Entry[]} voter
 */
function isUpToDate(candidate, voter) {
  const [offered, own] = [lastOf(candidate), lastOf(voter)];
  return offered.term > own.term || (offered.term === own.term && offered.index >= own.index);
}

/**
 * Whether a crash would make a server forget its term, its vote or an entry.
 *
 * @param {import("./cluster.js").Machine} machine
 */
function hasUnsavedState({ state, disk }) {
  if (!state || state === disk) return false;
  const { term = 0, vote = null, log = [] } = disk ?? {};
  return state.term !== term || state.vote !== vote || commonEnd(state.log, log) < state.log.length - 1;
}

export class Adversary {
  #player;
  #stage;
  #random;
  #hasLogs;
  #odds;

  /**
   * @param {import("./moves.js").MovePlayer} player
   * @param {import("../random.js").Random} random
   * @param {Targets} targets
   */
  constructor(player, random, { entries, elections }) {
    this.#player = player;
    this.#stage = player.stage;
    this.#random = random;
    this.#hasLogs = entries;

    // Each run has its own mix, because a run with few kinds of faults goes deeper than a run with all of them.
    this.#odds = {
      reboot: oneOf(random, [0, 0, 0.4]),
      late: oneOf(random, [0, 0.3, 0.8]),
      delay: oneOf(random, [0, 0.5]),
      rival: elections ? oneOf(random, entries ? [0, 0.7] : [0.8]) : 0,
      laggard: oneOf(random, [0, 0, 0.7]),
      minority: elections ? oneOf(random, [0, 0, 0, 0.7]) : 0,
    };
  }

  /** Plays one turn: a new leader or an existing one gets some time, and then other servers challenge it. */
  turn() {
    if (this.#chance(this.#odds.rival / 2)) this.#contestElection();
    if (this.#chance(this.#odds.minority / 2)) this.#strandMinority();

    const leaders = this.#stage.world.ids.filter((id) => this.#leads(id));
    const id = leaders.length > 0 && this.#chance(0.25) ? oneOf(this.#random, leaders) : this.#changeLeader();
    if (this.#leads(id)) this.#reign(id);
    if (this.#chance(this.#odds.late)) this.#repeatRequests();
    if (this.#chance(this.#odds.reboot)) this.#reboot(this.#stage.world.ids);
    if (this.#chance(0.7)) this.#reboot(this.#stage.cluster.machines.filter(hasUnsavedState).map(({ id }) => id));

    if (!this.#usurper()) this.#restoreOverwrittenLeader();

    const usurper = this.#usurper();
    if (usurper) this.#elect(usurper, this.#votersOf(usurper));
    if (this.#chance(this.#odds.rival)) this.#raiseRival();
    if (this.#chance(this.#odds.laggard)) this.#raiseLaggard();
  }

  /** Elects another leader, and returns it. With a bare majority, the other servers stay in their old terms. */
  #changeLeader() {
    const { world, cluster, watch } = this.#stage;
    const current = cluster.leader();
    const electable = world.ids.filter((id) => this.#canWin(id));
    const others = electable.filter((id) => id !== current);

    // A former leader brings along old entries, old variables, and replies that are still under way.
    const former = [...watch.history.reigns.values()].map(({ id }) => id).filter((id) => others.includes(id));
    const preferred = former.length > 0 && this.#chance(0.6) ? former : others;
    const id = oneOf(this.#random, preferred.length > 0 ? preferred : electable);
    this.#elect(id, this.#some(this.#votersOf(id), this.#quorum));
    return id;
  }

  /** Lets a server stand, but delays its requests until another server has won and a voter may have crashed or timed out. */
  #contestElection() {
    // Sometimes each side is one vote short, so that only a wrong count gives the term a leader.
    const size = this.#quorum + (this.#chance(0.3) ? 1 : 2);
    const [id = 0, winner = 0, ...voters] = this.#some(this.#stage.world.ids, size);
    this.#player.play({ type: "campaign", id, peers: this.#peersOf(id), delays: "requests" });
    const origin = this.#player.label;

    this.#campaign(winner, voters);
    if (this.#chance(0.5)) this.#player.play({ type: "append", id: winner, peers: voters });
    if (this.#chance(0.5)) this.#reboot([winner, ...voters]);
    else if (this.#chance(0.7)) this.#player.play({ type: "isolate", id: oneOf(this.#random, [winner, ...voters]) });

    const undecided = this.#peersOf(id).filter((peer) => peer !== winner && !voters.includes(peer));
    for (const peer of [...undecided, ...voters, winner]) {
      this.#player.play({ type: "late", origin, from: id, to: peer });
      this.#player.play({ type: "late", origin: this.#player.label, from: peer, to: id });
    }
    for (const vote of this.#some(this.#acceptances(id, "RequestVote"), LATE_MAX)) this.#repeat(vote);
  }

  /** Lets the largest minority hold one election after another. If it wins, the others get their own leader. */
  #strandMinority() {
    const { ids } = this.#stage.world;
    const [id = 0, ...peers] = this.#some(ids, ids.length - this.#quorum - 1);
    for (let elections = 0; elections < LOST_ELECTIONS && !this.#leads(id); elections += 1) this.#campaign(id, peers);
    if (!this.#leads(id)) return;

    const [rival = 0, ...voters] = ids.filter((other) => other !== id && !peers.includes(other));
    for (let term = this.#stage.state(rival).term + 1; term < this.#stage.state(id).term; term += 1)
      this.#campaign(rival, []);
    this.#campaign(rival, voters);
  }

  /** Lets a server stand in a term that already has a leader, and gives it every vote that it has ever been sent. */
  #raiseRival() {
    const { world, state, watch } = this.#stage;
    const term = Math.max(0, ...watch.history.reigns.keys());
    const [id] = this.#some(
      world.ids.filter((one) => state(one).term < term && !this.#leads(one)),
      1,
    );
    if (id === undefined) return;

    // A server that has moved on to a later term no longer knows its vote.
    if (this.#chance(0.3)) {
      const [other = id, ...voters] = this.#some(this.#peersOf(id), this.#quorum + 1);
      this.#campaign(other, voters);
    }

    // On its way to that term, it avoids the servers that would tell it of a higher one.
    for (let next = state(id).term + 1; next < term; next += 1) {
      this.#campaign(
        id,
        this.#peersOf(id).filter((peer) => state(peer).term <= next),
      );
    }
    this.#campaign(id, this.#peersOf(id));
    for (const vote of this.#acceptances(id, "RequestVote")) this.#repeat(vote);
  }

  /**
   * Elects a former leader whose log has become shorter than a follower once acknowledged. All that it remembers or
   * still hears about that follower is false now, and chance alone rarely brings it back in time.
   */
  #restoreOverwrittenLeader() {
    const { world, state } = this.#stage;
    const acknowledgements = world.ids.flatMap((id) => this.#acceptances(id, "AppendEntries"));
    const stale = acknowledgements.find(({ message: { to, request } }) => endOf(request) >= state(to).log.length);
    if (!stale || !this.#canWin(stale.message.to)) return;

    const { from, to: id, request } = stale.message;
    this.#elect(id, this.#votersOf(id));
    for (let index = state(id).log.length; index <= endOf(request); index += 1)
      this.#player.play({ type: "command", id });
    this.#repeat(stale);

    const others = this.#peersOf(id).filter((peer) => peer !== from);
    this.#replicate(id, this.#some(others, this.#quorum - 1));
  }

  /** Lets a server stand although it lacks a committed entry. Correct voters refuse it. */
  #raiseLaggard() {
    const [id] = this.#some(this.#laggards(), 1);
    if (id !== undefined) this.#elect(id, this.#peersOf(id));
  }

  /** @param {number} id @param {number[]} peers */
  #campaign(id, peers) {
    this.#player.play({ type: "campaign", id, peers });
  }

  /** @param {number} id @param {number[]} peers */
  #elect(id, peers) {
    // A replaced leader must step down before it can stand again.
    if (this.#leads(id)) this.#player.play({ type: "append", id, peers });

    for (let elections = 0; elections < ELECTIONS_MAX && !this.#leads(id); elections += 1) {
      const isAhead = peers.every((peer) => this.#stage.state(peer).term <= this.#stage.state(id).term);
      this.#campaign(id, peers);
      if (isAhead) return;
    }
  }

  /** Gives a leader some commands, and lets it reach some followers. @param {number} id */
  #reign(id) {
    // Without a command, a leader can only spread the entries of earlier terms.
    const { log } = this.#stage.state(id);
    const isSettled = this.#stage.watch.harm.isCommitted(log, log.length - 1);
    const commands = this.#hasLogs && this.#chance(isSettled ? 0.85 : 0.45) ? oneOf(this.#random, [1, 1, 2, 3]) : 0;
    for (let given = 0; given < commands; given += 1) this.#player.play({ type: "command", id });

    if (this.#chance(this.#odds.late)) {
      for (const reply of this.#some(this.#acceptances(id, "AppendEntries"), LATE_MAX)) this.#repeat(reply);
    }

    // The sizes next to a majority are those at which a wrong count matters.
    const all = this.#peersOf(id);
    const size = this.#chance(commands > 0 ? 0.5 : 0.15)
      ? this.#quorum - 1
      : oneOf(this.#random, [this.#quorum, this.#quorum, all.length]);
    if (size > 0) this.#replicate(id, this.#some(all, size));
  }

  /**
   * Lets a leader copy its log, but not beyond the moment at which a committed entry can be lost.
   *
   * @param {number} id
   * @param {number[]} peers
   */
  #replicate(id, peers) {
    const rounds = this.#chance(0.1) ? 1 : ROUNDS_MAX;
    const delays = this.#hasLogs && this.#chance(this.#odds.delay) ? "replies" : undefined;

    let hasSpread = false;
    for (let round = 0; round < rounds && !hasSpread && this.#leads(id) && !this.#usurper(); round += 1) {
      this.#player.play({ type: "append", id, peers, delays });
      hasSpread = peers.every((peer) => this.#stage.hasLogOf(peer, id));
      if (!delays) continue;

      // After another command, the replies describe a shorter log than the leader has.
      const origin = this.#player.label;
      if (hasSpread) this.#player.play({ type: "command", id });
      for (const from of peers) this.#player.play({ type: "late", origin, from, to: id });
    }

    // One more round tells the followers of the commit.
    if (this.#chance(0.3) && !this.#usurper()) this.#player.play({ type: "append", id, peers });
  }

  /** Brings back old requests, mostly those that their receivers can't dismiss by the term. */
  #repeatRequests() {
    const requests = this.#player.sent.filter(({ message }) => !message.reply);
    const current = requests.filter(
      ({ message: { call, to, request } }) => call === "AppendEntries" && request.term === this.#stage.state(to).term,
    );
    // Only a request that ends before its receiver's log can undo something.
    const outdated = current.filter(
      ({ message: { to, request } }) => endOf(request) < this.#stage.state(to).log.length - 1,
    );
    const chosen = this.#some(
      oneOf(this.#random, [requests, current, outdated, outdated]),
      between(this.#random, 1, LATE_MAX),
    );
    for (const request of chosen) this.#repeat(request);
  }

  /**
   * Returns the votes or acknowledgements that a server has been sent.
   *
   * @param {number} id
   * @param {Sent["message"]["call"]} call
   */
  #acceptances(id, call) {
    return this.#player.sent.filter(
      ({ message }) => message.to === id && message.call === call && message.reply?.accepts,
    );
  }

  /** Delivers an old message, unless it could repair a loss that is within reach. @param {Sent} sent */
  #repeat({ origin, age, message: { from, to } }) {
    if (!this.#usurper()) this.#player.play({ type: "late", origin, from, to, age });
  }

  /** Crashes and restarts some servers of a group. @param {number[]} group */
  #reboot(group) {
    const victims = this.#some(group, between(this.#random, 1, this.#quorum + 1));
    for (const id of victims) this.#player.play({ type: "reboot", id });
  }

  /** Returns a server that lacks a committed entry, and could still win an election. A correct Raft has none. */
  #usurper() {
    return this.#laggards().find((id) => this.#canWin(id));
  }

  /** Returns the servers that lack a committed entry. */
  #laggards() {
    const { world, watch, state } = this.#stage;
    return world.ids.filter((id) => !watch.harm.isComplete(state(id).log));
  }

  /** @param {number} id */
  #canWin(id) {
    return this.#votersOf(id).length >= this.#quorum;
  }

  /** Returns the peers whose logs allow them to vote for a server. @param {number} id */
  #votersOf(id) {
    const { state } = this.#stage;
    return this.#peersOf(id).filter((peer) => isUpToDate(state(id).log, state(peer).log));
  }

  /** The number of peers with which a server has a majority. */
  get #quorum() {
    return Math.floor(this.#stage.world.ids.length / 2);
  }

  /** @param {number} id */
  #peersOf(id) {
    return this.#stage.world.ids.filter((peer) => peer !== id);
  }

  /** @param {number} id */
  #leads(id) {
    return this.#stage.state(id).role === "leader";
  }

  /** @param {number} probability */
  #chance(probability) {
    return this.#random() < probability;
  }

  /** Draws up to `count` different items. @template T @param {T[]} items @param {number} count */
  #some(items, count) {
    const rest = [...items];
    const drawn = [];
    while (drawn.length < count && rest.length > 0)
      drawn.push(...rest.splice(between(this.#random, 0, rest.length - 1), 1));
    return drawn;
  }
}
