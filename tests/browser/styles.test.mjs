// The style sheets: as the oldest supported browsers read them, and what their selectors cost.

import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";

import { dist } from "./harness.mjs";

// Firefox 125 drops `content: "▾" / ""`, and with it the whole pseudo-element.
test("generated content with an alternative text has a fallback", async () => {
  const names = (await readdir(dist, { recursive: true })).filter((name) => /\.(css|html)$/.test(name));
  const texts = await Promise.all(names.map((name) => readFile(path.join(dist, name), "utf8")));
  const styles = texts.join("").replaceAll(/\s/g, "");

  const uses = [...styles.matchAll(/(content:[^;{}]+)\/""/g)];
  assert.ok(uses.length > 0);
  for (const use of uses) assert.ok(styles.endsWith(`${use[1]};`, use.index), `${use[0]} has no fallback`);
});

// Safari before 26 drops such a declaration. It then draws the logs of a shrunk still picture at their full size.
test("neither the element nor a still picture divides by a length", async () => {
  const division = /\b(?:calc|min|max|clamp)\([^;\n]*?\/ *(?:[\d.]+|\$\{\w+\})(?:px|r?em|v[wh]|cq[wh])\b/;
  assert.match("scale(min(1,100vw / 736px))", division);
  assert.doesNotMatch("width:calc(100vw / 2);font:12px/14px serif", division);

  const found = [];
  for (const folder of ["../../web/js/element/", "../../docs/article/stills/"].map((name) => new URL(name, import.meta.url))) {
    for (const name of (await readdir(folder, { recursive: true })).filter((name) => /\.(js|svg)$/.test(name))) {
      if (division.test(await readFile(new URL(name, folder), "utf8"))) found.push(name);
    }
  }
  assert.deepEqual(found, []);
});

/** Splits a text at the separators that stand outside of all parentheses and brackets. */
function splitAt(separator, text) {
  const parts = [""];
  let depth = 0;
  for (const letter of text) {
    depth += "([".includes(letter) - ")]".includes(letter);
    if (depth === 0 && separator.test(letter)) parts.push("");
    else parts[parts.length - 1] += letter;
  }
  return parts.map((part) => part.trim()).filter(Boolean);
}

/** Returns each selector of a sheet, with the selectors of the rules around it in the place of `&`. */
function selectorsIn(sheet) {
  const bare = sheet.replaceAll(/\/\*.*?\*\/|"[^"\n]*"/gs, "");
  const [all, around] = [[], []];
  for (const [, start, end] of bare.matchAll(/([^;{}]*)([;{}])/g)) {
    if (end === "}") around.pop();
    if (end !== "{") continue;

    const parents = around.at(-1) ?? [""];
    const nest = (own) => parents.map((parent) => (own.includes("&") ? own.replaceAll("&", parent) : `${parent} ${own}`.trim()));
    const isRule = !start.trim().startsWith("@");
    around.push(isRule ? splitAt(/,/, start).flatMap(nest) : parents);
    if (isRule) all.push(...around.at(-1));
  }
  return all;
}

/** Whether a selector has `:has()` before its last element, also inside of `:is()`, `:where()` or `:not()`. */
function hasEarlyHas(selector) {
  const elements = splitAt(/[\s>+~]/, selector);
  if (elements.slice(0, -1).some((element) => element.includes(":has("))) return true;

  const lists = splitAt(/:/, elements.at(-1)).flatMap((part) => /^(?:is|where|not)\((.*)\)/s.exec(part)?.[1] ?? []);
  return lists.flatMap((list) => splitAt(/,/, list)).some(hasEarlyHas);
}

const earlyIn = (sheet) => selectorsIn(sheet).filter(hasEarlyHas);

test("the check of `:has()` sees through nesting", () => {
  const allowed = ["a > b:has(> c d) {}", "a:has(b) { &:hover { top: 0 } }", "a:not(:has(b c)), d e {}", "a:has(b) {} c d {}"];
  assert.deepEqual(allowed.flatMap(earlyIn), []);

  const early = ["a:has(b) c {}", "a { &:has(b) > c {} }", "a:has(b) { @media print { + c {} } }", "a:is(b, c:has(d) *) {}"];
  for (const sheet of early) assert.equal(earlyIn(sheet).length, 1, sheet);
});

// Otherwise, each new element of the page makes the browser style all elements again that could end such a selector.
test("`:has()` stands only at the end of a selector", async () => {
  const found = [];
  for (const folder of ["../../static/styles/", "../../web/build/"].map((name) => new URL(name, import.meta.url))) {
    for (const name of (await readdir(folder)).filter((name) => name.endsWith(".css"))) {
      const sheet = await readFile(new URL(name, folder), "utf8");
      found.push(...earlyIn(sheet).map((selector) => `${name}: ${selector}`));
    }
  }
  assert.deepEqual(found, []);
});
