// Checks the relative links of a Markdown file. `tests/lint` uses this, too.

import { existsSync, readFileSync } from "node:fs";
import path from "node:path";

/** Markdown's inline links and link definitions, and HTML's attributes. */
const LINK = /\]\(([^\s)]+)|^\[[^\]^]+\]: +(\S+)|\b(?:href|src|srcset)="([^"]+)"/gm;
/** An address with a scheme, or the path of a Rust item in a text for rustdoc. */
const ELSEWHERE = /^\w+:/;

/** Returns the text of a Markdown file without its code blocks. @param {string} file */
export const prose = (file) => readFileSync(file, "utf8").replaceAll("\r\n", "\n").replace(/^ *(`{3,})[^]*?^ *\1$/gm, "");

/** Returns the anchors that GitHub and npm give to the headings. @param {string} file */
function anchors(file) {
  const found = new Set();
  for (const [, heading = ""] of prose(file).matchAll(/^#+ (.*)/gm)) {
    const words = heading.replace(/\]\(.*?\)/g, "").toLowerCase();
    const plain = words.replace(/[^\p{L}\p{N}_ -]/gu, "").replaceAll(" ", "-");
    let anchor = plain;
    for (let repeats = 1; found.has(anchor); repeats += 1) anchor = `${plain}-${repeats}`;
    found.add(anchor);
  }
  return found;
}

/**
 * Returns the relative links in `file` that lead to no file or heading inside the folder `root`.
 *
 * @param {string} file
 * @param {string} root
 */
export function brokenLinks(file, root) {
  /** @param {string} link */
  function works(link) {
    const [name, anchor] = link.split("#").map(decodeURIComponent);
    const target = name ? path.resolve(path.dirname(file), name) : file;
    if (path.relative(root, target).split(path.sep)[0] === ".." || !existsSync(target)) return false;
    return !anchor || !target.endsWith(".md") || anchors(target).has(anchor);
  }

  const withoutCode = prose(file).replace(/`[^`\n]*`/g, "code");
  const links = [...withoutCode.matchAll(LINK)].map((match) => match[1] ?? match[2] ?? match[3] ?? "");
  return links.filter((link) => !ELSEWHERE.test(link) && !works(link));
}
