// @ts-check
// The types of all sources, and of the tests that begin with `@ts-check`. `cargo xtask pack` generates some of the types.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";

import { findScripts, read, repository } from "./scripts.mjs";

const PACKAGES = path.join(import.meta.dirname, "node_modules");

/** Returns the file with the types of each entry point of our npm package, by the name that a script imports. */
function entryPoints() {
  const { exports } = JSON.parse(read("web/js/package.json"));
  return Object.entries(exports).flatMap(([name, { types, import: forModules }]) => {
    const file = types ?? forModules?.types;
    return file ? [[`raftarium${name.slice(1)}`, [path.join(repository, "web/js", file)]]] : [];
  });
}

const STRICT = {
  allowJs: true,
  checkJs: true,
  exactOptionalPropertyTypes: true,
  lib: ["es2023", "dom"],
  module: "nodenext",
  noEmit: true,
  noFallthroughCasesInSwitch: true,
  noUncheckedIndexedAccess: true,
  noUnusedLocals: true,
  noUnusedParameters: true,
  // Packages come from this folder or from `web`, so the result doesn't depend on the installations of other tests.
  paths: {
    ...Object.fromEntries(entryPoints()),
    "node-sqlite3-wasm": [path.join(PACKAGES, "node-sqlite3-wasm/node-sqlite3-wasm.d.ts")],
    "playwright-core": [path.join(PACKAGES, "playwright-core/index.d.ts")],
    esbuild: [path.join(PACKAGES, "esbuild/lib/main.d.ts")],
    // The tests of the npm package compare types through the library of TypeScript 6, which version 7 doesn't export.
    typescript: [path.join(PACKAGES, "typescript-6/lib/typescript.d.ts")],
    ws: [path.join(PACKAGES, "@types/ws/index.d.mts")],
  },
  strict: true,
  target: "es2022",
  typeRoots: [path.join(PACKAGES, "@types")],
  types: ["node"],
};

/** The first group that fits a script has its options. @type {[string, (file: string) => boolean, object][]} */
const GROUPS = [
  [
    "the parts of the package that also run in browsers",
    (file) => file.startsWith("web/js/") && !read(file).includes('from "node:'),
    { ...STRICT, types: [] },
  ],
  [
    "the scripts of Build",
    (file) => file.startsWith("web/build/") && !file.endsWith(".mjs"),
    { ...STRICT, module: "preserve", types: [] },
  ],
  [
    "the browser tests",
    (file) => file.startsWith("tests/browser/"),
    { ...STRICT, exactOptionalPropertyTypes: false, noUncheckedIndexedAccess: false },
  ],
  ["the other scripts", () => true, STRICT],
];

/** `web/js/build` appends the first file to the generated types. It is complete only there. */
const [FRAGMENT, GENERATED] = ["web/js/src/types.d.ts", "web/js/pkg/raftarium.d.ts"];
/** `tests/npm/environments/runners.test.mjs` checks these files, because it has the types of their runners. */
const RUNNERS = /^examples\/testing\/(jest|vitest)\./;

/** @param {string} file */
const needsTypes = (file) => !RUNNERS.test(file) && (!file.includes(".test.") || read(file).startsWith("// @ts-check"));

/** Returns the errors in `files`, but not those in their imports. @param {string[]} files @param {object} compilerOptions */
function errors(files, compilerOptions) {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), "raftarium-types-"));
  const project = path.join(folder.path, "tsconfig.json");
  writeFileSync(project, JSON.stringify({ compilerOptions, files: files.map((file) => path.join(repository, file)) }));

  const tsc = [path.join(PACKAGES, "typescript/bin/tsc"), "--project", project, "--pretty", "false"];
  const { status, stdout, stderr } = spawnSync(process.execPath, tsc, { cwd: repository, encoding: "utf8", maxBuffer: Infinity });
  assert.ok(status === 0 || stdout.includes("error TS"), `the compiler has failed: ${stderr}`);

  // An error begins with its file, unless it concerns the options. Its further lines are indented.
  const isInImport = (/** @type {string} */ error) => {
    const file = /^(.*?\.[cm]?[jt]sx?)\(\d+,\d+\)/.exec(error)?.[1];
    return file !== undefined && !files.includes(file);
  };
  return stdout.split(/\n(?! )/).filter((error) => error.trim() !== "" && !isInImport(error));
}

const scripts = findScripts().filter(needsTypes);

for (const group of GROUPS) {
  const [name, , options] = group;
  test(`${name} have valid types`, (t) => {
    assert.ok(existsSync(path.join(repository, GENERATED)), `${GENERATED} is missing. Run \`cargo xtask pack\` first`);
    const files = scripts.filter((file) => GROUPS.find(([, fits]) => fits(file)) === group);
    assert.ok(files.length > 0);
    assert.deepEqual(errors(files.map((file) => (file === FRAGMENT ? GENERATED : file)), options), []);
    t.diagnostic(`${files.length} files`);
  });
}
