// A program that was written for the release. It uses the entries and the calls that the first release lacks.

import { init, Simulation } from "raftarium";
import { explain } from "raftarium/explain";
import type { CauseCode } from "raftarium/explain";
import { RaftNode } from "raftarium/node";
import type { Storage } from "raftarium/node";
import { fileStorage } from "raftarium/node/files";
import { indexedDBStorage } from "raftarium/node/indexeddb";
import { webSocketTransport } from "raftarium/node/websocket";

await init();
const sim = new Simulation({ seed: 1, clientsFollowLeader: false });
const end: () => void = sim.subscribe((event) => void event.type);
sim.crash(1);
sim.isolate(2);
sim.rejoin(2);
const write = sim.write("x", "1");
sim.runUntil(() => write.ok, { throws: true });
const isDone: boolean = sim.read("x").done;
end();

const report = await explain({ "a.log": "…" }, { hideNames: true });
const code: CauseCode = report.cause.code;

const empty: Storage = { load: async () => null, save: async () => {} };
const storages: Storage[] = [empty, fileStorage("data/1"), await indexedDBStorage("S1")];
const transport = webSocketTransport({ peers: { 2: "ws://localhost:7102" }, receive: (message) => node.receive(message), WebSocket });
const node: RaftNode<number> = await RaftNode.start({
  id: 1,
  voters: [1, 2],
  storage: storages[0] ?? empty,
  send: transport.send,
  apply: (command) => command.length,
  snapshot: () => new Uint8Array(),
  restore: () => {},
  onError: (error) => void error,
});
const length: number | undefined = await node.propose(new ArrayBuffer(1), { timeout: 1_000, signal: AbortSignal.timeout(500) });
await node.closed;
void [isDone, code, length];
