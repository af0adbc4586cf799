// @ts-check
// The element before it can draw, under the commands of scripts, and after it has left the document.

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";

import { start } from "./element/browser.mjs";

/** @import { Page } from "playwright-core" */

/** @type {Awaited<ReturnType<typeof start>>} */
let browser;
before(async () => {
  browser = await start();
});
afterEach(() => browser?.closePages());
after(() => browser?.stop());

/** Evaluates an expression in which `it` is the element. @param {Page} page @param {string} code @returns {Promise<any>} */
const ask = (page, code) => page.evaluate(`((it) => (${code}))(document.querySelector("raft-cluster"))`);
/** @param {Page} page */
const said = async (page) => (await page.getByRole("status").textContent()) ?? "";

/**
 * Opens a page whose download of the wasm waits for `release`. Nothing in the test touches the element.
 *
 * @param {string} body
 * @param {Record<string, string>} [headers]
 */
async function openHeld(body, headers = {}) {
  const page = await browser.open("plain.html");
  /** @type {(value?: unknown) => void} */
  let resolve;
  const promise = new Promise((done) => (resolve = done));
  const requests = { count: 0 };
  await page.route("**/*.wasm", async (/** @type {import("playwright-core").Route} */ route) => {
    requests.count += 1;
    await promise;
    await route.continue();
  });
  const html = `<!doctype html><script type="module" src="../node_modules/raftarium/element.js"></script>${body}`;
  await page.route("**/held.html", (/** @type {import("playwright-core").Route} */ route) => route.fulfill({ contentType: "text/html", body: html, headers }));
  await page.goto(new URL("held.html", page.url()).href);
  await page.evaluate("customElements.whenDefined('raft-cluster').then(() => {})");
  return { page, requests, release: () => resolve() };
}

const FAR = '<p style="height: 9000px"></p>';

test("the contents stay until the first picture, but the text of a whiteboard is never shown", async () => {
  const { page, release } = await openHeld(`
    <raft-cluster lesson="figure-8"><i>Lesson</i></raft-cluster>
    <raft-cluster whiteboard><pre>S1: 1</pre><i>Board</i></raft-cluster>
    <raft-cluster whiteboard><span>S1: 2</span></raft-cluster>`);
  const visible = () => page.locator("raft-cluster > :is(i, pre, span):visible").allTextContents();
  assert.deepEqual(await visible(), ["Lesson", "Board"]);
  assert.equal(await page.getByRole("button").count(), 0);

  release();
  for (const element of await page.locator("raft-cluster").all()) await element.locator("main").waitFor();
  assert.deepEqual(await visible(), []);
});

test("the download waits until a figure is near the screen", async () => {
  const { page, requests, release } = await openHeld(`${FAR}<raft-cluster></raft-cluster>`);
  await page.waitForLoadState("networkidle");
  assert.equal(requests.count, 0);

  release();
  await page.evaluate("scrollTo(0, 9000 - 1.5 * innerHeight)");
  await page.getByRole("status").waitFor();
});

test("a hidden figure, and one for which a script waits, get ready without scrolling", async () => {
  const listen = 'document.querySelector("raft-cluster").addEventListener("ready", () => (document.title = "ready"))';
  const bodies = [
    '<div hidden><raft-cluster></raft-cluster></div>',
    `${FAR}<raft-cluster></raft-cluster><script type="module">${listen}</script>`,
    `${FAR}<raft-cluster></raft-cluster><script>${listen}</script>`,
  ];
  for (const body of bodies) {
    const { page, release } = await openHeld(body);
    release();
    await page.locator("svg .disc").first().waitFor({ state: "attached" });
    assert.equal(await page.title(), body.includes(listen) ? "ready" : "");
  }
});

test("a content security policy that forbids wasm leads to its cure, above the contents", async () => {
  const { page, release } = await openHeld("<raft-cluster><i>Fallback</i></raft-cluster>", { "content-security-policy": "default-src 'self'" });
  release();

  await page.getByRole("alert").getByText("Add 'wasm-unsafe-eval' to its script-src").waitFor();
  assert.ok(await page.getByText("Fallback").isVisible());
});

test("properties apply that were set before the element was defined, or before it was ready", async () => {
  const early = 'Object.assign(document.querySelector("raft-cluster"), { playing: false, now: 500 })';
  for (const type of ["text/javascript", "module"]) {
    const { page, release } = await openHeld(`<raft-cluster seed="42"></raft-cluster><script type="${type}">${early}</script>`);
    release();
    await page.getByRole("status").waitFor();
    assert.deepEqual(await ask(page, "[it.simulation.now, it.playing]"), [500, false]);

    await ask(page, "it.playing = true");
    await page.waitForFunction("document.querySelector('raft-cluster').simulation.now > 500");
  }
});

test("each command of a script leaves a lesson, and Next returns to it", async () => {
  const page = await browser.open("plain.html", { body: '<raft-cluster lesson="leader-crash" beat="1" paused></raft-cluster>' });
  const state = async () => [await said(page), await ask(page, "it.simulation.hash")];
  await ask(page, "it.setAttribute('beat', 2)");
  const second = await state();

  const split = "{ type: 'partition', groups: [[1], [2], [3], [4], [5]] }";
  for (const command of [`dispatch(${split})`, "write('y', '1')", `schedule(it.now + 1, ${split})`, "advance(60_000)"]) {
    await ask(page, `(it.setAttribute("beat", 1), void it.simulation.${command})`);
    await page.getByText("Next and Back return to the lesson.").waitFor();

    await ask(page, "it.next()");
    assert.deepEqual(await state(), second, command);
  }
});

test("`next` and `back` step through a lesson, and tell when it is over", async () => {
  const options = { body: '<raft-cluster lesson="figure-8"></raft-cluster>', reducedMotion: "reduce" };
  const page = await browser.open("plain.html", options);

  assert.deepEqual(await ask(page, "[it.back(), it.next(), it.next(), it.back()]"), [false, true, true, true]);
  assert.match(await said(page), /^\(a\)/);
  assert.deepEqual(await ask(page, "(it.setAttribute('beat', 6), [it.next(), it.next()])"), [true, false]);
});

test("an element that returns to the document continues its run, unless its attributes have changed", async () => {
  const page = await browser.open("plain.html", { body: "<raft-cluster paused></raft-cluster>" });
  const state = "[it.now, it.simulation.hash]";
  const leave = (/** @type {string} */ meanwhile) =>
    ask(page, `(it.remove(), new Promise(setTimeout).then(() => new Promise((done) => {
      ${meanwhile};
      it.addEventListener("ready", () => done(${state}));
      document.body.append(it);
    })))`);
  const left = await ask(page, `(it.now = 500, it.simulation.crash(2), it.now = 900, ${state})`);

  assert.deepEqual(await leave(""), left);
  assert.equal((await leave("it.setAttribute('seed', 1)"))[0], 0);
});

test("a lesson for the course keeps all its beats, although it has questions", async () => {
  const ask = { question: "Who leads?", answers: [{ text: "S1", right: true }, { text: "S2" }] };
  const steps = [
    { at: 1, say: "S1 stands.", do: [{ time_out: "S1" }] },
    { when: { leads: "S1" }, say: "S1 has won.", ask },
    { after: 10, say: "S1 sends heartbeats." },
  ];
  const lesson = `data:application/json,${encodeURIComponent(JSON.stringify({ version: 1, title: "Votes", group: "course", steps }))}`;
  const page = await browser.open("plain.html", { body: `<raft-cluster lesson="${lesson}" beat="3"></raft-cluster>` });

  assert.equal(await page.getByRole("status").first().textContent(), "S1 sends heartbeats.");
});
