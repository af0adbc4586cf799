// Waits for the page to be drawn, and converts it to lines of text, so that two moments can be compared.

import assert from "node:assert/strict";

/** Fails if two pictures differ, and prints only the lines that differ. */
export function assertSame(picture, expected, what = "the picture is the same") {
  const count = Math.max(picture.length, expected.length);
  const differing = Array.from({ length: count }, (_, at) => at).filter((at) => picture[at] !== expected[at]);
  const lines = differing.slice(0, 6).map((at) => `  ${at}: expected ${expected[at]?.trim()}, found ${picture[at]?.trim()}`);
  assert.ok(differing.length === 0, `${what}: ${differing.length} lines differ\n${lines.join("\n")}`);
}

/**
 * Converts an element to lines of text with sorted attributes, so that two elements can be compared. Runs in the page.
 */
export function drawnIn(root) {
  const lines = [];
  const visit = (node, depth) => {
    if (node.nodeType === Node.TEXT_NODE) {
      if (node.data.trim()) lines.push(" ".repeat(depth) + node.data.trim());
    } else if (node.nodeType === Node.ELEMENT_NODE) {
      // These two follow the person, and not the moment.
      const attributes = [...node.attributes].filter(({ name }) => name !== "tabindex" && name !== "data-lit");
      const words = attributes.map(({ name, value }) => `${name}=${value}`).sort();
      lines.push(" ".repeat(depth) + [node.localName, ...words].join(" "));
      node.childNodes.forEach((child) => visit(child, depth + 1));
    }
  };
  visit(root, 0);
  return lines;
}

/** Returns a line for each canvas in `root`, with its pixels. Runs in the page. */
export function pixelsIn(root) {
  return [...root.querySelectorAll("canvas")].map((canvas) => canvas.toDataURL());
}

/** Waits until the page has drawn the last change. */
export function painted(page) {
  return page.evaluate(async () => {
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    await globalThis.rendered?.();
  });
}
