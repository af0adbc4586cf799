/** Explains why a real cluster had no leader, from the logs of etcd, Consul, Vault, Nomad or rqlite. */

/** One log, several ones, or several ones by their names: `{ "a.log": "…" }`. */
export type Logs = string | readonly string[] | Readonly<Record<string, string>>;

/** The kind of cause. `docs/outages.md` describes each of them. */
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
  | "not_in_log";

/** A time as in the logs, without a zone: `2025-03-11T19:18:06.113000`. Logs without a year are in the year 2000. */
export type LogTime = string;

export interface Report {
  /** The program that wrote the logs: `etcd 3.4.23`. */
  system: string;
  /** How long there was no leader. */
  headline: string;
  /** The times without a leader. An end that is not in the logs is `null`. */
  gaps: { from: LogTime | null; to: LogTime | null }[];
  cause: { code: CauseCode; text: string; certainty: "proved" | "likely" | "unknown" };
  /** The lines that prove the cause: `a.log:5`. */
  evidence: string[];
  /** The same lines with their texts. */
  lines: { file: string; line: number; at: LogTime; text: string }[];
  /** What to do. It can be empty. */
  remedy: string;
  /** What to look at next, if the logs can't show the cause. */
  collect_next: string[];
  /** What each server did. */
  servers: {
    name: string;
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
  /** The whole report as text, for a terminal or a ticket. */
  text: string;
}

/** An error of this package. `given` has the first lines of unknown logs. */
export class RaftariumError extends Error {
  readonly code: "invalid-argument" | "unknown-logs" | "load-failed";
  readonly given: unknown;
  readonly allowed: string | undefined;
}

/**
 * Explains the logs of one server or several. With `hideNames`, the report has no names and addresses.
 *
 * @example
 * const { headline, cause } = await explain({ "a.log": a, "b.log": b });
 */
export function explain(logs: Logs, options?: { hideNames?: boolean }): Promise<Report>;
