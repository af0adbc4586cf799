export interface Write {
  records: Uint8Array[];
  replace: boolean;
}
export interface Storage {
  load<Records extends Iterable<Uint8Array> = never>(): Promise<Iterable<Uint8Array> | Records>;
  // Callers get the first signature. Its type parameter lets an implementation fit only the second one.
  load(): Promise<Iterable<Uint8Array> | null | undefined>;
  save(write: Write): Promise<unknown>;
  claim?(): Promise<() => unknown>;
}
export interface Clock {
  now(): number;
  setTimeout(act: () => void, milliseconds: number): unknown;
  clearTimeout(timer: any): void;
}
export interface CallOptions {
  timeout?: number;
  signal?: AbortSignal;
}
export interface RaftNodeOptions<Answer = unknown> {
  id: number;
  voters: number[];
  cluster?: string;
  storage: Storage;
  firstStart?: boolean | null;
  send(to: number, message: Uint8Array): void;
  apply(command: Uint8Array, index: number): Answer;
  snapshot(): Uint8Array | PromiseLike<Uint8Array>;
  restore(snapshot: Uint8Array): void;
  changed?(): void;
  onError?(error: unknown): void;
  clock?: Clock;
  seed?: number;
  electionTimeoutMin?: number;
  electionTimeoutMax?: number;
  heartbeatInterval?: number;
  snapshotAfterEntries?: number;
}
export class RaftNode<Answer = unknown> {
  private constructor();
  static start<Answer = unknown>(options: RaftNodeOptions<Answer>): Promise<RaftNode<Answer>>;
  readonly id: number;
  readonly role: "follower" | "candidate" | "leader";
  readonly term: number;
  readonly leader: number | null;
  readonly applied: number;
  readonly voters: number[];
  readonly closed: Promise<void>;
  receive(message: Uint8Array | ArrayBuffer): RaftariumError | undefined;
  propose(command: Uint8Array | ArrayBuffer, options?: CallOptions): Promise<Answer | undefined>;
  read(options?: CallOptions): Promise<void>;
  setVoters(voters: number[], options?: CallOptions): Promise<void>;
  close(): Promise<void>;
}
export class RaftariumError extends Error {
  private constructor();
  readonly name: string;
  readonly code: RaftNodeErrorCode;
  readonly given: unknown;
  readonly allowed: string | undefined;
}
export type RaftNodeErrorCode =
  | "invalid-argument"
  | "out-of-range"
  | "invalid-message"
  | "no-leader"
  | "not-leader"
  | "change-refused"
  | "leader-lost"
  | "command-too-large"
  | "overloaded"
  | "superseded"
  | "unknown-outcome"
  | "closed"
  | "storage-failed"
  | "damaged-storage"
  | "foreign-storage"
  | "storage-empty"
  | "storage-not-empty"
  | "storage-in-use"
  | "refused-connection"
  | "load-failed"
  | "panic";
