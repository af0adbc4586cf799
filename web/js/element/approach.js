// @ts-check
// Delays the download of the simulator until a figure is near the screen, or a script needs it. All figures of a page share
// one download, so the first demand starts them all.

/** The distance from the screen at which a figure starts the download: about one screen of scrolling. */
const MARGIN = "100%";
/**
 * A script can listen for `ready` before the element is defined, and nothing reveals such a listener. A page with scripts of its
 * own therefore gets its figures after this time at the latest, in milliseconds.
 */
const PATIENCE = 5_000;

/** Starts the download. @type {(value?: unknown) => void} */
export let demand;
const demanded = new Promise((resolve) => (demand = resolve));

/**
 * Resolves when the download should start.
 *
 * @param {Element} element
 */
export async function approach(element) {
  const observer = new IntersectionObserver(
    (entries) => {
      // An element without a box, as on a hidden slide, can appear at any moment.
      if (entries.some(({ isIntersecting }) => isIntersecting) || element.getClientRects().length === 0) demand();
    },
    { rootMargin: MARGIN },
  );
  observer.observe(element);

  const programs = [...document.scripts].filter(({ type }) => /^(module|.*javascript|)$/.test(type));
  const timer = programs.length > 1 ? setTimeout(demand, PATIENCE) : undefined;
  await demanded;
  observer.disconnect();
  clearTimeout(timer);
}
