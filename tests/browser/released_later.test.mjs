// @ts-check
// Addresses of the later releases still open, and the page and the package still read the data that they have saved in a browser.

import assert from "node:assert/strict";
import path from "node:path";
import { after, before, test } from "node:test";

import { plain } from "./fit_walk.mjs";
import { serveDist, startVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";
import { sample, text } from "./released_samples.mjs";

const repository = path.resolve(import.meta.dirname, "../..");
const hash = (/** @type {import("playwright-core").Page} */ page) => page.evaluate(() => location.hash);

/** @type {Awaited<ReturnType<typeof startVisit>>} */
let visit;
before(async () => {
  visit = await startVisit({ permissions: ["clipboard-read", "clipboard-write"] });
});
after(() => visit?.close());

test("the new addresses open", async (t) => {
  const { page, person, problems } = await meet(visit, t, "?view=embed#seed=7&servers=3&at=900");
  assert.equal(await page.evaluate(() => document.documentElement.dataset.view), "embed");
  await page.goto(`${visit.url}attacks/04-who-may-win.html#moves=100-cut-4-5_600-heal`);
  await page.getByText("Somebody made this cluster lie, in 2 moves.").waitFor();
  assert.equal(await hash(page), "#attack=04-who-may-win&moves=100-cut-4-5_600-heal");

  /** Each address, and a part of the page that it opens. @type {[string, import("playwright-core").Locator][]} */
  const addresses = [
    ["#attack=2", page.getByText(plain(sample("../../static/attacks/02-two-votes.json").task))],
    ["#attack=08-lost-answer&moves=200-lose", page.getByText("Somebody made this cluster lie, in 1 move.")],
    ["#attack=6&moves=200-crash-1_600-restart-5", page.getByText("Somebody made this cluster lie, in 2 moves.")],
    ["#scenario=08-figure-8&beat=2", person.lesson],
    ["#your-cluster", person.button("Show an example")],
    [text("data/result-links/0.1.2-early.txt"), page.getByRole("row", { name: "6. A lost vote 1 of 1 Nobody can win" })],
  ];
  for (const [address, part] of addresses) {
    await page.evaluate((/** @type {string} */ to) => (location.hash = to), address);
    await part.waitFor();
    assert.equal((await person.alert.allInnerTexts()).join(""), "", address);
  }

  // Posts with a link to an attack show this picture.
  assert.ok((await fetch(`${visit.url}attacks/preview.png`)).ok);
  assert.deepEqual(problems, []);
});

test("a released link keeps its repeated faults", async (t) => {
  /** @type {{ link: string }[]} */
  const links = sample("data/run-links/0.1.1.json");
  const link = links.find((one) => one.link.includes("&repeat="))?.link;
  assert.ok(link);
  const { page, person, problems } = await meet(visit, t, link);
  // The page writes the address from its own state after an action.
  await person.shortcut("1", "c");
  const run = (/** @type {string} */ address) => address.split("&")[0];
  await eventually("the address has the crash", async () => run(await hash(page)) !== run(link));
  assert.equal((await hash(page)).match(/&repeat=[^&]+/)?.[0], link.match(/&repeat=[^&]+/)?.[0]);
  assert.deepEqual(problems, []);
});

test("the state that the second release has saved is there, whole", async (t) => {
  /** @type {Record<string, string>} */
  const saved = sample("data/saved-state/0.1.1.json");
  const { page, person, problems } = await meet(visit, t, "");
  await page.evaluate((/** @type {typeof saved} */ all) => Object.entries(all).forEach(([key, value]) => localStorage.setItem(key, value)), saved);
  await page.goto(visit.url);
  await eventually("the course continues", async () => (await hash(page)) === "#lesson=02-choosing-a-leader&step=3");
  const { theme, large } = await page.evaluate(() => ({ ...document.documentElement.dataset }));
  assert.deepEqual([theme, large], ["dark", ""]);

  // The next beat makes the page write all of the progress again, with the results of attacks.
  await person.lesson.waitFor();
  await person.shortcut("PageDown");
  const course = saved["raftarium-course"].replace("leader/1", "leader/s3");
  const stored = () => page.evaluate(() => ({ ...localStorage }));
  await eventually("the page has saved the next beat", async () => (await stored())["raftarium-course"].includes("leader/s3"));
  const now = await stored();
  assert.deepEqual(now, { ...now, ...saved, "raftarium-course": course });
  assert.deepEqual(problems, []);
});

test("the progress that the third release has saved is there, whole", async (t) => {
  /** @type {Record<string, string>} */
  const saved = sample("data/saved-state/0.1.2.json");
  const { page, person, problems } = await meet(visit, t, "");
  await page.evaluate((/** @type {typeof saved} */ all) => Object.entries(all).forEach(([key, value]) => localStorage.setItem(key, value)), saved);
  await page.goto(visit.url);
  await page.getByText("Attack 5 of 10").first().waitFor();

  // Another place makes the page write all of the progress again, with the text of the answer.
  await page.evaluate(() => (location.hash = "#lesson=1"));
  await person.lesson.waitFor();
  const stored = () => page.evaluate(() => localStorage.getItem("raftarium-course"));
  await eventually("the page has saved the place", async () => (await stored())?.startsWith("@"));
  assert.equal(await stored(), saved["raftarium-course"].replace(">5", "@01-one-server-is-not-enough/0"));
  assert.deepEqual(problems, []);
});

/** The keys in the session storage, each with a check that the page has read its value. @type {Record<string, (person: import("./person.mjs").Person) => Promise<void>>} */
const OF_TAB = {
  async "raftarium-task"(person) {
    await person.page.getByRole("region", { name: "Task" }).getByText("1 of 3 steps done").waitFor();
    await eventually("the write of the first step is there", async () => (await person.committedOn("mine=1")).length > 0);
  },
  async "raftarium-answers"(person) {
    await person.button("Send your result").click();
    await person.field("Your name").fill("Student 1");
    await person.button("Copy a link for your teacher").click();
    await person.page.getByText("The link is copied.").waitFor();
    await person.page.evaluate(async () => (location.hash = new URL(await navigator.clipboard.readText()).hash));
    await person.page.getByRole("row", { name: "Kann der Client noch schreiben? 1 of 1 Nein" }).waitFor();
  },
};

for (const { address, key, value } of sample("data/saved-tabs/0.1.2.json")) {
  test(`a tab continues with the released value of ${key}`, async (t) => {
    // The page overwrites the task when it closes, so the value comes with the next load.
    const { page, person, problems } = await meet(visit, t, "?view=embed");
    await page.addInitScript((/** @type {{ key: string, value: string }} */ item) => sessionStorage.setItem(item.key, item.value), { key, value });
    await page.goto(visit.url + address);
    await OF_TAB[key](person);
    assert.deepEqual(problems, []);
  });
}

test("records that the released package has saved in IndexedDB are there, whole", async (t) => {
  const host = await serveDist(repository);
  t.after(() => host.close());
  const page = await visit.context.newPage();
  t.after(() => page.close());
  await page.goto(`${host.url}web/js/package.json`);
  /** @type {string[]} */
  const records = sample("data/node-records/0.1.1.json").servers[2];
  const save = async (/** @type {[string, string[]]} */ [script, all]) => {
    const storage = await (await import(script)).indexedDBStorage("S2");
    const bytes = all.map((record) => Uint8Array.from(atob(record), (letter) => letter.charCodeAt(0)));
    for (const record of bytes) await storage.save({ records: [record], replace: record === bytes[0] });
  };
  await page.evaluate(save, /** @type {[string, string[]]} */ ([`${host.url}tests/browser/released/indexeddb.js`, records]));
  await page.reload();
  const loaded = await page.evaluate(async (script) => {
    const storage = await (await import(script)).indexedDBStorage("S2");
    return [...(await storage.load())].map((record) => btoa(String.fromCharCode(...record)));
  }, `${host.url}web/js/node/indexeddb.js`);
  assert.deepEqual(loaded, records);
});
