/// <reference lib="esnext.disposable" />

import type { ErrorCode } from "./pkg/raftarium.js";

export { Simulation } from "./pkg/raftarium.js";
export type {
  Address,
  Answer,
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
  Follower,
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
  MemberContext,
  Membership,
  MergeBytes,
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
  TakenStep,
  Thing,
  Tickets,
  Timed,
  Timer,
  TransferEnd,
  Transition,
  TurningPoint,
  View,
  ViewOptions,
  Violation,
  Vote,
  VoteRefusal,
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
}
