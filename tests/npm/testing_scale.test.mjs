// The scale of random runs: large runs find more mistakes, and neither they nor repeated messages fail a correct Raft.

import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { Server, testRaft } from "raftarium/testing";

import { importInstalled, repository } from "./harness.mjs";
import { compile, errorOf, solutionOf } from "./own_rafts.mjs";
import { plant } from "./planted.mjs";
import { seeds } from "./seeds.mjs";

const { optionsOf } = await importInstalled("testing/own.js");
const { draw, enlarge } = await importInstalled("testing/plan.js");
const { Judge } = await importInstalled("testing/raft/judge.js");
const { Network } = await importInstalled("testing/raft/network.js");
const { planOf, playPlan } = await importInstalled("testing/raft/run.js");
const { sceneOf, STEPS_MAX } = await importInstalled("testing/raft/scene.js");
const { Trace } = await importInstalled("testing/raft/trace.js");
const { World } = await importInstalled("testing/world.js");

const ours = (...changes) => compile(plant(solutionOf(7), changes));
const batches = (size) => ["slice(prevLogIndex + 1)", `slice(prevLogIndex + 1, prevLogIndex + 1 + ${size})`];
const ON_REJECTION = "else if (request.prevLogIndex === this.nextIndex[from] - 1)";
const NEXT_BATCH = ["      this.commit();", "$& if (this.nextIndex[from] < this.log.length) this.replicate(from);"];

/** Correct changes of our solution that need many messages or much time. */
const WASTEFUL = {
  "retries at each rejection": [[ON_REJECTION, "else"]],
  "sends its next batch at each acknowledgement": [batches(10), NEXT_BATCH],
  "does both, with one entry per request": [[ON_REJECTION, "else"], batches(1), NEXT_BATCH],
  "moves one entry per heartbeat": [
    batches(1),
    ["request.prevLogIndex);\n      this.replicate(from);", "request.prevLogIndex);"],
    ["// the command\n    this.broadcast();", ""],
  ],
};

for (const [name, changes] of Object.entries(WASTEFUL)) {
  test(`a Raft passes that ${name}`, () => {
    const setup = { Raft: ours(...changes), disk: "persisted", pace: 1 };
    const { first, count } = seeds(1_500);
    const options = optionsOf({});
    let played = 0;

    for (let seed = first; seed < first + count; seed += 1) {
      const plan = enlarge(planOf(seed, options), options.faults);
      const repeats = plan.faults.filter(({ kind }) => kind === "repeats");
      if (!plan.isLarge && repeats.length < 2) continue;

      played += 1;
      assert.equal(playPlan(setup, plan, options, () => true).problem, undefined, `seed ${seed}`);
    }
    assert.ok(played > 0);
  });
}

/** Each mistake needs a long backlog or a long silence. It has the sentence that it breaks, and its changes. */
const MISTAKES = {
  "limits leaderCommit only by its own log, with batches of 40": [
    "followerCommit",
    batches(40),
    ["Math.max(1, request.prevLogIndex)", "1"],
    ["leaderCommit, prevLogIndex + entries.length", "leaderCommit, this.log.length - 1"],
  ],
  "counts entries beyond its batch of 128": [
    "advance",
    batches(128),
    ["leaderId: this.id,", "$& last: this.log.length - 1,"],
    ["request.prevLogIndex + request.entries.length", "request.last"],
  ],
  "leaves peers out of the majority after five seconds of silence": [
    "majority",
    ["lead() {", "$& this.heard = Array(10).fill(Date.now());"],
    ["    if (reply.success)", "this.heard[from] = Date.now();$&"],
    [
      "this.isMajority(copies.length + 1)",
      "2 * (copies.length + 1) > 1 + this.peers.filter((peer) => Date.now() - this.heard[peer] < 5000).length",
    ],
  ],
};

for (const [name, [sentence, ...changes]] of Object.entries(MISTAKES)) {
  test(`the final test finds a Raft that ${name}`, async () => {
    const cause = await new Judge(ours(...changes)).random(optionsOf({ runs: 10_000 }));
    assert.equal(cause?.scene.sentence, sentence);
    assert.ok(cause.run.plan.isLarge);

    const story = cause.scene.story.map((place) => cause.scene.steps[place].words).join("\n");
    assert.match(story, sentence === "majority" ? /cuts off .* for \d{4} ms/ : /Clients send \d+ commands at once/);
    assert.doesNotMatch(
      story,
      /^(S\d) gets a success.* commits .*\n\1 gets a success.* commits .*\n\1 gets a success/m,
    );
  });
}

test("the story of a run with too many steps keeps its beginning", () => {
  const options = optionsOf({ servers: 5 });
  const commands = Array.from({ length: 200 }, () => ({ at: 600 }));
  const plan = { ...planOf(1, options), faults: [], commands: [...commands, { at: 15_000 }] };
  const { network } = playPlan(
    { Raft: ours(), disk: "persisted", pace: 1, trace: new Trace("random") },
    plan,
    options,
    () => true,
  );
  assert.ok(network.cluster.trace.steps.length > 2 * STEPS_MAX);

  const { steps, story } = sceneOf({ kind: "held", title: "", sentences: [] }, network);
  assert.equal(steps.length, STEPS_MAX);
  assert.match(story.map((place) => steps[place].words).join(" "), /becomes the leader.* Clients send 200 commands/);
});

test("a leader that gives up on a silent peer is not told to call an election", async () => {
  const Raft = ours(
    ["lead() {", "$& this.heard = Array(10).fill(Date.now());"],
    ["    if (reply.success)", "this.heard[from] = Date.now();$&"],
    ["replicate(peer) {", "$& if (Date.now() - this.heard[peer] > 3000) return;"],
  );
  const { scene } = await new Judge(Raft).random(optionsOf({ runs: 10_000, servers: 3 }));
  assert.match(scene.sentences.join(" "), /while (S\d) leads term \d+\. S\d gets no message from \1\.$/);
});

test("a run repeats at most 100 messages", () => {
  const plan = draw(3, { faults: ["repeats"], servers: 2 }, 0);
  const world = new World(plan);
  for (const fault of plan.faults) world.plan({ ...fault, at: 0, side: "both" }, { leader() {}, note() {} });
  while (world.step(1));

  let copies = -1_000;
  for (let sent = 0; sent < 1_000; sent += 1) world.send(1, 2, () => (copies += 1));
  assert.ok(plan.faults.length > 1 && copies > 90 && copies <= 100, `${copies} copies`);
});

test("an attack by hand repeats every message", async () => {
  const { Live } = await import(pathToFileURL(path.join(repository, "web/build/sandbox/live.js")).href);
  const Base = (await import(pathToFileURL(path.join(repository, "web/js/testing/server.js")).href)).Server;
  const code = plant(solutionOf(7), [["this.setTimer(50)", "this.setTimer(10)"]]);
  const live = new Live(new Function("Server", `${code}; return Raft;`)(Base), {
    seed: 1,
    servers: 5,
    step: 7,
    pace: 1,
  });
  const leader = live.advance([], 1_000).news.steps.findLast(({ server }) => server?.role === "leader").server.id;

  // The last 100 ms of the fault still have copies, although it has made hundreds by then.
  live.advance([{ type: "repeats", server: leader }], 1_500);
  const { packets } = live.advance([], 1_590).news;
  assert.ok(packets.some(({ sent, arrives }) => sent > 1_500 && arrives - sent > 50));
});

test("cancelled timers are no flood", () => {
  class Restless extends Server {
    role = "leader";
    onCommand = () => this.setTimer(1_000);
  }
  const network = new Network({ Raft: Restless, disk: "everything" }, { seed: 1, servers: 3, pace: 1 });
  network.restart(1);
  network.writeBurst(2_000);

  assert.ok(network.world.waiting >= 2_000);
  network.pass(2_000);
});

test("a flood points to the handler that sends", async () => {
  for (const [handler, change] of [
    ["onAppendEntriesReply", ["      this.commit();", "$& this.replicate(from); this.replicate(from);"]],
    ["onTimeout", ["return this.broadcast();", "return Array.from({ length: 400 }, () => this.broadcast());"]],
  ]) {
    const { scene } = await new Judge(ours(change)).random(optionsOf({ runs: 20 }));
    assert.equal(scene.title, "The servers flood the network");
    assert.match(scene.sentences[1], new RegExp(`^${handler} has sent`));

    const step = scene.steps[scene.focus];
    assert.deepEqual([step.handler, step.server.role], [handler, "leader"]);
  }
});

test("a failure in a large run repeats with its seed", async () => {
  const [, ...changes] = MISTAKES["counts entries beyond its batch of 128"];
  const { failure } = await errorOf(testRaft(ours(...changes), { runs: 10_000, file: false }));
  const again = await errorOf(testRaft(ours(...changes), { seed: failure.seed, runs: 1, file: false }));
  assert.deepEqual(again.failure, failure);
});
