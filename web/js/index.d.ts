/// <reference lib="esnext.disposable" />

import type { AskOptions, ErrorCode, Whiteboard, WhiteboardExample } from "./pkg/raftarium.js";

export { Simulation } from "./pkg/raftarium.js";
export type {
  Address,
  Answer,
  AskOptions,
  Asks,
  Attack,
  BenchOptions,
  Branch,
  BranchId,
  Cause,
  Change,
  Check,
  ClientId,
  ClientRequest,
  Clock,
  ClusterEvent,
  Command,
  Comparison,
  Created,
  Cut,
  Deadline,
  DiskSettings,
  ElectionReason,
  ElectionTimes,
  EntryId,
  ErrorCode,
  EventHead,
  EventId,
  Events,
  Explanation,
  Fate,
  Follower,
  HarmOptions,
  HarmResult,
  TraceEvent,
  Goal,
  Hindsight,
  HostSettings,
  Initial,
  InitialEntry,
  InitialMembership,
  Likeness,
  Link,
  LinkSettings,
  LiveRequest,
  Local,
  LocalChange,
  LogEntry,
  Losses,
  LossReason,
  MarkdownOptions,
  MemberContext,
  Membership,
  MergeBytes,
  Meter,
  MeterRow,
  Milliseconds,
  NodeEvent,
  Op,
  OpResult,
  Packet,
  PacketAct,
  PacketClass,
  PacketKind,
  Plan,
  Progress,
  Protection,
  Question,
  RaftSettings,
  ReadBy,
  ReadFailure,
  RequestOptions,
  RequestStatus,
  Retries,
  Role,
  Rule,
  RuleInfo,
  Run,
  ScenarioFailure,
  ScenarioOutcome,
  Seed,
  SeedInput,
  Server,
  ServerId,
  Share,
  Setup,
  SimulationOptions,
  Spread,
  StepDownReason,
  Story,
  StoryClient,
  StoryMessage,
  TakenStep,
  TextOptions,
  Thing,
  Tickets,
  Timed,
  Timer,
  Topic,
  TransferEnd,
  Transition,
  TurningPoint,
  View,
  ViewOptions,
  Violation,
  Vote,
  VoteRefusal,
  Whiteboard,
  WhiteboardAllEntries,
  WhiteboardAnswer,
  WhiteboardAssumption,
  WhiteboardBallot,
  WhiteboardCell,
  WhiteboardElection,
  WhiteboardEntry,
  WhiteboardExample,
  WhiteboardHarm,
  WhiteboardHarmKind,
  WhiteboardMessage,
  WhiteboardOrigin,
  WhiteboardOutcome,
  WhiteboardOwnRule,
  WhiteboardPlace,
  WhiteboardPresent,
  WhiteboardRole,
  WhiteboardServer,
  WhiteboardStance,
  WhiteboardState,
  WhiteboardStep,
  WhiteboardUnread,
  WhiteboardUnused,
  WhiteboardVote,
  WhiteboardWithoutLeader,
  WriteId,
  WriteTimes,
} from "./pkg/raftarium.js";

/** A `WebAssembly.Module`. Only the types of the DOM have this name. */
interface WasmModule {}

/** The sources from which the wasm can be loaded. */
export type WasmSource = URL | string | Request | Response | ArrayBuffer | ArrayBufferView | WasmModule;

/**
 * Loads the wasm. Call and await this function before you use anything else. Further calls have no effect.
 *
 * Without an argument, it loads the wasm that is installed with the package. If a bundler does not copy this file, import
 * from `raftarium/inline`, which contains the wasm. You can also pass the URL or the bytes of `raftarium/raftarium.wasm`.
 *
 * @throws {RaftariumError} `load-failed`. You can then try again.
 */
export function init(source?: WasmSource | Promise<WasmSource>): Promise<void>;

/**
 * Finds the servers that can win and the entries that can be lost, and tells whether some logs can arise.
 *
 * The text has one line for each server, with the terms of its entries. Steps such as `S1 wins with S2` can follow. An
 * impossible step is no error: its item of `steps` has the reason. The result needs no `free`.
 *
 * ```js
 * ask("S1: 1 2\nS2: 1\nS3: 1 3").canWin; // ["S1", "S3"]
 * ask([[1, 2], [1], [1, 3]]).canWin; // the same logs as an array
 * ```
 *
 * @throws {RaftariumError} `malformed-whiteboard`, with the `line`. `not-a-string` for the text, and `malformed-options` or
 * `out-of-range` for the options.
 */
export function ask(text: string | readonly (readonly number[])[], options?: AskOptions): Whiteboard;

/** Returns texts for `ask`: the figures of the Raft paper, and questions that people often ask. */
export function whiteboardExamples(): WhiteboardExample[];

/** The error that this package throws. The call that caused it has changed nothing. */
export class RaftariumError extends Error {
  private constructor();
  /** `"RaftariumError"` */
  readonly name: string;
  /** The kind of error, such as `"out-of-range"`. `message` explains the error to people. */
  readonly code: ErrorCode;
  /** The invalid value. After a panic, the {@link Run} that leads to it. */
  readonly given: unknown;
  /** A short description of the valid values. */
  readonly allowed: string | undefined;
  /** The invalid line of a whiteboard, counted from 1. `undefined` if the problem is the whole text, and for other errors. */
  readonly line?: number | undefined;
}
