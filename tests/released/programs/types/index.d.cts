// The types for `require`.
import type * as esm from "./index.js" with { "resolution-mode": "import" };
export type * from "./index.js" with { "resolution-mode": "import" };
export declare const init: typeof esm.init;
export declare const ask: typeof esm.ask;
export declare const whiteboardExamples: typeof esm.whiteboardExamples;
export declare const Simulation: typeof esm.Simulation;
export type Simulation = esm.Simulation;
export declare const RaftariumError: typeof esm.RaftariumError;
export type RaftariumError = esm.RaftariumError;
