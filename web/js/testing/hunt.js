// @ts-check
// Plays one plan after another, and shrinks the first one that fails.

/** @typedef {import("./plan.js").Plan} Plan */

/**
 * @typedef {object} Problem
 * @property {string} kind A rule of the check, or `departure`, `progress`, `exception`, `misuse`, `runaway`,
 *   `invariant` or `unknown`.
 * @property {string} title
 * @property {string[]} sentences
 * @property {string[] | undefined} [questions] Its possible reasons, which no run has shown.
 * @property {import("./raft/sentences.js").Name[] | undefined} [doubts] Other sentences whose breach would look the same.
 * @property {number} [at] Its time, if the run went on after it.
 * @property {number} [line] Its line in the recording.
 * @property {number | undefined} [event] Its event in the run of an own Raft.
 * @property {number[]} [related] The lines or the events that it contradicts.
 * @property {import("./raft/sentences.js").Name | undefined} [sentence] The sentence that an own Raft departs from.
 * @property {string | undefined} [variable] The variable that it has set wrongly there.
 * @property {number | undefined} [server] The server whose steps explain it best.
 * @property {Problem | undefined} [cause] For a harm, the wrong step from which it follows.
 * @property {number} [since] The time from which progress is missing.
 * @property {unknown} [error] The value that people's code has thrown.
 */

/** @typedef {{ problem: Problem | undefined, end: number, work: number }} Outcome `work` is its cost. */
/** @typedef {(plan: Plan) => Outcome | Promise<Outcome>} Play */

/** A smaller plan has other timings, so it gets some more seeds to show the problem. */
const OTHER_SEEDS = 4;
/** Of more commands than this, half go at once. */
const BURST = 4;

/**
 * Returns the first seed that fails, and its smallest plan.
 *
 * @param {{ seed: number, runs: number }} seeds
 * @param {(seed: number) => Plan} draw
 * @param {Play} play
 * @param {number} workMax The limit for shrinking.
 */
export async function hunt({ seed: first, runs }, draw, play, workMax) {
  for (let seed = first; seed < first + runs; seed += 1) {
    const plan = draw(seed);
    const outcome = await play(plan);
    if (outcome.problem) return { seed, problem: outcome.problem, plan: await shrink(plan, outcome, play, workMax) };
  }
  return undefined;
}

/**
 * Returns a smaller plan with the same problem.
 *
 * @param {Plan} start
 * @param {Outcome} first
 * @param {Play} play
 * @param {number} workMax
 */
export async function shrink(start, first, play, workMax) {
  // Each run with an endless loop takes long.
  if (first.problem?.kind === "runaway") return start;
  let [plan, end, work] = [start, first.end, 0];
  const takes = async (/** @type {Plan} */ other, seeds = 0, latest = Infinity) => {
    for (let more = 0; more <= seeds && work < workMax; more += 1) {
      const tried = { ...other, seed: other.seed + more * 1_000_003 };
      const outcome = await play(tried);
      work += outcome.work;
      const { kind, sentence } = outcome.problem ?? {};
      if (kind !== first.problem?.kind || sentence !== first.problem?.sentence || outcome.end >= latest) continue;
      [plan, end] = [tried, outcome.end];
      return true;
    }
    return false;
  };

  if (plan.faults.length > 0) await takes({ ...plan, faults: [] });
  if (plan.isThorough) await takes({ ...plan, isThorough: false });
  for (const seeds of [0, OTHER_SEEDS, OTHER_SEEDS]) {
    if (plan.servers > 3) await takes({ ...plan, servers: 3 }, seeds);
    for (const fault of plan.faults.toReversed())
      await takes({ ...plan, faults: plan.faults.filter((one) => one !== fault) }, seeds);
    while (
      plan.commands.length > BURST &&
      (await takes({ ...plan, commands: plan.commands.filter((_, place) => place % 2 === 0) }))
    );
    for (const command of plan.commands.toReversed())
      await takes({ ...plan, commands: plan.commands.filter((one) => one !== command) });
  }

  for (const by of [800, 400, 200, 100, 50]) {
    const earlier = (/** @type {{ at: number }} */ one) => ({ at: one.at - by });
    if ([...plan.faults, ...plan.commands].some(({ at }) => at < by)) continue;
    const faults = plan.faults.map((one) => ({ ...one, ...earlier(one) }));
    await takes({ ...plan, faults, commands: plan.commands.map((one) => ({ ...one, ...earlier(one) })) }, 1, end);
  }

  for (const place of plan.faults.keys()) {
    const halved = () =>
      plan.faults.map((one, at) => (at === place ? { ...one, lasts: Math.floor(one.lasts / 2) } : one));
    while ((plan.faults[place]?.lasts ?? 0) > 20 && (await takes({ ...plan, faults: halved() }, 0, end)));
  }
  return plan;
}
