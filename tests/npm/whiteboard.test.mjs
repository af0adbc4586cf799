// `ask` and `Simulation.fromWhiteboard`. The tests of `sim` check the answers themselves.

import assert from "node:assert/strict";
import { createRequire } from "node:module";
import path from "node:path";
import { test } from "node:test";

import { ask, init, RaftariumError, Simulation, whiteboardExamples } from "raftarium";
import * as inline from "raftarium/inline";

import { installed, refused } from "./harness.mjs";

const LOGS = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3";
const example = (name) => whiteboardExamples().find((one) => one.name === name).text;
const terms = (log) => log.map(({ term }) => term);

refused(RaftariumError, "not-initialized", () => ask(LOGS));
await init();

test("the answer is plain data with the names of JavaScript", () => {
  const answer = ask(LOGS);

  assert.deepEqual([answer.possible, answer.canWin, answer.firstIndex], [true, ["S1", "S2", "S3", "S5"], 1]);
  const { index, term, fate, lostBy } = answer.entries[1];
  assert.deepEqual([index, term, fate, lostBy], [2, 2, "open", ["S5 wins with S2 S3", "S5 replicates to all"]]);
  assert.deepEqual(structuredClone(answer), answer);
  assert.deepEqual(JSON.parse(JSON.stringify(answer)), answer);
});

test("an array of logs is a cluster, also as JSON", () => {
  const logs = [[1, 2], [], [1, 3]];
  const expected = ask("S1: 1 2\nS2: empty\nS3: 1 3").toText();
  assert.equal(ask(JSON.stringify(logs)).toText(), expected);
  assert.equal(Simulation.fromWhiteboard(logs).view().servers.length, 3);
  refused(RaftariumError, "not-a-string", () => ask([[1.5], [1]]));

  const answer = ask(logs);
  logs.pop();
  assert.equal(answer.toText(), expected);
});

test("each entry point has the same answers", async () => {
  const commonjs = createRequire(import.meta.url)(path.join(installed, "pkg/raftarium.cjs"));
  for (const entry of [inline, commonjs]) {
    await entry.init();
    assert.deepEqual(entry.ask(LOGS), ask(LOGS));
    assert.equal(entry.ask(LOGS).toSVG(), ask(LOGS).toSVG());
    assert.deepEqual(entry.whiteboardExamples(), whiteboardExamples());
    assert.equal(entry.Simulation.fromWhiteboard(LOGS).hash, Simulation.fromWhiteboard(LOGS).hash);
  }
});

test("all forms keep the step of their answer", () => {
  const options = { step: 4 };
  const early = ask(example("figure-8"), options);
  options.step = 16;
  const late = ask(example("figure-8"), options);

  assert.deepEqual([early.step, late.step, ask(example("figure-8"), { step: 999 }).step], [4, 16, 16]);
  for (const form of ["toText", "toMarkdown", "toMermaid", "toSVG", "toScenario"]) {
    assert.doesNotMatch(early[form](), /S5 (wins|leads|is elected)/, form);
    assert.match(late[form](), /S5 (wins|leads|is elected)/, form);
  }
});

test("a topic selects one answer, and `ask` takes the Markdown back", () => {
  const answer = ask(LOGS);
  const headings = ["S1, S2, S3 and S5 can win.", "It is lost like this:", "These logs can arise."];
  for (const [place, topic] of ["elections", answer.entries[1], "origin"].entries()) {
    const text = answer.toText({ topic });
    assert.deepEqual(headings.filter((heading) => text.includes(heading)), [headings[place]]);
  }

  const markdown = answer.toMarkdown({ link: "https://example.org/#board" });
  assert.match(markdown, /\(<https:\/\/example\.org\/#board>\)\n$/);
  assert.deepEqual(ask(markdown).entries, answer.entries);
});

test("a text begins with the verdict for the present", () => {
  const answer = ask("Who can win?\nS1: 1 crashed\nS2: 1 crashed\nS3: 1");

  assert.deepEqual([answer.canWinNow, answer.canWin], [[], ["S1", "S2", "S3"]]);
  assert.equal(answer.servers[2].now.ballots[0].stance, "crashed");
  assert.ok(answer.toText().startsWith(`${answer.election.headline}\n\n3 servers, so 2 are a majority.`));
});

test("the verdict of a story is its last result, also if its question mentions an election", () => {
  const { verdict, steps } = ask("How does an election begin?\n3 servers\nS1 times out\ndrop all");
  assert.equal(verdict, `${steps[0].sentences.at(-1)} The steps begin with all three servers running and connected.`);
});

test("prose is unused, and each headline states its situation", () => {
  const answer = ask("S1: 1 2 leader\nS2: 1 2\nS3: 1\nThe leader crashes. Who can win?");

  assert.deepEqual([answer.unread, answer.unused], [[], [{ line: 4, text: "The leader crashes." }]]);
  assert.equal(answer.situation, "With all three servers running");
  assert.ok([answer.verdict, answer.allEntries.canBeLost].every((headline) => headline.startsWith(answer.situation)));
  assert.deepEqual(answer.election.withoutLeader, { leader: "S1", canWin: ["S2"] });
});

test("unread lines are listed, and come first in a text", () => {
  const answer = ask(`${LOGS}\nThe network gets slow\nS1 wins`);

  assert.deepEqual(answer.unread.map(({ line, text }) => [line, text]), [[6, "The network gets slow"]]);
  assert.equal(answer.servers[0].state.role, "leader");
  assert.match(answer.toText(), /^Line 6 was not understood/);
});

test("the search for harm finds a run, finds nothing, or runs out of its budget", () => {
  const HOUR = 3_600_000;
  const harm = ask("4 servers\nvotes to win: 2").findHarm({ budget: HOUR });
  assert.deepEqual([harm.found, harm.kind, harm.steps.length], [true, "twoLeaders", 2]);
  assert.deepEqual(structuredClone(harm), harm);
  assert.ok(harm.toText().startsWith(harm.verdict));
  assert.equal(ask(harm.toMarkdown()).servers.filter(({ state }) => state.role === "leader").length, 2);

  const unanimous = ask("3 servers\ncopies to commit: 3");
  assert.equal(unanimous.findHarm({ budget: HOUR }).found, false);
  assert.equal(unanimous.findHarm({ budget: 0 }).found, null);
});

test("a simulation keeps the changed rules of its whiteboard", () => {
  const sim = Simulation.fromWhiteboard("3 servers\nvotes to win: 1\nS2 crashes\nS3 crashes");
  assert.ok(sim.runUntil(() => sim.leader === 1));
  assert.match(JSON.stringify(sim), /votes-to-win-1/);
});

test("an impossible step is a part of the answer", () => {
  const { steps, step } = ask("S1: 1 1\nS2: 1 1\nS3: 1\nS1 crashes\nS3 wins with S2\nS1 restarts");
  assert.deepEqual(steps.map(({ line, outcome }) => [line, outcome]), [[4, "played"], [5, "impossible"], [6, "notReached"]]);
  assert.equal(step, 1);
});

test("the scenario and the simulation have the logs of the answer", () => {
  for (const { name, text } of whiteboardExamples().filter((one) => one.name !== "snapshot")) {
    const answer = ask(text);
    const played = Simulation.fromScenario(answer.toScenario());
    assert.equal(played.outcome.failure, null, name);

    for (const sim of [played, Simulation.fromWhiteboard(text)]) {
      assert.deepEqual(sim.view().servers.map(({ log }) => terms(log)), answer.servers.map(({ state }) => terms(state.log)), name);
      sim.free();
    }
  }
});

test("the simulation of a whiteboard goes on by itself", () => {
  const sim = Simulation.fromWhiteboard(example("figure-8"), { step: 4 });
  assert.equal(sim.leader, null);

  sim.runUntil(() => sim.leader !== null, { throws: true });
  const write = sim.write("x", "1");
  assert.ok(sim.runUntil(() => write.ok));
});

test("invalid calls are refused, and an unreadable text with its line", () => {
  const twice = "S1: 1\nS2: 1\nS1: 1 2";
  for (const [code, act, line] of [
    ["malformed-whiteboard", () => ask(twice), 3],
    ["malformed-whiteboard", () => Simulation.fromWhiteboard(twice), 3],
    ["malformed-whiteboard", () => ask("")],
    ["malformed-whiteboard", () => ask("S1: 1\n".repeat(100_000))],
    ["not-a-string", () => ask()],
    ["not-a-string", () => ask(["S1: 1"])],
    ["not-plain-data", () => ask(new Uint8Array(1))],
    ["malformed-options", () => ask(LOGS, { steps: 1 })],
    ["malformed-options", () => ask(LOGS, 1)],
    ["out-of-range", () => ask(LOGS, { step: -1 })],
    ["malformed-options", () => ask(LOGS).toText({ topic: "entries" })],
    ["malformed-options", () => ask(LOGS).toMarkdown({ topic: { index: 2 } })],
    ["out-of-range", () => ask(LOGS).findHarm({ memory: 0 })],
    ["out-of-range", () => ask(LOGS).findHarm({ budget: -1 })],
    ["not-so", () => ask(LOGS).toMarkdown({ topic: { index: 9, term: 9 } })],
    ["impossible-start", () => ask("S1: 2 1\nS2: 1").toScenario()],
    ["impossible-start", () => Simulation.fromWhiteboard("S1: 2 1\nS2: 1")],
  ]) {
    assert.equal(refused(RaftariumError, code, act).line, line, `${act}`);
  }
});
