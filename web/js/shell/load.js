// Loads the wasm: over the network in a page, from the disk in Node, or from a source that the caller chooses.

import { RaftariumError } from "./error.js";

export async function load(generated, source, ownWasm) {
  const isOwn = source === undefined;
  try {
    source ??= ownWasm();
    await generated.default({ module_or_path: isOnDisk(source) ? await read(source) : source });
  } catch (error) {
    const isForbidden = /unsafe-eval|\bCSP\b/.test(error?.message);
    const hint = isOwn ? ' (if your bundler does not copy the file, import from "raftarium/inline")' : "";
    const cure = "the page's content security policy forbids it. Add 'wasm-unsafe-eval' to its script-src";
    throw new RaftariumError(
      {
        code: "load-failed",
        message: `could not load the wasm of Raftarium: ${isForbidden ? cure : `${error?.message ?? error}${hint}`}`,
        given: source,
        allowed: "the URL, the Response, the bytes or the WebAssembly.Module of raftarium_bg.wasm",
      },
      { cause: error },
    );
  }
}

// Node's `fetch` does not support file URLs.
function isOnDisk(source) {
  return source instanceof URL && source.protocol === "file:" && globalThis.process?.versions?.node !== undefined;
}

async function read(url) {
  // With a constant name, bundlers for the browser would search for the module and fail.
  const name = ["node:fs", "promises"].join("/");
  const { readFile } = await import(/* webpackIgnore: true */ /* @vite-ignore */ name);
  return readFile(url);
}
