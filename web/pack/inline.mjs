// @ts-check
// Writes a script that contains a wasm file, as gzip in base64: `node inline.mjs WASM SCRIPT [--small]`.
//
// With `--small`, Zopfli writes the gzip. It needs seconds instead of a moment, and saves about 5 %.

import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";

import { gzipAsync } from "@gfx/zopfli";

const { values: options, positionals } = parseArgs({ options: { small: { type: "boolean" } }, allowPositionals: true });
const [wasm = "", script = ""] = positionals;
const bytes = readFileSync(wasm);
const packed = options.small ? await gzipAsync(bytes, { numiterations: 5, blocksplittingmax: 0 }) : gzipSync(bytes);

writeFileSync(script, `export const wasm = "${Buffer.from(packed).toString("base64")}";\n`);
