// @ts-check
// The examples for test runners pass, and print a link to the run if they fail.

import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { codeBlocks } from "../harness.mjs";
import { project, run } from "./harness.mjs";

// These tests run in their own folder, so the paths of `../harness.mjs`, which expects a copy, don't fit.
const repository = path.join(import.meta.dirname, "../../..");
const releasedPrograms = path.join(repository, "tests/released/programs");

/** Today's examples, and those of the last release. */
const SOURCES = [
  { whose: "today", examples: path.join(repository, "examples/testing"), manual: path.join(repository, "web/js/manual/simulation.md") },
  { whose: "the last release", examples: path.join(releasedPrograms, "examples/testing"), manual: path.join(releasedPrograms, "javascript.md") },
];

for (const [runner, file, ...options] of /** @type {const} */ ([
  ["jest", "jest.test.cjs", "--config={}", "--rootDir=."],
  ["vitest", "vitest.test.mjs", "--run"],
])) {
  for (const { whose, examples } of SOURCES) {
    test(`the example of ${whose} for ${runner}`, async () => {
      const folder = project(runner);
      cpSync(path.join(examples, file), path.join(folder, file));
      await run(folder, runner, ...options, file);
      const strict = ["--ignoreConfig", "--strict", "--allowJs", "--noEmit", "--skipLibCheck"];
      await run(folder, "tsc", file, ...strict, "--module", "nodenext", "--types", "node");
      writeFileSync(path.join(folder, file), readFileSync(path.join(examples, file), "utf8").replace("committed", "lost"));
      await assert.rejects(run(folder, runner, ...options, file), /http:\/\/127.0.0.1:8080\/#run=/);
    });
  }
}

for (const [runner, file, imports, ...options] of /** @type {const} */ ([
  ["jest", "own.test.cjs", 'const { expect, test } = require("@jest/globals");\nconst testing = require("raftarium/testing");', "--config={}", "--rootDir=."],
  ["vitest", "own.test.mjs", 'import { expect, test } from "vitest";\nimport * as testing from "raftarium/testing";', "--run"],
])) {
  test(`raftarium/testing in ${runner}`, async () => {
    const { solutionOf } = await import("../../../web/build/solutions.js");
    const folder = project(`testing in ${runner}`);
    const tests = `${imports}
      const { Server, testRaft, testStateMachine } = testing;
      const counter = (step) => ({
        create: () => ({ n: 0, apply() { this.n += step(); }, snapshot() { return Buffer.from(String(this.n)); }, restore(bytes) { this.n = Number(Buffer.from(bytes)); } }),
        command: () => new TextEncoder().encode("add"),
        runs: 10,
        file: false,
      });
      test("a counter", () => testStateMachine(counter(() => 1)), 300_000);
      test("a clock", () => expect(testStateMachine(counter(() => Date.now()))).rejects.toThrow("entry 2: add"), 300_000);
      test("a Raft", () => testRaft(Raft, { runs: 100, file: "run.jsonl" }), 300_000);`;
    writeFileSync(path.join(folder, file), `${tests}\n${solutionOf(7)}`);
    await run(folder, runner, ...options, file);
    writeFileSync(path.join(folder, file), `${tests}\n${solutionOf(6)}`);
    await assert.rejects(run(folder, runner, ...options, file), /A committed entry is lost[^]*drop this file on the lab of the page: run\.jsonl/);
    assert.match(readFileSync(path.join(folder, "run.jsonl"), "utf8"), /^\{"test":"seed \d+","exact":true,"finding":/);
  });
}

test("a Node that cannot require ES modules", async () => {
  assert.equal(await run(project("old node"), "node", "--no-experimental-require-module", "main.cjs"), "1");
});

for (const { whose, manual } of SOURCES) {
  test(`the example for Vitest in the manual of ${whose} passes`, async () => {
    const code = codeBlocks(manual).find((text) => text.includes('from "vitest"'));
    const folder = project("manual");
    writeFileSync(path.join(folder, "manual.test.mjs"), code ?? "");
    await run(folder, "vitest", "--run", "manual.test.mjs");
    await run(folder, "tsc", "manual.test.mjs", ..."--ignoreConfig --strict --checkJs --noEmit --skipLibCheck --module nodenext --types node".split(" "));
  });
}
