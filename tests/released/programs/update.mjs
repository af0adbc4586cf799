// Replaces the programs and the types in this folder by those of a release:
//
//   node tests/released/programs/update.mjs COMMIT PACKAGE
//
// PACKAGE is the folder of the release's installed npm package, because the build generates most of the types.

import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";

const [commit, built] = process.argv.slice(2);
if (!commit || !built) throw new Error("run `node tests/released/programs/update.mjs COMMIT PACKAGE`");

/** The files whose code blocks users read: the manuals, the sources of the published crates, and the package's types. */
const RUST_DOCS = /^(README\.md|docs\/.*\.md|(core|crdt|flight|host|observe|ops|secure|sim)\/(README\.md|src\/.*\.(md|rs)))$/;
const JAVASCRIPT_DOCS = /^(README\.md|(docs|web\/js)\/.*\.(md|d\.ts))$/;
/** The example of this manual needs the feature `rustls`, so only the slow tests compile it. */
const CERTIFICATES = "docs/reference/certificates.md";
/** The examples of the crates, with their attributes as doctests. `recorded` needs arguments. */
const RUST_PROGRAMS = { "core/examples/counter.rs": "rust", "host/examples/recorded.rs": "rust,no_run" };
/** The projects in Rust are too large for a copy. The slow tests take them from Git. */
const JAVASCRIPT_PROJECTS = /^examples\/(processes|tabs|testing)\/.*(?<!\.md)$/;

/** @param {string[]} words */
const git = (...words) => execFileSync("git", words, { cwd: path.join(import.meta.dirname, "../../.."), encoding: "utf8" });
/** @param {string} file */
const read = (file) => git("show", `${commit}:${file}`);
const files = git("ls-tree", "-r", "--name-only", commit).trim().split("\n");

/** @param {string} file @param {string} text */
function write(file, text) {
  const target = path.join(import.meta.dirname, file);
  mkdirSync(path.dirname(target), { recursive: true });
  writeFileSync(target, text);
}

/** Returns the documentation in a file as Markdown. @param {string} file */
function markdownOf(file) {
  if (file.endsWith(".md")) return read(file);

  // The tag `@example` of JSDoc is a code block without fences.
  const source = read(file).replace(/@example\n(.*?) \*\//gs, "```js\n$1 * ```\n */");
  const comments = source.matchAll(file.endsWith(".rs") ? /^ *\/\/[/!] ?(.*\n)/gm : /^ *\* ?(.*\n)/gm);
  return Array.from(comments, ([, line]) => line).join("");
}

/** Returns the code blocks of a language, each below the name of its file. @param {string[]} sources @param {RegExp} language */
function blocks(sources, language) {
  const sections = sources.flatMap((file) => {
    // For rustdoc, a block without a language is Rust.
    const unnamed = file.includes("/src/") ? "rust" : "text";
    const all = [...markdownOf(file).matchAll(/^```(.*)\n[^]*?^```$/gm)];
    return all.filter(([, name]) => language.test(name || unnamed)).map(([block]) => section(file, block));
  });
  return sections.join("");
}

/** @param {string} file @param {string} block */
function section(file, block) {
  return `From \`${file}\`:\n\n${block}\n\n`;
}

write("commit.txt", git("rev-parse", `${commit}^{commit}`));
for (const folder of ["examples", "types"]) rmSync(path.join(import.meta.dirname, folder), { recursive: true, force: true });

const RUST = /^(rust|no_run|should_panic|compile_fail)\b/;
const programs = Object.entries(RUST_PROGRAMS).map(([file, name]) => section(file, `\`\`\`${name}\n${read(file)}\`\`\``));
write("rust.md", blocks(files.filter((file) => RUST_DOCS.test(file) && file !== CERTIFICATES), RUST) + programs.join(""));
write("certificates.md", blocks([CERTIFICATES], RUST));

write("javascript.md", blocks(files.filter((file) => JAVASCRIPT_DOCS.test(file)), /^js$/));
for (const file of files.filter((name) => JAVASCRIPT_PROJECTS.test(name))) write(file, read(file));

// Comments make up half of the types, and no test needs them.
for (const file of readdirSync(built, { recursive: true, encoding: "utf8" }).filter((name) => /\.d\.c?ts$/.test(name))) {
  const types = readFileSync(path.join(built, file), "utf8");
  write(path.join("types", file), types.replace(/^ *\/\*\*.*?\*\/\n/gms, "").replace(/\n+/g, "\n"));
}
