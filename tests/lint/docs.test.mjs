// The links of all Markdown files work, their captions stand below their pictures, and each published package has its README and licences.

import assert from "node:assert/strict";
import { existsSync, lstatSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";

import ignore from "ignore";

import { brokenLinks, prose } from "../npm/markdown.mjs";
import { read, repository } from "./scripts.mjs";

const skipped = ignore({ ignorecase: false }).add(".git/").add(read(".gitignore"));

/** Returns the files in `folder`, which is empty or ends with a slash. */
function findFiles(folder) {
  // Cargo marks its build folders, wherever they are.
  if (existsSync(path.join(repository, folder, "CACHEDIR.TAG"))) return [];
  return readdirSync(path.join(repository, folder), { withFileTypes: true }).flatMap((entry) => {
    const name = folder + entry.name + (entry.isDirectory() ? "/" : "");
    if (skipped.ignores(name)) return [];
    return entry.isDirectory() ? findFiles(name) : [name];
  });
}

const files = findFiles("");
const crates = files
  .filter((file) => file.endsWith("/Cargo.toml") && /^\[package\]/m.test(read(file)) && !/^publish = false/m.test(read(file)))
  .map((file) => path.posix.dirname(file));

test("the relative links and anchors of all Markdown files resolve", () => {
  const pages = files.filter((file) => file.endsWith(".md"));
  assert.ok(pages.includes("README.md"));
  const broken = (page) => brokenLinks(path.join(repository, page), repository).map((link) => `${page}: ${link}`);
  assert.deepEqual(pages.flatMap(broken), []);
});

test("no link of a Markdown file needs a running server", () => {
  const pages = files.filter((file) => file.endsWith(".md"));
  assert.deepEqual(pages.filter((page) => /(\]\(|<|href=")https?:\/\/(127\.0\.0\.1|localhost)/.test(read(page))), []);
});

/**
 * Returns the lines that GitHub would begin beside a picture, because it shows a line break within a paragraph as a space.
 *
 * @param {string} text Markdown without code blocks.
 */
function linesBesidePictures(text) {
  const afterPicture = /(?:!\[.*\]\(.*\)|<img [^>]*>|<\/picture>) ?\n *(?!<\/)(\S.*)/g;
  return Array.from(text.matchAll(afterPicture), ([, line]) => line);
}

test("no caption begins beside its picture", () => {
  const pages = files.filter((file) => file.endsWith(".md"));
  const beside = (page) => linesBesidePictures(prose(path.join(repository, page))).map((line) => `${page}: ${line}`);
  assert.deepEqual(pages.flatMap(beside), [], "Put an empty line between the picture and its caption.");
});

test("a caption on the next line is found, for each form of a picture", () => {
  for (const picture of ["![a](a.svg)", '<img src="a.svg">', '<picture>\n  <img src="a.svg">\n</picture>']) {
    assert.deepEqual(linesBesidePictures(`${picture}\n*Caption*`), ["*Caption*"]);
    assert.deepEqual(linesBesidePictures(`${picture}\n\n*Caption*`), []);
  }
});

test("each page of the manual that a source file names exists", () => {
  // The samples and programs of releases keep the paths of their time.
  const sources = files.filter((file) => /\.(rs|m?js|ts|toml|yml|html|sh)$/.test(file) && !file.startsWith("tests/released/"));
  const named = sources.flatMap((file) => Array.from(read(file).matchAll(/(?<!\w\/)\bdocs\/[\w/-]+\.md/g), ([page]) => page));
  assert.ok(named.includes("docs/README.md"));
  assert.deepEqual(named.filter((page) => !files.includes(page)), []);
});

// `tests/npm/links.test.mjs` checks the README of the npm package, which is written during the packing.
for (const name of crates) {
  test(`the README of ${name} links to nothing outside the crate`, () => {
    const folder = path.join(repository, name);
    assert.deepEqual(brokenLinks(path.join(folder, "README.md"), folder), []);
  });
}

for (const name of [...crates, "web/js"]) {
  test(`${name} has copies of the licences`, () => {
    const folder = path.join(repository, name);
    for (const licence of ["LICENSE-APACHE", "LICENSE-MIT"]) {
      // On Windows, Git checks a symbolic link out as a text file with the path.
      assert.ok(lstatSync(path.join(folder, licence)).isFile(), `${licence} is a symbolic link`);
      assert.equal(read(`${name}/${licence}`), read(licence));
    }
  });
}

test("missing files, missing headings and links out of the folder are found, also with CRLF", (t) => {
  const outer = mkdtempSync(path.join(tmpdir(), "raftarium-links-"));
  t.after(() => rmSync(outer, { recursive: true }));
  const root = path.join(outer, "package");
  const page = path.join(root, "page.md");
  const lines = [
    "# The `page`: a test",
    "## Twice",
    "## Twice",
    "[a](#the-page-a-test) [b](page.md#twice-1) [c](https://raft.github.io/) `[d](in-code.md)`",
    "```sh",
    "# comment [e](in-block.md)",
    "```",
    '[`f`](gone.md) [g](#comment) [h](../outside.md) <img src="gone.png">',
    "[i]: page.md#twice-2",
  ];
  mkdirSync(root);
  writeFileSync(path.join(outer, "outside.md"), "");
  writeFileSync(page, lines.join("\r\n"));

  assert.deepEqual(brokenLinks(page, root), ["gone.md", "#comment", "../outside.md", "gone.png", "page.md#twice-2"]);
});

test("the index of the manual lists each of its pages", () => {
  const index = read("docs/README.md");
  const pages = files.flatMap((file) => /^docs\/(?!README)(.*\.md)$/.exec(file)?.[1] ?? []);
  assert.ok(pages.includes("guides/learn.md"));
  assert.deepEqual(pages.filter((name) => !index.includes(`](${name})`)), []);
});
