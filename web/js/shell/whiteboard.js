// @ts-check
// `ask`: the answers of a whiteboard as plain data, with methods for their other forms.

import * as generated from "../pkg/raftarium.js";
import { plain } from "./plain.js";
import { guard } from "./start.js";

/** @type {typeof import("../index.js").ask} */
export function ask(given, options) {
  // The methods read the whiteboard again, when the caller may have changed an array.
  const text = plain(given);
  const answer = guard.call(generated.whiteboardAnswer, text, options);
  const moment = { step: answer.step };

  /** @type {Omit<generated.Whiteboard, keyof generated.WhiteboardAnswer>} */
  const forms = {
    toText: (contents) => guard.call(generated.whiteboardText, text, moment, contents),
    toMarkdown: (contents) => guard.call(generated.whiteboardMarkdown, text, moment, contents),
    toMermaid: () => guard.call(generated.whiteboardMermaid, text, moment),
    toSVG: () => guard.call(generated.whiteboardSVG, text, moment),
    toScenario: () => guard.call(generated.whiteboardScenario, text, moment),
    findHarm(limits) {
      const [harm, words, markdown] = guard.call(generated.whiteboardHarm, text, moment, limits);
      return withMethods(harm, { toText: () => words, toMarkdown: () => markdown });
    },
  };
  return withMethods(answer, forms);
}

/**
 * Adds methods that are not enumerable, so `postMessage` and comparisons see only the data. They are configurable, because
 * a proxy must not wrap a constant property.
 *
 * @template {object} Data
 * @template {object} Methods
 * @param {Data} data
 * @param {Methods} methods
 */
function withMethods(data, methods) {
  for (const [name, value] of Object.entries(methods)) Object.defineProperty(data, name, { value, configurable: true });
  return /** @type {Data & Methods} */ (data);
}

/** @type {typeof import("../index.js").whiteboardExamples} */
export function whiteboardExamples() {
  return guard.call(generated.whiteboardExamples);
}
