// @ts-check
// Bundles the simulation and `raftarium/testing` for programs that can't `require` an ES module, such as Jest.

import { fileURLToPath } from "node:url";

import { buildSync } from "esbuild";

const contents = `
  import { readFileSync } from "node:fs";
  import { start } from "./shell/start.js";
  export { RaftariumError } from "./shell/error.js";
  export { Simulation } from "./shell/start.js";
  export { ask, whiteboardExamples } from "./shell/whiteboard.js";
  export const init = (source) => start(source, () => readFileSync(__dirname + "/raftarium_bg.wasm"));`;
const folder = fileURLToPath(new URL("../js", import.meta.url));

/** @type {import("esbuild").BuildOptions} */
const options = {
  absWorkingDir: folder,
  bundle: true,
  platform: "node",
  supported: { "dynamic-import": false },
  // jsdom has no such globals.
  banner: { js: '"use strict";\nconst { TextDecoder, TextEncoder } = require("node:util");' },
};

buildSync({ ...options, stdin: { contents, resolveDir: folder }, outfile: "pkg/raftarium.cjs" });
buildSync({ ...options, entryPoints: ["testing.js"], outfile: "pkg/testing.cjs" });
