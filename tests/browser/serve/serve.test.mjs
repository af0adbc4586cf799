// `cargo xtask serve`, as the README tells. This test also runs on macOS and Windows.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";

import { freePort, startVisit } from "../harness.mjs";
import { openFourPlaces } from "../places.mjs";

/** Ends Trunk. On Windows it is a child of cargo, and on other systems it has replaced cargo. */
function stop(server) {
  if (process.platform === "win32") spawnSync("taskkill", ["/pid", String(server.pid), "/t", "/f"]);
  else server.kill();
}

test("the served page elects a leader and commits a write, after one build", async (t) => {
  const port = await freePort();
  const cwd = path.resolve(import.meta.dirname, "../../..");
  const server = spawn("cargo", ["xtask", "serve", "--no-open", "--port", String(port)], { cwd });
  t.after(() => stop(server));

  let output = "";
  await new Promise((resolve, reject) => {
    function read(text) {
      output += text;
      if (output.includes("server listening")) resolve();
    }
    server.stdout.on("data", read);
    server.stderr.on("data", read);
    server.on("close", () => reject(new Error(output)));
  });
  assert.doesNotMatch(output, /ERROR/);

  const visit = await startVisit();
  t.after(() => visit.close());
  await openFourPlaces(visit.context, `http://127.0.0.1:${port}/`);

  assert.equal(output.match(/starting build/g).length, 1, output);
});
