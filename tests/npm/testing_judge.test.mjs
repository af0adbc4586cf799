// The judge accepts each correct style, and names the broken rule of a mistake in any branch and in any style.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { importInstalled } from "./harness.mjs";
import { blamedLines, compile, solutionOf, START } from "./own_rafts.mjs";
import { plant } from "./planted.mjs";
import { PUBLIC_MISTAKES } from "./public_mistakes.mjs";
import { seeds } from "./seeds.mjs";

const { optionsOf } = await importInstalled("testing/own.js");
const { Judge } = await importInstalled("testing/raft/judge.js");
const { scopeOfStep } = await importInstalled("testing/raft/scope.js");
const { playSituation } = await importInstalled("testing/raft/situations/index.js");

const { first: SEED, count: RUNS } = seeds(15);
const style = (name) => readFileSync(new URL(`rafts/${name}.txt`, import.meta.url), "utf8");
const MAILBOXES = style("mailboxes");

const WINS = '    this.role = "leader";\n';
const ENTRIES = "this.log.slice(prevLogIndex + 1)";
const CHECK = "    if (previous?.term !== prevLogTerm) return { term, success: false };\n";
const ON_REPLY = "onAppendEntriesReply(from, request, reply) {\n";
const ON_VOTE = "onRequestVoteReply(from, request, reply) {\n";
const ON_ASKED = "lastLogIndex, lastLogTerm }) {\n";
const ONE_ENTRY = [ENTRIES, "this.log.slice(prevLogIndex + 1, prevLogIndex + 2)"];
const UNCAPPED = ["Math.min(request.leaderCommit, prevLogIndex + entries.length)", "request.leaderCommit"];
const NUMBERED = ["leaderId: this.id,", "$& serial: (this.serial = (this.serial ?? 0) + 1),"];
const DROPS_OUTDATED = [
  '    this.role = "follower";\n    this.wait();',
  `if (this.newest?.term === term && request.serial <= this.newest.serial) return { term, success: false };
  this.newest = request;$&`,
];
const STEP_BACK = [
  ["else if (request.prevLogIndex === this.nextIndex[from] - 1)", "else"],
  ["Math.max(1, request.prevLogIndex);\n      this.replicate(from);", "Math.max(1, this.nextIndex[from] - 1);"],
];

const NO_FLOOR = [STEP_BACK[0], ["Math.max(1, request.prevLogIndex)", "this.nextIndex[from] - 1"]];
const LIMITS_LATE = [...NO_FLOOR, ["this.nextIndex[peer] - 1", "Math.max(0, $&)"]];

/** Correct changes of our solution. */
const STYLES = {
  "sends its first heartbeats at its next tick": [["    }\n    this.broadcast();", "} this.setTimer(50);"]],
  "limits nextIndex only when it sends": LIMITS_LATE,
  "appends a no-op before it sets nextIndex": [[WINS, "$&this.log.push({ term: this.currentTerm }); this.persist();"]],
  "sends each entry with its index": [
    [ENTRIES, "$&.map((entry, place) => ({ ...entry, index: prevLogIndex + 1 + place }))"],
    ["const index = prevLogIndex + 1 + place", "const { index } = entry"],
    ["this.log.push(entry)", "this.log.push({ term: entry.term, command: entry.command })"],
  ],
  "sends one entry at a time, and steps back at each rejection": [ONE_ENTRY, ...STEP_BACK],
  "probes with empty requests, and limits leaderCommit": [
    [ENTRIES, "this.matchIndex[peer] < prevLogIndex ? [] : $&"],
    ["leaderCommit: this.commitIndex", "leaderCommit: Math.min(this.commitIndex, this.matchIndex[peer])"],
  ],
  "limits leaderCommit to its short request": [
    ONE_ENTRY,
    ...STEP_BACK,
    ["leaderCommit: this.commitIndex", "leaderCommit: Math.min(this.commitIndex, prevLogIndex + 1)"],
  ],
  "raises nextIndex when it sends": [
    ["leaderCommit: this.commitIndex,\n    });", "$& this.nextIndex[peer] = this.log.length;"],
    ["      this.nextIndex[from] = this.matchIndex[from] + 1;\n", ""],
    STEP_BACK[0],
  ],
  "drops stale replies without a look at their term": [
    [ON_VOTE, '$&if (this.role !== "candidate" || request.term !== this.currentTerm) return;'],
    [ON_REPLY, "$&if (request.term !== this.currentTerm || request.prevLogIndex !== this.nextIndex[from] - 1) return;"],
  ],
  "takes office after a short timer": [
    ["this.lead();", "this.setTimer(1);"],
    ["onTimeout() {\n", '$&if (this.role === "candidate" && this.isMajority(this.votes.size)) return this.lead();'],
    ['if (this.role === "leader") this.wait();', "this.wait();"],
  ],
  "also sends heartbeats without a place in the log": [
    [
      "  broadcast() {\n",
      '$&for (const peer of this.peers) this.send(peer, "AppendEntries", { term: this.currentTerm, leaderId: this.id });',
    ],
    ["    const previous =", "if (!entries) return { term, success: true };$&"],
    ["    if (reply.success)", "if (!request.entries) return;$&"],
  ],
  "deletes a conflict when it rejects, and notes its leader as its vote": [
    [
      CHECK,
      "if (previous && previous.term !== prevLogTerm) this.log.length = prevLogIndex; this.votedFor = request.leaderId; this.persist();$&",
    ],
  ],
  "takes leaderCommit as it is, because each request reaches the end of the log": [UNCAPPED],
  "rejects outdated requests unread": [NUMBERED, DROPS_OUTDATED],
  "answers repeated requests of both kinds from a cache": [
    NUMBERED,
    ["candidateId: this.id,", "$& serial: Math.random(),"],
    [
      "  onStart() {\n",
      `$&const cache = {};
      for (const name of ["onRequestVote", "onAppendEntries"]) {
        const handle = this[name].bind(this);
        this[name] = (request) => (cache[JSON.stringify(request)] ??= handle(request));
      }`,
    ],
  ],
  "takes only the first entry of a request, and says so": [
    [CHECK, "$&entries.splice(1);"],
    ["success: true }", "success: true, match: prevLogIndex + entries.length }"],
    ["request.prevLogIndex + request.entries.length", "reply.match"],
  ],
};

for (const [name, changes] of Object.entries(STYLES)) {
  test(`a Raft passes that ${name}`, async () => {
    const judge = new Judge(compile(plant(solutionOf(7), changes)));
    const cause = judge.direct(scopeOfStep(7)).cause ?? (await judge.random(optionsOf({ seed: SEED, runs: RUNS })));
    assert.equal(cause?.scene.sentences.join(" "), undefined);
  });
}

/** Each mistake has the sentence that it breaks, and its changes of our solution. */
const MISTAKES = {
  "takes office again at a late vote": ["count", ['this.role !== "candidate" || ', ""]],
  "throws after a rejection has set nextIndex to 0": ["backOff", ...NO_FLOOR],
  "throws after an acknowledgement has set nextIndex to 0": ["advance", ["matchIndex[from] + 1", "matchIndex[from]"]],
  "throws because its first nextIndex is too high": ["indexes", ["nextIndex[peer] = this.log.length", "$& + 1"]],
  "ignores the term of a candidate with an outdated log": [
    "higherTerm",
    [ON_ASKED, "$&if (lastLogTerm < this.log.at(-1).term) return { term: this.currentTerm, voteGranted: false };"],
  ],
  "stays a candidate if its log doesn't fit": [
    "follow",
    ['    this.role = "follower";\n    this.wait();', "this.wait();"],
    [CHECK, '$&this.role = "follower";'],
  ],
  "restarts its timer for an outdated log": [
    "refuseVote",
    ["    if (voteGranted)", "if (term === this.currentTerm && isFree) this.wait();$&"],
  ],
  "refuses a log that equals its own": ["upToDate", ["lastLogIndex >= this", "lastLogIndex > this"]],
  "accepts entries after a gap": ["previous", ["previous?.term !==", "previous && previous.term !=="]],
  "clears its vote when it wins": ["grant", [WINS, "$&this.votedFor = null;"]],
  "keeps its first prevLogTerm": [
    "entries",
    [WINS, "$&this.lastTerm = this.log.at(-1).term;"],
    ["this.log[prevLogIndex].term", "this.matchIndex[peer] > 0 ? $& : this.lastTerm"],
  ],
  "cuts its log at the last conflict": [
    "store",
    [
      "    entries.forEach(",
      "const cut = entries.findLastIndex((entry, place) => (this.log[prevLogIndex + 1 + place] ?? entry).term !== entry.term);$&",
    ],
    ["      this.log.length = index;", "if (place < cut) return;$&"],
  ],
  "keeps the entries after a conflict": [
    "store",
    ["this.log.length = index;\n      this.log.push(entry)", "this.log[index] = entry"],
  ],
  "leaves nextIndex too low": [
    "advance",
    ...STEP_BACK,
    ["      this.matchIndex[from] = Math", "if (match <= this.matchIndex[from]) return;$&"],
  ],
  "commits when it rejects": [
    "followerCommit",
    [CHECK, "this.commitIndex = Math.max(this.commitIndex, Math.min(request.leaderCommit, this.log.length - 1));$&"],
  ],
  "commits beyond a short request": [
    "followerCommit",
    ONE_ENTRY,
    ["Math.max(1, request.prevLogIndex)", "1"],
    ["leaderCommit, prevLogIndex + entries.length", "leaderCommit, this.log.length - 1"],
  ],
  "checks the term of its last entry for a commit": [
    "oldEntries",
    ["this.log[index].term !== this.currentTerm", "this.log.at(-1).term !== this.currentTerm"],
  ],
};

for (const [name, [sentence, ...changes]] of Object.entries(MISTAKES)) {
  test(`a Raft that ${name} breaks "${sentence}"`, () => {
    const { cause } = new Judge(compile(plant(solutionOf(7), changes))).direct(scopeOfStep(7));
    assert.equal(cause?.scene.sentence, sentence, cause?.scene.sentences[0]);
  });
}

for (const { source, mistake, base = "plain", step, sentence, changes } of PUBLIC_MISTAKES) {
  test(`the mistake that ${source} fixed breaks "${sentence}"`, async () => {
    const judge = new Judge(compile(plant(style(base), changes)));
    const cause = judge.direct(scopeOfStep(step)).cause ?? (await judge.random(optionsOf({ step })));
    assert.equal(cause?.scene.sentence, sentence, mistake);
  });
}

test("a Raft that acts at its ticks can miss its duties, and no variable gets the blame", () => {
  for (const [sentence, step, ...change] of [
    ["higherTerm", 2, "return this.observe(reply.term)", "return"],
    ["win", 2, "votes.add(this.id)", "{}"],
    ["noteVote", 2, "      this.postpone();\n    }", "}"],
    ["refuseVote", 2, "    const isBehind", "this.postpone();$&"],
    ["follow", 3, '"follower";\n    this.postpone();', '"follower";'],
    ["timerAgain", 3, 'if (this.role === "leader") this.postpone();', ""],
    ["backOff", 5, "Math.min(request.prevLogIndex, reply.length)", "this.nextIndex[peer]"],
    ["majority", 6, "Math.ceil(matches.length / 2) - 1", "matches.length - 1"],
  ]) {
    const { cause } = new Judge(compile(plant(MAILBOXES, [change]))).direct(scopeOfStep(step));
    assert.deepEqual([cause?.scene.sentence, cause?.scene.variable], [sentence, undefined]);
  }
});

test("a win without a majority gets the same statement and the same questions, whatever its reason", () => {
  const oldVotes = ["this.votes = new", "this.votes ??= new"];
  const smallMajority = ["this.isMajority(this.votes.size)", "$& || (this.currentTerm > 1 && this.votes.size > 1)"];
  for (const change of [oldVotes, smallMajority]) {
    const { marks, cause } = new Judge(compile(plant(solutionOf(2), [change]))).direct(scopeOfStep(2));
    const { sentence, sentences, questions } = cause.scene;
    assert.deepEqual([sentence, sentences], ["win", ["S1 becomes the leader of term 2 with 2 of 5 votes."]]);
    assert.match(questions.join(" "), /a new count in each election\? .* more than half of all 5 servers\?$/);
    assert.equal(marks.find((one) => one.sentence === "newCount").mark, "unjudged");
  }
});

test("a random run also traces an error back to nextIndex", async () => {
  const { scene } = await new Judge(compile(plant(solutionOf(5), NO_FLOOR))).random(optionsOf({ step: 5 }));
  assert.deepEqual([scene.sentence, scene.variable], ["backOff", undefined]);
});

test("nextIndex is not blamed for an error of a program that copes with its value", () => {
  const changes = [...LIMITS_LATE, ["  onTimeout() {\n", "$&if (this.nextIndex[2] < 1) this.missing.field;"]];
  assert.equal(new Judge(compile(plant(solutionOf(7), changes))).direct(scopeOfStep(7)).cause.scene.kind, "exception");
});

test("the story tells the same as the verdict", () => {
  for (const [change, words] of [
    [["onStart() {\n", "$&this.currentTerm = 0;"], /currentTerm was 2, and is now 0/],
    [['    this.role = "follower";\n', ""], /is still a candidate/],
  ]) {
    const { steps, focus } = new Judge(compile(plant(solutionOf(2), [change]))).direct(scopeOfStep(2)).cause.scene;
    assert.match(steps[focus].words, words);
  }
});

test("a leader may drop a reply that it has stopped waiting for", () => {
  const play = (stage) => {
    stage.startAll({});
    stage.elect(1, [2]);
    const success = stage.delayReply(stage.offer(1, 2, stage.write(1)));
    // The retransmission is already in the outbox, but has not left yet.
    while (stage.wake(1, success.asked + 75));
    stage.deliver(success);
  };
  const { stage, problem, lack } = playSituation({ Raft: compile(MAILBOXES) }, { needs: [], play }, scopeOfStep(7));
  assert.deepEqual([stage.state(1).matches[2], problem, lack], [0, undefined, undefined]);
});

test("leaderCommit needs its limit as soon as requests are short", () => {
  const { cause } = new Judge(compile(plant(solutionOf(6), [ONE_ENTRY, UNCAPPED]))).direct(scopeOfStep(6));
  assert.match(cause.scene.sentences[0], /commitIndex is \d+, but must be at most/);
});

/** Plays a script in which no rule of the step may be broken. */
function playBlameless(code, { step = 7, servers = 3 }, play) {
  const { stage, problem, lack } = playSituation(
    { Raft: compile(code) },
    { needs: [], servers, play },
    scopeOfStep(step),
  );
  assert.deepEqual([problem?.sentences, lack], [undefined, undefined]);
  return stage;
}

test("a repeated or outdated request need not restart the timer, and a cached reply may have an old term", () => {
  for (const code of [style("stop-and-wait"), plant(solutionOf(7), [NUMBERED, DROPS_OUTDATED])]) {
    playBlameless(code, {}, (stage) => {
      stage.startAll({});
      stage.elect(1, [2]);
      const request = stage.latestRequest(1, 2);
      do stage.deliver(request);
      while (!stage.pass(2, 20));
      assert.equal(stage.deliver(request).after.term, 2);
    });
  }
});

test("a pre-vote may lead to an election although the leader has spoken in between", () => {
  playBlameless(style("optimistic-pipeline"), {}, (stage) => {
    stage.startAll({});
    stage.elect(1, [2]);
    const preVote = stage.delayReply(stage.wake(2).sent.find(({ to }) => to === 3));
    stage.deliver(stage.latestRequest(1, 2));
    assert.equal(stage.deliver(preVote).after.role, "candidate");
  });
});

test("the leader of step 4 is not blamed for a follower that accepts a gap", () => {
  const { watch } = playBlameless(solutionOf(4), { step: 4 }, (stage) => {
    stage.startAll({ term: 1, log: [1] }, { term: 1 });
    stage.elect(1, [2]);
    stage.replicate(1, [2]);
  });
  assert.ok(watch.isBroken("previous"));
});

test("the count of step 6 is not blamed for a matchIndex that a late reply has lowered", () => {
  const { watch } = playBlameless(solutionOf(6), { step: 6, servers: 5 }, (stage) => {
    stage.startAll({});
    stage.elect(1, [2, 3]);
    const late = stage.delayReply(stage.latestRequest(1, 2));
    const index = stage.write(1);
    stage.exchange(stage.offer(1, 2, index));
    stage.deliver(late);
    stage.exchange(stage.offer(1, 3, index));
  });
  assert.ok(watch.isBroken("neverBack"));
});

test("the count of step 6 is not blamed for a matchIndex from an earlier term", () => {
  const { watch } = playBlameless(solutionOf(6), { step: 6, servers: 5 }, (stage) => {
    stage.startAll({}, {}, {}, { term: 2 });
    stage.elect(1, [2, 3]);
    const late = stage.delayReply(stage.offer(1, 2, stage.write(1)));
    stage.exchange(stage.latestRequest(1, 4));
    stage.elect(1, [3, 4]);
    stage.deliver(late);
    stage.replicate(1, [3]);
  });
  assert.ok(watch.isBroken("lateReplies"));
});

test("a follower of step 6 is not blamed for a leader that has lost a committed entry", () => {
  const { watch } = playBlameless(solutionOf(6), { step: 6 }, (stage) => {
    stage.startAll({});
    stage.elect(1, [2]);
    const late = stage.latestRequest(1, 2);
    stage.write(1);
    stage.replicate(1, [2], () => stage.state(2).commit === 1);
    stage.deliver(late);
    stage.elect(2, [3]);
    stage.deliver(stage.offer(2, 3, stage.write(2)));
    assert.equal(stage.state(3).commit, 1);
  });
  assert.ok(watch.isBroken("keepEntries"));
});

test("the wrong step of an attack breaks a rule that prevents its harm", () => {
  const code = plant(solutionOf(4), [["this.isMajority(this.votes.size)", "true"]]);
  const { kind, steps, departure } = new Judge(compile(code)).course()[1].scene;
  assert.equal(kind, "election_safety");
  assert.match(steps[departure].words, /with 2 of 5 votes/);
});

test("a line is red only if it alone makes the forbidden change", () => {
  const clears = "this.votedFor = null;";
  const helper = (text) => ["helper() {", text, "}", "one() {", "this.helper();", "}", "other() { this.helper(); }"];
  for (const [lines, ran, problem, expected] of [
    [["lead() {", clears], [2], { variable: "votedFor" }, [2]],
    [["lead() {", clears], [2], { variable: null }, []],
    [[clears, "this.votedFor = id;"], [1, 2], { variable: "votedFor" }, []],
    [["if (term >= this.currentTerm) {", clears], [1, 2], { variable: "votedFor" }, []],
    [helper(clears), [2, 5], { variable: "votedFor" }, []],
    [helper("this.setTimer(200);"), [2, 5], { variable: "timer" }, [5]],
    [["this.votedFor = -1;"], [1], { variable: "votedFor", kind: "misuse" }, [1]],
    [["this.votedFor = id;"], [1], { variable: "votedFor", kind: "misuse" }, []],
  ]) {
    assert.deepEqual(blamedLines(lines.join("\n"), { code: ran }, problem), expected, lines.join(" "));
  }
});

test("a requirement passes only if its rule had something to decide", () => {
  const { marks } = new Judge(compile(START)).direct(scopeOfStep(7));
  assert.deepEqual(
    marks.filter(({ mark }) => mark !== "unjudged"),
    [
      { sentence: "start", mark: "failed" },
      { sentence: "restart", mark: "passed" },
    ],
  );
});
