// @ts-check
// The rules for the receiver of a RequestVote (§5.2, §5.4.1): when it must refuse its vote, and when it must grant it.

import { ending, lastOf } from "../figure2.js";
import { asksForPreVotes, hearsLeader } from "../witness.js";
import { oweTerm } from "./terms.js";
import { Rules } from "./rules.js";

/** @typedef {import("../cluster.js").Event} Event */
/** @typedef {import("../cluster.js").Message} Message */

/** Whether the candidate's log is at least as up to date as the voter's. @param {Event} event @param {Message} answer */
function isUpToDate({ before }, { last }) {
  const own = lastOf(before.log);
  return last.term > own.term || (last.term === own.term && last.index >= own.index);
}

/** @param {Event} event @param {Message} answer */
const bothLogs = ({ before }, { to, last }) =>
  `Its own log ${ending(lastOf(before.log))}, and the log of S${to} ${ending(last)}`;

export class VoterRules extends Rules {
  // A server may ignore candidates while it believes that there is a leader (§4.2.3 of the dissertation). It may also
  // assume a leader for one timeout after its start, after its vote, and after it has adopted a term.
  #knowsLeader = false;
  #assumesLeaderUntil = 0;

  /** @param {Event} event */
  see(event) {
    const { witness } = this;
    const { handler, before, after, answer, clock } = event;
    if (answer?.call === "RequestVote" && !answer.isPoll && !witness.stands && !witness.repeatsReply) {
      if (answer.request.term === after.term && !isUpToDate(event, answer)) witness.exercises("upToDate");
      if (answer.reply?.accepts) this.#grants(event, answer);
      else this.#refuses(event, answer);
    }

    if (witness.stands || asksForPreVotes(event)) this.#knowsLeader = false;
    else if (after.role === "leader" || hearsLeader(event)) {
      this.#knowsLeader = true;
      this.#assumesLeaderUntil = clock + witness.timing.longest;
    } else if (handler === "onStart" || answer?.reply?.accepts || after.term > before.term) {
      this.#assumesLeaderUntil = Math.max(this.#assumesLeaderUntil, clock + witness.timing.patience);
    }
  }

  /** @param {Event} event @param {Message} answer */
  #grants(event, answer) {
    const { witness } = this;
    const { before, after } = event;
    const { to: candidate, request } = answer;
    // A vote for a server that has already won changes nothing.
    if (witness.history.reigns.get(request.term)?.id === candidate && request.term === before.term) return;

    const grants = `grants its vote to S${candidate} for term ${request.term}`;
    const earlier = request.term === before.term ? before.vote : null;
    if (request.term < before.term) return witness.departs("grant", `is in term ${before.term}, but ${grants}`);
    if (request.term > after.term) return witness.departs("higherTerm", `${grants}, but stays in term ${after.term}`);
    if (earlier !== null && earlier !== candidate) {
      return witness.departs("grant", `has voted for S${earlier}, but also ${grants}`);
    }
    if (after.vote !== candidate) return witness.departs("noteVote", `${grants}, but its votedFor is ${after.vote}`);

    // A vote may be repeated after the voter's log has grown.
    if (earlier === null && !isUpToDate(event, answer))
      witness.departs("upToDate", `${grants}. ${bothLogs(event, answer)}`);
  }

  /** @param {Event} event @param {Message} answer */
  #refuses(event, answer) {
    const { witness } = this;
    const { got, before, after, clock } = event;
    const { to: candidate, request, last } = answer;
    const refuses = `refuses its vote to S${candidate}`;
    if (after.vote === candidate && before.vote !== candidate) {
      return witness.departs("noteVote", `${refuses}, but sets votedFor to ${candidate}`);
    }

    const earlier = request.term === before.term ? before.vote : null;
    if (earlier !== null && earlier !== candidate) return witness.exercises("grant");

    const mayIgnore = after.term === before.term && (this.#knowsLeader || clock < this.#assumesLeaderUntil);
    if (request.term < before.term || mayIgnore) return;
    if (got && request.term > after.term) return oweTerm(witness, event, got);

    if (!isUpToDate(event, answer)) return;

    if (earlier === candidate) {
      return witness.departs(
        "grant",
        `has voted for S${candidate} in term ${after.term}, but refuses the same request now`,
      );
    }

    // The refusal breaks both requirements. A log that is better in both respects doesn't test the comparison.
    const own = lastOf(before.log);
    const did = `has not voted in term ${after.term}, but ${refuses}`;
    const isClear = request.lastLogIndex === undefined || (last.term > own.term && last.index > own.index);
    const questions = ["Does your comparison of the logs accept this log?", "Does your check of votedFor accept null?"];
    if (!isClear) witness.departs("upToDate", `${did}. ${bothLogs(event, answer)}`, { questions });
    witness.departs("grant", did);
  }
}
