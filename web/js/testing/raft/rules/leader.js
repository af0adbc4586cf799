// @ts-check
// The rules for a leader's log replication (§5.3): its own log, its requests, and what it learns from the replies.
//
// They ignore `nextIndex`, because programs move it in many correct ways. The requests show whether it works: a leader
// is stuck if it keeps sending the same request although the replies call for another one.

import { commonEnd, ending, endOf, entryName, isSameEntry, lastOf } from "../figure2.js";
import { AFTER_LATE_REPLY } from "../witness.js";
import { Rules } from "./rules.js";

/** @typedef {import("../cluster.js").Event} Event */
/** @typedef {import("../cluster.js").Message} Message */

/** A leader is stuck after this many equal exchanges that last this many election timeouts. Fewer can be batching. */
export const STUCK = { replies: 6, timeouts: 2 };

/** The exchanges between a leader and one follower. */
class Link {
  /** The latest request. @type {import("../figure2.js").Fields | undefined} */
  request;
  /** The latest request with entries, until its reply. @type {import("../figure2.js").Fields | undefined} */
  inFlight;
  /** The replies that have not changed the leader's request. @type {Event[]} */
  futile = [];
  wasRejected = false;
  /** The last entry that the leader may assume the follower to have: by its first guess, or by any acknowledgement. */
  assumed = 0;
  /** Whether a request has begun after that entry. */
  hasSkipped = false;
  /** The last value of `matchIndex`. @type {number | undefined} */
  match;
}

export class LeaderRules extends Rules {
  /** By peer, from the leader's first request on. Until then, its indexes may be those of an earlier term. @type {Link[]} */
  #links = [];

  /** @param {Event} event */
  see(event) {
    const { got, before, after, sent, command } = event;
    const leads = after.role === "leader";
    if (leads && before.role !== "leader") this.#links = [];
    if (!leads && before.role === "leader") this.witness.exercises("onlyLeader");
    if (leads && before.log !== after.log) this.#appends(event);
    if (leads && command !== undefined) this.#takesCommand(event, JSON.stringify(command));
    if (leads && got?.call === "AppendEntries" && got.reply) this.#learns(event, got);

    for (const message of sent) if (message.call === "AppendEntries") this.#sends(event, message);
    if (leads) for (const peer of this.witness.peers) this.#matches(event, peer);
  }

  /** @param {Event} event */
  #appends({ before, after }) {
    const { witness } = this;
    const index = commonEnd(before.log, after.log) + 1;
    if (index < before.log.length) {
      const did = `leads, and deletes ${entryName(before.log[index], index)} of its own log`;
      return witness.departs("command", did, { variable: "log" });
    }

    const wrong = after.log.slice(index).find(({ term }) => term !== after.term);
    if (wrong) witness.departs("command", `leads term ${after.term}, but appends an entry of term ${wrong.term}`);
  }

  /** @param {Event} event @param {string} command As JSON. */
  #takesCommand({ before }, command) {
    // A leader may collect commands while an earlier entry of its term waits for its commit.
    const last = lastOf(before.log);
    if (last.term === before.term && before.commit < last.index) return;

    let copies = 0;
    this.witness.owes("command", {
      isDone({ after }) {
        copies = after.log.slice(last.index + 1).filter((entry) => entry.command === command).length;
        return copies === 1;
      },
      missed: () => `gets the command ${command}, but appends ${copies || "no"} entries with this command`,
    });
  }

  /** @param {Event} event @param {Message} message */
  #sends({ id, after }, { to, request }) {
    const { witness } = this;
    const { term, prevLogIndex: prev, prevLogTerm, entries } = request;
    const reign = witness.history.reigns.get(term);
    const leads = after.role === "leader" && after.term === term;
    if (!leads && reign?.id !== id) {
      return witness.departs("onlyLeader", `sends S${to} an AppendEntries of term ${term}, which it doesn't lead`);
    }

    const log = leads ? after.log : (reign?.log ?? []);
    const sends = `sends S${to} prevLogIndex ${prev}`;
    if (prev >= log.length) {
      const sentence = this.#links[to] ? "entries" : "indexes";
      witness.departs(
        witness.watch.isBroken("lateReplies") ? "lateReplies" : sentence,
        `${sends}, but its log ${ending(lastOf(log))}`,
      );
    } else if (log[prev]?.term !== prevLogTerm) {
      witness.departs("entries", `${sends} and prevLogTerm ${prevLogTerm}, but this entry has term ${log[prev]?.term}`);
    } else if (entries.some((entry, place) => !isSameEntry(entry, log[prev + 1 + place]))) {
      witness.departs("entries", `${sends}, but not the entries that follow this one in its log`);
    }
    if (!leads) return;

    const link = (this.#links[to] ??= new Link());
    if (!link.request) link.assumed = prev;
    link.hasSkipped ||= prev > link.assumed;
    if (link.request?.prevLogIndex !== prev || endOf(link.request) !== endOf(request)) link.futile = [];
    link.request = request;
    if (entries.length === 0) return;
    link.inFlight = request;
    witness.exercises("entries");
    if (prev > 0) witness.exercises("indexes");
  }

  /** @param {Event} event @param {Message} reply */
  #learns(event, { from, request, reply }) {
    const { witness } = this;
    const { term, log } = event.after;
    const link = this.#links[from];
    if (link && reply?.accepts) link.assumed = Math.max(link.assumed, endOf(request));
    if (request.term < term) return witness.exercises("lateReplies");
    if (!link || reply?.term !== term) return;

    const end = endOf(request);
    if (link.inFlight === request) link.inFlight = undefined;
    if (reply.accepts && link.wasRejected) witness.exercises("backOff");
    if (reply.accepts && link.request && end < link.request.prevLogIndex) witness.exercises("neverBack");
    link.wasRejected ||= !reply.accepts;
    if (!witness.isAwaited) return;

    const held = witness.history.reigns.get(term)?.held[from] ?? 0;
    if (reply.accepts && request.entries.length > 0 && held >= end && request.prevLogIndex >= (link.match ?? 0)) {
      witness.owes("advance", {
        // A program may keep this number in a variable of its own. A follower may report less than it has.
        isDone: ({ after }) =>
          (after.matches[from] ?? end) >= end || reply.ownNumbers.some((own) => own > 0 && own === after.matches[from]),
        missed: ({ after }) =>
          `learns that S${from} has entry ${end}, but its matchIndex[${from}] is ${after.matches[from]}`,
      });
    }

    // A leader may wait long for the reply to lost entries, and only send heartbeats in the meantime.
    const isIdle = reply.accepts && request.entries.length === 0 && held === log.length - 1;
    if (isIdle || link.inFlight) link.futile = [];
    else if (link.futile.push(event) >= STUCK.replies) this.#repeats(link, held);
  }

  /** @param {Link} link @param {number} held The last entry of the leader that the follower has. */
  #repeats({ futile, hasSkipped }, held) {
    const { witness } = this;
    const [event, last] = [futile[0], futile.at(-1)];
    if (!event?.got || !last || last.awake - event.awake < STUCK.timeouts * witness.timing.longest) return;

    const { from, request, reply } = event.got;
    const stays = `its next ${futile.length - 1} requests still have prevLogIndex ${request.prevLogIndex}`;
    if (!reply?.accepts) {
      // A leader need not go below its matchIndex. If the follower lacks that entry, another rule was broken before.
      if (request.prevLogIndex <= (event.after.matches[from] ?? held)) return;
      witness.departs("backOff", `learns that S${from} rejects its request, but ${stays}`, { event });
    } else if (request.entries.length > 0) {
      witness.departs("advance", `learns that S${from} has entry ${endOf(request)}, but ${stays}`, { event });
    } else if (request.prevLogIndex > held) {
      // Otherwise the follower has acknowledged a request that doesn't fit its log.
      if (!hasSkipped) return;
      witness.departs("advance", `skips entry ${held + 1}, which S${from} doesn't have: ${stays}`, { event });
    } else
      witness.departs("entries", `has entry ${held + 1}, which S${from} lacks, but sends it only heartbeats`, {
        event,
      });
  }

  /** @param {Event} event @param {number} peer */
  #matches({ id, got, before, after }, peer) {
    const { witness } = this;
    const [link, index] = [this.#links[peer], after.matches[peer]];
    if (!link || index === undefined || index === link.match) return;
    const old = link.match;
    link.match = index;

    if (old !== undefined && index < old) {
      // The lines that reset the indexes may be correct, so no variable gets the blame.
      if (got?.call === "RequestVote" && got.reply && index === 0) {
        const did = `already leads when S${got.from} answers its RequestVote, but resets matchIndex[${peer}] from ${old} to 0`;
        return witness.departs("count", did, { questions: ["Does a late vote make the leader take office again?"] });
      }
      return witness.departs("neverBack", `lowers matchIndex[${peer}] from ${old} to ${index}`, {
        variable: "matchIndex",
      });
    }

    // The leader is not to blame if a follower has acknowledged entries that don't fit its log.
    const reign = witness.history.reigns.get(after.term);
    const held = reign?.held[peer] ?? 0;
    if (reign?.id !== id || index <= held || witness.watch.isBroken("previous")) return;

    const acknowledged = held > 0 ? `no entry after ${held}` : "no entry";
    const did = `has matchIndex[${peer}] = ${index}, but S${peer} has acknowledged ${acknowledged} in term ${after.term}`;
    if (before.role !== "leader" || index === before.matches[peer]) witness.departs("indexes", did);
    else if (witness.hasLateReply) witness.departs("lateReplies", `${did}. ${AFTER_LATE_REPLY}`);
    else witness.departs("advance", did);
  }
}
