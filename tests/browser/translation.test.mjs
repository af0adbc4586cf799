// A translated page says the same as an untranslated one, after every step.

import assert from "node:assert/strict";
import { test } from "node:test";

import { sharedVisit } from "./harness.mjs";
import { painted } from "./picture.mjs";
import { MARK, translate } from "./translator.mjs";

const visit = await sharedVisit({ reducedMotion: "reduce" });

const times = (count, ...keys) => Array(count).fill(keys).flat();

/** Each visit has an address, a way of translating, and keys. With reduced motion, time moves only with a key. */
const VISITS = [
  ["#attack=1&moves=100-cut-1&edition=2", "fonts", [...times(4, "ArrowRight"), ...times(3, "ArrowLeft")]],
  ["#practice=1.safe.1", "moves", times(2, "PageDown", "PageUp")],
  ["#lecture=raft-in-50-minutes", "fonts", ["PageDown"]],
  ["?view=present#lecture=raft-in-50-minutes&part=1", "fonts", times(8, "PageDown")],
  ["#tour", "moves", times(8, "ArrowRight")],
  ["#lesson=3", "moves", times(8, ".", "ArrowRight")],
  ["#lesson=2", "rewrites", times(6, "1", "ArrowRight")],
  ["#seed=42&at=150", "moves", [...times(5, "."), "1", "w", "c", ...times(4, "."), "n", "d", "m", "z", "Home", "?"]],
  ["#seed=42&at=150", "fonts", [...times(3, "."), "2", "c", "d", ...times(3, "ArrowRight"), "/"]],
  ["#whiteboard=figure-8", "fonts", times(5, "ArrowRight")],
  ["#learn", "rewrites", ["Escape"]],
];

/**
 * Returns the letters of the page in a fixed order, because a translator changes the order of words. Announcements are left
 * out: real time decides which sentences they gather.
 */
const letters = (page) =>
  page.evaluate((mark) => {
    const parts = [...document.querySelectorAll('#app > :not([aria-label="Announcements"])')];
    return [...parts.map((part) => part.textContent).join("").replaceAll(mark, "")].toSorted().join("");
  }, MARK);

/** Returns the translated texts that are only a name or code. */
const translatedNames = (page) =>
  page.evaluate((mark) => {
    const texts = [...document.querySelectorAll("#app :not(option)")].filter((element) => element.childElementCount === 0);
    const name = new RegExp(`^${mark}(S\\d+|\\w+=\\w+|[A-Za-z][a-z]+[A-Z]\\w+)$`);
    const place = (element) => element.closest("[class]").getAttribute("class");
    const isCode = (element) => name.test(element.textContent) || element.closest("pre, code, kbd")?.textContent.includes(mark);
    return texts.filter(isCode).map((element) => `${element.textContent} in ${place(element)}`);
  }, MARK);

for (const [address, style, keys] of VISITS) {
  test(`${address} keeps changing under a translator (${style})`, async (t) => {
    const [plain, translated] = [await visit.open(address), await visit.open(address)];
    t.after(() => Promise.all([plain.page.close(), translated.page.close()]));
    const agree = async (step) => {
      // Files load and claims are tried in the background, so the pages may need some frames.
      for (let frames = 0; frames < 600; frames += 1) {
        await Promise.all([painted(plain.page), painted(translated.page)]);
        if ((await letters(plain.page)) === (await letters(translated.page))) return;
      }
      const [one, other] = await Promise.all([translated, plain].map(({ page }) => page.textContent("#app")));
      assert.fail(`after ${step}:\n${one}\n${other}`);
    };

    for (const { page } of [plain, translated]) await page.waitForLoadState("networkidle");
    await translate(translated.page, style);
    const [states, names] = [new Set([await letters(plain.page)]), new Set()];
    for (const [step, key] of keys.entries()) {
      for (const { page } of [plain, translated]) await page.keyboard.press(key);
      await agree(`${key}, step ${step}`);
      states.add(await letters(plain.page));
      for (const name of await translatedNames(translated.page)) names.add(name);
    }

    assert.ok(states.size > keys.length / 4 && states.size > 1, `the keys led to only ${states.size} texts`);
    assert.ok((await translated.page.textContent("#app")).includes(MARK));
    assert.deepEqual([...names], []);
    assert.deepEqual(translated.problems, []);
  });
}
