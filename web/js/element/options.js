// Reads the attributes of the element.

const PARTS = ["ring", "logs", "data", "roles", "clients", "sentence", "meter"];

// The valid form of each attribute, and a description of it.
const RULES = {
  servers: [/^[1-9]$/, "1 to 9"],
  seed: [/^\d+$/, "a whole number"],
  speed: [/^(\d+|\d*\.\d+)(\/\d+)?$/, "a number up to 100, such as 0.05 or 1/20"],
  theme: [/^(auto|light|dark)$/, "auto, light or dark"],
};

// Returns the valid attributes of `element`. `problem` has a sentence about each invalid one.
export function readOptions(element) {
  const options = { servers: 5, lesson: element.getAttribute("lesson"), words: element.getAttribute("words"), problem: "" };
  if (!options.lesson && isOn(element, "whiteboard")) options.whiteboard = readWhiteboard(element);
  for (const name in RULES) {
    const text = element.getAttribute(name);
    if (text === null) continue;
    const [form, allowed] = RULES[name];
    const value = name === "speed" ? fraction(text) : text;
    if (form.test(text) && value) options[name] = value;
    else options.problem += `${name} is "${text}", but must be ${allowed}. `;
  }
  const show = element.getAttribute("show")?.match(/[^\s,]+/g);
  const unknown = show?.find((word) => !PARTS.includes(word));
  if (unknown) options.problem += `show has the word "${unknown}", but its words must be ${PARTS.slice(0, -1).join(", ")} or ${PARTS.at(-1)}. `;
  else if (show) options.show = show;
  return options;
}

// Returns 0.05 for "1/20", and `undefined` if the speed is impossible.
function fraction(text) {
  const [above, below = 1] = text.split("/");
  const value = above / below;
  return value > 0 && value <= 100 ? value : undefined;
}

// Frameworks write `false` into boolean attributes.
export const isOn = (element, name) => (element.getAttribute(name) ?? "false") !== "false";

/**
 * Returns the name of an example or the text: the value of the attribute, or without a value, the content of the element.
 *
 * @param {Element} element
 */
function readWhiteboard(element) {
  const value = element.getAttribute("whiteboard");
  const content = (element.querySelector("pre, script") ?? element).textContent ?? "";
  // React 18 writes `true` into an attribute without a value.
  const text = value && value !== "true" ? value : content;

  // A tab separates cells, so the indentation of the page must go.
  const lines = text.replace(/^\s*\n/, "").trimEnd().split("\n");
  const indentation = lines.reduce((least, line) => (line.trim() ? Math.min(least, line.search(/\S/)) : least), Infinity);
  return lines.map((line) => line.slice(indentation)).join("\n");
}
