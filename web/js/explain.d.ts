/** Explains why a real cluster had no leader, from the logs of etcd, Consul, Vault, Nomad or rqlite. */

/**
 * The text of a log, or the bytes of a file in UTF-8 or in UTF-16 with a byte-order mark. The bytes can also be an archive:
 * `.gz`, `.tar`, `.tar.gz` or `.zip`.
 */
export type LogFile = string | Uint8Array;

/** One log, several ones, or several ones by their names: `{ "a.log": "…" }`. */
export type Logs = LogFile | readonly LogFile[] | Readonly<Record<string, LogFile>>;

/** The kind of cause. `docs/reference/outages.md` describes each of them. */
export type CauseCode =
  | "slow_disk"
  | "disk_full"
  | "leader_stalled"
  | "network"
  | "name_resolution"
  | "wrong_address"
  | "certificate"
  | "no_majority"
  | "data_lost"
  | "mixed_versions"
  | "timeouts"
  | "disruptive_member"
  | "no_fault"
  | "not_in_log"
  | "quota"
  | "sealed"
  | "other_cluster"
  | "forced_cluster"
  | "disk_error"
  | "out_of_resources"
  | "cannot_start";

/** A time as in the logs, without a zone: `2025-03-11T19:18:06.113000`. Logs without a year are in the year 2000. */
export type LogTime = string;

/** How sure an answer is. */
export type Certainty = "proved" | "likely" | "unknown";

/** A line of a log, up to 400 characters, or 1,000 bytes in an answer without a cause. `…` marks a cut. */
export interface Quote {
  file: string;
  line: number;
  at: LogTime;
  text: string;
}

/** A time in which the cluster was in trouble. An end that is not in the logs is `null`. */
export interface Incident {
  /** The harm for clients. With `some_servers`, the logs show no harm to the other servers. */
  effect: "some_servers" | "no_leader" | "no_writes" | "split";
  /** The harm and its length: `No leader for 5.1 to 12.8 s`. */
  headline: string;
  /** Whether lines show that the outage, or the fault of some servers, goes on at the end of the logs. */
  lasts: boolean;
  from: LogTime | null;
  to: LogTime | null;
  /** The trouble can have begun this early. Servers notice a lost leader late. */
  earliest: LogTime | null;
  /** The trouble had begun by this time. */
  latest: LogTime | null;
  /** The best cause. With two faults at once, the second one follows. */
  causes: Diagnosis[];
  /** Another cause that fits almost as well, with the log or command that would decide. */
  rival: { code: CauseCode; text: string; decides: string } | null;
}

/** A cause with its lines and its remedy. */
export interface Diagnosis {
  code: CauseCode;
  text: string;
  certainty: Certainty;
  /** The places of the servers with the fault in `Report.servers`. */
  servers: number[];
  /** The size of the fault in microseconds: the slowest write, the stall, the round trip, or the time away. */
  measured: number | null;
  /** The lines that show the cause. */
  lines: Quote[];
  /** The lines that contradict it. */
  against: Quote[];
  /** The remedy, in the order of its steps. */
  steps: Step[];
  /** The logs or commands that would confirm the cause, unless it is proved. */
  collect_next: string[];
  /** The cause, for a picture. `server` is a place in `Report.servers`. */
  marks: { server: number; from: LogTime; to: LogTime; label: string }[];
}

/** A step of a remedy. */
export interface Step {
  text: string;
  /** The server on which to take it, if it matters. */
  server: string | null;
  /** Commands for a shell. Words in capitals stand for values that the logs lack. */
  commands: string[];
  /** The loss that this step causes. Only steps that delete or force something have one. */
  loses: string | null;
  /** Whether it belongs to a remedy that we have never carried out on a real cluster of this kind. */
  untried: boolean;
}

/** Warnings, errors or panics with the same text. */
export interface Warning {
  /** Their level. It is `unknown` for lines that have none, and aren't understood. */
  level: "debug" | "info" | "unknown" | "warning" | "error" | "fatal";
  /** The message and its error, without numbers and addresses. */
  text: string;
  count: number;
  /** The names of the servers that wrote them. */
  servers: string[];
  first: LogTime | null;
  last: LogTime | null;
  /** The first line. */
  example: Quote;
  /** The message and the error of that line. */
  message: string;
  /** Whether the lines are harmless, or belong to a cause in the answer. */
  explained: boolean;
}

/** How well a file was understood. */
export interface Reading {
  file: string;
  /** The number of lines that aren't empty. */
  lines: number;
  /** The number of lines that have a level, or are from a known program. */
  understood: number;
  /** The number of lines whose end is missing. */
  cut: number;
  /** The number of understood lines that can be of any server. */
  without_server: number;
  /** The number of files in its archive that are no logs. The archive's first log counts them. */
  skipped: number;
  /** The number of sections, hosts or containers in this log that have no line of Raft's program. */
  other_sections: number;
  /** The number of lines in this log that other programs wrote. */
  other_lines: number;
  /** Why this file could hide or distort something. Then no answer is proved. */
  doubt: string | null;
}

export interface Report {
  /** The program that wrote the logs: `etcd 3.4.23`. */
  system: string;
  /** The first sentence of the answer, without its full stop: `At the end of the logs, the cluster has no leader`. */
  state: string;
  /** The harm of the main incident if it is an outage, such as `No leader for 2.1 s`. Otherwise, it equals `state`. */
  headline: string;
  /** The times without a leader. An end that is not in the logs is `null`. */
  gaps: { from: LogTime | null; to: LogTime | null }[];
  cause: { code: CauseCode; text: string; certainty: Certainty };
  /** The lines that prove the cause: `a.log:5`. */
  evidence: string[];
  /** The same lines with their texts. */
  lines: Quote[];
  /** What to do. It can be empty. */
  remedy: string;
  /** What to look at next, if the logs can't show the cause. */
  collect_next: string[];
  /** What each server did. */
  servers: {
    name: string;
    /** The name for a chart. A long one lacks the words that all servers share: `…master-1`. */
    short_name: string;
    has_log: boolean;
    /** By how many microseconds its clock was behind the one of the first server. */
    behind: number;
    stretches: {
      from: LogTime;
      to: LogTime;
      state: "unknown" | "leads" | "replaced" | "follows" | "alone" | "down";
      term: number | null;
    }[];
  }[];
  /** The logs that say nothing about Raft. */
  unused: string[];
  /** Whether the logs have a year. */
  has_year: boolean;
  /** Each outage with its own cause, and other trouble, in order of time. */
  incidents: Incident[];
  /** The place of the incident that still lasts, or else of the gravest one. `cause` and `remedy` are about it. */
  main_incident: number | null;
  /** The cluster's size and timeouts, as far as the logs show them. Times are in microseconds. */
  settings: { voters: number | null; heartbeat: number | null; election: number | null; pre_vote: boolean | null };
  /** All warnings, errors and panics, grouped by their text. The unexplained ones come first, the gravest on top. */
  warnings: Warning[];
  /** How well each file was understood. */
  files: Reading[];
  /**
   * `worked`: the logs end with a leader, and show no outage. `failed`: the logs show an outage, differing data, or a fault
   * and no working leader. `unknown`: they show neither a fault nor a leader at their end, or writes may have failed.
   */
  outcome: "worked" | "failed" | "unknown";
  /**
   * What the logs show at their end. `leader`: a line shows a leader, and none shows that an outage goes on. `outage`: the cluster has no
   * leader or is stopped, its writes fail, or its servers have different data. `unknown`: they show neither.
   */
  ending: "leader" | "outage" | "unknown";
  /** The answer on one screen: the state at the end of the logs, the main incident with its lines, and the next step. */
  text: string;
  /** The whole report as text, with every step, incident and warning. */
  full_text: string;
}

/** An error of this package. `given` has the first lines of unknown logs, or the name of an unreadable file, except with `hideNames`. */
export class RaftariumError extends Error {
  readonly code: "invalid-argument" | "unknown-logs" | "unreadable-file" | "load-failed";
  readonly given: unknown;
  readonly allowed: string | undefined;
}

/**
 * Explains the logs of one server or several. With `hideNames`, the report has no names and addresses, and no more of the logs
 * than `full_text`: a quoted line has only its message, and the lines, warnings and remedies that this text doesn't print are empty.
 *
 * @example
 * const { headline, cause } = await explain({ "a.log": a, "b.log": b });
 */
export function explain(logs: Logs, options?: { hideNames?: boolean }): Promise<Report>;
