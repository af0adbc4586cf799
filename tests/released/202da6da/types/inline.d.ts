/** The same as the main entry point, but the wasm is inside the script and not in a separate file. */
export * from "./index.js";
