
export interface CheckOptions {
  fields?: Readonly<Record<string, string>>;
}
interface OfTest {
  test: number;
  name: string | null;
  line: number;
}
export interface Broken extends OfTest {
  rule: string;
  ruleName: string;
  server: string;
  story: string;
  harm: string;
  contradicts: number | null;
  cause: number | null;
  calls: string[];
  mistake: string | null;
}
export interface Unknown extends OfTest {
  reason: string;
  count: number;
}
export interface CheckReport {
  verdict: "clean" | "broken" | "unknown";
  text: string;
  messages: number;
  tests: number;
  servers: number;
  checked: number;
  broken: Broken[];
  unknown: Unknown[];
  doubts: { line: number; story: string; excuse: "order" | "restart" }[];
  guesses: string[];
  variables: string[];
  unchecked: string[];
  notes: string[];
}
export function check(recording: string | Uint8Array, options?: CheckOptions): Promise<CheckReport>;
export class RaftariumError extends Error {
  private constructor();
  readonly code: "invalid-argument" | "unreadable-file" | "load-failed";
  readonly given: unknown;
}
