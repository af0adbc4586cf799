import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import test from "node:test";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../..", import.meta.url));

test("no program of the page names the folder in which it was built", () => {
  const dist = process.env.RAFTARIUM_DIST ?? join(root, "dist");
  const programs = readdirSync(dist, { recursive: true }).filter((name) => name.endsWith(".wasm"));
  assert.ok(programs.length > 0);
  for (const name of programs) {
    const bytes = readFileSync(join(dist, name));
    for (const folder of ["target", "sim/src"]) assert.ok(!bytes.includes(join(root, folder)), `${name}: ${folder}`);
  }
});
