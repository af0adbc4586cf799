// The cache of `.ci/run` must save work without ever giving a clone the build of other sources.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";

const SCRIPT = new URL("../../.ci/libraries", import.meta.url);
const skip = process.platform !== "linux" && "because the script needs GNU tools";

/** A library whose build script counts the files in `data`, and a program that contains the path of its clone. */
const PROJECT = {
  ".gitignore": "/target\n",
  ".cargo/config.toml": "",
  ".ci/run": "",
  "bench/peers/Cargo.lock": "",
  "Cargo.toml": '[package]\nname = "toy"\nversion = "0.1.0"\nedition = "2024"\n',
  "Cargo.lock": 'version = 4\n\n[[package]]\nname = "toy"\nversion = "0.1.0"\n',
  "build.rs": `fn main() {
    println!("cargo::rerun-if-changed=data");
    println!("cargo::rustc-env=FILES={}", std::fs::read_dir("data").unwrap().count());
  }`,
  "data/one": "",
  "src/lib.rs": 'pub const WORD: &str = "old"; pub const FILES: &str = env!("FILES");',
  "src/main.rs": 'fn main() { print!("{} {} {}", toy::WORD, toy::FILES, env!("CARGO_MANIFEST_DIR")); }',
};
const NEW_WORD = { "src/lib.rs": PROJECT["src/lib.rs"].replace("old", "new") };

/** Returns a function that makes a clone with these changed files. All its clones share one cache. */
function cloner(t) {
  const root = mkdtempSync(path.join(tmpdir(), "raftarium-cache-"));
  t.after(() => rmSync(root, { recursive: true }));
  const env = { ...process.env, RAFTARIUM_TOOLS: root, CARGO_TARGET_DIR: "target" };
  let isSaved = false;

  return (changes = {}) => {
    const cwd = mkdtempSync(path.join(root, "clone "));
    const run = (program, ...words) => execFileSync(program, words, { cwd, env, encoding: "utf8", stdio: "pipe" });
    for (const [name, text] of Object.entries({ ...PROJECT, ...changes })) {
      mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
      writeFileSync(path.join(cwd, name), text);
    }
    cpSync(SCRIPT, path.join(cwd, ".ci/libraries"));
    run("git", "init");
    const isRestored = run(".ci/libraries", "restore").startsWith("restored");
    assert.equal(isRestored, isSaved);

    return {
      folder: cwd,
      save() {
        run(".ci/libraries", "save");
        isSaved = true;
      },
      output: () => run("cargo", "run", "--locked", "--quiet"),
      hasLibrary: () => !run("cargo", "build", "--locked", "--lib", "--message-format=json").includes('"fresh":false'),
    };
  };
}

test("the next clone keeps an unchanged library, but no program with the path of the last clone", { skip }, (t) => {
  const clone = cloner(t);
  const first = clone();
  first.output();
  first.save();

  const second = clone({ "README.md": "A new file" });
  assert.ok(second.hasLibrary());
  assert.equal(second.output(), `old 1 ${second.folder}`);
});

test("a changed file and a removed file are noticed", { skip }, (t) => {
  const clone = cloner(t);
  const first = clone({ "data/two": "" });
  first.output();
  first.save();

  assert.match(clone({ "data/two": "", ...NEW_WORD }).output(), /^new 2 /);
  assert.match(clone().output(), /^old 1 /);
});

test("a change is still noticed after a clone that saved without building it", { skip }, (t) => {
  const clone = cloner(t);
  const first = clone();
  first.output();
  first.save();
  clone(NEW_WORD).save();

  assert.match(clone(NEW_WORD).output(), /^new 1 /);
});
