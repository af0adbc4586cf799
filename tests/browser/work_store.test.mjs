// The rules of the store and of the file of all work. These tests need no browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { randomOf } from "../../web/js/testing/random.js";
import { readWorkFile, writeWorkFile } from "../../web/store/file.js";
import { isWork } from "../../web/store/kinds/index.js";
import { Store } from "../../web/store/store.js";

const COURSE = "raftarium-course";
const PRACTICE = "raftarium-practice";
const CODE = "raftarium-build-code";
const BUILD = "raftarium-build";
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

const transfer = async (from, to) => to.store.load(await readWorkFile(new Blob([writeWorkFile(from.store)])));
const valuesOf = (store, prefix) => store.keys(prefix).map((key) => store.read(key));
const versionsOf = (store) => valuesOf(store, "raftarium-build-version:").map((text) => JSON.parse(text).code);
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
    store.load({ [key]: "{loaded" });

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

for (const sample of ["page.json", "d300d15e/page.json", "202da6da/page.json", "70059bb6/page.json"]) {
  test(`the work in the released storage ${sample} reaches another browser, whole`, async () => {
    const items = JSON.parse(readFileSync(new URL(`../released/${sample}`, import.meta.url), "utf8"));
    const fresh = browser();
    await transfer(browser(items), fresh);

    const keys = Object.keys(items).filter(isWork).sort();
    assert.ok(keys.includes(COURSE));
    assert.deepEqual(fresh.store.keys(""), keys);
    for (const key of keys) assert.deepEqual(contentOf(key, fresh.storage[key]), contentOf(key, items[key]), key);
  });
}
