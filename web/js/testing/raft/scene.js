// @ts-check
// Turns a traced run and its problem into a scene: the steps to play, and those among them that tell the story.

import { prevents } from "./causality.js";
import { recordingOf } from "./lines.js";

/** @typedef {import("./trace.js").Step} Step */
/** @typedef {import("../hunt.js").Problem} Problem */

/**
 * @typedef {object} Scene
 * @property {string} kind That of the problem.
 * @property {string} title
 * @property {string[]} sentences
 * @property {string[]} questions The possible reasons: names that look misspelt, and those of the problem.
 * @property {import("./sentences.js").Name | undefined} sentence The sentence of the task that the program departs
 *   from.
 * @property {string | undefined} variable The variable that the wrong step has set, or `timer`.
 * @property {unknown} error The value that the program has thrown.
 * @property {number} servers
 * @property {number} faults
 * @property {string} recording
 * @property {Step[]} steps
 * @property {import("./trace.js").Packet[]} packets
 * @property {number[]} story The places of the steps that tell the story.
 * @property {number} focus The place of the step that shows the problem best.
 * @property {number | undefined} departure In a run with harm, the place of the first wrong step.
 */

export const STEPS_MAX = 2_000;
const STORY_MAX = 30;
/** A cluster without progress repeats itself, so its run ends this long after the faults at the usual pace. */
const REPEATS_AFTER = 1_000;
/** A story has all faults, and about this number of steps in all. */
const STORY = 24;
/** The story of a scripted situation has at most this number of steps after the wrong one. */
const AFTERWARDS = 4;
/** The number of steps in which the guilty server last changed its variables. */
const CHANGES = 2;

/**
 * Returns the steps in which a server changes variables, with their names.
 *
 * @param {Step[]} steps
 * @param {number | undefined} id
 */
function changesOf(steps, id) {
  const own = steps.flatMap(({ server }, place) =>
    server && server.id === id ? [{ place, variables: server.variables }] : [],
  );
  return own.flatMap(({ place, variables }, at) => {
    const before = own[at - 1]?.variables;
    const changed = variables.filter(
      ({ name, value }) => before && before.find((one) => one.name === name)?.value !== value,
    );
    return changed.length > 0 ? [{ place, names: changed.map(({ name }) => name) }] : [];
  });
}

/**
 * Returns the number of steps that belong to a problem.
 *
 * @param {Step[]} steps
 * @param {Problem} problem
 * @param {number} pace
 */
function lengthOf(steps, { event, since }, pace) {
  const own = steps.findIndex((step) => step.event === event) + 1;
  if (since === undefined) return own || steps.length;
  return Math.max(own, steps.findLastIndex(({ at }) => at <= since + REPEATS_AFTER * pace) + 1);
}

/**
 * Shortens a long run by its earliest quiet steps, so that its story keeps its beginning.
 *
 * @param {Step[]} steps
 * @param {(number | undefined)[]} events These events stay, too.
 */
function thinned(steps, events) {
  const quiet = steps.filter(({ weight, event }) => weight === 0 && !events.includes(event));
  const dropped = new Set(quiet.slice(0, Math.max(0, steps.length - STEPS_MAX)));
  return steps.filter((step) => !dropped.has(step)).slice(-STEPS_MAX);
}

/**
 * Returns the places of the main steps, and says what the quiet ones among them change.
 *
 * @param {Step[]} steps
 * @param {number[]} named
 * @param {number | undefined} server
 */
function storyOf(steps, named, server) {
  const placesOf = (/** @type {number} */ weight) =>
    steps.flatMap((step, place) => (step.weight === weight ? [place] : []));
  const changes = changesOf(steps, server).slice(-CHANGES);
  for (const { place, names } of changes) {
    const step = /** @type {Step} */ (steps[place]);
    if (step.weight === 0)
      steps[place] = { ...step, words: `${step.words} This changes ${names.slice(0, 4).join(", ")}.` };
  }

  const story = new Set([...named, ...placesOf(2), ...changes.map(({ place }) => place)]);
  for (const place of placesOf(1).slice(-Math.max(STORY / 2, STORY - story.size))) story.add(place);
  const spare = [...story].filter((place) => !named.includes(place)).sort((a, b) => a - b);
  return [...new Set([...named, ...spare.slice(named.length - STORY_MAX)])].sort((a, b) => a - b);
}

/**
 * @param {Problem} problem
 * @param {{ cluster: import("./cluster.js").Cluster, watch: import("./watch.js").Watch }} run It must have a trace.
 * @param {"main" | "all"} tells A scripted situation is short, and can go on after the wrong step to show its effect.
 * @returns {Scene}
 */
export function sceneOf(problem, { cluster, watch }, tells = "main") {
  const { kind, title, sentences, sentence, variable, error, event, server, related = [], questions = [] } = problem;
  const { world, machines } = cluster;
  const trace = /** @type {import("./trace.js").Trace} */ (cluster.trace);

  const end = tells === "all" ? trace.steps.length : lengthOf(trace.steps, problem, world.pace);
  const steps = thinned(trace.steps.slice(0, end), [problem.cause?.event, ...related]);
  const placeOf = (/** @type {number | undefined} */ number) => {
    const place = steps.findIndex((step) => step.event === number);
    return place < 0 ? undefined : place;
  };
  const lastOwn = steps.findLast((step) => step.server?.id === server);
  const focus = placeOf(event) ?? placeOf(lastOwn?.event || undefined) ?? Math.max(0, steps.length - 1);

  // An unfinished program breaks many rules that have nothing to do with the harm. A missing save needs a crash.
  const hasCrash = steps.some((step) => step.server?.role === "down");
  const first =
    problem.cause ?? watch.first((name) => prevents(name, kind, watch.harm) && (hasCrash || name !== "persist"));
  const departure = placeOf(first?.event);
  const wrong = steps[departure ?? -1];
  if (departure !== undefined && wrong)
    steps[departure] = { ...wrong, words: `Mistake: ${first?.sentences[0]}`, weight: 1 };

  const named = [focus, departure, ...related.map(placeOf)].filter((place) => place !== undefined);
  const around = [...steps.keys()].slice(0, focus + AFTERWARDS + 1).slice(-STORY_MAX);
  const [from, until] = [steps[0]?.at ?? 0, steps.at(-1)?.at ?? 0];
  const servers = machines.flatMap((machine) => machine.server ?? []);
  return {
    kind,
    title,
    sentences,
    questions: [...trace.spelling.questions(cluster.setup.Raft, servers), ...questions],
    sentence,
    variable,
    error,
    servers: world.ids.length,
    faults: world.faults.filter((start) => start <= until).length,
    recording: recordingOf(world, { steps: trace.steps.slice(0, end), events: trace.events }, problem),
    steps,
    packets: trace.packets.filter(({ sent, arrives }) => arrives >= from && sent <= until).slice(-4 * STEPS_MAX),
    story:
      steps.length === 0
        ? []
        : tells === "all"
          ? around
          : storyOf(steps, named, sentence && server ? server : undefined),
    focus,
    departure,
  };
}
