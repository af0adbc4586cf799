// Runs the examples in the READMEs unchanged.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { codeBlocks, installed, releasedPrograms, repository } from "./harness.mjs";
import { LIMIT } from "./until.mjs";

const readmes = [
  ["the package", path.join(installed, "README.md")],
  ["the repository", path.join(repository, "README.md")],
];

const snippetWith = (file, text) => codeBlocks(file).find((code) => code.includes(text));

const options = { cwd: import.meta.dirname, encoding: "utf8", timeout: LIMIT, env: { ...process.env, SECRET: "a secret for this test" } };
const run = (code, more = {}) =>
  execFileSync(process.execPath, ["--input-type=module", "--eval", code], { ...options, stdio: "pipe", env: { ...options.env, ...more } }).trim();

test("the first example runs", () => assert.equal(run(snippetWith(readmes[0][1], "import")), "committed"));

// Both examples listen on the same port, so they can't be in files that run at the same time.
for (const [whose, file] of [readmes[0], ["the last release", path.join(releasedPrograms, "javascript.md")]]) {
  test(`the example of a server of ${whose} survives without its peers, but refuses an emptied folder`, () => {
    rmSync(path.join(import.meta.dirname, "data"), { recursive: true, force: true });
    // The server must outlive three failed connections to each of its two peers.
    const end = `
      let failures = 0;
      const count = () => (failures += 1) >= 6 && node.role === "candidate" && process.exit(console.log("alive"));
      const { subscribe } = await import("node:diagnostics_channel");
      subscribe("net.client.socket", ({ socket }) => socket.on("close", () => setImmediate(count)));`;
    const server = snippetWith(file, "fileStorage") + end;
    assert.equal(run(server, { FIRST_START: "1" }), "alive");
    assert.equal(run(server), "alive");
    rmSync(path.join(import.meta.dirname, "data"), { recursive: true });
    assert.throws(() => run(server), /storage of server 1 is empty/);
  });
}

for (const [index, [whose, file]] of readmes.entries()) {
  test(`the example of a crash in the README of ${whose} prints the expected lines`, () => {
    const snippet = snippetWith(file, "sim.seek(now)");
    assert.ok(snippet, `${file} has no \`\`\`js block`);
    // The script is beside the installed package, so that `import "raftarium"` finds it.
    const script = path.join(import.meta.dirname, `readme-snippet-${index}.mjs`);
    writeFileSync(script, snippet);
    const printed = execFileSync(process.execPath, [script], { encoding: "utf8" });
    const [status, other, same] = printed.trim().split(/\n(?!\s|\})/);
    assert.match(status, /type: 'committed'/);
    assert.match(status, /index: 2\b/);
    assert.match(other, /^[1-5]$/);
    assert.equal(same, "true");
  });
}

test("the commands in the manual of the simulation are valid", async () => {
  const { init, Simulation } = await import("raftarium");
  await init();
  const snippet = snippetWith(path.join(installed, "manual/simulation.md"), "setLink");
  const sim = new Simulation({ seed: 1 });
  new Function("sim", snippet)(sim);
  assert.deepEqual(sim.toJSON().commands.map(({ command }) => command.type), ["partition", "setLink", "healAll"]);
});
