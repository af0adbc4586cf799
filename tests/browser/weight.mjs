// Measures the download size of a first visit by part, with gzip, which is all that GitHub Pages offers. Run by
// `cargo xtask`, or by hand: `RAFTARIUM_DIST=FOLDER node weight.mjs`.

import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";

/** The part of the page that each type of file belongs to. */
const PARTS = {
  ".css": "css",
  ".html": "html",
  ".js": "js",
  ".mjs": "js",
  ".wasm": "wasm",
  ".woff2": "fonts",
};

/** Whether the lab works without this file. It loads for offline use, or at a person's request. The name has forward slashes. */
export const isLater = (name) => /(^|\/)(build|code|read|readers|questions|lessons|scenarios|mistakes|attacks|tour|rules|outages|icons)\/|(^|\/)(worker\.js|sitemap\.xml|museum\.md|LICENSES?\.txt|raftarium\.tgz|raft-cluster\.js|element\.png)$/.test(name);

const gzip = (bytes) => gzipSync(bytes).length;

/**
 * Returns the bytes of each part in `folder`: `{ wasm, js, css, html, fonts, other }`. Styles inside the HTML count as
 * css, by the weight that they add to the compressed HTML.
 */
export async function weigh(folder) {
  const parts = { wasm: 0, js: 0, css: 0, html: 0, fonts: 0, other: 0 };
  const files = (await readdir(folder, { recursive: true, withFileTypes: true })).filter((entry) => entry.isFile());
  for (const entry of files) {
    const file = path.join(entry.parentPath ?? entry.path, entry.name);
    if (isLater(path.relative(folder, file).replaceAll(path.sep, "/"))) continue;
    const bytes = await readFile(file);
    const size = gzip(bytes);
    const part = PARTS[path.extname(file)] ?? "other";
    if (part === "html") {
      const bare = gzip(Buffer.from(bytes.toString().replace(/<style>[^]*?<\/style>/g, "<style></style>")));
      parts.css += size - bare;
      parts.html += bare;
    } else {
      parts[part] += size;
    }
  }
  return parts;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const folder = process.env.RAFTARIUM_DIST ?? fileURLToPath(new URL("../../dist", import.meta.url));
  for (const [part, bytes] of Object.entries(await weigh(folder))) console.log(`${part} ${bytes}`);
}
