// A program that was written for the release. It uses the entries, options and fields that the earlier releases lack.

import { init, Simulation } from "raftarium";
import type { Comparison, Likeness } from "raftarium";
import { check, RaftariumError as CheckError } from "raftarium/check";
import type { Broken } from "raftarium/check";
import { explain } from "raftarium/explain";
import type { Certainty, Incident, Reading, Warning } from "raftarium/explain";
import { RaftNode } from "raftarium/node";
import { fileStorage } from "raftarium/node/files";
import { webSocketTransport } from "raftarium/node/websocket";
import { RaftariumError, Server, testRaft, testStateMachine } from "raftarium/testing";
import type { RequestVote, RequestVoteReply } from "raftarium/testing";

await init();
const sim = Simulation.fromFile("{}");
const comparison: Comparison | null = sim.compareWithSaved();
const likeness: Likeness | undefined = comparison?.likeness;
const fingerprint: string | undefined = sim.toJSON().check;

const checked = await check(new Uint8Array(), { fields: { Before: "PrevLogIndex" } });
const broken: Broken[] = checked.verdict === "unknown" ? [] : checked.broken;
const isUnreadable = (error: unknown) => error instanceof CheckError && error.code === "unreadable-file";

const report = await explain({ "logs.tar.gz": new Uint8Array() });
const incident: Incident | undefined = report.incidents[report.main_incident ?? 0];
const certainty: Certainty | undefined = incident?.causes[0]?.certainty;
const commands: string[] | undefined = incident?.causes[0]?.steps[0]?.commands;
const parts: [Warning[], Reading[], number | null] = [report.warnings, report.files, report.settings.voters];

const storage = fileStorage("data/1");
const release: (() => unknown) | undefined = await storage.claim?.();
const transport = webSocketTransport({
  peers: { 2: "ws://localhost:7102" },
  receive: () => {},
  WebSocket,
  secret: undefined,
  origins: ["https://example.org"],
  timeout: 5_000,
});
transport.accept(new WebSocket("ws://localhost:7102"), { headers: {} });
const machine = { apply: () => {}, snapshot: () => new Uint8Array(), restore: () => {} };
await RaftNode.start({ id: 1, voters: [1, 2], cluster: "one", storage, send: transport.send, ...machine });

class Raft extends Server {
  override onTimeout() {
    this.role = "candidate";
    this.persist();
    this.setTimer(150);
    for (const peer of this.peers) this.send(peer, "RequestVote", { term: this.currentTerm, candidateId: this.id });
  }

  override onRequestVote({ term }: RequestVote): RequestVoteReply {
    return { term, voteGranted: this.votedFor === null };
  }
}

try {
  await testRaft(Raft, { seed: 1, runs: 5, servers: 3, file: false, faults: ["loss"], goal: "leader", disk: "everything", keepLeader: true });
  await testStateMachine({
    create: () => ({ ...machine, count: 0 }),
    command: (random) => Uint8Array.of(random() * 256),
    invariant: ({ count }) => count >= 0,
    state: ({ count }) => count,
    commands: 10,
  });
} catch (error) {
  if (error instanceof RaftariumError && error.failure) await check(error.failure.recording);
}
void [likeness, fingerprint, broken, isUnreadable, certainty, commands, parts, release];
