
export type LogFile = string | Uint8Array;
export type Logs = LogFile | readonly LogFile[] | Readonly<Record<string, LogFile>>;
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
export type LogTime = string;
export type Certainty = "proved" | "likely" | "unknown";
export interface Quote {
  file: string;
  line: number;
  at: LogTime;
  text: string;
}
export interface Incident {
  effect: "some_servers" | "no_leader" | "no_writes" | "split";
  headline: string;
  lasts: boolean;
  from: LogTime | null;
  to: LogTime | null;
  earliest: LogTime | null;
  latest: LogTime | null;
  causes: Diagnosis[];
  rival: { code: CauseCode; text: string; decides: string } | null;
}
export interface Diagnosis {
  code: CauseCode;
  text: string;
  certainty: Certainty;
  servers: number[];
  measured: number | null;
  lines: Quote[];
  against: Quote[];
  steps: Step[];
  collect_next: string[];
  marks: { server: number; from: LogTime; to: LogTime; label: string }[];
}
export interface Step {
  text: string;
  server: string | null;
  commands: string[];
  loses: string | null;
  untried: boolean;
}
export interface Warning {
  level: "debug" | "info" | "unknown" | "warning" | "error" | "fatal";
  text: string;
  count: number;
  servers: string[];
  first: LogTime | null;
  last: LogTime | null;
  example: Quote;
  message: string;
  explained: boolean;
}
export interface Reading {
  file: string;
  lines: number;
  understood: number;
  cut: number;
  without_server: number;
  skipped: number;
  other_sections: number;
  other_lines: number;
  doubt: string | null;
}
export interface Report {
  system: string;
  state: string;
  headline: string;
  gaps: { from: LogTime | null; to: LogTime | null }[];
  cause: { code: CauseCode; text: string; certainty: Certainty };
  evidence: string[];
  lines: Quote[];
  remedy: string;
  collect_next: string[];
  servers: {
    name: string;
    short_name: string;
    has_log: boolean;
    behind: number;
    stretches: {
      from: LogTime;
      to: LogTime;
      state: "unknown" | "leads" | "replaced" | "follows" | "alone" | "down";
      term: number | null;
    }[];
  }[];
  unused: string[];
  has_year: boolean;
  incidents: Incident[];
  main_incident: number | null;
  settings: { voters: number | null; heartbeat: number | null; election: number | null; pre_vote: boolean | null };
  warnings: Warning[];
  files: Reading[];
  outcome: "worked" | "failed" | "unknown";
  ending: "leader" | "outage" | "unknown";
  text: string;
  full_text: string;
}
export class RaftariumError extends Error {
  readonly code: "invalid-argument" | "unknown-logs" | "unreadable-file" | "load-failed";
  readonly given: unknown;
  readonly allowed: string | undefined;
}
export function explain(logs: Logs, options?: { hideNames?: boolean }): Promise<Report>;
