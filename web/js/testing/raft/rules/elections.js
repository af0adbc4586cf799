// @ts-check
// The rules for a candidate (§5.2): it begins a new term, asks every peer, and leads exactly when it has a majority.

import { names } from "../../world.js";
import { ending, lastOf } from "../figure2.js";
import { asksForPreVotes } from "../witness.js";
import { Rules } from "./rules.js";

/** @typedef {import("../cluster.js").Event} Event */
/** @typedef {import("../cluster.js").Message} Message */
/** @typedef {import("../sentences.js").Name} Name */

/** The replies that a candidate has got during one election. */
class Ballot {
  /** @type {Set<number>} */
  voters = new Set();
  /** The voters whose replies the candidate may not drop. @type {Set<number>} */
  awaited = new Set();
  /** Describes the last reply that must not count. */
  invalid = "";
  /** Whether no valid vote has come since that reply. */
  isLastInvalid = false;
}

export class ElectionRules extends Rules {
  #ballot = new Ballot();
  /** Whether the server has got a vote in an earlier election. */
  #hadVotes = false;
  /** The terms in which the server has been a candidate. @type {Set<number>} */
  #terms = new Set();

  /** @param {Event} event */
  see(event) {
    const { witness } = this;
    const { got, before, after, sent } = event;
    if (witness.stands) this.#stands(event);
    else if (asksForPreVotes(event)) this.#ballot.awaited.clear();
    else if (before.role === "follower" && after.role === "candidate") {
      witness.owes("stand", {
        isDone: (later) => later.after.term > before.term,
        missed: () => `becomes a candidate, but stays in term ${before.term}`,
      });
    }

    for (const message of sent) if (message.call === "RequestVote") this.#asks(event, message);
    if (got?.call === "RequestVote" && got.reply && !got.isPoll && !witness.stands) this.#counts(event, got);
    if (after.role === "leader" && before.role !== "leader") this.#wins(event);
  }

  /** @param {Event} event */
  #stands({ id, before, after: { term } }) {
    const { witness } = this;
    this.#hadVotes ||= this.#ballot.voters.size > 0;
    this.#ballot = new Ballot();
    this.#terms.add(term);

    const calls = `calls an election in term ${term}`;
    if (term > witness.highestTerm + 1) witness.departs("stand", `is in term ${before.term}, but ${calls}`);
    witness.owes("stand", {
      isDone: ({ after }) => after.role === "candidate" && after.vote === id,
      missed: ({ after }) =>
        `${calls}, but its ${after.role === "candidate" ? `votedFor is ${after.vote}` : `role is "${after.role}"`}`,
    });

    const unasked = new Set(witness.peers);
    witness.owes("ask", {
      isDone({ sent }) {
        for (const { to, call, request } of sent)
          if (call === "RequestVote" && request.term === term) unasked.delete(to);
        return unasked.size === 0;
      },
      missed: () => `${calls}, but sends ${names([...unasked])} no RequestVote with this term`,
    });
  }

  /** @param {Event} event @param {Message} message */
  #asks({ after }, { to, request, isPoll }) {
    const { witness } = this;
    const { term, lastLogIndex, lastLogTerm } = request;
    if (!isPoll && !this.#terms.has(term)) {
      const did = `asks S${to} for a vote in term ${term}, but has not begun this term as a candidate`;
      witness.departs(term === after.term ? "stand" : "ask", did);
    }
    if (lastLogIndex === undefined || lastLogTerm === undefined) {
      const field = lastLogIndex === undefined ? "lastLogIndex" : "lastLogTerm";
      return witness.departs("describeLog", `sends a RequestVote without ${field}`);
    }

    // A request can wait for a tick, and leave when its election is over.
    if (!isPoll && (after.role !== "candidate" || term !== after.term)) return;
    const own = lastOf(after.log);
    if (own.index > 0) witness.exercises("describeLog");
    if (lastLogIndex === own.index && lastLogTerm === own.term) return;
    const sends = `sends lastLogIndex ${lastLogIndex} and lastLogTerm ${lastLogTerm}`;
    witness.departs("describeLog", `${sends}, but its log ${ending(own)}`);
  }

  /** @param {Event} event @param {Message} reply */
  #counts({ before }, { from, request, reply }) {
    const { witness } = this;
    const ballot = this.#ballot;
    const voters = ballot.voters.size;
    if (!reply?.accepts) ballot.invalid = `a refusal from S${from}`;
    else if (request.term < before.term) ballot.invalid = `a vote for term ${request.term}`;
    else if (ballot.voters.has(from)) ballot.invalid = `the vote of S${from} twice`;
    else ballot.voters.add(from);
    ballot.isLastInvalid = ballot.voters.size === voters;

    if (before.role !== "candidate") return;
    if (ballot.invalid) witness.exercises("count");
    if (!reply?.accepts || !witness.isAwaited) return;
    if (this.#hadVotes) witness.exercises("newCount");

    const votes = ballot.awaited.add(from).size + 1;
    if (!witness.history.isMajority(votes)) return;
    witness.owes("win", {
      isDone: ({ after }) => after.role === "leader",
      missed: ({ after }) => `has ${votes} of ${witness.history.ids.length} votes, but is a ${after.role} afterwards`,
    });
  }

  /** @param {Event} event */
  #wins({ id, got, after }) {
    const { witness } = this;
    const { history } = witness;
    const votes = history.votes(after.term, id);
    if (history.isMajority(votes)) return;

    const { invalid, isLastInvalid } = this.#ballot;
    const wins = `becomes the leader of term ${after.term} with ${votes} of ${history.ids.length} votes`;
    /** @type {{ doubt: Name, question: string }[]} */
    const reasons = [];
    if (got?.isPoll) reasons.push({ doubt: "count", question: "Does your code count a pre-vote as a vote?" });
    if (invalid) reasons.push({ doubt: "count", question: `Does your code count ${invalid}?` });
    if (this.#hadVotes)
      reasons.push({ doubt: "newCount", question: "Does your code start a new count in each election?" });
    reasons.push({
      doubt: "win",
      question: `Does your code wait for more than half of all ${history.ids.length} servers?`,
    });

    const details = { doubts: reasons.map(({ doubt }) => doubt), questions: reasons.map(({ question }) => question) };
    // A reply that must not count must also not decide the election.
    if (got && isLastInvalid) witness.departs("count", `${wins}, when it gets ${invalid}`, details);
    else witness.departs("win", wins, details);
  }
}
