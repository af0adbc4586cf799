// @ts-check
// The directed tests of steps 4 to 6: copies, repairs and commits. S1 is the server under test.

import { names } from "../../world.js";
import { commonEnd, lastOf } from "../figure2.js";
import { ending } from "../rules.js";
import { expect, need } from "../stage.js";
import { askForVote } from "./elections.js";
import { expectElectionTimer, requestOfLeader } from "./heartbeats.js";
import { askLate } from "./timers.js";

/** @typedef {import("../stage.js").Stage} Stage */

/**
 * Starts all servers, and makes S1 the leader with the fewest votes.
 *
 * @param {Stage} stage
 * @param {...import("../stage.js").Given} disks
 */
export function lead(stage, ...disks) {
  stage.startAll(...disks);
  const { ids } = stage.world;
  return stage.elect(1, ids.slice(-Math.floor(ids.length / 2)));
}

/**
 * Lets the leader S2, whose entries have the terms 1, 1, 3 and 3, send a part of them to S1.
 *
 * @param {Stage} stage
 * @param {number[]} log That of S1.
 */
export function follow(stage, log) {
  const request = requestOfLeader(stage, [1, 1, 3, 3]);
  stage.start(1, { term: 4, log });
  return (/** @type {{ after: number, last: number }} */ part) => stage.ask(stage.recut(request, part));
}

/** @param {Stage} stage @param {ReturnType<Stage["ask"]>} event @param {number} last */
function expectStored(stage, event, last) {
  expect(event.accepts, event, "refuses entries that fit its log");
  const { log } = event.after;
  const isRight = log.length === last + 1 && commonEnd(log, stage.state(2).log) === last;
  const did = `accepts the entries up to ${last}, but its log has the terms ${log
    .slice(1)
    .map(({ term }) => term)
    .join(", ")}`;
  expect(isRight, event, log.length > 1 ? did : `accepts the entries up to ${last}, but its log is empty`, "log");
}

/** Lets S1 answer a candidate. @param {Stage} stage @param {{ own: number[], candidate: number[] }} logs */
function expectVote(stage, { own, candidate }) {
  const event = askForVote(stage, { term: 2, log: own }, candidate);
  const [ours, theirs] = [1, 2].map((id) => ending(lastOf(stage.state(id).log)));
  expect(event.accepts, event, `refuses its vote to S2. Its own log ${ours}, and that of S2 ${theirs}`);
}

/**
 * Copies an entry of the leader S1 to some peers, and lets it send one more heartbeat.
 *
 * @param {Stage} stage
 * @param {number[]} peers
 */
export function copyTo(stage, peers) {
  need(stage.replicate(1, peers), `S1 doesn't copy its log to ${names(peers)}`);
  const success = stage.last(1);
  // Some leaders count copies only at their heartbeats.
  if (stage.state(1).commit < stage.state(1).log.length - 1) stage.wake(1);
  return success;
}

/** @param {Stage} stage @param {number[]} peers @param {number} index */
export function expectCommit(stage, peers, index) {
  const success = copyTo(stage, peers);
  const { commit } = stage.state(1);
  const knows = `knows that ${peers.length + 1} of ${stage.world.ids.length} servers have entry ${index}`;
  expect(commit === index, success, `${knows}, but its commitIndex stays ${commit}`);
}

/**
 * Returns a request to S1, from a leader S2 that has committed all its entries.
 *
 * @param {Stage} stage
 * @param {number[]} log That of S1.
 */
export function requestAfterCommit(stage, log) {
  stage.startAll({ term: 2, log }, { term: 2, log: [1] });
  stage.elect(2, [3]);
  const index = stage.write(2);
  need(
    stage.replicate(2, [3], () => stage.state(2).commit === index),
    "S2 commits no entry",
  );

  stage.take(({ to }) => to === 1);
  const request = stage.nextRequest(2, 1);
  need(request.request.leaderCommit === index, "S2 doesn't send its commitIndex");
  return { request, index };
}

/**
 * Expects that a success completes a majority.
 *
 * @param {Stage} stage
 * @param {import("../cluster.js").Message} success
 * @param {number} index
 */
function expectCommitAfter(stage, success, index) {
  const event = stage.deliver(success);
  if (event.after.commit < index) stage.wake(1);

  const { commit } = stage.state(1);
  expect(
    commit === index,
    event,
    `knows that a majority has entry ${index} of its own term, but its commitIndex stays ${commit}`,
  );
}

/** @param {Stage} stage */
function expectMajority(stage) {
  lead(stage, {});
  const index = stage.write(1);
  copyTo(stage, [2]);
  expectCommit(stage, [2, 3], index);
}

/** @type {import("./index.js").Test[]} */
export const LOGS = [
  {
    sentence: "command",
    name: "A command becomes the last entry",
    play(stage) {
      lead(stage, { term: 1, log: [1] });
      const event = stage.cluster.command(1, "x=1");
      need(event, "S1 doesn't lead");

      const added = event.after.log.slice(event.before.log.length);
      expect(added.length === 1, event, `gets a command, and appends ${added.length} entries`, "log");
      const isRight = added[0]?.term === 2 && added[0].command === '"x=1"';
      expect(isRight, event, `gets the command "x=1" in term 2, but appends ${added[0]?.text}`, "log");
    },
  },
  {
    sentence: "indexes",
    name: "A new leader knows where to begin",
    play(stage) {
      const event = lead(stage, { term: 1, log: [1, 1] });
      // An earlier start only costs time.
      const { prevLogIndex } = stage.nextRequest(1, 2).request;
      const did = `wins with 2 entries, but its first request has prevLogIndex ${prevLogIndex}`;
      expect(prevLogIndex < stage.state(1).log.length, event, did, "nextIndex");
    },
  },
  {
    sentence: "indexes",
    name: "A second leadership forgets the copies of the first",
    play(stage) {
      stage.startAll({}, {}, { term: 2 });
      stage.elect(1, [2]);
      stage.write(1);
      copyTo(stage, [2]);
      stage.deliver(stage.ask(stage.nextRequest(1, 3)).answer);
      stage.elect(1, [3]);
    },
  },
  {
    sentence: "entries",
    name: "A request has the new entry, and describes the one before",
    play(stage) {
      lead(stage, { term: 2, log: [1, 2] });
      const index = stage.write(1);
      const offer = stage.tryOffer(1, 2, index);
      const sender = stage.events.findLast(({ id, sent }) => id === 1 && sent.length > 0) ?? stage.last(1);
      expect(offer, sender, `has the new entry ${index}, but no request to S2 has it at this index`);
    },
  },
  {
    sentence: "store",
    name: "A follower appends new entries",
    play: (stage) => expectStored(stage, follow(stage, [1])({ after: 1, last: 3 }), 3),
  },
  {
    sentence: "store",
    name: "Entries that come twice are stored once",
    play: (stage) => expectStored(stage, follow(stage, [1, 1])({ after: 1, last: 3 }), 3),
  },
  {
    sentence: "store",
    name: "New entries replace those that differ",
    play: (stage) => expectStored(stage, follow(stage, [1, 1, 1, 1, 1])({ after: 2, last: 3 }), 3),
  },
  {
    sentence: "store",
    name: "New entries also replace those of a later term",
    play: (stage) => expectStored(stage, follow(stage, [1, 2])({ after: 1, last: 3 }), 3),
  },
  {
    sentence: "advance",
    name: "A success moves matchIndex and nextIndex",
    play(stage) {
      lead(stage, { term: 1, log: [1] });
      const index = stage.write(1);
      const event = stage.deliver(stage.accepted(stage.offer(1, 2, index)));
      const learns = `learns that S2 has entry ${index}`;
      // A program may keep these numbers in variables of its own.
      const match = event.after.matches[2] ?? index;
      expect(match === index, event, `${learns}, but its matchIndex[2] is ${match}`, "matchIndex");

      stage.take(({ to }) => to === 2);
      const { prevLogIndex } = stage.nextRequest(1, 2).request;
      const did = `${learns}, but its next request has prevLogIndex ${prevLogIndex}`;
      expect(prevLogIndex === index, event, did, "nextIndex");
    },
  },
  {
    sentence: "advance",
    name: "A success says nothing about later entries",
    play(stage) {
      lead(stage, {});
      const success = stage.accepted(stage.offer(1, 2, stage.write(1)));
      const index = stage.write(1);
      stage.take(({ to }) => to === 2);
      const event = stage.deliver(success);
      expect(stage.tryOffer(1, 2, index), event, `skips entry ${index}, which S2 doesn't have`, "nextIndex");
    },
  },

  {
    sentence: "previous",
    name: "A follower refuses entries after a gap",
    play: (stage) => void follow(stage, [1])({ after: 2, last: 4 }),
  },
  {
    sentence: "previous",
    name: "A follower refuses entries after one of an earlier term",
    play: (stage) => void follow(stage, [1, 1, 1])({ after: 3, last: 4 }),
  },
  {
    sentence: "previous",
    name: "A follower refuses entries after one of a later term",
    play: (stage) => void follow(stage, [1, 2])({ after: 2, last: 4 }),
  },
  {
    sentence: "previous",
    name: "The check also holds for a heartbeat",
    play: (stage) => void follow(stage, [1, 1, 1])({ after: 3, last: 3 }),
  },
  {
    sentence: "leaderLives",
    name: "A request that doesn't fit restarts the timer",
    play(stage) {
      const request = stage.recut(requestOfLeader(stage, [1, 2]), { after: 2, last: 2 });
      const { event, waited, hasRestarted } = askLate(stage, { term: 3, log: [1] }, request);
      need(!event.accepts, "S1 accepts the request");
      expect(hasRestarted, event, `hears its leader S2, but keeps its old timer, and times out ${waited} later`);
    },
  },
  {
    sentence: "backOff",
    name: "The leader repairs a log that differs",
    play(stage) {
      lead(stage, { term: 3, log: [1, 3, 3] }, { term: 2, log: [2, 2] }, { term: 3, log: [1, 3, 3] });
      stage.write(1);
      const isRepaired = stage.replicate(1, [2]);
      const refusals = stage.events.filter(
        ({ id, got }) => id === 1 && got?.call === "AppendEntries" && got.reply?.accepts === false,
      );
      const last = refusals.slice(0, 3).at(-1);
      need(last, "S2 refuses no request");
      const did = `gets refusals from S2, but never goes back to an entry that both logs share`;
      expect(isRepaired, last, did, "nextIndex");
    },
  },
  {
    sentence: "describeLog",
    name: "A candidate describes its last entry",
    play(stage) {
      stage.startAll({ term: 4, log: [1, 3] });
      const { request } = stage.campaign(1)(2);
      const event = stage.events.findLast(({ id, sent }) => id === 1 && sent.length > 0) ?? stage.last(1);
      for (const name of /** @type {const} */ (["lastLogIndex", "lastLogTerm"])) {
        expect(request[name] !== undefined, event, `sends a RequestVote without ${name}`);
      }
    },
  },
  {
    sentence: "upToDate",
    name: "A shorter log of the same term is refused",
    play: (stage) => void askForVote(stage, { term: 2, log: [1, 1] }, [1]),
  },
  {
    sentence: "upToDate",
    name: "A longer log of an earlier term is refused",
    play: (stage) => void askForVote(stage, { term: 2, log: [1, 2] }, [1, 1, 1]),
  },
  {
    sentence: "upToDate",
    name: "An equal log gets the vote",
    play: (stage) => expectVote(stage, { own: [1, 1], candidate: [1, 1] }),
  },
  {
    sentence: "upToDate",
    name: "A longer log of the same term gets the vote",
    play: (stage) => expectVote(stage, { own: [1], candidate: [1, 1] }),
  },
  {
    sentence: "upToDate",
    name: "A shorter log of a later term gets the vote",
    play: (stage) => expectVote(stage, { own: [1, 1, 1], candidate: [1, 2] }),
  },
  {
    sentence: "timerAgain",
    name: "A leader that refuses a later candidate needs its timer, too",
    needs: "upToDate",
    play(stage) {
      stage.startAll({ term: 1, log: [1] }, { term: 3 }, { term: 1 });
      stage.elect(1, [3]);
      const event = stage.ask(stage.campaign(2, [3])(1));
      // A leader may ignore candidates (§4.2.3 of the dissertation).
      if (event.after.term > event.before.term) expectElectionTimer(stage, event);
    },
  },

  {
    sentence: "majority",
    name: "Two of three copies commit",
    play(stage) {
      lead(stage, {});
      stage.write(1);
      expectCommit(stage, [2], stage.write(1));
    },
  },
  { sentence: "majority", name: "Two of four copies don't commit, but three do", servers: 4, play: expectMajority },
  { sentence: "majority", name: "Two of five copies don't commit, but three do", servers: 5, play: expectMajority },
  {
    sentence: "majority",
    name: "An entry commits while the next one is under way",
    play(stage) {
      lead(stage, {});
      const index = stage.write(1);
      const success = stage.accepted(stage.offer(1, 2, index));
      stage.write(1);
      expectCommitAfter(stage, success, index);
    },
  },
  {
    sentence: "majority",
    name: "A follower that is ahead also counts",
    servers: 5,
    play(stage) {
      lead(stage, {});
      const index = stage.write(1);
      const success = stage.accepted(stage.offer(1, 2, index));
      stage.take((message) => message === success);
      stage.deliver(stage.accepted(stage.offer(1, 3, index)));
      stage.deliver(stage.accepted(stage.offer(1, 3, stage.write(1))));
      expectCommitAfter(stage, success, index);
    },
  },
  {
    sentence: "announce",
    name: "A request has the leader's commitIndex",
    play(stage) {
      lead(stage, {});
      const index = stage.write(1);
      copyTo(stage, [2]);
      need(stage.state(1).commit === index, "S1 commits no entry");

      stage.write(1);
      stage.take(({ to }) => to === 2);
      const { leaderCommit } = stage.nextRequest(1, 2).request;
      expect(
        leaderCommit === index,
        stage.last(1),
        `has committed entry ${index}, but its leaderCommit is ${leaderCommit}`,
      );
    },
  },
  {
    sentence: "followerCommit",
    name: "A follower takes the leader's commitIndex",
    play(stage) {
      const { request, index } = requestAfterCommit(stage, [1]);
      const event = stage.ask(stage.recut(request, { after: 1, last: index }));
      need(event.accepts, "S1 refuses the request");
      const did = `accepts entry ${index} and leaderCommit ${index}, but its commitIndex is ${event.after.commit}`;
      expect(event.after.commit === index, event, did, "commitIndex");
    },
  },
  {
    sentence: "followerCommit",
    name: "A follower commits nothing beyond the request",
    play: (stage) => void stage.ask(stage.recut(requestAfterCommit(stage, [1, 2]).request, { after: 1, last: 1 })),
  },
  {
    sentence: "followerCommit",
    name: "A follower commits nothing at a refusal",
    needs: "previous",
    play(stage) {
      const { request, index } = requestAfterCommit(stage, [1, 2]);
      stage.ask(stage.recut(request, { after: index, last: index }));
    },
  },
];
