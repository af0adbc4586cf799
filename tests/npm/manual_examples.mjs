// Tests the examples in JavaScript of manuals: each example runs, and has no errors under `strict` without the types of the DOM.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";

import ts from "typescript";

import { codeBlocks, repository } from "./harness.mjs";
import { solutionOf } from "./own_rafts.mjs";
import { LIMIT } from "./until.mjs";

const contents = (/** @type {string} */ file) => `(await import("node:fs")).readFileSync(${JSON.stringify(path.join(repository, file))}, "utf8")`;
const log = JSON.stringify('{"level":"info","ts":"2026-01-01T00:00:00.000Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"a1 became leader at term 2"}\n');

/** The code that the text around an example assumes. @type {[RegExp, string][]} */
const BEFORE = [
  [/\b(sim|Simulation)\b/, 'import { init, Simulation } from "raftarium"; await init();'],
  [/^sim\./m, "const sim = new Simulation({ seed: 42 });"],
  [/^ask\(/, 'import { ask, init } from "raftarium"; await init();'],
  [/^class Raft/, 'import { Server } from "raftarium/testing";'],
  [/^const .* = await explain/, 'import { explain } from "raftarium/explain";'],
  [/await explain/, `const [a, b] = [${log}, ${log}];`],
  [/\.\.\.options,/, "const options = { id: 1, voters: [1], firstStart: true, storage: { load: async () => null, save: async () => {} }, send() {} };"],
  [/await check/, `const recording = ${contents("observe/tests/recordings/broken/forgotten-one-vote-per-term.jsonl")};`],
];

/** The calls of a server need a cluster. Here, its servers share a process. */
const CLUSTER = `import { RaftNode } from "raftarium/node";
  const nodes: RaftNode[] = [];
  for (const id of [1, 2, 3, 4]) {
    const storage = { load: async () => null, save: async () => {} }, times = { electionTimeoutMin: 2_000 * id ** 3, electionTimeoutMax: 2_100 * id ** 3 };
    nodes.push(await RaftNode.start({ id, voters: id < 4 ? [1, 2, 3] : [], firstStart: true, storage, ...times, apply() {}, restore() {},
      send: (to, message) => nodes[to - 1]?.receive(message), snapshot: () => new Uint8Array() }));
  }
  const node = nodes[0]!;
  while (node.role !== "leader") await new Promise((resolve) => setTimeout(resolve, 10));`;

/** Returns an example as a complete program. @param {string} code */
function whole(code) {
  if (code.startsWith("await node.")) return `${CLUSTER}\n${code}`;
  const before = code.includes("import { init") ? [] : BEFORE.filter(([form]) => form.test(code));
  return [...before.map(([, text]) => text), code].join("\n");
}

/** The reader's own Raft, which an example of `docs/reference/build.md` imports. It has no types. */
const OWN_RAFT = `import { Server } from "raftarium/testing";\n${solutionOf(7)}\nexport { Raft };`;

/** Adds the tests for the examples in these Markdown files. @param {string[]} manuals */
export function testExamples(manuals) {
  const folder = mkdtempSync(path.join(import.meta.dirname, "manual-"));
  after(() => rmSync(folder, { recursive: true }));
  writeFileSync(path.join(folder, "raft.js"), OWN_RAFT);

  const examples = manuals
    .flatMap(codeBlocks)
    // `environments` runs the example for Vitest.
    .filter((code) => !code.includes('from "vitest"'))
    .map((code, at) => ({ code: whole(code), start: code.split("\n").findLast((line) => /^\w/.test(line)), file: path.join(folder, `${at}.mts`) }));

  test("the examples have no errors under strict", () => {
    const typed = examples.filter(({ code }) => !code.includes("./raft.js"));
    assert.ok(typed.length > 10);
    typed.forEach(({ file, code }) => writeFileSync(file, code));
    const given = { strict: true, target: "es2022", module: "nodenext", lib: ["es2023"], types: ["node"], skipDefaultLibCheck: true };
    const { options } = ts.convertCompilerOptionsFromJson(given, import.meta.dirname);
    const host = ts.createCompilerHost(options);
    const errors = ts.getPreEmitDiagnostics(ts.createProgram(typed.map(({ file }) => file), options, host));
    assert.deepEqual(errors.map((error) => ts.formatDiagnostic(error, host)), []);
  });

  // `readme.test.mjs` runs the example of a server, which never ends.
  for (const { code, start } of examples.filter((example) => !example.code.includes("fileStorage"))) {
    test(`the example with \`${start?.slice(0, 50)}\` runs`, () => {
      // The timers of a cluster would keep the process alive.
      const end = code.includes("RaftNode") ? "process.exit(0);" : "";
      const script = ts.transpile(`${code}\n${end}`, { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ES2022 });
      execFileSync(process.execPath, ["--input-type=module", "--eval", script], { cwd: folder, timeout: LIMIT, stdio: "pipe" });
    });
  }
}
