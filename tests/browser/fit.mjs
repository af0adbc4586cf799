// Finds the parts of a picture that a reader can't see without scrolling.
//
// An element is hidden if it isn't drawn, leaves the window, is clipped by a parent, lies under another element, or is
// too small. Each function measures in one call into the page, so a test can afford it on every beat.

import { painted } from "./picture.mjs";

/** The windows that every screen of "Learn" must fit. The first one is 1280×720 at a zoom of 200 %. */
export const SIZES = {
  "200 % zoom": { width: 640, height: 360 },
  "an upright phone": { width: 390, height: 844 },
  "a phone on its side": { width: 844, height: 390 },
  "a laptop": { width: 1280, height: 720 },
  "a large screen": { width: 1920, height: 1080 },
};

/** A frame in another page, for `?view=embed`. */
export const FRAME = { width: 800, height: 500 };

/**
 * The smallest legible sizes, in pixels of the window: the type, the disc of a server, that of one among more than
 * seven, and any other element. The touch area of a server is 32 pixels wider than its disc.
 */
const LEAST = { type: 11, disc: 28, crowded: 20, box: 14 };

/** @typedef {{ left: number, top: number, right: number, bottom: number }} Box */

/**
 * Returns a line for each hidden server or entry, and for each button below the picture that can't be reached.
 *
 * It checks the servers of all rings, the name of each log, and each entry that is drawn in a log. With
 * `entries`, logs may scroll: then only these entries and those that the text names must be visible, and a log whose
 * beginning is out of sight must say so.
 *
 * @example
 * assert.deepEqual(await hidden(page), []);
 * assert.deepEqual(await hidden(page, { entries: ["S1/2"], also: [".is-receipt"] }), []);
 *
 * @param {import("playwright-core").Page} page
 * @param {{entries?: string[], also?: string[]}} [wanted] `also` has selectors of more elements that must be visible.
 * @returns {Promise<string[]>}
 */
export async function hidden(page, { entries, also = [] } = {}) {
  const wanted = { entries, also, least: LEAST };
  const flaws = await page.evaluate(measure, wanted);
  if (flaws.length === 0) return flaws;

  // Yew postpones a part of a long drawing, so the logs can need two frames to fit a new size. Only a flaw that stays counts.
  await painted(page);
  return page.evaluate(measure, wanted);
}

/** Runs in the page. @param {{ entries?: string[], also: string[], least: typeof LEAST }} wanted */
async function measure({ entries, also, least }) {
  /** @param {string} selector @param {ParentNode} root */
  const all = (selector, root = document) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);
  /** @param {Element} element */
  const nameOf = (element) => [element.localName, ...element.classList].join(".");

  // A panel that has changed its size is measured and drawn again at the end of the next frame.
  await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  await Reflect.get(globalThis, "rendered")?.();

  /** Whether `box` reaches out of `outer` by more than a rounding error. @param {Box} box @param {Box} outer */
  const leaves = (box, outer) =>
    Math.max(outer.left - box.left, box.right - outer.right, outer.top - box.top, box.bottom - outer.bottom) > 1.5;

  /** Returns the parent that cuts off a part of the element. @param {Element} element @param {Box} box */
  function clipper(element, box) {
    for (let parent = element.parentElement; parent && parent !== document.body; parent = parent.parentElement) {
      const { overflow, contain } = getComputedStyle(parent);
      const clips = overflow !== "visible" || /strict|paint/.test(contain);
      if (clips && leaves(box, parent.getBoundingClientRect())) return parent;
    }
    return undefined;
  }

  /**
   * Returns an element above the middle of the element or near one of its sides. Lines may touch a server.
   *
   * @param {Element} element @param {DOMRect} box
   */
  function cover(element, { left, top, width, height }) {
    const own = element.closest("svg, .place") ?? element;
    const points = [[0.5, 0.5], [0.15, 0.5], [0.85, 0.5], [0.5, 0.15], [0.5, 0.85]];
    const above = points.map(([x, y]) => document.elementFromPoint(left + x * width, top + y * height));
    return above.find((other) => other && !own.contains(other) && !other.contains(own));
  }

  /** Returns the size of an element's type in the window. A style can enlarge the whole element. @param {Element} element */
  const typeOf = (element) => Number.parseFloat(getComputedStyle(element).fontSize) * element.currentCSSZoom;

  /** Returns the reason why an element is hidden, or `undefined`. @param {Element | null | undefined} element */
  function flaw(element, size = least.box, words = element) {
    const box = element?.getBoundingClientRect();
    if (!element || !words || !box?.width || !element.checkVisibility({ visibilityProperty: true })) return "is not drawn";
    if (leaves(box, { left: 0, top: 0, right: innerWidth, bottom: innerHeight })) return "is outside the window";

    const parent = clipper(element, box);
    if (parent) return `is clipped by ${nameOf(parent)}`;

    const above = cover(element, box);
    if (above) return `is covered by ${nameOf(above.closest("section, header, dialog") ?? above)}`;

    const smaller = Math.min(box.width, box.height);
    if (smaller < size - 0.5) return `has only ${Math.round(smaller)} px`;
    if (typeOf(words) < least.type - 0.1) return `has a type of only ${typeOf(words).toFixed(1)} px`;
    return undefined;
  }

  /** @type {string[]} */
  const found = [];
  /** @param {string} name @param {string | undefined} reason */
  const report = (name, reason) => reason && found.push(`${name} ${reason}`);

  const rings = all(".ring").filter((ring) => ring.checkVisibility());
  for (const server of rings.flatMap((ring) => all("[data-server]", ring))) {
    const name = server.nextElementSibling?.querySelector(".name") ?? null;
    const disc = all("[data-server]", server.parentElement ?? server).length > 7 ? least.crowded : least.disc;
    // A server that is no member has a smaller disc on purpose.
    const size = server.matches(".learner, .outside, .leaving") ? least.box : disc;
    report(`server ${name?.textContent}`, flaw(server.querySelector(".rim"), size, name));
  }

  for (const log of all('.log [aria-label^="Log entries"]:has([role=table])')) {
    const names = all("[role=rowheader]", log);
    const [table] = all("[role=table]", log);
    const rows = Number(table.ariaRowCount) - 1;
    if (names.length < rows) report(`${rows - names.length} logs`, "are not drawn");
    for (const name of names) report(`the log of ${name.firstChild?.textContent}`, flaw(name));

    const text = document.querySelector("#beat-text")?.textContent ?? "";
    const indexes = [...text.matchAll(/\b(?:entry|entries|index) (\d+)/gi)].map(([, index]) => index);
    const named = [
      ...all("#beat-text [data-points^=entry-]").map((word) => word.dataset.points ?? ""),
      ...indexes.flatMap((index) => names.map((name) => `${name.id.replace("row", "entry")}-${index}`)),
    ];
    const listed = entries?.map((entry) => entry.replace(/^S(\d+)\//, "entry-$1-"));
    const columns = Number(table.ariaColCount);
    const head = (/** @type {number} */ index) => log.querySelector(`[role=columnheader][aria-colindex="${index + 1}"]`);
    const isScrolledAway = (/** @type {number} */ index) => index > 0 && index < columns && flaw(head(index), 0);
    for (const id of new Set(listed ? [...listed, ...named] : all(".cell", log).map((cell) => cell.id))) {
      const [server, index] = id.split("-").slice(-2);
      const cell = document.getElementById(id);
      // A beat can point at the place of an entry that is gone.
      if (cell || isScrolledAway(Number(index))) report(`entry ${index} of S${server}`, flaw(cell));
    }

    const hasMark = listed && getComputedStyle(names[0], "::after").content !== "none";
    if (log.scrollLeft > 1 && !hasMark) report("the beginning of the logs", "is cut off");
  }

  for (const selector of [".tickets tbody th", ".data dd"]) {
    for (const element of all(selector)) report(`${selector} “${element.textContent}”`, flaw(element, least.type));
  }
  for (const selector of also) {
    const elements = all(selector);
    if (elements.length === 0) report(selector, "is not drawn");
    for (const element of elements) report(`${selector} “${element.textContent}”`, flaw(element, least.type));
  }

  // The text may scroll to a button, but the page must stay in its place.
  for (const button of all(".player :is(button, input)").filter((button) => button.checkVisibility())) {
    const scroller = clipper(button, button.getBoundingClientRect());
    const before = scroller?.scrollTop ?? 0;
    if (scroller && /auto|scroll/.test(getComputedStyle(scroller).overflowY)) {
      scroller.scrollTop += button.getBoundingClientRect().top - scroller.getBoundingClientRect().top;
    }
    report(`the button “${button.ariaLabel ?? button.textContent}”`, flaw(button, 24));
    if (scroller) scroller.scrollTop = before;
  }
  return found;
}
