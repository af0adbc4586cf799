// Finds the scripts to check. A new script is found without an entry in any list, and without Git.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";

import ignore from "ignore";

/** The root of the repository. */
export const repository = path.resolve(import.meta.dirname, "../..");

const SCRIPT = /\.([cm]?[jt]s|[jt]sx)$/;

/** Returns the content of a file of the repository. @param {string} file */
export const read = (file) => readFileSync(path.join(repository, file), "utf8");

export const exceptions = read("tests/lint/exceptions.txt");

const skipped = ignore({ ignorecase: false }).add(".git/").add(read(".gitignore")).add(exceptions);

/**
 * Returns the scripts in `folder`, as paths from `root`.
 *
 * @param {string} root
 * @param {string} folder Empty, or ends with a slash.
 * @returns {string[]}
 */
export function findScripts(root = repository, folder = "") {
  // Cargo marks its build folders, wherever they are.
  if (existsSync(path.join(root, folder, "CACHEDIR.TAG"))) return [];
  return readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const name = folder + entry.name + (entry.isDirectory() ? "/" : "");
    if (skipped.ignores(name)) return [];
    if (entry.isDirectory()) return findScripts(root, name);
    return SCRIPT.test(name) ? [name] : [];
  });
}
