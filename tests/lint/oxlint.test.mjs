// oxlint has no warning about any script.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";

import { findScripts, repository } from "./scripts.mjs";

test("the scripts pass oxlint", (t) => {
  const scripts = findScripts();
  const oxlint = path.join(import.meta.dirname, "node_modules/oxlint/bin/oxlint");
  const options = ["--deny-warnings", "--no-ignore", "--format=json"];
  const { status, stdout, stderr } = spawnSync(process.execPath, [oxlint, ...options, ...scripts], { cwd: repository, encoding: "utf8" });
  assert.match(stdout, /^\{/, `oxlint printed no report: ${stdout}${stderr}`);
  const report = JSON.parse(stdout);
  const describe = ({ filename, labels, message, code }) => `${filename}:${labels[0]?.span.line}: ${message} ${code}`;
  assert.deepEqual(report.diagnostics.map(describe), []);
  assert.deepEqual([status, report.number_of_files], [0, scripts.length]);
  t.diagnostic(`${scripts.length} files`);
});
