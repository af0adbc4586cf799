// @ts-check
// The sentences of the tasks in "Build". Together they are Figure 2 of the paper. Each failure quotes one of them.
// In texts, `backticks` mark code.

/**
 * @typedef {object} Sentence
 * @property {number} step The step that teaches it.
 * @property {string} says
 * @property {string} why The reason for the rule. It claims nothing about a program.
 */

/** @satisfies {Record<string, Sentence>} */
export const SENTENCES = {
  start: {
    step: 1,
    says: "In `onStart`, call `this.setTimer` with a random time, such as 150 to 300 ms.",
    why: "Servers that time out together each get only their own vote.",
  },
  restart: {
    step: 1,
    says: "`onStart` also runs after a crash, so leave `currentTerm`, `votedFor` and `log` as they are.",
    why: "Other servers rely on the votes and the entries from before the crash.",
  },
  stand: {
    step: 1,
    says:
      'In `onTimeout`, set `this.role` to `"candidate"`, raise `this.currentTerm` by one, ' +
      "and set `this.votedFor` to `this.id`.",
    why: "Each election has a term of its own, and a candidate must not vote for a rival.",
  },
  ask: {
    step: 1,
    says:
      "For each of `this.peers`, call " +
      '`this.send(peer, "RequestVote", { term: this.currentTerm, candidateId: this.id })`.',
    why: "Any of the others may be needed for a majority.",
  },
  retry: {
    step: 1,
    says: "A candidate sets its timer again, because it may get no answer.",
    why: "An election can end without a winner.",
  },

  higherTerm: {
    step: 2,
    says:
      "A server that sees a higher term, in a request or a reply, takes this term, sets `votedFor` to `null`, " +
      'and becomes a `"follower"`.',
    why: "A higher term shows that the server's own election is over.",
  },
  voteReply: {
    step: 2,
    says: "`onRequestVote` returns the reply: its own `term`, and `voteGranted`.",
    why: "The reply tells a candidate of a higher term.",
  },
  grant: {
    step: 2,
    says: "Grant the vote if the request has your term, and you have voted for nobody else.",
    why: "With one vote per term, only one candidate can get a majority. It may ask twice if a reply gets lost.",
  },
  noteVote: {
    step: 2,
    says: "When you grant a vote, note it, and restart your timer.",
    why: "The candidate needs time to win, and the voter must not vote again in this term.",
  },
  refuseVote: {
    step: 2,
    says: "A refusal doesn't restart the timer.",
    why: "Otherwise, a candidate that can't win keeps the better servers from their own elections.",
  },
  count: {
    step: 2,
    says: "In `onRequestVoteReply`, a candidate counts each voter once, and only if `request.term` is still its term.",
    why: "A reply can arrive twice, or after its election.",
  },
  newCount: {
    step: 2,
    says: "Each election begins a new count, with only the candidate's own vote.",
    why: "The voters of an earlier term may have chosen a rival in this one.",
  },
  win: {
    step: 2,
    says: 'With more than half of all servers, itself included, it becomes the `"leader"`.',
    why: "Two majorities always share a server, so a term gets at most one leader.",
  },

  heartbeat: {
    step: 3,
    says:
      'A leader sends each peer an `"AppendEntries"` with its `term`, and its id as `leaderId`: at once, ' +
      "and then every 50 ms.",
    why: "A follower that hears nothing calls an election.",
  },
  oneTimer: {
    step: 3,
    says: "A server has only one timer, so `onTimeout` must look at the role.",
    why: "A leader needs no new election.",
  },
  appendReply: {
    step: 3,
    says: "`onAppendEntries` returns its own `term`, and `success`.",
    why: "The reply tells an old leader of a higher term.",
  },
  oldLeader: {
    step: 3,
    says: "Refuse a request of an earlier term, and don't restart your timer.",
    why: "An old leader must not overwrite the entries of a newer one, or delay an election.",
  },
  follow: {
    step: 3,
    says: "At a request of your own term, become a follower, keep your vote, and restart your election timer.",
    why: "The term has its leader, so nobody needs another election.",
  },
  stepDown: {
    step: 3,
    says: "A higher term also counts in an AppendEntries and in its reply.",
    why: "A leader that was cut off learns from them that it has been replaced.",
  },
  timerAgain: {
    step: 3,
    says: "A leader that steps down needs an election timer again.",
    why: "With the short timer of its heartbeats, it disturbs the new leader at once.",
  },

  command: {
    step: 4,
    says: "`onCommand` runs on a leader: append `{ term, command }` to `this.log`.",
    why: "A leader only appends, so its followers can rely on each entry that it has sent.",
  },
  indexes: {
    step: 4,
    says: "For each peer, a new leader sets `this.nextIndex[peer]` to `log.length`, and `this.matchIndex[peer]` to 0.",
    why: "Other leaders may have changed the followers' logs since its last term.",
  },
  entries: {
    step: 4,
    says:
      "Each AppendEntries now has the `entries` from `nextIndex` on, " +
      "and `prevLogIndex` and `prevLogTerm` describe the entry before them.",
    why: "These fields tell the follower where the entries belong.",
  },
  store: {
    step: 4,
    says: "The follower replaces everything after `prevLogIndex` by these entries.",
    why: "The leader takes a success as proof that the follower has them.",
  },
  advance: {
    step: 4,
    says:
      "On success, the leader sets `matchIndex` to the last entry of that request, " +
      "and `nextIndex` to the one after it.",
    why: "The leader counts copies by `matchIndex`, and chooses the next entries by `nextIndex`.",
  },

  previous: {
    step: 5,
    says: "A follower now refuses a request unless it has an entry at `prevLogIndex` with `prevLogTerm`.",
    why: "With this check, two logs that share an entry also share all entries before it.",
  },
  leaderLives: {
    step: 5,
    says: "A follower whose log doesn't fit the request still restarts its timer, because the leader is alive.",
    why: "A repair can take longer than a timeout.",
  },
  backOff: {
    step: 5,
    says: "After a refusal, the leader lowers `nextIndex`, but never below 1, and tries again.",
    why: "The leader must find the last entry that both logs share.",
  },
  describeLog: {
    step: 5,
    says: "Add `lastLogIndex` and `lastLogTerm` to RequestVote: the index and the term of your last entry.",
    why: "The voters compare logs by these two fields.",
  },
  upToDate: {
    step: 5,
    says:
      "Refuse your vote if your own log is more up to date: its last entry has a higher term, " +
      "or the same term and a higher index.",
    why: "Each majority has a server with all committed entries. It must refuse a candidate that lacks one.",
  },

  majority: {
    step: 6,
    says:
      "After each success, the leader raises `this.commitIndex` to the last entry " +
      "that more than half of all servers have, itself included.",
    why: "Each later leader needs a vote from one of these servers. That protects only entries of the current term, as step 7 shows.",
  },
  announce: {
    step: 6,
    says: "The leader sends its `commitIndex` as `leaderCommit`.",
    why: "Followers learn only from the leader which entries are committed.",
  },
  followerCommit: {
    step: 6,
    says:
      "A follower that accepts the request raises its own `commitIndex` to that value, " +
      "but not beyond the last entry of the request.",
    why: "The follower's later entries may differ from the leader's.",
  },

  oldEntries: {
    step: 7,
    says: "Count copies only for entries of your current term. They commit all entries before them.",
    why: "A later leader can overwrite an entry of an earlier term, even if a majority has it (Figure 8).",
  },
  lateReplies: {
    step: 7,
    says: "Ignore replies to requests of earlier terms.",
    why: "Both logs may have changed since that request.",
  },
  neverBack: {
    step: 7,
    says: "`matchIndex` and `commitIndex` never decrease, and `nextIndex` stays above 0.",
    why: "A late message tells of an older state.",
  },
  keepEntries: {
    step: 7,
    says: "A follower deletes entries only where their terms differ from the new ones.",
    why: "The leader may have counted the entries that a late request lacks.",
  },
  persist: {
    step: 7,
    says: "Call `this.persist()` after each change of `currentTerm`, `votedFor` or `log`, before you send or reply.",
    why: "A server can crash at any moment, and others rely on its messages.",
  },
};

/** @typedef {keyof typeof SENTENCES} Name */
