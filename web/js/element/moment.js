// @ts-check
// Marks a win and a commit at the leader for a moment, so that nobody misses them.

/** @typedef {{ index: number, committed: boolean, op?: { key: string, value?: string } | null, command?: string | null }} Entry */
/** @typedef {{ role: string | null, term: number, commitIndex: number, log: Entry[] }} Server */

/** The length of a moment in simulated milliseconds, as in the lab. */
export const LASTS = 100;
/** Longer writes would not fit into the mark. */
const WRITE_MAX = 5;

/**
 * Returns the words for a success between two states of a server, or `undefined`.
 *
 * @param {Server | undefined} before @param {Server} now @param {import("./labels.js").Label} label
 */
export function findFeat(before, { role, term, commitIndex, log }, label) {
  if (!before || role !== "leader") return undefined;
  if (before.role !== role || before.term !== term) return label("wins", { term });

  // The no-op follows every election at once, and would hide the win.
  const entry = commitIndex > before.commitIndex && log.find(({ index }) => index === commitIndex);
  if (!entry || !entry.op) return undefined;
  const write = entry.command ?? (entry.op.value && `${entry.op.key}=${entry.op.value}`);
  return label("commits", { write: write && write.length <= WRITE_MAX ? write : `#${commitIndex}` });
}
