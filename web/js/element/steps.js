// @ts-check
// The keys and the words of the step bar, as in the page's `picture/steps`.

/**
 * The direction of each key of Back and Next. A presenter's clicker sends Page Up and Page Down.
 *
 * @type {Record<string, -1 | 1>}
 */
export const STEP_KEYS = { ArrowLeft: -1, Backspace: -1, PageUp: -1, ArrowRight: 1, PageDown: 1 };

/** Names the displayed step. Step 0 is the situation before the first step. @param {number} step @param {number} count */
export const position = (step, count) => (step ? `Step ${step} of ${count}` : "The start");
