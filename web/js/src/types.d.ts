/** A time or a duration in milliseconds. The precision is 0.001 ms. */
export type Milliseconds = number;

/** A share or a difference: 0.1 is 10 %. */
export type Share = number;

/** The ID of a server. The first server has the ID 1. */
export type ServerId = number;

/** The ID of a client. The first client has the ID 1. */
export type ClientId = number;

/** The ID of an event. Events are numbered from 0 in the order in which they happen. */
export type EventId = number;

/** The ID of a branch. Branches are numbered from 0 in the order of their creation, and numbers are never reused. */
export type BranchId = number;

/**
 * A random seed: an integer from 0 to 18446744073709551615. Seeds above `Number.MAX_SAFE_INTEGER` are strings of digits,
 * so that they survive JSON.
 */
export type Seed = number | string;

/** A random seed in an option. Seeds above `Number.MAX_SAFE_INTEGER` must be a bigint or a string of digits. */
export type SeedInput = Seed | bigint;

/** `toJSON` adds a check to a run that has begun. */
export interface Run {
  /**
   * A fingerprint of the elections, the committed entries and the answers, for `compareWithSaved`. Delete it if you edit the
   * run.
   */
  check?: string;
}

/** An event. Its `type` determines the other fields. */
export type ClusterEvent = EventHead & (TraceEvent | (NodeEvent & { server: ServerId }));

/** The fields that every event has. */
export interface EventHead {
  /** The event's ID. */
  id: EventId;
  /** The time of the event. */
  at: Milliseconds;
  /** The event that caused this one. `null` for commands, and for events at the start of the run. */
  cause: EventId | null;
}

/**
 * The state of a request, as far as its client knows it. An answer may arrive after the client has stopped waiting.
 *
 * - `waiting`: the client is waiting for an answer.
 * - `unknown`: the client stopped waiting. The operation may have been applied, may still be applied, or may never be.
 * - All others: the type of the answer, with its fields and the time `at` which the client received it.
 */
export type RequestStatus = { type: "waiting" } | { type: "unknown"; at: Milliseconds } | (Answer & { at: Milliseconds });

/** The complete options of a simulation. */
export interface Setup extends Required<Omit<SimulationOptions, "seed" | "raft" | "link" | "disk" | "hosts" | "clientsFollowLeader">> {
  /** Whether clients avoid a deposed leader. Default: false. */
  clientsFollowLeader?: boolean;
  /** The random seed. */
  seed: Seed;
  /** The Raft settings of all servers. */
  raft: Required<RaftSettings>;
  /** The initial settings of the links between servers. Links to clients always keep these settings. */
  link: Required<LinkSettings>;
  /** The initial settings of all disks. */
  disk: Required<DiskSettings>;
  /** The settings of the servers' hosts. An empty list gives every host the default settings. */
  hosts: Required<HostSettings>[];
}

/** The servers that belong to the cluster. With an empty list, a server waits until a leader contacts it. */
export interface InitialMembership {
  /** The servers that vote. */
  voters: ServerId[];
  /** The servers that get the log but do not vote. Default: none. */
  learners?: ServerId[];
}

/** An entry of an initial log. Without `op` and `membership`, it has no effect. */
export interface InitialEntry {
  /** The term of the leader that created the entry. */
  term: number;
  /** The operation for the state machine. */
  op?: Op | null;
  /** The cluster's membership from this entry on. An entry cannot have both `membership` and `op`. */
  membership?: InitialMembership | null;
}

/** The goal of a plan: either the wanted voters, or the servers to restart. */
export interface Goal {
  /**
   * The servers that vote afterwards. All others leave the cluster. A new server must exist already: add it with the
   * command `addServer`.
   */
  voters?: ServerId[];
  /** The servers to restart, one after the other. */
  restart?: ServerId[];
}

/** The things that a command has created. */
export interface Created {
  /** The new time. */
  at: Milliseconds;
  /** The request of the command `request` or `enqueue`, or the first one of `requests`. */
  request: LiveRequest | null;
  /** The server of the command `addServer`. */
  server: ServerId | null;
}

/**
 * A request. Its fields follow the time of the simulation, within the branch that has the request.
 *
 * While a request waits for a free client, `tries` is 0, `id` is -1, and a `client` or `server` that you have not chosen is 0.
 * It appears in views, and its timeout begins, when a client sends it.
 */
export interface LiveRequest extends Readonly<ClientRequest> {
  /** Whether the client has an answer, or has stopped waiting. */
  readonly done: boolean;
  /** Whether the operation has succeeded. */
  readonly ok: boolean;
  /** The value that a successful read has returned. Otherwise, and for a missing key, it is `null`. */
  readonly value: string | null;
}

/** The sender and the receiver of a request. */
export interface RequestOptions {
  /** The request waits until this client is free. By default, the first free client sends it. */
  client?: ClientId;
  /** By default, the client looks for the leader. */
  server?: ServerId;
}

/**
 * One of the answers of a whiteboard: the possible winners, the origin of the logs, or the fate of one entry. An entry comes with
 * the steps that lose it and that commit it. Each item of `entries` is a topic. `"all"` gives all three with every reason.
 */
export type Topic = "elections" | "origin" | "all" | EntryId;

/** The result of `findHarm`, and its other forms. */
export interface HarmResult extends WhiteboardHarm {
  /** Returns the verdict, its reason, and the whiteboard with the harmful steps, as plain text. */
  toText(): string;

  /** Returns the same text as Markdown. `ask` takes it back, and plays the harmful steps. */
  toMarkdown(): string;
}

/** The answers of a whiteboard, and their other forms. Names, commands and notes stay text in each form. */
export interface Whiteboard extends WhiteboardAnswer {
  /**
   * Searches from this step for the shortest run in which the whiteboard's changed rules do harm. The call blocks until the
   * search ends, so a page should make it in a worker.
   *
   * ```js
   * ask("voters compare: length").findHarm().found; // true
   * ```
   *
   * @throws {RaftariumError} `malformed-options` or `out-of-range`.
   */
  findHarm(options?: HarmOptions): HarmResult;

  /**
   * Returns the verdict, its reason and the whiteboard as plain text, with one line for each paragraph.
   *
   * @throws {RaftariumError} `malformed-options`, or `not-so` if no log shows the entry of the topic.
   */
  toText(options?: TextOptions): string;

  /**
   * Returns the same text as Markdown. `ask` takes it back.
   *
   * @throws {RaftariumError} `malformed-options`, or `not-so` if no log shows the entry of the topic.
   */
  toMarkdown(options?: MarkdownOptions): string;

  /** Returns the messages of the steps as a sequence diagram in the language of Mermaid. */
  toMermaid(): string;

  /** Returns an SVG file with a strip of pictures, like Figure 8 of the Raft paper. */
  toSVG(): string;

  /**
   * Returns the steps as the JSON text of a scenario, for `Simulation.fromScenario`. The start and each step say one text.
   * Timers and messages stay stopped after the last step. `Simulation.fromWhiteboard` starts them.
   *
   * @throws {RaftariumError} `impossible-start` if no run can begin with these logs.
   */
  toScenario(): string;
}

export interface Simulation {
  /**
   * Goes forward, event by event, until a condition holds. Returns `true` if it does, and `false` if it does not hold
   * within `limit` simulated milliseconds (by default, a minute). The views within a condition share their old entries and
   * requests, so don't change them.
   *
   * ```js
   * sim.runUntil(() => sim.leader !== null);
   * ```
   *
   * @throws {RaftariumError} `limit-reached` instead of `false`, if `throws` is set. Its message contains a link to the run.
   * `not-plain-data` for an async condition, and `out-of-range` for the limit. An error of the condition ends the run.
   */
  runUntil(condition: (simulation: Simulation) => boolean, options?: { limit?: Milliseconds; throws?: boolean }): boolean;

  /**
   * Carries out a command at once, and returns the new time. In the past, this creates a new branch.
   *
   * @throws {RaftariumError} `malformed-command`, or the reason why the command cannot be carried out.
   */
  dispatch(command: Command): Milliseconds;
  /** Carries out a command at once, and returns the request or the server that it has created. */
  dispatch(command: Command, options: { created: true }): Created;

  /**
   * Lets a client write a value, and returns the request. No time passes. If all clients are busy, the request waits
   * for the next free client.
   *
   * ```js
   * const write = sim.write("x", "1");
   * sim.runUntil(() => write.done);
   * ```
   *
   * @throws {RaftariumError} The errors of `dispatch`, except `client-busy`.
   */
  write(key: string, value: string, options?: RequestOptions): LiveRequest;

  /** Lets a client read a value, and returns the request. Without `by`, the read goes through the log. */
  read(key: string, options?: RequestOptions & { by?: ReadBy }): LiveRequest;

  /**
   * Crashes a server, like a power cut.
   *
   * @throws {RaftariumError} `unknown-server`, or `server-down` if it has crashed already.
   */
  crash(server: ServerId): void;

  /**
   * Starts a crashed server again from its disk. Unlike {@link rejoin}, this leaves its cut links as they are.
   *
   * @throws {RaftariumError} `unknown-server`, or `server-up` if it is running.
   */
  restart(server: ServerId): void;

  /** Cuts all links between a server and the others. */
  isolate(server: ServerId): void;

  /**
   * Brings a server back: restarts or resumes it, and heals its links. Other isolated servers stay isolated, unless all
   * servers are.
   */
  rejoin(server: ServerId): void;

  /**
   * Calls `listener` with each new event, at the end of the call that caused it. After a jump back, the events come again.
   * If a listener throws an error, the others still get their events, and the call throws it afterwards.
   *
   * Returns a function that ends the subscription.
   */
  subscribe(listener: (event: ClusterEvent) => void): () => void;
}
