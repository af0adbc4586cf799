// The search for scripts misses no new file.

import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";

import { exceptions, findScripts, repository } from "./scripts.mjs";

test("new scripts are found in any folder, and old, frozen and generated ones are not", (t) => {
  const root = mkdtempSync(path.join(tmpdir(), "raftarium-lint-"));
  t.after(() => rmSync(root, { recursive: true }));
  const wanted = [".ci/a.cjs", "new/b.tsx", "tests/released/programs/c.mjs", "web/js/d.d.ts", "web/js/shell/index.js"];
  const others = ["web/js/index.js", "tests/released/programs/types/e.ts", "web/js/pkg/f.js", "new/node_modules/g.js", "new/h.json"];
  for (const file of [...wanted, ...others, "build/CACHEDIR.TAG", "build/i.js"]) {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), "");
  }
  assert.deepEqual(findScripts(root).sort(), wanted);
});

test("each exception exists, so that no new file inherits it", () => {
  const files = exceptions.split("\n").filter((line) => line.startsWith("/") && !line.includes("*"));
  assert.deepEqual(files.filter((file) => !existsSync(path.join(repository, file))), []);
});
