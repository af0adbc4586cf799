// Calls that the types must refuse. `types.test.mjs` checks this file, but does not run it.
// The examples of the manuals have the valid calls.

import { ask, RaftariumError, Simulation } from "raftarium";
import { RaftNode, type Storage } from "raftarium/node";

const sim = new Simulation();
// @ts-expect-error: no such question
sim.why({ asks: "howMuch", about: { type: "cluster" } });
// @ts-expect-error: no such command
sim.dispatch({ type: "explode", server: 1 });
// @ts-expect-error: a missing field
sim.dispatch({ type: "crash" });
// @ts-expect-error: an unknown field
sim.dispatch({ type: "healAll", server: 1 });
// @ts-expect-error: not a number
sim.advance("3000");
// @ts-expect-error: no such option
new Simulation({ sevrers: 5 });
// @ts-expect-error: no such topic
ask("S1: 1").toText({ topic: "entries" });
// @ts-expect-error: `found` is null when the budget runs out
export const found: boolean = ask("S1: 1").findHarm({ budget: 100, memory: 16 }).found;
// @ts-expect-error: only the package creates errors
new RaftariumError();
// @ts-expect-error: use RaftNode.start
new RaftNode();

declare const storage: Storage;
// Callers of `load` get a list, but a storage may return `null`.
export const count = async (given: Storage) => [...(await given.load())].length;
export const empty: Storage = { ...storage, load: async () => null };
// @ts-expect-error: records are bytes
export const wrong: Storage = { ...storage, load: async () => ["text"] };
