// <raft-cluster> in a post: it keeps the height that the README reserves, and has the colours of the page's stage.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { after, afterEach, before, test } from "node:test";

import { start } from "./element/browser.mjs";
import { installed, repository } from "./harness.mjs";

/** Below this height in pixels, the words in the ring are too small. */
const RING_MIN = 220;

let browser;
before(async () => {
  browser = await start();
});
afterEach(() => browser?.closePages());
after(() => browser?.stop());

for (const [width, height] of [[390, 664], [1280, 720]]) {
  test(`the README's three figures don't jump when the script arrives, and fit their heights at ${width} px`, async () => {
    const [, snippet] = /^```html\r?\n<script.*?<\/script>(.*?)^```/ms.exec(readFileSync(path.join(installed, "README.md"), "utf8"));
    const page = await browser.open("post.html", { viewport: { width, height } });
    await page.evaluate((html) => (document.body.innerHTML = `${html}<p>The end</p>`), snippet);
    const boxes = () => page.evaluate(() => [...document.body.children].map((child) => child.getBoundingClientRect().toJSON()));
    const reserved = await boxes();

    await page.addScriptTag({ type: "module", url: "../node_modules/raftarium/element.js" });
    await page.waitForFunction(() => [...document.querySelectorAll("raft-cluster")].every(({ simulation }) => simulation));

    assert.deepEqual(await boxes(), reserved);
    const figures = await page.locator("raft-cluster").evaluateAll((elements) =>
      elements.map((element) => ({
        hidden: [element, element.shadowRoot.querySelector(".logs")].map((box) => box.scrollHeight - box.clientHeight),
        ring: element.shadowRoot.querySelector("svg").clientHeight,
      })));
    assert.deepEqual(figures.map(({ hidden }) => hidden), [[0, 0], [0, 0], [0, 0]]);
    for (const { ring } of figures) assert.ok(ring >= RING_MIN, `a ring is ${ring} px high`);
  });
}

/** The same things on the stage and in the element, as nested classes. Each row ends with the properties to compare. */
const THINGS = [
  ["ring > server TERM > rim", "follower t TERM > disc", "fill stroke"],
  ["ring > server leader TERM > rim", "leader t TERM > disc", "fill stroke stroke-opacity"],
  ["ring > server leader old TERM > rim", "leader old t TERM > disc", "fill stroke"],
  ["ring > server candidate TERM > rim", "candidate t TERM > disc", "fill stroke"],
  ["ring > server crashed TERM > rim", "crashed t TERM > disc", "stroke"],
  ["ring > words TERM > text", "follower t TERM > text", "fill"],
  ["ring > words leader TERM > text", "leader t TERM > text", "fill"],
  ["ring > words crashed TERM > text", "crashed t TERM > text", "fill"],
  ["TERM > wire", "used t TERM > wire", "stroke stroke-opacity"],
  ["link cut shown > line", "cut > wire", "stroke stroke-dasharray"],
  ["cut-line", "divide", "stroke stroke-dasharray"],
  ["log > cell committed TERM", "cell committed t TERM", "background-color border-top-color"],
  ["button primary", "main", "background-color color"],
];

/** Runs in the page. Builds each thing in `root`, and returns its computed properties. */
function readColours(root, things) {
  return things.map(([name, nesting, properties]) => {
    let inner = root.shadowRoot ?? root;
    for (const classes of nesting.split(" > ")) {
      inner = inner.appendChild(document.createElement(classes === "text" ? "text" : "div"));
      inner.className = classes;
    }
    return `${name}: ${properties.split(" ").map((property) => getComputedStyle(inner).getPropertyValue(property))}`;
  });
}

for (const [colorScheme, theme] of [["light", "auto"], ["dark", "auto"], ["dark", "light"], ["light", "dark"]]) {
  test(`with a ${colorScheme} system and the theme ${theme}, the element has the colours of the stage`, async () => {
    const page = await browser.open("plain.html", { body: `<raft-cluster theme="${theme}" paused></raft-cluster>`, colorScheme });
    for (const name of ["base", "cluster", "log-table", "log"]) {
      await page.addStyleTag({ path: path.join(repository, `static/styles/${name}.css`) });
    }
    await page.locator("html").evaluate((html, value) => (html.dataset.theme = value), theme);

    const terms = [0, 1, 2, 3, 4, 5, 6, 7].map((term) => `t${term}`);
    // No leader has the term 0.
    const rows = terms.flatMap((term) => THINGS.map((row) => row.map((text) => text.replace("TERM", term))));
    const things = rows.filter(([stage]) => !/leader.* t0/.test(stage));
    const [stage, element] = [page.locator("body"), page.locator("raft-cluster")];
    const ground = (box) => `${getComputedStyle(box).backgroundColor} ${getComputedStyle(box).color}`;

    assert.equal(await element.evaluate(ground), await stage.evaluate(ground));
    assert.deepEqual(
      await element.evaluate(readColours, things),
      await stage.evaluate(readColours, things.map(([name, , properties]) => [name, name, properties])),
    );
  });
}

test("the leader of an earlier term is drawn as an old one", async () => {
  const page = await browser.open("plain.html", { body: '<raft-cluster seed="42" paused></raft-cluster>' });
  const old = await page.locator("raft-cluster").evaluate(({ simulation }) => {
    simulation.advance(500);
    const { leader } = simulation;
    simulation.isolate(leader);
    simulation.advance(1_000);
    return leader;
  });
  assert.equal(await page.locator(".leader").count(), 2);
  assert.match(await page.locator(".old").textContent(), new RegExp(`^S${old} `));
});
