// The service worker `static/worker.js` when several windows are open and the host has a new version. A small page stands
// for the real one.

import assert from "node:assert/strict";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { startVisit } from "./harness.mjs";
import { eventually } from "./person.mjs";
import { detachFromServiceWorkers, takenOver } from "./service_worker.mjs";

const read = (file) => readFile(new URL(file, import.meta.url), "utf8");
const current = { worker: await read("../../static/worker.js"), offline: await read("../../static/offline.js") };
/** The scripts of the first release. Browsers still have them. */
const released = { worker: await read("released/0.1.0/worker.js"), offline: await read("released/0.1.0/offline.js") };

let folder;
let visit;
beforeEach(async () => {
  folder = await mkdtemp(path.join(tmpdir(), "raftarium-update-"));
  await mkdir(path.join(folder, "lessons"));
  visit = await startVisit({ folder });
  detachFromServiceWorkers(visit.context);
});
afterEach(async () => {
  await visit?.close();
  await rm(folder, { recursive: true, force: true });
});

/** Puts a version on the host. */
async function publish(version, { worker, offline } = current) {
  const start = 'addEventListener("load", () => dispatchEvent(new Event("TrunkApplicationStarted")))';
  const register = offline.replace('"VERSION"', `"${version}"`).replace('"ROOT"', '"./"').replace('"STARTED"', '"TrunkApplicationStarted"');
  const page = `<!doctype html><title>${version}</title><script>${register}</script><script>${start}</script>`;
  const files = worker.replace('"VERSION"', `"${version}"`).replace('"FILES"', '"./", "lessons/index.json"');
  await writeFile(path.join(folder, "index.html"), page);
  await writeFile(path.join(folder, "lessons/index.json"), JSON.stringify(version));
  await writeFile(path.join(folder, "worker.js"), files);
}

async function open() {
  const page = await visit.context.newPage();
  await page.goto(visit.url);
  return page;
}

/** Opens the page for the first time, and waits until it works offline. */
async function install() {
  const page = await open();
  await page.evaluate(() => navigator.serviceWorker.ready);
  return page;
}

/** Returns the versions of the page and of a file that it fetches now. */
const seen = (page) =>
  page.evaluate(async () => [document.title, await (await fetch("lessons/index.json")).json()]);

const update = (page) => page.getByRole("button", { name: "Reload", exact: true });

async function take(page) {
  await Promise.all([page.waitForNavigation(), update(page).click()]);
}

/** Waits until the browser stores only `version`. */
const storesOnly = (page, version) =>
  eventually(`only ${version} is stored`, async () => {
    const names = await page.evaluate(() => caches.keys());
    return names.length === 1 && names[0].includes(version);
  });

test("each window keeps the files of its version until it reloads", async () => {
  await publish("one");
  const first = await install();
  const [second, third] = [await open(), await open()];
  await publish("two");
  await second.reload();
  assert.deepEqual(await seen(second), ["two", "two"]);
  for (const page of [first, third]) assert.deepEqual(await seen(page), ["one", "one"]);

  // The other windows are offered the update.
  await take(third);
  assert.deepEqual(await seen(third), ["two", "two"]);
  assert.deepEqual(await seen(first), ["one", "one"]);

  await publish("three");
  await third.reload();
  await update(second).waitFor();
  assert.equal(await update(third).count(), 0);
  const versions = async () => [await seen(first), await seen(second), await seen(third)];
  assert.deepEqual(await versions(), [["one", "one"], ["two", "two"], ["three", "three"]]);

  await first.close();
  await takenOver(third);
  await second.reload();
  await storesOnly(second, "three");
  await visit.stopHost();
  await second.reload();
  assert.deepEqual(await seen(second), ["three", "three"]);
});

test("the stored version opens if the host hangs, or has lost the page", async () => {
  await publish("one");
  const page = await install();
  await rm(path.join(folder, "index.html"));
  await page.reload();
  assert.deepEqual(await seen(page), ["one", "one"]);

  await visit.stopHost();
  const silent = createServer((socket) => sockets.push(socket));
  const sockets = [];
  await new Promise((resolve) => silent.listen(Number(new URL(visit.url).port), "127.0.0.1", resolve));
  try {
    await page.reload();
    assert.deepEqual([await seen(page), sockets.length > 0], [["one", "one"], true]);
  } finally {
    sockets.forEach((socket) => socket.destroy());
    silent.close();
  }
});

test("windows of the first release get the same treatment", async () => {
  await publish("one", released);
  const others = [await install(), await open()];
  const first = await open();
  await publish("two");
  await first.reload();
  await take(first);
  assert.deepEqual(await seen(first), ["two", "two"]);
  for (const page of others) {
    assert.deepEqual(await seen(page), ["one", "one"]);
    await page.close();
  }
  await first.reload();
  await storesOnly(first, "two");
});
