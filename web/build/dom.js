// @ts-check
// Small helpers for the document. Texts only ever become text nodes.

export { make } from "../js/element/dom.js";
export { download } from "../store/dom.js";

import { make } from "../js/element/dom.js";

/** Returns an element of `index.html`. @param {string} id */
export const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** Returns a text in which `backticks` mark code. @param {string} text */
export const rich = (text) =>
  text.split("`").map((piece, place) => (place % 2 ? make("code", { translate: "no" }, piece) : piece));

/** @param {string | (string | Node)[]} face @param {() => unknown} act @returns {HTMLElement} */
export function button(face, act, looks = "button") {
  const made = /** @type {HTMLElement} */ (make("button", { type: "button", class: looks }, ...[face].flat()));
  made.onclick = () => act();
  return made;
}

/** Shows a short message, which screen readers announce. @param {string} words */
export function tell(words) {
  part("notice").textContent = words;
}
