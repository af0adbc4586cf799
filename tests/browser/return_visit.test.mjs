// A second visit: while the host is down, after it got a new version, and after `trunk serve` took its address.

import assert from "node:assert/strict";
import { cp, mkdir, mkdtemp, readFile, readdir, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { plain } from "./fit_walk.mjs";
import { dist, startVisit } from "./harness.mjs";
import { text as sample } from "./released_samples.mjs";
import { detachFromServiceWorkers, takenOver } from "./service_worker.mjs";

const read = (file) => readFile(new URL(file, import.meta.url), "utf8");
const { link: packedRun } = JSON.parse(sample("data/run-links/0.1.1.json")).find(({ link }) => link.includes("#run="));

const text = (words) => (page) => page.getByText(words).first();
const lesson = (page) => page.getByRole("region", { name: /^(Lesson|Attack)$/ });
const server = (page) => page.locator("[data-server]").first();

/** Each place and each kind of link, with a part of the page that shows that it has opened. */
const ADDRESSES = [
  ["#lesson=2", lesson],
  ["#attack=2", text(plain(JSON.parse(await read("../../static/attacks/02-two-votes.json")).task))],
  ["attacks/04-who-may-win.html#moves=100-cut-4-5_600-heal", text("Somebody made this cluster lie, in 2 moves.")],
  ["#scenario=08-figure-8&beat=2", lesson],
  ["?view=present#scenario=8&beat=3", lesson],
  ["#mistake=34", lesson],
  ["#seed=42", (page) => page.getByRole("slider", { name: "Moment" })],
  ["?view=embed#seed=7&servers=3&at=900", server],
  [packedRun.slice(packedRun.indexOf("#")), (page) => page.getByRole("slider", { name: "Moment" })],
  [sample("data/lesson-links/0.1.2-early.txt"), text("Kann der Client noch schreiben?")],
  [sample("data/result-links/0.1.2-early.txt"), (page) => page.getByRole("row", { name: /A lost vote/ })],
  ["#your-cluster", (page) => page.getByRole("button", { name: "Show an example" })],
  ["build/", text("Call an election")],
  [`build/${sample("data/build-links/0.1.2-early.txt")}`, (page) => page.getByRole("textbox", { name: "Program" }).getByText("onTimeout").first()],
];

/** Starts a browser, and a host for a folder that the test can change. */
async function start(t) {
  const folder = await mkdtemp(path.join(tmpdir(), "raftarium-return-"));
  await cp(dist, folder, { recursive: true });
  const visit = await startVisit({ folder, reducedMotion: "reduce" });
  visit.context.setDefaultTimeout(90_000);
  detachFromServiceWorkers(visit.context);
  t.after(async () => {
    await visit.close();
    await rm(folder, { recursive: true, force: true });
  });

  /** Opens an address in a new tab, waits for `part`, runs `act`, and closes the tab. */
  async function open(address, part, act = () => {}) {
    const page = await visit.context.newPage();
    const dialogs = [];
    page.on("dialog", (dialog) => dialogs.push(dialog.message()) && dialog.dismiss());
    await page.goto(visit.url + address);
    await part(page).waitFor();
    await act(page);
    assert.deepEqual([dialogs, (await page.getByRole("alert").allInnerTexts()).join("")], [[], ""], address);
    await page.close();
  }
  return { folder, visit, open };
}

const isStored = (page) => page.waitForFunction(() => navigator.serviceWorker.controller);
const fourthLesson = (page) => page.waitForFunction(() => location.hash.startsWith("#lesson=04-"));

/** Gives the host another version: a new title, and new names for the program and the readers. */
async function publishNext(folder) {
  const names = await readdir(folder);
  const hashes = [names.join().match(/raftarium-ui-([0-9a-f]+)/)[1], ...(await readdir(path.join(folder, "readers")))];
  const renamed = (words) => hashes.reduce((done, hash) => done.replaceAll(hash, `${hash}2`), words);

  for (const name of [...names, `readers/${hashes[1]}`]) await rename(path.join(folder, name), path.join(folder, renamed(name)));
  for (const name of ["index.html", "build/index.html", "worker.js"]) {
    const old = await readFile(path.join(folder, name), "utf8");
    await writeFile(path.join(folder, name), renamed(old).replace('const VERSION = "', "$&2").replace("<title>", "<title>Next "));
  }
}

/** Opens everything, and uses the parts that have files of their own. */
async function openAll(open, check = () => {}) {
  await open("", lesson, fourthLesson);
  for (const [address, part] of ADDRESSES) await open(address, part, check);

  const example = (page) => page.getByRole("button", { name: "Show an example" });
  await open("#your-cluster", example, async (page) => {
    await example(page).click();
    await page.getByRole("heading", { name: /^No leader for/ }).waitFor();
  });
  await open("build/", text("Call an election"), async (page) => {
    await page.getByRole("button", { name: "Run the tests" }).click();
    await page.getByText(/Step 1 says/).first().waitFor();
  });
}

test("after one visit, each place and each kind of link opens while the host is down", async (t) => {
  const { visit, open } = await start(t);
  await open("#lesson=4&beat=3", lesson, isStored);
  await visit.stopHost();
  await openAll(open);
});

test("a first visit to Build stores the whole page, too", async (t) => {
  const { visit, open } = await start(t);
  await open("build/", text("Call an election"), isStored);
  await visit.stopHost();
  await open("build/", text("Call an election"));
  await open("#lesson=2", lesson);
});

test("after the host got a new version, everything opens in that version, and later also offline", async (t) => {
  const { folder, visit, open } = await start(t);
  const isNext = async (page) => assert.match(await page.title(), /^Next /);
  await open("#lesson=4&beat=3", lesson, isStored);

  await publishNext(folder);
  await openAll(open, isNext);

  await open("#lesson=2", lesson, async (page) => {
    await takenOver(page);
    assert.equal(await page.getByText("A new version of Raftarium").count(), 0);
  });
  await visit.stopHost();
  await open("#lesson=2", lesson, isNext);
});

/** Puts the service worker of a release on the host. A small page stands for the real one. */
async function publishRelease(folder, release) {
  const started = 'addEventListener("load", () => dispatchEvent(new Event("TrunkApplicationStarted")))';
  const template = await read(`released/${release}/offline.js`);
  const register = template.replace('"ROOT"', '"./"').replace('"STARTED"', '"TrunkApplicationStarted"');
  const page = `<!doctype html><script>${register}</script><script>${started}</script><h1>Released</h1>`;
  await rm(folder, { recursive: true });
  await mkdir(folder);
  await writeFile(path.join(folder, "index.html"), page);
  await writeFile(path.join(folder, "worker.js"), (await read(`released/${release}/worker.js`)).replace('"FILES"', '"./"'));
}

test("people with the service worker of 0.1.2 get this page, with their progress and their code", async (t) => {
  const { folder, visit, open } = await start(t);
  const { code, progress } = JSON.parse(sample("data/build-work/0.1.2-early.json"));
  const saved = { ...JSON.parse(sample("data/saved-state/0.1.2.json")), "raftarium-build-code": code, "raftarium-build": progress };
  await publishRelease(folder, "0.1.2");
  await open("", text("Released"), async (page) => {
    await page.evaluate((saved) => Object.assign(localStorage, saved), saved);
    await isStored(page);
  });

  await cp(dist, folder, { recursive: true });
  const old = await visit.context.newPage();
  await old.goto(visit.url);
  await old.getByText("A new version of Raftarium is available.").waitFor();
  // The old window stays open, and nobody presses its button.
  await takenOver(old);

  await visit.stopHost();
  await open("#lesson=2", lesson, async (page) => {
    const course = await page.evaluate(() => localStorage.getItem("raftarium-course"));
    assert.ok(course.includes("04-the-leader-crashes") && course.includes("Nobody_can_win"), course);
  });
  await open("build/", (page) => page.getByRole("textbox", { name: "Program" }).getByText("resetElectionTimer").first(), async (page) => {
    assert.equal(await page.evaluate(() => localStorage.getItem("raftarium-build-code")), code);
  });
  await old.getByRole("button", { name: "Reload", exact: true }).click();
  await server(old).waitFor();
});

test("people with the service worker of 0.1.3 get this page at once, and an open window gets it offline", async (t) => {
  const { folder, visit, open } = await start(t);
  await publishRelease(folder, "0.1.3");
  const old = await visit.context.newPage();
  await old.goto(visit.url);
  await isStored(old);

  await cp(dist, folder, { recursive: true });
  await open("#lesson=2", lesson, () => old.getByText("A new version of Raftarium is available.").waitFor());
  await takenOver(old);

  await visit.stopHost();
  await old.getByRole("button", { name: "Reload", exact: true }).click();
  await server(old).waitFor();
});

/** Puts a page on the host that stands for the one of `trunk serve`. */
async function publishServed(folder) {
  await writeFile(path.join(folder, "index.html"), "<!doctype html><h1>Served</h1>");
  await writeFile(path.join(folder, "worker.js"), await read("../../static/retire.js"));
}

test("a served page appears at once in place of a stored release", async (t) => {
  const { folder, visit, open } = await start(t);
  await open("#lesson=2", lesson, isStored);
  await publishServed(folder);
  const response = await (await visit.context.newPage()).goto(visit.url);
  assert.match(await response.text(), /Served/);
});

test("a served page removes the stored release 0.1.2", async (t) => {
  const { folder, open } = await start(t);
  await publishRelease(folder, "0.1.2");
  await open("", text("Released"), isStored);
  await publishServed(folder);
  await open("#seed=7", text("Served"), async (page) => {
    assert.deepEqual(await page.evaluate(async () => [await caches.keys(), await navigator.serviceWorker.getRegistrations()]), [[], []]);
  });
});
