// The seeds of the random tests in Node. The native tests read the same variable.

/**
 * Returns the seeds that `RAFTARIUM_SEEDS` names, such as `7` or `0..1000`. Without it, there are `count` seeds from 1.
 *
 * @param {number} count
 * @returns {{ first: number, count: number }}
 */
export function seeds(count) {
  const text = process.env.RAFTARIUM_SEEDS;
  if (text === undefined) return { first: 1, count };

  const [, start, end] = /^(\d+)(?:\.\.(\d+))?$/.exec(text) ?? [];
  const named = { first: Number(start), count: end === undefined ? 1 : Number(end) - Number(start) };
  if (start === undefined || named.count < 1) {
    throw new Error(`RAFTARIUM_SEEDS is \`${text}\`, but must name at least one seed, as in 7 or 0..1000`);
  }
  return named;
}
