// @ts-check
// The labels of the picture and of the controls, in English or from a file like those in `static/tour`.

/** A key that the tour's files also have means the same there. `{name}` stands for a value. */
const ENGLISH = {
  // The controls.
  play: "Play",
  pause: "Pause",
  play_again: "Play again",
  write: "Write",
  reset: "Restart",
  step_back: "Step back",
  back: "Back",
  next: "Next",
  position: "Step {step} of {count}",
  position_start: "The start",
  click_hint: "Click a server to crash it, or a link to cut it.",
  changed_hint: "Next and Back return to the lesson.",
  changed: "You have changed this run.",
  ballot_yes: "{server} votes yes.",
  ballot_no: "{server} votes no.",
  ballot_none: "{server} doesn’t answer.",

  // The picture.
  cluster: "Raft cluster",
};

/** @typedef {(key: keyof typeof ENGLISH, values?: Record<string, unknown>) => string} Label */

/**
 * Returns the function that looks up a label. A label that `given` lacks stays English.
 *
 * @param {Record<string, string>} given
 * @returns {Label}
 */
export const createLabel =
  (given) =>
  (key, values = {}) =>
    (given[key] ?? ENGLISH[key]).replace(/\{(\w+)\}/g, (all, name) => `${values[name] ?? all}`);

export const english = createLabel({});

/**
 * Reads the file that the attribute `words` names.
 *
 * @param {string} url
 * @returns {Promise<{ label: Label, lang?: string }>}
 */
export async function loadLabels(url) {
  const response = await fetch(new URL(url, document.baseURI));
  const { page, picture, language } = await response.json();
  return { label: createLabel({ ...page, ...picture }), lang: language?.browsers?.[0] };
}
