// @ts-check
// The keys of the step bar, as in the page's `picture/steps`.

/**
 * The direction of each key of Back and Next. A presenter's clicker sends Page Up and Page Down.
 *
 * @type {Record<string, -1 | 1>}
 */
export const STEP_KEYS = { ArrowLeft: -1, Backspace: -1, PageUp: -1, ArrowRight: 1, PageDown: 1 };
