// @ts-check
// Draws the article's still pictures with the element itself, from the built page in RAFTARIUM_DIST. It also writes `runs.json`,
// which has the link to each run, and the terms that give the writes in the text their colours.

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";

import { FIGURES, fingerprintOfFigure, openArticle, PAGES, scenarioOf, SIZES, SOURCES, walk } from "./article.mjs";
import { startVisit } from "./harness.mjs";

/** Runs in the page, and returns what the element shows. @param {any} cluster */
async function capture(cluster) {
  // Without motion, a figure has Back and Next, which most readers don't see.
  const steps = [...cluster.shadowRoot.querySelectorAll("footer > button:not([hidden])")].filter(() => cluster.hasAttribute("lesson"));
  for (const button of steps) button.hidden = true;
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));

  const { simulation } = cluster;
  const entries = simulation.view().servers.flatMap((/** @type {any} */ { log }) => log);
  const terms = entries.flatMap((/** @type {any} */ { op, term }) => (op ? [[`${op.key}=${op.value}`, term]] : []));
  return { svg: await (await cluster.still()).text(), link: simulation.toURL(), terms: Object.fromEntries(terms) };
}

/** Runs in the page. Gives the cluster without a scenario something to show. @param {any} cluster */
function writeTwice({ simulation }) {
  for (const value of ["1", "2"]) {
    simulation.write("x", value);
    simulation.advance(1_000);
  }
  const lastTerms = simulation.view().servers.map((/** @type {any} */ { log }) => `${log.length} ${log.at(-1).term}`);
  return simulation.leader !== null && new Set(lastTerms).size === 1;
}

/** Returns the outcome of the first position or of the figure's `voters`, and the terms of the writes in all its runs. @param {import("playwright-core").Locator} cluster @param {string} name */
async function draw(cluster, name) {
  const { voters } = FIGURES[name];
  if (!scenarioOf(name)) assert.ok(await cluster.evaluate(writeTwice), "the picture must show a leader and equal logs");

  const terms = {};
  let outcome;
  for await (const { position } of walk(cluster)) {
    const state = await cluster.evaluate(capture);
    Object.assign(terms, state.terms);
    if (position <= 0) outcome = state;
  }

  for (const voter of voters ?? []) {
    await cluster.locator(".chip[aria-pressed=false]", { hasText: `S${voter}` }).evaluateAll((chips) => chips.forEach((chip) => /** @type {HTMLElement} */ (chip).click()));
    outcome = await cluster.evaluate(capture);
  }
  return { ...outcome, terms };
}

const visit = await startVisit();
/** @type {Record<string, object>} */
const runs = {};
for (const [language, address] of Object.entries(PAGES)) {
  const folder = path.join(SOURCES, "stills", language);
  mkdirSync(folder, { recursive: true });
  for (const [width, size] of Object.entries(SIZES)) {
    const { page } = await openArticle(visit, { address, size, media: { reducedMotion: "reduce" } });
    for (const name of Object.keys(FIGURES)) {
      const { svg, link, terms } = await draw(page.locator(`#run-${name} raft-cluster`), name);
      writeFileSync(path.join(folder, `${name}${width === "narrow" ? "-narrow" : ""}.svg`), `${svg}\n`);
      runs[name] = { source: fingerprintOfFigure(name), terms, link };
    }
    await page.close();
  }
}
await visit.close();

const lines = Object.entries(runs).map(([name, run]) => `  "${name}": ${JSON.stringify(run)}`);
writeFileSync(path.join(SOURCES, "stills/runs.json"), `{\n${lines.join(",\n")}\n}\n`);
