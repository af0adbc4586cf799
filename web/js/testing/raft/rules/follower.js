// @ts-check
// The rules for the receiver of an AppendEntries (§5.3): which requests it accepts, and how they change its log.

import { commonEnd, endOf, entryName, isSameEntry, otherTerm } from "../figure2.js";
import { hearsLeader } from "../witness.js";
import { Rules } from "./rules.js";

/** @typedef {import("../cluster.js").Event} Event */
/** @typedef {import("../cluster.js").Message} Message */

/** Whether a log has the entries of a request, and more. @param {Message["request"]} request @param {Event["before"]["log"]} log */
const endsInside = (request, log) =>
  isSameEntry(log[endOf(request)], request.entries.at(-1)) && log.length > endOf(request) + 1;

export class FollowerRules extends Rules {
  /** @param {Event} event */
  see(event) {
    const { handler, before, after, answer } = event;
    if (answer?.reply?.accepts && endsInside(answer.request, before.log)) this.witness.exercises("keepEntries");
    if (this.witness.repeatsReply) return;

    if (hearsLeader(event) && after.role !== "follower") {
      this.witness.owes("follow", {
        isDone: (later) => later.after.role === "follower",
        missed: () => `hears the leader of its own term, but stays a ${after.role}`,
      });
    }

    if (answer?.call === "AppendEntries") {
      if (answer.reply?.accepts) this.#accepts(event, answer);
      else if (hearsLeader(event)) this.#rejects(event, answer);
    }
    if (before.log !== after.log && after.role !== "leader" && handler !== "onStart") this.#changesLog(event);
  }

  /** @param {Event} event @param {Message} answer */
  #accepts({ before, after }, { to, request, reply }) {
    const { witness } = this;
    const { term, prevLogIndex: prev, prevLogTerm, entries } = request;
    const accepts = `accepts a request of S${to}`;
    if (term < before.term)
      return witness.departs("oldLeader", `is in term ${before.term}, but ${accepts} from term ${term}`);
    if (term > after.term)
      return witness.departs("stepDown", `${accepts} from term ${term}, but stays in term ${after.term}`);

    const previous = before.log[prev];
    if (previous?.term !== prevLogTerm) {
      const own = previous ? `its own entry ${prev} has term ${previous.term}` : `it has no entry ${prev}`;
      return witness.departs(
        "previous",
        `${accepts} with prevLogIndex ${prev} and prevLogTerm ${prevLogTerm}, but ${own}`,
      );
    }

    if (entries.length === 0) return;
    witness.exercises("store");
    const taken = entries.findIndex((entry, place) => !isSameEntry(entry, after.log[prev + 1 + place]));
    if (taken < 0) return;

    // A field of the program's own can tell the leader that the follower has taken only the first entries.
    const missing = prev + 1 + taken;
    const reportsPart = reply?.ownNumbers.some((index) => index > 0 && (index < endOf(request) || !after.log[missing]));
    if (taken > 0 && reportsPart) return;
    const name = entryName(entries[taken], missing);
    const lacks = `${accepts} with ${name}, but doesn't have this entry at that index afterwards`;
    witness.departs("store", lacks + otherTerm(after.log[missing], entries[taken]));
  }

  /** @param {Event} event @param {Message} answer */
  #rejects({ before, after }, { to, request }) {
    const { witness } = this;
    const { prevLogIndex: prev, prevLogTerm, entries } = request;
    if (before.log[prev]?.term !== prevLogTerm) return witness.exercises("previous");

    // A follower may reject an outdated request. It may also delete a conflict first, and wait for the retry.
    if (witness.isOutdated || prev < before.commit || after.log.length < before.log.length) return;

    const rejects = `rejects a request of its leader S${to}`;
    if (prev === 0 && entries.length === 0) return witness.departs("appendReply", `${rejects}, but has no reason to`);
    const did = `${rejects}, although prevLogIndex ${prev} and prevLogTerm ${prevLogTerm} fit its log`;
    witness.departs(entries.length > 0 ? "store" : "previous", did);
  }

  /** @param {Event} event */
  #changesLog({ got, before, after }) {
    const { witness } = this;
    const index = commonEnd(before.log, after.log) + 1;
    const [deleted, added] = [before.log[index], after.log[index]];
    // A leader may append its waiting commands in the event in which it steps down.
    if (!deleted && (!added || before.role === "leader")) return;

    const changes = `${deleted ? "deletes" : "appends"} ${entryName(deleted ?? added, index)}`;
    if (got?.call === "AppendEntries" && !got.reply && got.request.term < before.term) {
      return witness.departs("oldLeader", `${changes} for a leader of an earlier term`);
    }
    if (deleted && (got?.call !== "AppendEntries" || got.reply)) {
      return witness.departs("store", `${changes} without a leader's request`, { variable: "log" });
    }

    const leader = witness.history.reigns.get(after.term);
    if (!leader || witness.watch.isBroken("previous")) return;

    // A leader that crashes inside a handler can have sent entries that its last known log lacks.
    const stray = Math.max(commonEnd(after.log, leader.log), got ? endOf(got.request) : 0) + 1;
    if (added && stray < after.log.length) {
      const name = entryName(after.log[stray], stray);
      const did = `stores new entries, but then has ${name}, which its leader doesn't have at that index`;
      witness.departs("store", did + otherTerm(after.log[stray], leader.log[stray]));
    }
    if (deleted && commonEnd(before.log, leader.log) >= index) {
      witness.departs("keepEntries", `${changes}, although its leader S${leader.id} has the same entry`, {
        variable: "log",
      });
    }
  }
}
