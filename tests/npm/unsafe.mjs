// @ts-check
// Mistakes against safety, as changes of our solution. Each one can elect two leaders or lose a committed entry.

const OWN_TERM = "this.log[index].term !== this.currentTerm";
const COPIES = "this.isMajority(copies.length + 1)";
const MATCH = "request.prevLogIndex + request.entries.length";
const REJECT = "if (previous?.term !== prevLogTerm) return { term, success: false };";
const FOLLOW = 'this.role = "follower";\n    this.wait();';
const ALL_ENTRIES = "entries: this.log.slice(prevLogIndex + 1)";
const ONE_ENTRY = "entries: this.log.slice(prevLogIndex + 1, prevLogIndex + 2)";

/**
 * Each has a name, the first step in which it can do harm of its own, and its changes.
 *
 * @type {[string, number, ...[string, string][]][]}
 */
export const UNSAFE = [
  ["a restart clears the vote", 2, ["onStart() {", "$& this.votedFor = null;"]],
  ["a restart clears the term", 2, ["onStart() {", "$& this.currentTerm = 0;"]],
  ["a candidate doesn't note its own vote", 2, ["this.votedFor = this.id;", "this.votedFor = null;"]],
  ["a voter doesn't note its vote", 2, ["this.votedFor = candidateId;", ""]],
  ["a voter votes twice", 2, [" && isFree", ""]],
  ["an equal term clears the vote", 2, ["term <= this.currentTerm", "term < this.currentTerm"], ['this.role = "follower";', 'if (isNew) $&'], ["see(term) {", "$& const isNew = term > this.currentTerm;"]],
  ["a repeated vote counts twice", 2, ["this.votes.add(from)", "this.votes.add({})"]],
  ["a refusal counts as a vote", 2, ["if (reply.voteGranted) ", ""]],
  ["a late vote counts", 2, ['"candidate" || request.term !== this.currentTerm', '"candidate"']],
  ["votes carry over to the next election", 2, ["this.votes = new", "this.votes ??= new"]],
  ["half of the votes win", 2, ["count > (this.peers.length + 1) / 2", "count > this.peers.length / 2"]],
  ["two votes always win", 2, ["this.isMajority(this.votes.size)", "this.votes.size >= 2"]],
  ["two votes win after five lost elections in a row", 2, ["this.isMajority(this.votes.size)", "$& || (this.tries > 5 && this.votes.size > 1)"], ["this.currentTerm += 1;", "$& this.tries = (this.tries ?? 0) + 1;"], ["this.currentTerm = term;", "$& this.tries = 0;"], ["lead() {", "$& this.tries = 0;"]],
  ["a leader without replies steps down and clears its vote", 3, ["onTimeout() {", `$& if (this.role === "leader" && ++this.silence > 6) { this.role = "follower"; this.votedFor = null; return this.wait(); }`], ["lead() {", "$& this.silence = 0;"], ["onAppendEntriesReply(from, request, reply) {", "$& this.silence = 0;"]],
  ["a leader stays in a higher term", 2, ['this.role = "follower";', 'if (this.role !== "leader") $&']],
  ["a heartbeat clears the vote", 3, [FOLLOW, "$& this.votedFor = null;"]],
  ["a heartbeat lowers the term", 3, ["this.see(request.term);", "$& this.currentTerm = request.term;"]],
  ["a leader takes a reply's term and stays", 3, ["onAppendEntriesReply(from, request, reply) {", '$& if (this.role === "leader") this.currentTerm = Math.max(this.currentTerm, reply.term);']],
  ["a restart clears the log", 5, ["onStart() {", "$& this.log.length = 1;"]],
  ["an old leader is obeyed", 5, ["if (request.term < term) return { term, success: false };", ""]],
  ["the longest log wins", 5, ["&& isUpToDate", "&& lastLogIndex >= this.log.length - 1"]],
  ["only the last term is compared", 5, ["&& isUpToDate", "&& lastLogTerm >= ownTerm"]],
  ["a longer log or a higher term wins", 5, ["lastLogTerm === ownTerm && ", ""]],
  // This one loses an entry in step 5, too, but the check of recordings sees the loss only with a commitIndex.
  ["a candidate overstates its last index", 6, ["lastLogIndex: this.log.length - 1", "lastLogIndex: this.log.length"]],
  ["a candidate overstates its last term", 5, ["lastLogTerm: this.log.at(-1).term", "lastLogTerm: this.currentTerm"]],
  ["an older previous entry is accepted", 5, ["previous?.term !== prevLogTerm", "!previous || previous.term > prevLogTerm"]],
  ["a newer previous entry is accepted", 5, ["previous?.term !== prevLogTerm", "!previous || previous.term < prevLogTerm"]],
  ["a new leader gives old entries its term", 5, ["lead() {", "$& this.log = this.log.map((entry, index) => index > this.commitIndex ? { ...entry, term: this.currentTerm } : entry); this.persist();"]],
  ["a heartbeat skips the log check", 6, ["previous?.term !== prevLogTerm", "!previous || (entries.length > 0 && $&)"]],
  ["a new leader drops its uncommitted entries", 6, ["lead() {", "$& this.log.length = this.commitIndex + 1;"]],
  ["a rejection drops the uncommitted entries", 7, [REJECT, "if (previous?.term !== prevLogTerm) this.log.length = this.commitIndex + 1; $&"]],
  ["a voter compares with its committed entries", 6, ["&& isUpToDate", "&& lastLogIndex >= this.commitIndex"]],
  ["matchIndex starts at the end of the log", 6, ["matchIndex[peer] = 0", "matchIndex[peer] = this.log.length"]],
  ["matchIndex carries over to the next term", 6, ["matchIndex[peer] = 0", "matchIndex[peer] ??= 0"]],
  ["a reply counts for the whole log", 6, [MATCH, "this.log.length - 1"]],
  ["a reply counts from nextIndex", 6, [MATCH, "Math.min(this.log.length - 1, this.nextIndex[from] - 1 + request.entries.length)"]],
  ["a rejection counts as a copy", 6, ["if (reply.success) {", "if (true) {"]],
  ["copies are counted by nextIndex", 6, ["this.matchIndex[peer] >= index", "this.nextIndex[peer] >= index"]],
  ["one follower is enough to commit", 6, [COPIES, "copies.length > 0"]],
  ["a commit covers the whole log", 6, ["this.commitIndex = index", "this.commitIndex = this.log.length - 1"]],
  ["leaderCommit is the last index", 6, ["leaderCommit: this.commitIndex", "leaderCommit: this.log.length - 1"]],
  ["a follower commits what it stores", 6, ["Math.min(request.leaderCommit, ", "Math.min("]],
  ["a follower commits although it rejects", 6, [REJECT, "if (previous?.term !== prevLogTerm) this.commitIndex = Math.max(this.commitIndex, Math.min(request.leaderCommit, this.log.length - 1)); $&"]],
  ["a follower commits beyond a batch", 7, ["Math.max(1, request.prevLogIndex)", "1"], [ALL_ENTRIES, ONE_ENTRY], ["leaderCommit, prevLogIndex + entries.length", "leaderCommit, this.log.length - 1"]],
  ["a follower keeps a conflicting entry", 7, ["this.log[index]?.term === entry.term", "this.log[index]"]],
  ["a follower keeps the entries after a conflict", 7, ["this.log.length = index;\n      this.log.push(entry);", "this.log[index] = entry;"]],
  ["a follower reports the length of its log", 7, ["success: true", "$&, last: this.log.length - 1"], [MATCH, "Math.min(reply.last, this.log.length - 1)"]],
  ["a heartbeat cuts the log", 7, ["entries.forEach(", "if (entries.length === 0) this.log.length = prevLogIndex + 1; $&"]],
  ["a late request cuts the log", 7, ["if (this.log[index]?.term === entry.term) return;", ""]],
  ["a late request cuts an uncommitted tail", 7, ["entries.forEach(", "if (prevLogIndex > 0 && entries.length > 0 && this.commitIndex <= prevLogIndex) this.log.length = prevLogIndex + 1; $&"]],
  ["a former leader retries in the new term", 7, ['if (this.role !== "leader" || request.term !== this.currentTerm) return;', ""]],
  ["Figure 8, by the term of the last entry", 7, [OWN_TERM, "this.log.at(-1).term !== this.currentTerm"]],
  ["Figure 8, with a no-op and batches", 7, [OWN_TERM, "false"], [ALL_ENTRIES, ONE_ENTRY], ["this.broadcast();\n  }\n\n  broadcast", "this.log.push({ term: this.currentTerm }); this.persist(); $&"]],
  ["a reply of an earlier term counts", 7, ['"leader" || request.term !== this.currentTerm', '"leader"']],
  ["a vote isn't saved", 7, ["this.persist(); // the vote", ""]],
  ["an election isn't saved", 7, ["this.persist(); // the election", ""]],
  ["a command isn't saved", 7, ["this.persist(); // the command", ""]],
  ["entries are saved only if the log grows", 7, ["entries.forEach(", "const { length } = this.log; $&"], ["this.persist(); // the entries", "if (this.log.length > length) this.persist();"]],
];
