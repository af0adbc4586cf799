// @ts-check
// Hands the store to the page's Rust program, which calls it in `web/ui/src/browser/storage.rs`.

import { isWorkFile, showWork, store } from "./index.js";

Object.assign(globalThis, { raftariumWork: { store, isWorkFile, showWork } });
