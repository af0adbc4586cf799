// @ts-check
// Turns the text of a whiteboard into a simulation with beats: one for the start, and one for each line. The element
// loads this module only for a whiteboard.

import { ask, Simulation, whiteboardExamples } from "../index.js";
import { drawAnswers } from "./answers.js";

/** An impossible line changes nothing, but its beat needs a time of its own. In simulated milliseconds. */
const REFUSAL_PAUSE = 1;

/**
 * Returns the simulation at its end, the beats, and the options for the picture.
 *
 * @param {string} given The name of an example, or a text.
 */
export function playWhiteboard(given) {
  const text = /^[\w-]+$/.test(given) ? example(given) : given;
  const answer = ask(text);
  const flaw = answer.possible === false ? ` ${answer.origin.headline} ${answer.origin.reason}` : "";
  const scenario = toScenario(answer, flaw);
  const sim = Simulation.fromScenario(scenario);

  /** @type {{ steps: { at: number, say?: string }[] }} */
  const { steps } = JSON.parse(scenario);
  const [start, ...times] = steps.filter(({ say }) => say !== undefined).map(({ at }) => at);
  const played = answer.steps.slice(0, times.length).map((step, place) => noted(times[place] ?? 0, step));
  // The scenario's own opening is for the lab, which calls the servers S1, S2 and so on.
  const beats = [{ at: start, text: opening(answer) + flaw }, ...played];

  const refused = answer.steps[answer.step];
  if (refused) {
    sim.advance(REFUSAL_PAUSE);
    beats.push(noted(sim.now, { ...refused, sentences: [`“${refused.text}” is impossible.`, ...refused.sentences] }));
  }

  const names = answer.servers.map(({ name }) => name);
  /** The answers of each step, once it was displayed. @type {import("../index.js").Whiteboard[]} */
  const answers = [];
  /** @param {HTMLElement} table @param {number} step */
  const annotate = (table, step) => drawAnswers(table, (answers[step] ??= ask(text, { step })));
  const unread = answer.unread.map(({ line, text: words }) => `Line ${line} was not understood: “${words}”.`).join(" ");
  return { sim, beats, shown: { names, first: answer.firstIndex, annotate, unread } };
}

/**
 * Returns the beat of a step. The author's note comes first and in bold, because our sentences can fill a phone's screen.
 *
 * @param {number} at
 * @param {{ note: string, sentences: string[] }} step
 */
function noted(at, { note, sentences }) {
  const words = sentences.join(" ");
  const pieces = note ? [{ words: note, isBold: true }, { words: words && ` ${words}` }] : undefined;
  return { at, text: `${note} ${words}`.trim(), pieces };
}

/**
 * Returns the text of the first beat. Steps lead up to their answer, so only a figure without steps begins with its verdict.
 *
 * @param {import("../index.js").Whiteboard} answer
 */
function opening({ question, steps, possible, verdict }) {
  const hasVerdict = question.length > 0 && steps.length === 0 && possible !== false;
  return [...question, hasVerdict ? verdict : "These are the logs at the start."].join(" ");
}

/** @param {string} name */
function example(name) {
  const examples = whiteboardExamples();
  const found = examples.find((one) => one.name === name);
  if (found) return found.text;
  throw new Error(`There is no whiteboard "${name}". The examples are ${examples.map((one) => one.name).join(", ")}.`);
}

/**
 * Returns the scenario. If there is none, the error also names the rule that the logs break.
 *
 * @param {import("../index.js").Whiteboard} answer
 * @param {string} flaw
 */
function toScenario(answer, flaw) {
  try {
    return answer.toScenario();
  } catch (error) {
    if (error instanceof Error) error.message += flaw;
    throw error;
  }
}
