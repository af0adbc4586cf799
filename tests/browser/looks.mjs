// Automatic checks of the page's appearance: axe violations, cut-off text and overlaps.

import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";

const axe = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Returns the violations that axe finds in the current page. */
export async function violations(page, options = {}) {
  if (await page.evaluate(() => !globalThis.axe)) await page.evaluate(axe);
  const found = await page.evaluate(async (given) => (await globalThis.axe.run({ resultTypes: ["violations"], ...given })).violations, options);
  return found.map(({ id, help, nodes }) => `${id}: ${help}: ${nodes.map(({ target }) => target.join(" ")).join(", ")}`);
}

/**
 * Returns elements that leave the screen, overlap or have cut-off text. Only the log entries, the state machines in
 * their place, and the whiteboard's votes may scroll.
 */
export function cutOff(page) {
  return page.evaluate(() => {
    const found = [];
    const root = document.documentElement;
    if (root.scrollWidth > innerWidth) found.push(`the page is ${root.scrollWidth} px wide`);
    const log = '[aria-label^="Log entries"], [aria-label="Keys and values"], [aria-label="Votes"]';
    /** Returns the width that a select needs for its text. */
    const room = (select) => {
      const copy = select.cloneNode(true);
      copy.selectedIndex = select.selectedIndex;
      copy.style = "position: absolute; width: max-content; max-width: none; field-sizing: content";
      select.after(copy);
      const { offsetWidth } = copy;
      copy.remove();
      return offsetWidth;
    };
    const name = (element) => `${element.localName}.${element.getAttribute("class")} “${element.textContent.trim().slice(0, 40)}”`;
    for (const element of document.body.querySelectorAll("*")) {
      const { width, height } = element.getBoundingClientRect();
      if (element.closest("dialog:not([open])") || width <= 1 || height <= 1) continue;
      if (element instanceof SVGElement) continue;
      if (element instanceof HTMLInputElement) {
        if (element.scrollWidth > element.clientWidth + 1) found.push(`the value “${element.value}” is cut`);
        continue;
      }
      if (element instanceof HTMLSelectElement) {
        const words = element.selectedOptions[0]?.textContent ?? "";
        if (room(element) > element.offsetWidth + 1 && !element.form?.innerText.includes(words)) found.push(`the choice “${words}” is cut`);
        continue;
      }
      // The log may scroll, but its entries must not be cut off.
      if (element.closest(log) && element.closest("button") === null) continue;
      const { overflowX, overflowY, position, textOverflow, webkitLineClamp } = getComputedStyle(element);
      // Text with an ellipsis is fine if its tooltip has the full text.
      if (webkitLineClamp !== "none" && element.closest("[title]")?.title === element.textContent.replace("\u200b", "")) continue;
      if (textOverflow === "ellipsis" && element.title === element.textContent.trim()) continue;
      const { top, left } = element.getBoundingClientRect();
      const floats = position === "absolute" || position === "fixed";
      if (floats && (top + scrollY < 0 || left < 0) && element.textContent.trim() && element.localName !== "a") {
        found.push(`${name(element)} leaves the screen`);
      }
      const hides = (overflow) => overflow === "hidden" || overflow === "clip";
      if (hides(overflowX) && element.scrollWidth > element.clientWidth) found.push(`${name(element)} is cut at its side`);
      if (hides(overflowY) && element.scrollHeight > element.clientHeight) found.push(`${name(element)} is cut below`);
      if (overflowX === "auto" && element.scrollWidth > element.clientWidth) found.push(`${name(element)} scrolls sideways`);
    }
    for (const panel of document.querySelectorAll("main > :not(.doing, .views), .doing > *, .views > *")) {
      const { bottom } = panel.getBoundingClientRect();
      const beyond = [...panel.children].filter((child) => child.getBoundingClientRect().bottom > bottom + 1);
      const hides = getComputedStyle(panel).overflowY !== "visible";
      if (beyond.length > 0 && !hides) found.push(`${name(panel)} spills over what is below`);
    }
    // A comparison of two clusters has two pictures.
    for (const picture of document.querySelectorAll('[aria-label^="Servers and links"]')) {
      const frame = picture.getBoundingClientRect();
      for (const text of picture.querySelectorAll("text")) {
        const { left, right, top, bottom } = text.getBoundingClientRect();
        const inside = left >= frame.left && right <= frame.right && top >= frame.top && bottom <= frame.bottom;
        if (!inside) found.push(`“${text.textContent}” leaves the picture`);
      }
      const words = [...picture.querySelectorAll("text"), ...picture.parentElement.querySelectorAll("button")];
      const placed = words.map((text) => ({ words: text.textContent, box: text.getBoundingClientRect() }));
      placed.forEach((one, at) => {
        for (const other of placed.slice(at + 1)) {
          const width = Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left);
          const height = Math.min(one.box.bottom, other.box.bottom) - Math.max(one.box.top, other.box.top);
          if (width > 2 && height > 3) found.push(`“${other.words}” lies on “${one.words}”`);
        }
      });
    }
    return found;
  });
}

/**
 * Returns the texts on the page that are smaller than 11 px, that lie on another text, or that their box cuts off.
 *
 * It measures each line of each text, in HTML and SVG. Text that is scrolled out of its list doesn't count, and neither
 * does text below a card, a menu or the time bar, which have their own background. It can't read a canvas.
 */
export function illegible(page) {
  return page.evaluate(() => {
    const SMALLEST_TYPE = 11;
    const found = new Set();

    function intersect(one, other) {
      const [left, top] = [Math.max(one.left, other.left), Math.max(one.top, other.top)];
      const [right, bottom] = [Math.min(one.right, other.right), Math.min(one.bottom, other.bottom)];
      return new DOMRect(left, top, Math.max(right - left, 0), Math.max(bottom - top, 0));
    }

    /** Returns the visible part of a line, its layer, and whether it loses letters that no scrolling brings back. */
    function place(element, line) {
      const placed = { box: line, layer: document.body, isCut: false };
      const scrolls = element.closest(".scroll") !== null;
      for (let parent = element; parent !== document.body; parent = parent.parentElement) {
        const { overflow, position } = getComputedStyle(parent);
        if (overflow !== "visible") {
          const rest = intersect(placed.box, parent.getBoundingClientRect());
          const loses = rest.width < placed.box.width - 1 || rest.height < placed.box.height * 0.75;
          placed.isCut ||= loses && !overflow.includes("auto") && (!scrolls || parent.closest("button") !== null);
          placed.box = rest;
        }
        if (/fixed|sticky/.test(position) && placed.layer === document.body) placed.layer = parent;
        if (position === "fixed") break;
      }
      return placed;
    }

    function typeOf(element, pseudo) {
      const matrix = element.getScreenCTM?.();
      const scale = matrix ? Math.hypot(matrix.a, matrix.b) : element.currentCSSZoom;
      return Number.parseFloat(getComputedStyle(element, pseudo).fontSize) * scale;
    }

    function checkType(words, size) {
      if (size < SMALLEST_TYPE - 0.05) found.add(`“${words}” has a type of only ${size.toFixed(1)} px`);
    }

    const lines = [];
    for (const element of document.querySelectorAll("#app *")) {
      if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;

      for (const pseudo of ["::before", "::after"]) {
        const { content, display } = getComputedStyle(element, pseudo);
        if (/^"[^"]*\w/.test(content) && display !== "none") checkType(content, typeOf(element, pseudo));
      }

      for (const node of element.childNodes) {
        const words = node.nodeType === Node.TEXT_NODE && node.data.trim().slice(0, 30);
        if (!words) continue;
        const range = new Range();
        range.selectNode(node);
        for (const line of range.getClientRects()) {
          const { box, layer, isCut } = place(element, line);
          // Text for screen readers has a box of one pixel.
          if (box.width <= 1 || box.height <= 1) continue;
          checkType(words, typeOf(element));
          if (isCut || box.left < -1 || box.right > innerWidth + 1) found.add(`“${words}” is cut off`);
          lines.push({ words, box, layer, height: line.height });
        }
      }
    }

    for (const [at, one] of lines.entries()) {
      for (const other of lines.slice(at + 1)) {
        // The box of a line is higher than its letters, so the boxes of close lines may touch.
        const { width, height } = intersect(one.box, other.box);
        const overlaps = width > 2 && height > Math.min(one.height, other.height) / 3;
        if (overlaps && one.layer === other.layer) found.add(`“${other.words}” lies on “${one.words}”`);
      }
    }
    return [...found];
  });
}

/** Returns the lines of a ring that cross a text, or the inside of a server. */
export function crossings(ring) {
  return ring.evaluate((svg) => {
    const texts = [...svg.querySelectorAll("text")].map((text) => ({ name: text.textContent, box: text.getBBox() }));
    const discs = [...svg.querySelectorAll(".rim")].map((rim) => ({ name: rim.parentElement.id, box: rim.getBBox() }));
    const inText = ({ x, y }) => texts.find(({ box }) => x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height);
    const inDisc = ({ x, y }) => discs.find(({ box }) => Math.hypot(x - box.x - box.width / 2, y - box.y - box.height / 2) < box.width / 2 - 1);

    return [...svg.querySelectorAll(".wire, .link .line, .client .way, .cut-line")].flatMap((line) => {
      const points = Array.from({ length: line.getTotalLength() / 4 }, (_, step) => line.getPointAtLength(4 * step));
      const crossed = points.map((point) => inText(point) ?? inDisc(point)).find(Boolean);
      return crossed ? [`${line.getAttribute("class")} crosses “${crossed.name}”`] : [];
    });
  });
}

/**
 * Returns controls that something else covers, or that are not on the screen. A page that scrolls may cover its content
 * with the time bar, and menus and dialogs may cover everything.
 */
export function covered(page) {
  return page.evaluate(() => {
    if (document.querySelector("dialog[open], :popover-open")) return [];
    const time = '[aria-label="Time"]';
    const fixed = [...document.querySelectorAll(`header button, ${time} .controls :is(button, select), ${time} [role=slider]`)];
    const scrolls = document.scrollingElement.scrollHeight > innerHeight + 1;
    const servers = scrolls ? [] : [...document.querySelectorAll('[aria-label^="Servers and links"] [data-server]')];
    return [...fixed, ...servers].flatMap((control) => {
      const { x, y, width, height } = control.getBoundingClientRect();
      if (width <= 1 || height <= 1 || !control.checkVisibility({ visibilityProperty: true })) return [];
      const top = document.elementFromPoint(x + width / 2, y + height / 2);
      if (top && (control.contains(top) || top.contains(control))) return [];
      // A server that takes no clicks lets them through to the sheet below it.
      if (top?.matches(".ring .sheet") && getComputedStyle(control).pointerEvents === "none") return [];
      const name = control.ariaLabel ?? control.textContent.trim();
      return [`“${name}” is ${top ? `covered by ${top.localName}.${top.getAttribute("class")}` : "not on the screen"}`];
    });
  });
}

/** Returns controls that are smaller than a finger (44 px), including their invisible touch area. */
export function tooSmall(page) {
  return page.evaluate(() => {
    const found = [];
    for (const element of document.querySelectorAll("button, select, input, summary, [role=button]")) {
      const { width, height } = element.getBoundingClientRect();
      if (width <= 1 || element.closest("dialog:not([open])")) continue;
      // These may be smaller: lines of the ring, marks of the time bar (there are buttons for them, too), log entries,
      // which fill their cells, and links in a sentence.
      if (element.closest("svg") || element.tabIndex < 0 || element.closest("p, li, dd, td, [role=cell]")?.matches("p, td, dd, [role=cell]")) continue;
      const label = element.closest("label")?.getBoundingClientRect();
      const grown = getComputedStyle(element, "::after");
      const more = grown.content !== "none" && grown.position === "absolute" ? -2 * Number.parseFloat(grown.top) : 0;
      const [wide, high] = [Math.max(width + more, label?.width ?? 0), Math.max(height + more, label?.height ?? 0)];
      if (wide < 40 || high < 43.5) found.push(`“${element.ariaLabel ?? element.textContent.trim() ?? element.id}” ${element.localName}#${element.id} is ${wide} × ${high}`);
    }
    return found;
  });
}
