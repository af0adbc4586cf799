// Creates and changes elements.

// Creates an element of HTML, or of SVG if `name` is one of these.
export function make(name, attributes = {}, ...children) {
  const isSvg = /^(svg|g|line|circle|rect|text|path)$/.test(name);
  const element = document.createElementNS(`http://www.w3.org/${isSvg ? "2000/svg" : "1999/xhtml"}`, name);
  set(element, attributes);
  element.append(...children);
  return element;
}

export function set(element, attributes) {
  for (const name in attributes) element.setAttribute(name, attributes[name]);
}

/**
 * Returns whether the page hides an element. Slide decks lay out the slides near the current one, but hide them.
 *
 * @param {Element} element
 */
export const isHidden = (element) =>
  element.checkVisibility?.({ opacityProperty: true, visibilityProperty: true }) === false;

// Returns the classes with the colour of a term. Repeated colours are hatched.
export const termClass = (term) => `t t${term && ((term - 1) % 8) + 1}${term > 8 ? " hatched" : ""}`;

/** Returns the width of a text in Latin letters. A character of Chinese, Japanese or Korean is about twice as wide. @param {string} text */
export const lettersOf = (text) => text.replace(/[\u2e80-\ud7ff\uff00-\uff60]/g, "__").length;
