// @ts-check
// The examples for test runners pass, and print a link to the run if they fail.

import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { project, run } from "./harness.mjs";

const examples = path.join(import.meta.dirname, "../../../examples/testing");

for (const [runner, file, ...options] of /** @type {const} */ ([
  ["jest", "jest.test.cjs", "--config={}", "--rootDir=."],
  ["vitest", "vitest.test.mjs", "--run"],
])) {
  test(runner, async () => {
    const folder = project(runner);
    cpSync(path.join(examples, file), path.join(folder, file));
    await run(folder, runner, ...options, file);
    const strict = ["--ignoreConfig", "--strict", "--allowJs", "--noEmit", "--skipLibCheck"];
    await run(folder, "tsc", file, ...strict, "--module", "nodenext", "--types", "node");
    writeFileSync(path.join(folder, file), readFileSync(path.join(examples, file), "utf8").replace("committed", "lost"));
    await assert.rejects(run(folder, runner, ...options, file), /http:\/\/127.0.0.1:8080\/#run=/);
  });
}

test("a Node that cannot require ES modules", async () => {
  assert.equal(await run(project("old node"), "node", "--no-experimental-require-module", "main.cjs"), "1");
});

test("the manual's example for Vitest passes", async () => {
  const manual = readFileSync(path.join(examples, "../../web/js/README.md"), "utf8");
  const code = [...manual.matchAll(/^```js\n(.*?)^```$/gms)].map((match) => match[1] ?? "").find((text) => text.includes('from "vitest"'));
  const folder = project("manual");
  writeFileSync(path.join(folder, "manual.test.mjs"), code ?? "");
  await run(folder, "vitest", "--run", "manual.test.mjs");
  await run(folder, "tsc", "manual.test.mjs", ..."--ignoreConfig --strict --checkJs --noEmit --skipLibCheck --module nodenext --types node".split(" "));
});
