// A program that was written for the release. It uses the functions, options and fields that the earlier releases lack.

import { ask, RaftariumError, Simulation, whiteboardExamples } from "raftarium";
import type { Fate, Topic, Whiteboard } from "raftarium";
import type { RaftClusterAttributes } from "raftarium/element";
import type { Report } from "raftarium/explain";
import { RaftNode } from "raftarium/node";
import type { RaftNodeErrorCode } from "raftarium/node";
import { fileStorage } from "raftarium/node/files";
import { Server, testRaft } from "raftarium/testing";
import type { Failure } from "raftarium/testing";

const board: Whiteboard = ask("S1: 1 2\nS2: 1\nS3: 1 3", { step: 0 });
const topics: Topic[] = ["elections", "origin", ...board.entries];
export const winners: string[] = board.canWin;
export const fates: Fate[] = board.entries.map((entry) => entry.fate);
export const answers: string[] = topics.map((topic) => board.toText({ topic }) + board.toMarkdown({ topic }));
export const files: string[] = [board.toMermaid(), board.toSVG(), board.toScenario()];
export const runs: Simulation[] = whiteboardExamples().map((example) => Simulation.fromWhiteboard(example.text));
export const lineOf = (error: RaftariumError): number | undefined => error.line;

export const attributes: RaftClusterAttributes[] = [{ whiteboard: true }, { whiteboard: "figure-8", beat: 2 }];

export const summary = (report: Report): string => (report.outcome === "worked" ? report.text : report.full_text);

export const refusals: RaftNodeErrorCode[] = ["storage-empty", "storage-not-empty"];
const node = await RaftNode.start({
  id: 1,
  voters: [1],
  firstStart: true,
  storage: fileStorage("data"),
  send: () => {},
  apply: async (command) => command.length,
  snapshot: async () => new Uint8Array(),
  restore: async () => {},
});
export const length: number | undefined = await node.propose(new Uint8Array(3));

class Raft extends Server {
  askForPreVote(peer: number) {
    this.log.push({ term: this.currentTerm, isNoOp: true });
    this.send(peer, "RequestVote", { term: this.currentTerm + 1, candidateId: this.id, preVote: true });
  }
}
export const unjudged: string[] | undefined = (await testRaft(Raft, { step: 2 })).unjudged;
export const testOf = (failure: Failure): string | undefined => failure.test;
