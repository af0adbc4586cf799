// The article reaches the screen with and without scripts, and its figures respond. `tests/tests/article.rs` checks their runs.

import assert from "node:assert/strict";
import { test } from "node:test";

import { allLive, FIGURES, openArticle, PAGES, SIZES } from "./article.mjs";
import { sharedVisit, watchProblems } from "./harness.mjs";
import { eventually } from "./person.mjs";

const visit = await sharedVisit({ hasTouch: true });
const COUNT = Object.keys(FIGURES).length;
const STILL = { reducedMotion: "reduce" };

const figure = (page, name) => page.locator(`#run-${name}`);
const says = (locator, words) => locator.getByRole("status").getByText(words).waitFor();
const visibleStills = (page) => page.$$eval("figure img", (images) => images.filter((image) => image.checkVisibility() && image.naturalWidth).length);

async function newPage(t, context = visit.context) {
  const page = await context.newPage();
  t.after(() => page.close());
  return page;
}

test("the stills come first, nothing moves when the figures come alive, and paper gets the stills again", async (t) => {
  const page = await newPage(t);
  const problems = watchProblems(page);
  const { promise: released, resolve: release } = Promise.withResolvers();
  await page.route("**/*.wasm", (route) => released.then(() => route.continue()));
  await page.setViewportSize(SIZES.narrow);
  const places = () => page.$$eval("h2, raft-cluster", (all) => all.map((one) => one.getBoundingClientRect().toJSON()));

  await page.goto(visit.url + PAGES.en);
  await page.evaluate(() => document.fonts.ready);
  assert.equal(await visibleStills(page), COUNT);
  const before = await places();

  release();
  await allLive(page);
  assert.equal(await visibleStills(page), 0);
  assert.deepEqual(await places(), before);

  await page.emulateMedia({ media: "print" });
  await eventually("the wide stills have loaded", async () => (await visibleStills(page)) === COUNT);
  assert.equal(await page.getByRole("switch").count(), 0);
  assert.deepEqual(problems, []);
});

test("a figure waits for the reader, plays to its outcome, and opens that run in the lab", async (t) => {
  const { page, problems } = await openArticle(visit);
  t.after(() => page.close());
  const repair = figure(page, "repair");
  await repair.scrollIntoViewIfNeeded();

  // The election that prepares this cluster is not shown.
  await says(repair, "S3 has two leftovers");
  assert.equal(await repair.locator("raft-cluster").evaluate(({ simulation }) => simulation.leader), 1);

  await repair.getByRole("button", { name: "Play", exact: true }).click();
  await repair.getByRole("button", { name: "Play again" }).waitFor({ timeout: 90_000 });
  await says(repair, "Its data is wrong");

  const { now, link } = await repair.locator("raft-cluster").evaluate(({ simulation }) => ({ now: simulation.now, link: simulation.toURL() }));
  await repair.getByRole("link", { name: "Open in the lab" }).focus();
  assert.equal(await repair.getByRole("link").getAttribute("href"), `../${link}`);
  await page.keyboard.press("Enter");
  await page.locator(`main[data-now="${Math.round(now * 1_000)}"]`).waitFor({ timeout: 90_000 });
  assert.deepEqual(problems, []);
});

test("the controls work by touch and by keyboard, also in Chinese", async (t) => {
  const { page, problems } = await openArticle(visit, { address: PAGES["zh-Hans"], size: SIZES.narrow, media: STILL });
  t.after(() => page.close());
  const stateOf = (name) => figure(page, name).locator("raft-cluster").evaluate(({ simulation }) => simulation.view().servers.map(({ role }) => role));

  await figure(page, "who-may-lead").getByRole("switch").tap();
  assert.equal((await stateOf("who-may-lead"))[1], "leader");
  await figure(page, "who-may-lead").getByRole("switch").press("Space");
  assert.equal((await stateOf("who-may-lead"))[4], "leader");

  await figure(page, "split-vote").getByRole("slider").press("End");
  assert.ok((await stateOf("split-vote")).includes("leader"));

  for (const name of ["S3", "S4"]) await figure(page, "proof").getByRole("button", { name, exact: true }).tap();
  assert.equal((await stateOf("proof"))[4], "candidate");
  assert.doesNotMatch(await figure(page, "proof").locator("raft-cluster").evaluate(({ shadowRoot }) => shadowRoot.lastChild.innerText), /[a-z]{3}/);
  assert.deepEqual(problems, []);
});

test("a follower that skips the check gets no equals sign between different entries", async (t) => {
  const { page } = await openArticle(visit, { media: STILL });
  t.after(() => page.close());
  const repair = figure(page, "repair");

  await repair.getByRole("button", { name: "Next" }).click();
  await says(repair, "S3 appends z=4");
  assert.equal(await repair.locator(".remark").textContent(), "S3: got entry 4");
  assert.equal(await repair.locator(".sign").count(), 0);
});

test("without scripts, the page has its stills and says how to make them live", async (t) => {
  const context = await visit.context.browser().newContext({ javaScriptEnabled: false });
  t.after(() => context.close());
  const page = await newPage(t, context);

  await page.goto(visit.url + PAGES.en);
  assert.equal(await visibleStills(page), COUNT);
  assert.match(await page.locator("main").innerText(), /Allow JavaScript/);
});

test("if the simulator can't be loaded, the stills remain, and one line says so", async (t) => {
  const page = await newPage(t);
  await page.route("**/*.wasm", (route) => route.abort());

  await page.goto(`${visit.url}${PAGES.en}#one-server`);
  await page.getByText("Reload the page to try again").waitFor();
  assert.equal(await visibleStills(page), COUNT);
});
