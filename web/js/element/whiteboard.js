// @ts-check
// Turns the text of a whiteboard into a simulation with beats: one for the start, and one for each line.

import { ask, Simulation, whiteboardExamples } from "../index.js";
import { commandOf } from "./words.js";

/** An impossible line changes nothing, but its beat needs a time of its own. In simulated milliseconds. */
const REFUSAL_PAUSE = 1;

/**
 * Returns the name of an example or the text: the value of the attribute, or without a value, the content of the element.
 *
 * @param {Element} element
 */
export function readWhiteboard(element) {
  const value = element.getAttribute("whiteboard");
  const content = (element.querySelector("pre, script") ?? element).textContent ?? "";
  // React 18 writes `true` into an attribute without a value.
  const text = value && value !== "true" ? value : content;

  // A tab separates cells, so the indentation of the page must go.
  const lines = text.replace(/^\s*\n/, "").trimEnd().split("\n");
  const indentation = lines.reduce((least, line) => (line.trim() ? Math.min(least, line.search(/\S/)) : least), Infinity);
  return lines.map((line) => line.slice(indentation)).join("\n");
}

/**
 * Returns the simulation at its end, the beats, and the options for the picture.
 *
 * @param {string} given The name of an example, or a text.
 */
export function playWhiteboard(given) {
  const answer = ask(/^[\w-]+$/.test(given) ? example(given) : given);
  const flaw = answer.possible === false ? ` ${answer.origin.headline} ${answer.origin.reason}` : "";
  const scenario = toScenario(answer, flaw);
  const sim = Simulation.fromScenario(scenario);

  /** @type {{ steps: { at: number, say?: string }[] }} */
  const { steps } = JSON.parse(scenario);
  const told = steps.filter(({ say }) => say !== undefined);
  // The scenario's own opening is for the lab, which calls the servers S1, S2 and so on.
  const opening = [...answer.question, "These are the logs at the start."].join(" ") + flaw;
  const beats = told.map(({ at, say }, place) => ({ at, text: place ? say : opening }));

  const refused = answer.steps[answer.step];
  if (refused) {
    sim.advance(REFUSAL_PAUSE);
    beats.push({ at: sim.now, text: `“${refused.text}” is impossible. ${refused.sentences.join(" ")} ${refused.note}`.trim() });
  }

  const names = answer.servers.map(({ name }) => name);
  return { sim, beats, shown: { names, first: answer.firstIndex, command: givenCommand } };
}

/**
 * Returns the author's command. The simulation stores an entry without one as a no-op, which the author never wrote.
 *
 * @param {import("../index.js").LogEntry} entry
 */
const givenCommand = (entry) => (entry.op || entry.membership ? commandOf(entry) : "");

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
