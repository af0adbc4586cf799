// The example `examples/tabs` in a real browser: each tab is a server, and closing a tab is a crash.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { after, before, test } from "node:test";

import { chromium } from "playwright-core";

import { projects } from "./harness.mjs";
import { LIMIT, until } from "./until.mjs";

let host, browser, url;

before(async () => {
  host = spawn("node", [path.join(projects(), "tabs/serve.mjs"), "0"], { stdio: ["ignore", "pipe", "inherit"] });
  const [words] = await once(host.stdout, "data");
  [url] = /http:\S+/.exec(words);
  browser = await chromium.launch({
    executablePath: process.env.RAFTARIUM_CHROME ?? "/usr/bin/chromium",
    args: ["--no-sandbox"],
  });
});

after(async () => {
  await browser?.close();
  host?.kill();
});

const role = (tab) => tab.locator("#servers .own .role").textContent();
const pairs = (tab) =>
  tab.locator("#pairs tr").evaluateAll((rows) => rows.map(({ cells }) => Array.from(cells, (cell) => cell.textContent)));

async function open(context) {
  const tab = await context.newPage();
  tab.on("pageerror", (error) => assert.fail(error));
  await tab.goto(url);
  return tab;
}

async function write(tab, key, value) {
  // While the servers elect a leader, a write is refused.
  const result = tab.locator("#result");
  for (let confirmed = false; !confirmed; ) {
    await tab.getByLabel("Key").fill(key);
    await tab.getByLabel("Value").fill(value);
    await tab.getByRole("button", { name: "Write" }).click();
    await result.filter({ hasText: `${key} = ${value}` }).waitFor();
    confirmed = (await result.textContent()).startsWith("The cluster has committed");
  }
}

const show = (tabs, key, value) =>
  Promise.all(tabs.map((tab) => tab.locator("#pairs tr", { hasText: key }).filter({ hasText: value }).waitFor()));

async function findLeader(tabs) {
  await tabs[0].locator("#servers .leader").waitFor();
  let leader;
  await until("a tab leads", async () => (leader = tabs[(await Promise.all(tabs.map(role))).indexOf("leader")]));
  return leader;
}

test("tabs commit, crash, elect a leader and restart, and lose nothing", { timeout: 5 * LIMIT }, async () => {
  const context = await browser.newContext({ viewport: { width: 375, height: 700 } });
  context.setDefaultTimeout(LIMIT);
  const tabs = [await open(context), await open(context), await open(context)];
  const leader = await findLeader(tabs);

  const fourth = await open(context);
  await fourth.getByText("All places are taken").waitFor();
  await fourth.close();

  const [follower, other] = tabs.filter((tab) => tab !== leader);
  await write(follower, "x", "1");
  await show(tabs, "x", "1");

  await leader.close();
  await findLeader([follower, other]);
  await write(other, "y", "2");
  const again = await open(context);
  const all = [follower, other, again];
  await show(all, "y", "2");
  for (const tab of all) assert.deepEqual(await pairs(tab), [["x", "1"], ["y", "2"]]);

  const [width, visible] = await again.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
  assert.ok(width <= visible, `the page is ${width} pixels wide`);

  for (const tab of all) await tab.close();
  const reopened = [await open(context), await open(context), await open(context)];
  await show(reopened, "y", "2");
  for (const tab of reopened) assert.deepEqual(await pairs(tab), [["x", "1"], ["y", "2"]]);
  await context.close();
});

test("the example's server has no other files of the project", async () => {
  const status = async (address) => (await fetch(new URL(address, url))).status;
  assert.equal(await status("examples/tabs/"), 200);
  for (const address of ["README.md", "web/js/..%2f..%2fREADME.md", "web/js/Cargo.toml"]) {
    assert.equal(await status(address), 404, address);
  }
});

test("a second server on one database is refused, and a closed one leaves it free", async () => {
  const tab = await open(await browser.newContext());
  const codes = await tab.evaluate(async () => {
    const [{ RaftNode }, { indexedDBStorage }] = await Promise.all(["node", "node/indexeddb"].map((name) => import(`../../web/js/${name}.js`)));
    const start = (storage) => RaftNode.start({ id: 1, voters: [1], firstStart: null, storage, send() {}, apply() {}, snapshot: () => new Uint8Array(), restore() {} });
    const storage = await indexedDBStorage("twice");
    const first = await start(storage);
    const second = await start(await indexedDBStorage("twice")).catch((error) => error.code);
    await first.close();
    await (await start(storage)).close();
    const deleting = indexedDB.deleteDatabase("twice");
    return [second, await new Promise((resolve) => (deleting.onsuccess = ({ type }) => resolve(type)))];
  });
  assert.deepEqual(codes, ["storage-in-use", "success"]);
});
