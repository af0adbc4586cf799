/**
 * Finds the first impossible step in a recorded run of any Raft. `docs/reference/check.md` describes the rules and the
 * formats.
 */

export interface CheckOptions {
  /**
   * The meanings of fields and calls, where a guess is wrong or impossible: `{ Before: "PrevLogIndex" }`. The key
   * `"Code:2"` also names the value that stands for yes, and the meaning `"-"` leaves a field or a call out.
   */
  fields?: Readonly<Record<string, string>>;
}

interface OfTest {
  /** The number of the test, counted from 1. */
  test: number;
  /** Its name in the recording. */
  name: string | null;
  /** The line of the step, or the first line that was not understood. Lines count from 1. */
  line: number;
}

/** A test that breaks a rule. */
export interface Broken extends OfTest {
  /** The rule, such as `one_vote_per_term`. */
  rule: string;
  /** Its name for people, such as `One Vote Per Term`. */
  ruleName: string;
  server: string;
  /** The step, as a sentence. */
  story: string;
  /** The possible harm, as a sentence. */
  harm: string;
  /** The line that the step contradicts. */
  contradicts: number | null;
  /** The line of the call that has probably done the harm, if the step only shows it. */
  cause: number | null;
  /** These lines, with their fields. */
  calls: string[];
  /** The name of a similar mistake in the gallery. */
  mistake: string | null;
}

/** A test that is neither clean nor broken. */
export interface Unknown extends OfTest {
  reason: string;
  /** The number of lines that were not understood. */
  count: number;
}

export interface CheckReport {
  /** `unknown` if a test has messages that were not understood, and no other test breaks a rule. */
  verdict: "clean" | "broken" | "unknown";
  /** The report for people. */
  text: string;
  messages: number;
  tests: number;
  servers: number;
  /** The number of lines that were checked. */
  checked: number;
  broken: Broken[];
  unknown: Unknown[];
  /** Lines that only look wrong. */
  doubts: { line: number; story: string; excuse: "order" | "restart" }[];
  /** The names that are not those of Figure 2, such as `From as LeaderId`. */
  guesses: string[];
  /** The variables of servers that the recording shows. */
  variables: string[];
  /** The mistakes that this recording cannot show. */
  unchecked: string[];
  /** The parts of the file that were left out. */
  notes: string[];
}

/**
 * Checks a recording with one JSON object per line.
 *
 * @throws {RaftariumError} `invalid-argument`, or `unreadable-file` if it has no event.
 */
export function check(recording: string | Uint8Array, options?: CheckOptions): Promise<CheckReport>;

/** The error that this entry point throws. */
export class RaftariumError extends Error {
  private constructor();
  readonly code: "invalid-argument" | "unreadable-file" | "load-failed";
  /** The invalid value. */
  readonly given: unknown;
}
