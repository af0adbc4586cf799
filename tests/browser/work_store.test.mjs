// The rules of the store and of the file of all work. These tests need no browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { randomOf } from "../../web/js/testing/random.js";
import { isWorkFile, readWorkFile, writeWorkFile } from "../../web/store/file.js";
import { isWork } from "../../web/store/kinds/index.js";
import { deletableCopies } from "../../web/store/room.js";
import { Store } from "../../web/store/store.js";

const COURSE = "raftarium-course";
const PRACTICE = "raftarium-practice";
const CODE = "raftarium-build-code";
const BUILD = "raftarium-build";
const VERSION = "raftarium-build-version:";
const DRAFT = "raftarium-lecture";
const ANSWERS = "raftarium-lecture-answers:1";

/** A local storage in memory. Its own properties are its items. */
class MemoryStorage {
  #room = Infinity;

  limit(room) {
    this.#room = room;
  }

  getItem(key) {
    return this[key] ?? null;
  }

  setItem(key, text) {
    const size = Object.values({ ...this, [key]: text }).join("").length;
    if (size > this.#room) throw new DOMException("The storage is full.", "QuotaExceededError");
    this[key] = text;
  }

  removeItem(key) {
    delete this[key];
  }
}

function browser(items = {}) {
  const storage = Object.assign(new MemoryStorage(), items);
  return {
    storage,
    store: new Store(
      () => storage,
      () => {},
    ),
  };
}

const load = async (file, to) => to.store.load(await readWorkFile(new Blob([file])));
const transfer = (from, to) => load(writeWorkFile(from.store), to);
const reloaded = ({ storage }) => browser({ ...storage });
const released = (name) => readFileSync(new URL(`../released/${name}`, import.meta.url), "utf8");
const valuesOf = (store, prefix) => store.keys(prefix).map((key) => store.read(key));
const versionsOf = (store) => valuesOf(store, VERSION).map((text) => JSON.parse(text).code);
const result = (...parts) => JSON.stringify({ answers: parts.map((part) => ({ part, title: "Who?", right: true })) });
const build = (fields) => JSON.stringify({ version: 1, step: 1, passed: [], own: {}, proven: "", ...fields });

/** The name, the key, the tab's outdated base, the stored text, the tab's text, and the expected result. */
const SAVES = [
  ["keeps new lessons", COURSE, "@a/0", "@b/9 b", "@a/1", "@a/1 b"],
  ["keeps the fewest moves", COURSE, "", "a=2 b=10", "a=3 b=9", "a=2 b=9"],
  ["keeps the first answer with its own text", COURSE, "", "11!", "11+ :11:Yes:", "11!"],
  ["doesn't undo a reset", COURSE, "11+ :11:Yes:", "", "a 11+ :11:Yes:", "a"],
  ["resets only the answers that it has seen", COURSE, "11+", "a 11+ 12!", "", "a 12!"],
  [
    "counts the answers of both tabs",
    PRACTICE,
    "1 safe=1/1/0",
    "1 safe=2/2/0 id=x",
    "1 safe=2/2/0",
    "1 safe=3/3/0 id=x",
  ],
  ["keeps answers in the order of the parts", ANSWERS, null, result(3), result(1), result(1, 3)],
  ["doesn't restore deleted answers", ANSWERS, result(1), null, result(1, 2), result(2)],
  ["keeps passed steps", BUILD, build(), build({ passed: [1] }), build({ step: 2 }), build({ step: 2, passed: [1] })],
];

for (const [name, key, base, stored, text, expected] of SAVES) {
  test(`an outdated tab ${name}`, () => {
    const { store, storage } = browser({ [key]: stored });
    store.save(key, base, text);
    assert.equal(storage[key], expected);
  });
}

test("a file keeps both sides of each conflict, only once", async () => {
  const workOf = (name) => ({
    [CODE]: `code ${name}`,
    [BUILD]: build({ own: { 1: `own ${name}` }, proven: `proven ${name}` }),
    [DRAFT]: `draft ${name}`,
    [COURSE]: `11! :11:${name}:`,
  });
  const [here, there] = [browser(workOf("here")), browser(workOf("there"))];

  assert.equal((await transfer(there, here)).secondAnswers, 1);
  assert.equal((await transfer(there, here)).hasChanged, false);
  assert.deepEqual({ ...here.storage, ...workOf("here") }, { ...here.storage });
  assert.deepEqual(versionsOf(here.store).sort(), ["code there", "own there", "proven there"]);
  assert.deepEqual(valuesOf(here.store, "raftarium-lecture-draft:"), ["draft there"]);
});

test("a loaded file leaves one place in the course, and adds its chapters of the tour", async () => {
  const [here, there] = ["@tour/screen=log&lang=zh-Hans tour-welcome", ">task-3 tour-crashes"].map((text) =>
    browser({ [COURSE]: text }),
  );
  await transfer(there, here);
  assert.equal(here.store.read(COURSE), "@tour/screen=log&lang=zh-Hans tour-welcome tour-crashes");
});

/** Changes the code, the draft and the place in the course. */
function work({ store }, name) {
  store.replace(CODE, `code ${name}`);
  store.replace(DRAFT, `draft ${name}`);
  store.replace(COURSE, `@${name}/0`);
}

/** Checks the work that opens, and that the copies have the other texts. */
function assertWork({ store }, current, copies) {
  const opened = [CODE, DRAFT, COURSE].map((key) => store.read(key));
  assert.deepEqual(opened, [`code ${current}`, `draft ${current}`, `@${current}/0`]);

  const kept = [...versionsOf(store), ...valuesOf(store, "raftarium-lecture-draft:")];
  for (const name of copies) assert.ok(kept.includes(`code ${name}`) && kept.includes(`draft ${name}`), name);
}

/**
 * The name, the story in the browsers A, B and C, the work that opens in A, and its copies. `A=1` writes the work 1 in A,
 * and `A>B` moves a file. `A>f` saves the file f, and `f>A` loads it.
 */
const TRIPS = [
  ["returning work opens", "A=1 A>B B=2 B>A", "2", ["1"]],
  ["work opens after each trip", "A=1 A>B B=2 B>A A=3 A>B B=4 B>A", "4", ["1", "2", "3"]],
  ["work opens that returns through a third browser", "A=1 A>B B=2 B>C C=3 C>A", "3", ["1"]],
  ["work opens that has returned to an earlier text", "A=1 A>B B=2 B>A B=1 B>A", "1", ["2"]],
  ["work opens that continues the result of a conflict", "A=1 B=2 A>B B=3 B>A", "3", ["1"]],
  ["an older file becomes the copy", "A=1 A>f A=2 f>A", "2", ["1"]],
  ["an older file stays the copy after a trip", "A=1 A>f f>B B=2 B>A f>A", "2", ["1"]],
  ["the same file doesn't undo a return to the earlier text", "A=1 A>B B=2 B>f f>A A=1 f>A", "1", ["2"]],
  ["the browser's work stays if both sides have changed", "A=1 A>B B=2 A=3 B>A", "3", ["2"]],
  ["the browser's work stays after an exchange of conflicts", "A=1 B=2 A>f B>A f>B B>A", "1", ["2"]],
];

for (const [name, story, current, copies] of TRIPS) {
  test(name, async () => {
    const [browsers, files] = [{ A: browser(), B: browser(), C: browser() }, {}];
    for (const [from, sign, to] of story.split(" ")) {
      if (sign === "=") work(browsers[from], to);
      else if (from in files) await load(files[from], browsers[to]);
      else if (to in browsers) await transfer(browsers[from], browsers[to]);
      else files[to] = writeWorkFile(browsers[from].store);

      for (const one of Object.keys(browsers)) browsers[one] = reloaded(browsers[one]);
    }
    assertWork(browsers.A, current, copies);
  });
}

test("work that has left in a file of 0.1.4 returns as the newer work", async () => {
  const [home, school] = [browser(JSON.parse(released("data/saved-state/0.1.4.json"))), browser()];
  await load(released("data/work-files/0.1.4.json"), school);
  work(school, "2");
  await transfer(school, home);
  assert.deepEqual([home.storage[CODE], home.storage[DRAFT]], ["code 2", "draft 2"]);
  assert.match(home.storage[COURSE], /^@2\/0 tour /);
});

test("the sample of a file with histories continues the released file", async () => {
  const [home, file] = [browser(), released("data/work-files/0.1.5-early.json")];
  await load(released("data/work-files/0.1.4.json"), home);
  await load(file, home);
  assert.match(home.storage[CODE], /\/\/ continued$/);
  assert.match(home.storage[DRAFT], /continued/);
  assert.match(home.storage[COURSE], /^@05/);
});

test("a newer file also brings a place and a step that have no stored value", async () => {
  const [home, school] = [browser({ [COURSE]: "@a/0", [BUILD]: build({ step: 3 }) }), browser()];
  await transfer(home, school);
  school.store.replace(COURSE, "a");
  school.store.replace(BUILD, build({ step: 1 }));
  await transfer(school, home);
  assert.deepEqual([home.storage[COURSE], JSON.parse(home.storage[BUILD]).step], ["a", 1]);
});

test("a damaged history only makes a conflict", async () => {
  for (const history of [null, 7, [], { [CODE]: "x" }, { [CODE]: [7, null] }]) {
    const here = browser({ [CODE]: "here", "raftarium-history": JSON.stringify(history) });
    await load(JSON.stringify({ format: "raftarium-work", version: 1, items: { [CODE]: "there" }, history }), here);
    assert.deepEqual([here.storage[CODE], versionsOf(here.store)], ["here", ["there"]]);
  }
});

test("newer work that a full storage has refused is still newer after a reload", async () => {
  const [home, school] = [browser({ [CODE]: "old" }), browser()];
  await transfer(home, school);
  school.store.replace(CODE, "new ".repeat(200));
  home.storage.limit(500);
  await transfer(school, home);
  assert.deepEqual([home.store.failure, home.storage[CODE]], ["full", "old"]);

  // The file is the one that was loaded, or the one that the warning offers.
  for (const from of [school, home]) {
    const later = reloaded(home);
    await transfer(from, later);
    assert.deepEqual([later.storage[CODE], versionsOf(later.store)], ["new ".repeat(200), ["old"]]);
  }
});

/** Returns 40 versions, of which the two oldest have passed step 1. */
function manyVersions() {
  const version = (at) => JSON.stringify({ version: 1, code: `${at} `.repeat(30), at, passed: at < 2 ? [1] : [] });
  return Object.fromEntries(Array.from({ length: 40 }, (_, at) => [VERSION + at, version(at)]));
}

test("a file that doesn't fit stores the current work first, and then the most valuable versions", async () => {
  const current = { [CODE]: "code ".repeat(40), [DRAFT]: "draft ".repeat(40), [ANSWERS]: result(1, 2, 3, 4, 5) };
  const fresh = browser();
  fresh.storage.limit(2000);
  await transfer(browser({ ...manyVersions(), ...current }), fresh);

  assert.equal(fresh.store.failure, "full");
  for (const [key, text] of Object.entries(current)) assert.equal(fresh.storage[key], text);
  const isStored = (at) => VERSION + at in fresh.storage;
  assert.deepEqual([0, 1, 20, 39].map(isStored), [true, true, false, true]);
});

test("deleting old versions makes room, and keeps the recent versions and the last proof of each step", () => {
  const { store, storage } = browser({ ...manyVersions(), "raftarium-lecture-draft:1": "draft" });
  storage.limit(Object.values(storage).join("").length);
  store.save(CODE, null, "mine");
  assert.equal(store.failure, "full");

  const [versions, drafts] = deletableCopies(store);
  assert.deepEqual(drafts.keys, ["raftarium-lecture-draft:1"]);
  store.remove(versions.keys);
  assert.deepEqual([store.failure, storage[CODE]], [undefined, "mine"]);
  assert.deepEqual(
    store.keys(VERSION),
    [1, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39].map((at) => VERSION + at),
  );
});

test("a file of work is recognized by its content", async () => {
  const file = writeWorkFile(browser({ [CODE]: "mine" }).store);
  const cases = [
    ["my-backup.json", file, true],
    ["backup.txt", `\ufeff${JSON.stringify(JSON.parse(file))}`, true],
    ["cut.json", file.slice(0, -9), true],
    ["raftarium-work.json", JSON.stringify({ version: 1, title: file, parts: [] }), false],
    ["raft.js", `const sample = ${file};`, false],
  ];
  for (const [name, text, expected] of cases) assert.equal(await isWorkFile(new File([text], name)), expected, name);
});

test("each practice answer counts once, however files travel between three browsers", async () => {
  for (let seed = 1; seed <= 10; seed++) {
    const random = randomOf(seed);
    const browsers = [1, 2, 3].map(() => browser({ [PRACTICE]: "1 safe=1/2/0" }));
    const pick = () => browsers[Math.floor(random() * browsers.length)];

    for (let round = 0; round < 20; round++) {
      pick().store.save(PRACTICE, "1 safe=0/0/0", `1 safe=${round % 2}/1/0`);
      await transfer(pick(), pick());
    }
    for (const from of browsers) for (const to of browsers) await transfer(from, to);

    for (const { storage } of browsers) assert.match(storage[PRACTICE], / safe=13\/26\//, `seed ${seed}`);
  }
});

test("refused work waits, joins the work of another tab, and is saved when there is room", () => {
  const { store, storage } = browser({ [COURSE]: "a" });
  storage.limit(1);
  store.save(COURSE, "a", "a b");
  assert.deepEqual([store.failure, store.read(COURSE)], ["full", "a b"]);

  storage.limit(Infinity);
  storage[COURSE] = "a c";
  store.receive({ key: COURSE, oldValue: "a", newValue: "a c" });
  assert.deepEqual([store.failure, storage[COURSE]], [undefined, "a c b"]);
});

test("a text stays in the storage until there is room for its copy", () => {
  const { store, storage } = browser({ [CODE]: "theirs" });
  storage.limit(10);
  store.save(CODE, "old", "mine");
  store.save(CODE, "mine", "mine 2");
  assert.deepEqual([store.failure, storage[CODE]], ["full", "theirs"]);

  storage.limit(Infinity);
  store.save(CODE, "mine 2", "mine 3");
  assert.deepEqual([store.failure, storage[CODE], versionsOf(store)], [undefined, "mine 3", ["theirs"]]);
});

test("a damaged value is set aside, whether it is in the storage or in a file", () => {
  const valid = { [PRACTICE]: "1 safe=1/1/0 id=x", [BUILD]: build({ step: 2 }), [ANSWERS]: result(1) };
  for (const [key, text] of Object.entries(valid)) {
    const { store, storage } = browser({ [key]: "{stored" });
    store.save(key, null, text);
    store.load({ items: { [key]: "{loaded" } });

    assert.equal(storage[key], text);
    assert.deepEqual(valuesOf(store, `raftarium-unreadable:${key}:`).sort(), ["{loaded", "{stored"]);
  }
});

test("the value of a newer page is not overwritten", () => {
  const { store, storage } = browser({ [PRACTICE]: "2 other" });
  store.save(PRACTICE, null, "1 safe=1/1/0");
  assert.deepEqual([store.failure, storage[PRACTICE]], ["newer", "2 other"]);
});

test("a bad file is refused with its cause", async () => {
  const file = (fields) => JSON.stringify({ format: "raftarium-work", version: 1, items: {}, ...fields });
  const many = Object.fromEntries(Array.from({ length: 10_001 }, (_, number) => [`${ANSWERS}${number}`, ""]));
  const cases = [
    ["", /not a file of saved work/],
    ['{"version":1,"parts":[]}', /not a file of saved work/],
    [file().slice(0, -1), /damaged or incomplete/],
    [new Uint8Array(16_000_001), /17 MB, .* at most 16 MB/],
    [file({ version: 2 }), /version 2, but this page reads version 1/],
    [file({ version: "1" }), /version is "1"/],
    [file({ items: [] }), /must be an object/],
    [file({ items: many }), /10001 items/],
    [file({ items: { "raftarium-theme": "dark" } }), /"raftarium-theme" is not a kind of work/],
    [file({ items: { [COURSE]: 7 } }), /is 7, but must be a text/],
  ];
  for (const [content, cause] of cases) await assert.rejects(readWorkFile(new Blob([content])), cause);
});

/** Returns a value without the parts that a transfer may change: the order of JSON fields, and the practice's bookkeeping. */
function contentOf(key, text) {
  if (key === PRACTICE) return text.match(/ \w+=\d+\/[1-9]\S+/g);
  return text.startsWith("{") ? JSON.parse(text) : text;
}

for (const sample of [
  "data/saved-state/0.1.0.json",
  "data/saved-state/0.1.1.json",
  "data/saved-state/0.1.2.json",
  "data/saved-state/0.1.3.json",
]) {
  test(`the work in the released storage ${sample} reaches another browser, whole`, async () => {
    const items = JSON.parse(released(sample));
    const fresh = browser();
    await transfer(browser(items), fresh);

    const keys = Object.keys(items).filter(isWork).sort();
    assert.ok(keys.includes(COURSE));
    assert.deepEqual(fresh.store.keys("").filter(isWork), keys);
    for (const key of keys) assert.deepEqual(contentOf(key, fresh.storage[key]), contentOf(key, items[key]), key);
  });
}
