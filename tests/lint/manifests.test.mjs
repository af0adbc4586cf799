// The settings of the build fit each other.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { read, repository } from "./scripts.mjs";

test("an installation from git has the version and the entry points of the npm package", () => {
  const root = JSON.parse(read("package.json").replaceAll('"./package/', '"./'));
  const packed = JSON.parse(read("web/js/package.json"));
  for (const field of ["name", "version", "engines", "main", "types", "exports"]) {
    // The order of conditions matters.
    assert.equal(JSON.stringify(root[field]), JSON.stringify(packed[field]), field);
  }
  assert.equal(packed.version, read("Cargo.toml").match(/^version = "(.*)"/m)[1]);
});

test("npm installs into no folder that Trunk watches, and Trunk copies no folder", () => {
  const watched = JSON.parse(read("Trunk.toml").match(/^watch = ([^\]]*),\n\]/m)[1] + "]");
  for (const folder of watched.filter((name) => !path.extname(name))) {
    const files = readdirSync(path.join(repository, folder), { recursive: true });
    assert.deepEqual(files.filter((file) => path.basename(file) === "package-lock.json"), [], folder);
  }
  // macOS can report such a copy as a change of its source.
  assert.doesNotMatch(read("static/index.html"), /rel="copy-dir"/);
});
