
export type Role = "follower" | "candidate" | "leader";
export interface Entry {
  term: number;
  command?: unknown;
}
export interface RequestVote {
  term: number;
  candidateId: number;
  lastLogIndex: number;
  lastLogTerm: number;
}
export interface RequestVoteReply {
  term: number;
  voteGranted: boolean;
}
export interface AppendEntries {
  term: number;
  leaderId: number;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  leaderCommit: number;
}
export interface AppendEntriesReply {
  term: number;
  success: boolean;
}
export interface OwnFields {
  // With `any`, a value of an interface type fits, too.
  [field: string]: any;
}
export class Server {
  readonly id: number;
  readonly peers: number[];
  currentTerm: number;
  votedFor: number | null;
  log: (Entry & OwnFields)[];
  role: Role;
  commitIndex: number;
  nextIndex: Record<number, number>;
  matchIndex: Record<number, number>;
  send(
    to: number,
    call: "RequestVote",
    request: Pick<RequestVote, "term" | "candidateId"> & Partial<RequestVote> & OwnFields,
  ): void;
  send(
    to: number,
    call: "AppendEntries",
    request: Pick<AppendEntries, "term" | "leaderId"> & Partial<AppendEntries> & OwnFields,
  ): void;
  setTimer(milliseconds: number): void;
  persist(): void;
  onStart?(): void;
  onTimeout?(): void;
  onCommand?(command: string): void;
  onRequestVote?(request: RequestVote): RequestVoteReply;
  onRequestVoteReply?(from: number, request: RequestVote, reply: RequestVoteReply): void;
  onAppendEntries?(request: AppendEntries): AppendEntriesReply;
  onAppendEntriesReply?(from: number, request: AppendEntries, reply: AppendEntriesReply): void;
}
export type FaultKind = "loss" | "splits" | "crashes" | "delays" | "repeats" | "timeouts";
export type Goal = "candidates" | "leader" | "stable" | "copied" | "committed";
interface TestOptions {
  seed?: number;
  runs?: number;
  servers?: number;
  file?: string | false;
}
export interface RaftTestOptions extends TestOptions {
  faults?: readonly FaultKind[];
  goal?: Goal;
  disk?: "persisted" | "everything";
  keepLeader?: boolean;
  step?: number;
}
export interface StateMachine {
  apply(command: Uint8Array, index: number): unknown;
  snapshot(): Uint8Array;
  restore(snapshot: Uint8Array): void;
}
export interface MachineTestOptions<Machine extends StateMachine> extends TestOptions {
  create(): Machine;
  command(random: () => number, machine: Machine): Uint8Array | ArrayBuffer;
  invariant?(machine: Machine): unknown;
  state?(machine: Machine): unknown;
  commands?: number;
  faults?: readonly Exclude<FaultKind, "timeouts">[];
}
export interface Failure {
  seed: number;
  kind: string;
  title: string;
  test?: string;
  sentences: string[];
  servers: number;
  faults: number;
  moments: { at: number; words: string }[];
  recording: string;
  file: string | null;
}
export function testRaft(
  Raft: new () => Server,
  options?: RaftTestOptions,
): Promise<{ runs: number; unjudged?: string[] }>;
export function testStateMachine<Machine extends StateMachine>(
  options: MachineTestOptions<Machine>,
): Promise<{ runs: number }>;
export class RaftariumError extends Error {
  private constructor();
  readonly code: "test-failed" | "invalid-argument" | "load-failed";
  readonly given: unknown;
  readonly failure?: Failure;
}
