// A first visit: the picture and the progress before the program has arrived, and the line that welcomes the visitor.

import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import { createServer } from "node:http";
import path from "node:path";
import { test } from "node:test";
import { constants, createGzip } from "node:zlib";

import { dist, sharedVisit, watchProblems } from "./harness.mjs";
import { faults, resize, viewport } from "./layout.mjs";
import { Person, eventually, meet } from "./person.mjs";
import { painted } from "./picture.mjs";
import { awaitRendering } from "./rendering.mjs";

const visit = await sharedVisit();

const FIRST = { wishes: { first: true } };
/** A part of the picture that moves by less than this many pixels still covers its old centre on a laptop. */
const SERVER_RADIUS = 44;
const welcome = (page) => page.getByRole("region", { name: "Welcome" });
const download = (page) => page.getByRole("progressbar", { name: "Download of the simulator" });

/** Returns a tab with only these items in its storage. */
async function newTab(t, stored = {}) {
  const page = await visit.context.newPage();
  t.after(() => page.close());
  await awaitRendering(page);
  await page.addInitScript((stored) => {
    localStorage.clear();
    Object.assign(localStorage, stored);
  }, stored);
  return page;
}

/** Opens an address, and holds the program back. Returns a function that lets it through and waits for its start. */
async function openHeld(page, address = "") {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(/\.wasm$/, (route) => released.then(() => route.continue()));
  await page.goto(visit.url + address, { waitUntil: "domcontentloaded" });
  await download(page).waitFor();

  return async () => {
    release();
    await download(page).waitFor({ state: "detached", timeout: 90_000 });
    await painted(page);
  };
}

/** Returns the place and the size of the parts that a visitor aims at. Runs in the page. */
async function targets() {
  await document.fonts.ready;
  return [...document.querySelectorAll(".first-visit > *, .first button")].map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return `${element.textContent} at ${[x, y, width, height].map(Math.round)}`;
  });
}

/** Returns the centres of the servers, and of their names beside the logs. Runs in the page. */
function centres() {
  return [...document.querySelectorAll("[data-server], .log [role=rowheader] bdi")].map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  });
}

for (const size of ["390×664", "1280×720"]) {
  test(`at ${size}, the first picture is in the HTML, and its buttons stay in their places`, async (t) => {
    const page = await newTab(t);
    const [person, problems] = [new Person(page), watchProblems(page)];
    await page.setViewportSize(viewport(size));
    const start = await openHeld(page);
    assert.equal(await page.locator("[data-server]:visible").count(), 5);
    const [before, drawn] = [await page.evaluate(targets), await page.evaluate(centres)];
    const logs = await page.getByRole("region", { name: "Log entries" }).boundingBox();
    assert.ok(drawn.at(-1).y + 8 <= logs.y + logs.height, "the last empty log is in sight");

    await start();
    assert.deepEqual(await page.evaluate(targets), before);
    const moves = (await page.evaluate(centres)).map(({ x, y }, at) => Math.hypot(x - drawn[at].x, y - drawn[at].y));
    assert.ok(Math.max(...moves) < SERVER_RADIUS, `the picture moves by ${moves}`);

    await eventually("there is a leader", () => person.leader());
    await person.button("Crash the leader").click();
    await painted(page);
    // On a slow machine, the dare may have replaced the words of the welcome by now. The last four are the buttons.
    assert.deepEqual((await page.evaluate(targets)).slice(-4), before.slice(-4));
    assert.deepEqual(problems, []);
  });
}

test("the welcome is one low line in every window", async (t) => {
  const { page } = await meet(visit, t, "", { ...FIRST, media: { reducedMotion: "reduce" } });
  for (const [size, most] of [["375×553", 52], ["390×664", 52], ["760×720", 36], ["1100×720", 36], ["1280×720", 36]]) {
    await resize(page, size);
    assert.ok((await welcome(page).boundingBox()).height <= most, size);
    assert.deepEqual(await faults(page), [], size);
  }
});

test("the progress counts the unpacked bytes of one download", async (t) => {
  const name = (await readdir(dist)).find((name) => name.endsWith("_bg.wasm"));
  const program = await readFile(path.join(dist, name));
  const half = Math.floor(program.length / 2);

  // This host compresses the program, and stops after its first half.
  const streams = [];
  const host = createServer((_, response) => {
    const headers = { "content-type": "application/wasm", "content-encoding": "gzip", "access-control-allow-origin": "*" };
    const stream = createGzip({ level: 1, flush: constants.Z_SYNC_FLUSH });
    stream.pipe(response.writeHead(200, headers));
    stream.write(program.subarray(0, half));
    streams.push(stream);
  });
  await new Promise((resolve) => host.listen(0, "127.0.0.1", resolve));
  t.after(() => host.close().closeAllConnections());

  const page = await newTab(t);
  const problems = watchProblems(page);
  await page.route(/\.wasm$/, (route) => route.continue({ url: `http://127.0.0.1:${host.address().port}/` }));
  await page.goto(`${visit.url}#lab`, { waitUntil: "domcontentloaded" });
  await eventually("half has arrived", () => download(page).evaluate((bar, half) => bar.value === half, half));
  assert.equal(await download(page).evaluate((bar) => bar.max), program.length);

  streams[0].end(program.subarray(half));
  await page.locator("[data-server]").first().waitFor({ timeout: 90_000 });
  assert.deepEqual([streams.length, problems], [1, []]);
});

test("visitors with a link or an earlier run see the progress, and never another run first", async (t) => {
  for (const [address, stored] of [["#seed=7&servers=3"], ["", { "raftarium-last-run": "#seed=7&servers=3" }]]) {
    const page = await newTab(t, stored);
    const start = await openHeld(page, address);
    assert.equal(await page.locator("[data-server]:visible").count(), 0, address);

    await start();
    assert.equal(await page.locator("[data-server]:visible").count(), 3, address);
  }
});

test("a click during the download is acknowledged, and waits for the first leader", async (t) => {
  const page = await newTab(t);
  const person = new Person(page);
  const start = await openHeld(page);

  await person.button("Crash the leader").click();
  await page.getByRole("status").filter({ hasText: "Your click will follow." }).waitFor();

  await start();
  await page.getByRole("button", { name: /^S\d, crashed/ }).waitFor({ timeout: 60_000 });
});

test("the welcome outlasts a reload and a visit, until it is dismissed", async (t) => {
  const { page, person } = await meet(visit, t, "", FIRST);
  await eventually("the address has the run", () => page.url().includes("#seed="));
  await page.reload();
  await download(page).waitFor({ state: "detached" });
  await welcome(page).waitFor();

  await page.goto(visit.url);
  await download(page).waitFor({ state: "detached" });
  await person.button("Dismiss the welcome").press("Enter");
  await page.locator("#cluster:focus").waitFor();
  await eventually("the choice is saved", () => page.evaluate(() => localStorage.getItem("raftarium-course") === ""));

  await page.goto(visit.url);
  await person.button("Write").waitFor();
  assert.equal(await welcome(page).count(), 0);
});

test("the welcome leads to the first attack, and the next visit continues there", async (t) => {
  const { page } = await meet(visit, t, "", FIRST);
  await welcome(page).getByRole("link", { name: "Attack a cluster" }).click();
  await page.getByText("Cut the network to lose a saved write.").waitFor();
  await eventually("the place is saved", () => page.evaluate(() => localStorage.getItem("raftarium-course") === ">1"));

  await page.goto(visit.url);
  await page.getByText("Cut the network to lose a saved write.").waitFor();
});

test("a Chinese browser is offered the Chinese tour, before and after the start", async (t) => {
  const page = await newTab(t);
  await page.addInitScript(() => Object.defineProperty(navigator, "languages", { value: ["tlh", "zh-CN", "en"] }));
  await page.setViewportSize(viewport("390×664"));
  const start = await openHeld(page);
  const before = await page.evaluate(targets);

  await start();
  assert.deepEqual(await page.evaluate(targets), before);
  assert.ok((await welcome(page).boundingBox()).height <= 52);
  await page.getByRole("link", { name: "十分钟看懂 Raft" }).click();
  await page.locator('.tour[lang="zh-Hans"] [data-server]').first().waitFor();
});

test("a visitor who only watches is dared once, and the answers move nothing on a small phone", async (t) => {
  const { page, person } = await meet(visit, t, "", { ...FIRST, size: viewport("360×560") });
  const dare = page.getByRole("region", { name: "Dare" });
  const places = () => page.locator(".first-visit, .story, .first").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  await page.locator(".story").getByText("Now try to lose it").waitFor({ timeout: 90_000 });
  const before = await places();

  await person.button("Crash the leader").click();
  await dare.getByText("x=1 is still on all five disks.").waitFor();
  await page.getByRole("status", { name: "Announcements" }).getByText("It has survived the crash of S1.").waitFor();
  await person.button("Split").click();
  await person.button("Heal").click();
  await person.button("Split").click();
  assert.equal(await dare.getByRole("link", { name: "Try with a rule missing" }).getAttribute("href"), "#attack=1");
  assert.deepEqual(await places(), before);

  await eventually("the address has the run", () => page.url().includes("#run="));
  await page.reload();
  await dare.getByText("It has survived 3 faults.").waitFor({ timeout: 90_000 });

  await page.goto(visit.url);
  await download(page).waitFor({ state: "detached" });
  await welcome(page).waitFor();
  assert.equal(await dare.count(), 0);
});
