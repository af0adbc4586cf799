// @ts-check
// Draws the panels that the simulator lays out as shapes: the roles and the clients.

import { make, set, termClass } from "./dom.js";

/** @import { Drawing, Point, Shape } from "./picture.js" */

/** The simulator chooses its type for a page with this font size. A figure with larger text scales the whole panel. */
const FONT_SIZE = 16;
/** The room of a panel that is not laid out, because the page hides it. */
const DEFAULT_ROOM = { width: 360, height: 240 };
/** The largest radius of a box's corners. */
const CORNER = 10;

/** @param {string} name */
export function createDrawing(name) {
  const svg = make("svg", { "aria-hidden": true });
  const box = make("div", { class: `drawn ${name}`, part: `panel ${name}`, role: "img", lang: "en", hidden: "" }, svg);
  /** The group of each shape, by its key. A shape that keeps its group glides to its new place. @type {Map<string, SVGElement>} */
  let groups = new Map();
  let drawn = "";

  return {
    box: /** @type {HTMLElement} */ (box),

    /** @param {(room: { width: number, height: number }) => Drawing} layOut @param {string} lang The language of the labels. */
    draw(layOut, lang) {
      const scale = Number.parseFloat(getComputedStyle(box).fontSize) / FONT_SIZE;
      const room = { width: box.clientWidth / scale, height: box.clientHeight / scale };
      const drawing = layOut(room.width > 0 && room.height > 0 ? room : DEFAULT_ROOM);
      const text = JSON.stringify([drawing, box.clientWidth]);
      if (text === drawn) return;
      drawn = text;

      set(box, { "aria-label": drawing.description });
      set(svg, { viewBox: `0 0 ${drawing.size.join(" ")}`, lang });
      groups = new Map(drawing.shapes.map((shape) => [shape.key, fill(groups.get(shape.key), shape)]));
      const kept = new Set(groups.values());
      for (const old of svg.querySelectorAll("g")) if (!kept.has(old)) old.remove();
      [...kept].forEach((group, place) => svg.children[place] !== group && svg.insertBefore(group, svg.children[place] ?? null));

      // The layout has estimated the width of each text, and the page's font can be wider.
      const texts = drawing.shapes.flatMap((shape) => ("text" in shape ? { shape, node: /** @type {SVGTextElement} */ (groups.get(shape.key)?.firstChild) } : []));
      for (const { shape, node } of texts.filter((it) => it.node.getComputedTextLength() > it.shape.width)) {
        set(node, { textLength: shape.width, lengthAdjust: "spacingAndGlyphs" });
      }
    },
  };
}

/** @param {SVGElement | undefined} old @param {Shape} shape */
function fill(old, shape) {
  const { at, tone, finish } = shape;
  const group = old ?? /** @type {SVGElement} */ (make("g"));
  set(group, { class: `${typeof tone === "number" ? termClass(tone) : `tone-${tone}`} is-${finish}${"to" in shape ? " line" : ""}` });
  group.style.transform = `translate(${at[0]}px,${at[1]}px)`;
  group.replaceChildren(...outline(shape));
  return group;
}

/** Returns the geometry, relative to the shape's position. @param {Shape} shape */
function outline(shape) {
  if ("radius" in shape) return [make("circle", { r: shape.radius })];
  if ("box" in shape) {
    const [width, height] = shape.box;
    return [make("rect", { width, height, rx: Math.min(CORNER, width / 4, height / 4) })];
  }
  if ("text" in shape) {
    const text = /** @type {SVGElement} */ (make("text", { dy: "0.35em" }, shape.text));
    Object.assign(text.style, { fontSize: `${shape.size}px`, textAnchor: shape.anchor });
    return [text];
  }

  const { at, via, to, head } = shape;
  const points = (/** @type {Point[]} */ list) => list.map(([x, y]) => `${x - at[0]} ${y - at[1]}`).join(" ");
  const line = make("path", { d: `M0 0${via ? "C" : "L"}${points([...(via ?? []), to])}` });
  return head ? [line, make("path", { class: "tip", d: `M${points([...head, to])}Z` })] : [line];
}
