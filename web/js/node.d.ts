/** A write to the storage of a server. After a crash, the storage must contain all of it or none of it. */
export interface Write {
  /** The records to append, in this order. */
  records: Uint8Array[];
  /** Whether the records replace all earlier ones. A first start that is refused undoes its write with an empty list. */
  replace: boolean;
}

/** The storage of one server. It keeps a list of records. */
export interface Storage {
  /** Returns all records in the order in which they were saved. A new server has none. */
  load<Records extends Iterable<Uint8Array> = never>(): Promise<Iterable<Uint8Array> | Records>;
  // Callers get the first signature. Its type parameter lets an implementation fit only the second one.
  /** For a new server, your own storage may also return `null`. */
  load(): Promise<Iterable<Uint8Array> | null | undefined>;
  /**
   * Saves a write. The promise must resolve only when a crash can no longer undo the write. The server calls this method
   * again only after that. If it fails, the server stops.
   */
  save(write: Write): Promise<unknown>;
  /**
   * Locks the storage before a server loads it, and returns the function that ends the lock. If another server has it, this
   * must fail with an error whose `code` is `storage-in-use`.
   */
  claim?(): Promise<() => unknown>;
}

/** A source of time. Tests can simulate it. */
export interface Clock {
  /** Returns the time in milliseconds. It must never go back, and may start anywhere. */
  now(): number;
  /** Calls `act` after this time, and returns a value for `clearTimeout`. */
  setTimeout(act: () => void, milliseconds: number): unknown;
  clearTimeout(timer: any): void;
}

/** The limits of a call. A command can still take effect after its call has ended. */
export interface CallOptions {
  /**
   * The longest wait in milliseconds, or `Infinity`. The default is 30,000. After it, a proposal fails with
   * `unknown-outcome`, and a read with `leader-lost`.
   */
  timeout?: number;
  /** Ends the call with the reason of the signal. */
  signal?: AbortSignal;
}

/**
 * If one of the functions except `send` throws an error or rejects, this server stops. The process and other servers go on.
 *
 * `apply`, `snapshot` and `restore` may be async. The server calls one at a time, and waits for it. So they must not wait
 * for a later command, for {@link RaftNode.read} or for {@link RaftNode.close}.
 */
export interface RaftNodeOptions<Answer = unknown> {
  /** The id of this server: a whole number from 1. */
  id: number;
  /**
   * The ids of all servers. Only the first start uses this list. Later starts read it from the storage. A server that joins
   * a running cluster starts with an empty list, and waits for {@link RaftNode.setVoters}.
   */
  voters: number[];
  /**
   * The ID of the cluster: 1 to 64 characters of ASCII, such as a UUID. Give each cluster another one. The server refuses
   * the messages of all others, and of servers without an ID. It stores the ID, and never starts with another one.
   */
  cluster?: string;
  /**
   * The storage of this server. Two running servers must never share one. A server that has lost its storage must not start
   * again under the same id, because it has forgotten its votes. Replace it with a new one.
   */
  storage: Storage;
  /**
   * Whether this id starts for the first time. `true` needs an empty storage. With `false` or without this option, an empty
   * storage is refused, because its server may have lost data. Take the value from the operator, never from the storage.
   *
   * `null` starts on any storage, and only warns if the leader reports lost entries, which otherwise stop the server. The
   * cluster can then lose committed commands when a storage is emptied.
   *
   * With `true` or `false`, a wrong `snapshot` also fails the start. Otherwise, it only gets a warning.
   */
  firstStart?: boolean | null;
  /** Sends a message to another server. Messages may get lost, and may arrive in any order or several times. */
  send(to: number, message: Uint8Array): void;
  /**
   * Applies a committed command to your state machine, and returns the answer for {@link RaftNode.propose}. The result must
   * depend only on the commands so far, because all servers apply the same ones. Refuse an invalid command with an answer,
   * not with an error.
   */
  apply(command: Uint8Array, index: number): Answer;
  /**
   * Returns your state machine as bytes. They replace the log up to now, so that it does not grow without limit.
   * The first start calls this function to store the initial state, which must be the same on all servers.
   */
  snapshot(): Uint8Array | PromiseLike<Uint8Array>;
  /**
   * Replaces your whole state machine with the one in the snapshot. Each start calls it and then replays the log, so a state
   * in a file or a database contains each command once. It must also repair a state that a crash has left half written.
   *
   * Unless `firstStart` is `true` or `false`, a start skips this call if it would restore the initial state, and `snapshot`
   * already returns it.
   */
  restore(snapshot: Uint8Array): void;
  /** Is called after a change of `role`, `term`, `leader` or `applied`. */
  changed?(): void;
  /**
   * Gets each error of your functions. Without it, errors of `send` are ignored, and an error that stops the server is
   * printed unless you use {@link RaftNode.closed}.
   */
  onError?(error: unknown): void;
  /** The default is the clock of the system. */
  clock?: Clock;
  /** The seed of the random election timeouts. The default is random. */
  seed?: number;
  /** The shortest election timeout, in milliseconds. The default is 150. */
  electionTimeoutMin?: number;
  /** The longest election timeout, in milliseconds. The default is 300. */
  electionTimeoutMax?: number;
  /** The time between two heartbeats of a leader, in milliseconds. The default is 50. */
  heartbeatInterval?: number;
  /** The number of applied entries after which the server takes a snapshot. The default is 10,000. */
  snapshotAfterEntries?: number;
}

/** A Raft server. It runs until you close it, or until its storage or its state machine fails. */
export class RaftNode<Answer = unknown> {
  private constructor();

  /**
   * Starts a server from its storage, and loads the wasm if necessary.
   *
   * @throws {RaftariumError} `invalid-argument`, `out-of-range`, `damaged-storage`, `foreign-storage`,
   * `storage-empty`, `storage-not-empty`, `storage-in-use`, `storage-failed` or `load-failed`.
   */
  static start<Answer = unknown>(options: RaftNodeOptions<Answer>): Promise<RaftNode<Answer>>;

  /** The id of this server. */
  readonly id: number;
  /** A server that has stopped is a follower without a leader. */
  readonly role: "follower" | "candidate" | "leader";
  readonly term: number;
  /** The leader of the term, or `null` if this server does not know it. */
  readonly leader: number | null;
  /** The index of the last applied entry. */
  readonly applied: number;
  /** The ids of all servers that vote, as far as this server knows. */
  readonly voters: number[];
  /** Resolves when the server is closed. Rejects if it stops because of an error. */
  readonly closed: Promise<void>;

  /**
   * Handles a message from another server. If no correct server sends such a message, the server ignores it and returns
   * the reason. A bad message from the network therefore does not end your program. A closed server ignores all messages.
   */
  receive(message: Uint8Array | ArrayBuffer): RaftariumError | undefined;

  /**
   * Proposes a command. A follower forwards it to the leader. Resolves when the command is committed and this server has
   * applied it, with the answer of `apply`. The answer is `undefined` if this server received the command in a snapshot.
   *
   * @throws {RaftariumError} After `no-leader`, `overloaded` and `superseded`, no server applies the command, and you can
   * propose it again. After `unknown-outcome`, `closed` and `storage-failed`, it may still take effect.
   */
  propose(command: Uint8Array | ArrayBuffer, options?: CallOptions): Promise<Answer | undefined>;

  /**
   * Resolves when this server has applied all commands that were committed before the call. Your state machine is then up
   * to date.
   *
   * @throws {RaftariumError} `no-leader` or `leader-lost`. You can then try again.
   */
  read(options?: CallOptions): Promise<void>;

  /**
   * Replaces the voters. Call it on the leader, for example to replace a server that has lost its storage. Resolves when the
   * whole change is committed, so that the cluster no longer needs the removed servers.
   *
   * @throws {RaftariumError} `not-leader`, or `change-refused` with the reason. The errors of {@link propose} are possible,
   * too.
   */
  setVoters(voters: number[], options?: CallOptions): Promise<void>;

  /** Closes the server, like a crash. Resolves when the storage and the state machine are idle, and you can start the server again. */
  close(): Promise<void>;
}

/** The error that this package throws. */
export class RaftariumError extends Error {
  private constructor();
  /** `"RaftariumError"` */
  readonly name: string;
  /** The kind of error. `message` explains the error to people. */
  readonly code: RaftNodeErrorCode;
  /** The invalid value. */
  readonly given: unknown;
  /** A short description of the valid values. */
  readonly allowed: string | undefined;
}

export type RaftNodeErrorCode =
  /** An argument has the wrong type. */
  | "invalid-argument"
  /** An option is out of range, or lists a server twice. */
  | "out-of-range"
  /** No correct server sends this message to this one. */
  | "invalid-message"
  /** There is no leader now. Try again after the next election. */
  | "no-leader"
  /** Only the leader can replace the voters. */
  | "not-leader"
  /** The change of the voters would stop the cluster, or another change is not committed yet. */
  | "change-refused"
  /** The leader was lost before it confirmed the read. */
  | "leader-lost"
  /** The command is longer than 1 MiB. */
  | "command-too-large"
  /** Too many commands are not committed yet. */
  | "overloaded"
  /** No server will ever apply the command. */
  | "superseded"
  /** The command may or may not take effect. */
  | "unknown-outcome"
  /** The server is closed. */
  | "closed"
  /** The storage refused a write, so the server has stopped. */
  | "storage-failed"
  /** A record of the storage was changed or is missing. Replace this server, because it may have lost votes. */
  | "damaged-storage"
  /** The storage belongs to another server, or to another cluster. */
  | "foreign-storage"
  /** The storage is empty, but `firstStart` is neither `true` nor `null`. */
  | "storage-empty"
  /** The storage has records, but `firstStart` is `true`. */
  | "storage-not-empty"
  /** Another server is running on this storage. */
  | "storage-in-use"
  /** The transport has closed the connection of a stranger. */
  | "refused-connection"
  /** The wasm could not be fetched, read or started. */
  | "load-failed"
  /** Raftarium has a bug. No server in this page or worker can continue. */
  | "panic";
