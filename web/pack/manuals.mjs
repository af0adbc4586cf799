// @ts-check
// Writes the manuals of the packed package: the repository's guide for JavaScript as its README, and the pages of `manual`.
//
// Their links lead to files of the repository. A reader of the installed package has only the package, so a link to any other
// file becomes that file's path.

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path, { posix } from "node:path";

const REPOSITORY = path.resolve(import.meta.dirname, "../..");
const GUIDE = "docs/guides/javascript.md";
const SOURCES = "web/js/";

/** A relative link in Markdown, with its text, its file and its anchor. */
const LINK = /\[([^\]]+)\]\(([\w./-]+)(#[\w-]+)?\)/g;

/** Returns the path that a file of the repository has in the package, if it is there. @param {string} file */
function inPackage(file) {
  if (file === GUIDE) return "README.md";
  return file.startsWith(SOURCES) ? file.slice(SOURCES.length) : undefined;
}

/** Writes the manuals into `folder`, which is a copy of `web/js`. @param {string} folder */
export function addManuals(folder) {
  const reference = readdirSync(path.join(folder, "manual")).map((name) => `${SOURCES}manual/${name}`);

  for (const page of [GUIDE, ...reference]) {
    const place = inPackage(page) ?? page;
    const text = readFileSync(path.join(REPOSITORY, page), "utf8")
      .replace(`src="../../${SOURCES}`, 'src="')
      .replace(LINK, (_, words, link, anchor = "") => {
        const file = posix.join(posix.dirname(page), link);
        const target = inPackage(file);
        return target
          ? `[${words}](${posix.relative(posix.dirname(place), target)}${anchor})`
          : `${words} (\`${file}\`)`;
      });
    writeFileSync(path.join(folder, place), text);
  }
}
