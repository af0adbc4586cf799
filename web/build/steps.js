// @ts-check
// The steps from an empty class to a whole Raft. In texts, `backticks` mark code.

/** @typedef {{ name: string } & import("../js/testing.js").RaftTestOptions & { runs: number }} Test */

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {string} title
 * @property {number} lesson
 * @property {(string | { sentence: import("../js/testing/raft/sentences.js").Name })[][]} task Its paragraphs. They have
 *   the sentences that the tests are about, and some explanations.
 * @property {string[]} hints
 * @property {string[]} handlers The editor adds them if they are missing.
 * @property {Test[]} tests
 * @property {string} passed
 */

export const START = `class Raft extends Server {
}
`;

const disk = "everything";
/** @type {import("../js/testing.js").FaultKind[]} */
const LATE = ["delays", "repeats", "timeouts", "loss", "splits"];

/** @type {Step[]} */
export const STEPS = [
  {
    name: "Elections",
    title: "Call an election",
    lesson: 2,
    task: [
      [
        "Each server runs your class. The tasks follow Figure 2 of the Raft paper.",
        { sentence: "start" },
        { sentence: "restart" },
      ],
      [{ sentence: "stand" }, { sentence: "ask" }],
      [{ sentence: "retry" }],
    ],
    hints: [
      "`150 + Math.random() * 150` is a random timeout. You need it in several places, so put the call into a method of your own.",
      "`for (const peer of this.peers)` goes through the other servers. Raise the term before you send it.",
    ],
    handlers: ["onStart", "onTimeout"],
    tests: [{ name: "Nobody answers", goal: "candidates", faults: [], disk, runs: 20 }],
    passed: "Your servers ask for votes. Next, they answer.",
  },
  {
    name: "Votes",
    title: "Give at most one vote per term",
    lesson: 2,
    task: [
      [{ sentence: "higherTerm" }],
      [{ sentence: "voteReply" }, { sentence: "grant" }, { sentence: "noteVote" }, { sentence: "refuseVote" }],
      [{ sentence: "count" }, { sentence: "newCount" }, { sentence: "win" }],
    ],
    hints: [
      "Write one method for the higher term, and call it first in each handler that gets a message.",
      "A reply can arrive twice. Keep the voters in a `Set`, and start a new one with `this.id` in each election.",
      "A reply can be late. Ignore it unless you are still a candidate, and `request.term` is your term.",
      "There are `this.peers.length + 1` servers. Two of four are no majority.",
    ],
    handlers: ["onRequestVote", "onRequestVoteReply"],
    tests: [
      { name: "A calm network", goal: "leader", faults: [], disk, runs: 40 },
      { name: "Lost messages", goal: "leader", faults: ["loss", "splits", "timeouts"], disk, runs: 150 },
      { name: "Late and repeated messages", goal: "leader", faults: LATE, disk, runs: 300 },
    ],
    passed: "No term had two leaders. But each leader is soon replaced, because its followers never hear from it.",
  },
  {
    name: "Heartbeats",
    title: "Keep the leader in office",
    lesson: 2,
    task: [
      [{ sentence: "heartbeat" }, { sentence: "oneTimer" }],
      [{ sentence: "appendReply" }, { sentence: "oldLeader" }, { sentence: "follow" }],
      [{ sentence: "stepDown" }, { sentence: "timerAgain" }],
    ],
    hints: [
      "Write one method that sends the heartbeats and calls `this.setTimer(50)`. Call it when you win, and when a leader times out.",
      "A candidate that hears from the leader of its own term becomes a follower, but keeps its vote.",
    ],
    handlers: ["onAppendEntries", "onAppendEntriesReply"],
    tests: [
      { name: "A calm network", goal: "stable", faults: [], disk, runs: 20 },
      { name: "Crashes and partitions", goal: "stable", faults: ["crashes", "splits", "loss"], disk, runs: 60 },
      { name: "Late and repeated messages", goal: "stable", faults: LATE, disk, runs: 150 },
    ],
    passed: "Your cluster keeps its leader, and replaces a lost one. Now it can take commands.",
  },
  {
    name: "Copying",
    title: "Copy the log",
    lesson: 3,
    task: [
      [{ sentence: "command" }, "`log[0]` is a placeholder, so `log[1]` is the first entry."],
      [{ sentence: "indexes" }, { sentence: "entries" }],
      [{ sentence: "store" }, { sentence: "advance" }, "In these tests, the leader never changes."],
    ],
    hints: [
      "`prevLogIndex` is `nextIndex[peer] - 1`, and the entries are `this.log.slice(prevLogIndex + 1)`.",
      "A follower can get the same entries twice, so `push` alone would duplicate them. Cut the log after `prevLogIndex` first.",
      "The leader's log may have grown since it sent the request. The follower has `request.prevLogIndex + request.entries.length` entries.",
    ],
    handlers: ["onCommand"],
    tests: [
      { name: "A calm network", goal: "copied", faults: [], keepLeader: true, disk, runs: 40 },
      {
        name: "Lost messages",
        goal: "copied",
        faults: ["loss", "splits", "crashes"],
        keepLeader: true,
        disk,
        runs: 250,
      },
    ],
    passed: "One leader can copy its log. Next, leaders change, and logs begin to differ.",
  },
  {
    name: "Repairing",
    title: "Repair logs that differ",
    lesson: 4,
    task: [
      [{ sentence: "previous" }, { sentence: "leaderLives" }, { sentence: "backOff" }],
      [
        "A leader overwrites entries that differ from its own, so only a server with a good log may lead.",
        { sentence: "describeLog" },
        { sentence: "upToDate" },
      ],
    ],
    hints: [
      "`this.log[prevLogIndex]` can be `undefined`.",
      "Several refusals can be under way. `request.prevLogIndex` tells which entry this one is about.",
      "Compare the last terms first. The lengths only decide if these terms are equal.",
    ],
    handlers: [],
    tests: [
      { name: "Leaders crash", goal: "copied", faults: ["crashes"], disk, runs: 80 },
      {
        name: "Partitions",
        goal: "copied",
        faults: ["splits", "loss", "crashes", "timeouts"],
        disk,
        runs: 300,
      },
    ],
    passed: "All logs become equal again. But nobody knows yet which entries are safe.",
  },
  {
    name: "Committing",
    title: "Commit with a majority",
    lesson: 6,
    task: [
      [{ sentence: "majority" }],
      [{ sentence: "announce" }, { sentence: "followerCommit" }],
      ["In these tests, the leader never changes."],
    ],
    hints: [
      "Try each index above `commitIndex`, and count the peers whose `matchIndex` has reached it.",
      "The follower's limit is `prevLogIndex + entries.length`. Its later entries may differ from the leader's.",
    ],
    handlers: [],
    tests: [
      { name: "A calm network", goal: "committed", faults: [], keepLeader: true, disk, runs: 40 },
      {
        name: "Followers fail",
        goal: "committed",
        faults: ["loss", "splits", "crashes"],
        keepLeader: true,
        disk,
        runs: 250,
      },
    ],
    passed: "This looks like a whole Raft. But three kinds of bugs can still hide in it.",
  },
  {
    name: "Traps",
    title: "Escape the three traps",
    lesson: 7,
    task: [
      [
        "Old entries: a later leader can overwrite an entry of an earlier term, even if a majority has it (Figure 8).",
        { sentence: "oldEntries" },
      ],
      [
        "Late messages: they can now overtake each other.",
        { sentence: "lateReplies" },
        { sentence: "neverBack" },
        { sentence: "keepEntries" },
      ],
      ["The disk: so far, it saved everything for you.", { sentence: "persist" }],
    ],
    hints: [
      "Skip an index if `this.log[index].term` is not your term.",
      "A late request has fewer entries than you have already accepted. Go through its entries, and cut the log only at the first conflict.",
      "These variables change in five places: a higher term, your own election, a vote, a command, and accepted entries.",
    ],
    handlers: [],
    tests: [
      { name: "Old entries", faults: ["splits", "loss", "crashes", "timeouts"], disk, runs: 200 },
      { name: "Late messages", faults: ["delays", "repeats", "timeouts"], disk, runs: 100 },
      { name: "The disk", faults: ["crashes", "timeouts", "loss"], runs: 150 },
    ],
    passed: "You have written Raft. One test is left: 10,000 runs with all faults.",
  },
];

/** @type {Step} */
export const FINAL = {
  name: "Final test",
  title: "Survive 10,000 runs",
  lesson: 10,
  task: [["These runs mix all faults, and take about half a minute. Then your Raft meets the attacks of the course."]],
  hints: [
    "A rare failure often needs a late message and a change of the leader. Look for a handler that trusts an old request or reply.",
  ],
  handlers: [],
  tests: [{ name: "All faults", runs: 10_000 }],
  passed: "No step departed from Figure 2 in 10,000 runs. That is strong evidence, but no proof.",
};

export const ALL = [...STEPS, FINAL];
