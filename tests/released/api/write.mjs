// Writes a program that uses every public item of a release's library crates. It must still compile with later versions.
//
//   node tests/released/api/write.mjs COMMIT CHECKOUT
//
// CHECKOUT is a folder with the sources of the release. The program goes to `src/COMMIT`. It leaves out the uses that an
// earlier release already has, so that it compiles quickly.
//
// The script reads the JSON of rustdoc. This format changes often, so the script runs only when a release is stored. The
// program itself compiles with every toolchain.

import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";

import { Names } from "./names.mjs";
import { Writer } from "./writer.mjs";

const [release, checkout] = process.argv.slice(2);
if (!release || !checkout || !/^[0-9a-f]{7,40}$/.test(release)) throw new Error("usage: write.mjs COMMIT CHECKOUT");
const target = path.resolve(process.env.CARGO_TARGET_DIR ?? path.join(checkout, "target"));
const sources = path.join(import.meta.dirname, "src");

/** The folder of each crate, with the features that get a part of their own. A crate follows those that it uses. @type {[string, string[]][]} */
const CRATES = [["core", ["lab", "serde"]], ["crdt", []], ["ops", []], ["secure", []], ["flight", []], ["sim", []], ["observe", []], ["host", ["testing"]]];
const packageOf = (/** @type {string} */ folder) => (folder === "host" ? "raftarium" : `raftarium-${folder}`);
const crateOf = (/** @type {string} */ folder) => packageOf(folder).replace("-", "_");

/** Types that may get more fields or variants. Programs only read them, or use them to break servers. */
const GROWING = new Set(["Deadline", "Recovered", "Status", "Mistake", "Harm"]);
/** The simulator learns new commands, events and faults all the time. Only these types of it have a fixed list of fields. */
const FIXED = new Set(["Initial", "InitialEntry", "Run", "Shared", "Timed", "Trial"]);
const grows = (/** @type {string} */ crate) => (/** @type {string} */ type) => (crate === "sim" ? !FIXED.has(type) : GROWING.has(type));

/**
 * Returns the description of a crate.
 *
 * @param {string} name
 * @param {string[]} features
 */
function describe(name, features) {
  const options = ["rustdoc", "--quiet", "--package", packageOf(name), "--lib", "--features", features.join(",")];
  const json = ["-Z", "unstable-options", "--output-format", "json", "--cap-lints", "allow"];
  const env = { ...process.env, RUSTC_BOOTSTRAP: "1", CARGO_TARGET_DIR: target };
  execFileSync("cargo", [...options, "--", ...json], { cwd: checkout, env, stdio: "inherit" });
  return JSON.parse(readFileSync(path.join(target, "doc", `${crateOf(name)}.json`), "utf8"));
}

/** Returns the uses of a crate that other releases have, without their numbers. @param {string} name */
function stored(name) {
  const files = readdirSync(sources, { recursive: true, encoding: "utf8" }).filter((file) => path.basename(file) === `${name}.rs`);
  return new Set(files.flatMap((file) => readFileSync(path.join(sources, file), "utf8").replace(/fn _\d+/g, "fn _").split("\n")));
}

rmSync(path.join(sources, release), { recursive: true, force: true });
mkdirSync(path.join(sources, release));
const names = new Names();
for (const [name, features] of CRATES) {
  const known = stored(name);
  /** @param {string[]} items */
  const numbered = (items) => items.filter((item) => !known.has(item)).map((item, place) => item.replaceAll("fn _", `fn _${place}`)).join("\n");
  const plain = describe(name, []);
  names.learn(plain);
  const items = new Writer(plain, names, grows(name)).items();
  let text = `//! Uses the new public items of \`${packageOf(name)}\`. Written by \`write.mjs\`.\n\nuse ${crateOf(name)}::*;\n\nuse crate::typed;\n\n`;
  if (features.length === 0) {
    text += `${numbered(items)}\n`;
  } else {
    const whole = describe(name, features);
    names.learn(whole);
    const more = new Writer(whole, names, grows(name)).items();
    const both = items.filter((item) => more.includes(item));
    const without = items.filter((item) => !more.includes(item));
    const added = more.filter((item) => !items.includes(item));
    text += `${numbered(both)}\n\n`;
    text += `#[cfg(not(feature = "all"))]\nmod plain {\n    use super::*;\n\n${numbered(without)}\n}\n\n`;
    text += `#[cfg(feature = "all")]\nmod features {\n    use super::*;\n\n${numbered(added)}\n}\n`;
  }
  // A crate without new items gets no file.
  if (/^(fn|const|async|use \S+ as) /m.test(text)) writeFileSync(path.join(sources, release, `${name}.rs`), text);
}
