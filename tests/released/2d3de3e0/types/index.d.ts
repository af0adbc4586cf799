/// <reference lib="esnext.disposable" />
import type { AskOptions, ErrorCode, Whiteboard, WhiteboardExample } from "./pkg/raftarium.js";
export { Simulation } from "./pkg/raftarium.js";
export type { Address, Answer, AskOptions, Asks, Attack, BenchOptions, Branch, BranchId, Cause, Change, Check, ClientId, ClientRequest, Clock, ClusterEvent, Command, Comparison, Created, Cut, Deadline, DiskSettings, ElectionReason, ElectionTimes, EntryId, ErrorCode, EventHead, EventId, Events, Explanation, Fate, Follower, HarmOptions, HarmResult, TraceEvent, Goal, Hindsight, HostSettings, Initial, InitialEntry, InitialMembership, Likeness, Link, LinkSettings, LiveRequest, Local, LocalChange, LogEntry, Losses, LossReason, MarkdownOptions, MemberContext, Membership, MergeBytes, Milliseconds, NodeEvent, Op, OpResult, Packet, PacketAct, PacketClass, PacketKind, Plan, Progress, Protection, Question, RaftSettings, ReadBy, ReadFailure, RequestOptions, RequestStatus, Retries, Role, Rule, RuleInfo, Run, ScenarioFailure, ScenarioOutcome, Seed, SeedInput, Server, ServerId, Share, Setup, SimulationOptions, Spread, StepDownReason, TakenStep, TextOptions, Thing, Tickets, Timed, Timer, Topic, TransferEnd, Transition, TurningPoint, View, ViewOptions, Violation, Vote, VoteRefusal, Whiteboard, WhiteboardAnswer, WhiteboardAssumption, WhiteboardBallot, WhiteboardCell, WhiteboardElection, WhiteboardEntry, WhiteboardExample, WhiteboardHarm, WhiteboardHarmKind, WhiteboardMessage, WhiteboardOrigin, WhiteboardOutcome, WhiteboardOwnRule, WhiteboardPlace, WhiteboardPresent, WhiteboardRole, WhiteboardServer, WhiteboardStance, WhiteboardState, WhiteboardStep, WhiteboardUnread, WhiteboardVote, WriteId, WriteTimes, } from "./pkg/raftarium.js";
interface WasmModule {
}
export type WasmSource = URL | string | Request | Response | ArrayBuffer | ArrayBufferView | WasmModule;
export function init(source?: WasmSource | Promise<WasmSource>): Promise<void>;
export function ask(text: string | readonly (readonly number[])[], options?: AskOptions): Whiteboard;
export function whiteboardExamples(): WhiteboardExample[];
export class RaftariumError extends Error {
    private constructor();
    readonly name: string;
    readonly code: ErrorCode;
    readonly given: unknown;
    readonly allowed: string | undefined;
    readonly line?: number | undefined;
}
