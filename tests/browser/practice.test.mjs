// The practice: answer in the picture, watch a wrong answer play out, and keep the results.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

const visit = await sharedVisit({ hasTouch: true });

const read = (file) => readFileSync(new URL(file, import.meta.url), "utf8");

const SIZES = [[640, 360], [390, 664], [844, 390], [1280, 720], [1920, 1080]];

const told = (page) => page.locator(".practice [role=status]");
const says = (page, words) => told(page).getByText(words).waitFor();
const choice = (page, name) => page.locator(".quiz").getByRole("button", { name }).first();

/** Opens a question without a reload. */
async function go(page, question) {
  const old = await summary(page);
  await page.evaluate((hash) => (location.hash = hash), `#practice=2.${question}`);
  await eventually(question, async () => (await summary(page)) !== old);
}

/** Returns the picture in the form of `version-2.txt`, which the native tests compare. */
const summary = (page) =>
  page.locator(".quiz").evaluate((quiz) => {
    const texts = (owner, selector) => [...owner.querySelectorAll(selector)].map((part) => part.textContent);
    const values = [...quiz.querySelectorAll(".value")].map((value) => texts(value, "small, b").join(" "));
    const entries = (row) => [...row.querySelectorAll(".cell")].map((cell) => cell.dataset.term + cell.textContent);
    const rows = [...quiz.querySelectorAll(".log-row")].map((row) =>
      [[...texts(row, "bdi"), ...entries(row)].join(" "), ...texts(row, ".owner small")].join(", "),
    );
    return [...values, ...rows].join("; ");
  });

/** Returns the parts of the picture and the buttons that are outside their room. */
const hidden = (page) =>
  page.evaluate(() => {
    const outside = (selector, room) =>
      [...document.querySelectorAll(selector)].filter((part) => {
        const { left, right, top, bottom } = part.getBoundingClientRect();
        return left < room.left - 1 || right > room.right + 1 || top < room.top - 1 || bottom > room.bottom + 1;
      });
    const easel = document.querySelector(".easel").getBoundingClientRect();
    const parts = [
      ...outside(".quiz :is(.owner, .cell, .value)", easel),
      // A narrow picture leaves out a result that the mark repeats.
      ...outside(".quiz :is(em, .remark)", easel).filter((result) => result.checkVisibility()),
      ...outside("#question, .easel, .tells h3, .step-bar .button", new DOMRect(0, 0, innerWidth, innerHeight)),
    ];
    return parts.map((part) => part.textContent);
  });

test("a wrong answer plays out, leads to the whiteboard, and is remembered", async (t) => {
  const { page, person } = await meet(visit, t, "#practice=1.safe.1", { size: { width: 390, height: 844 } });
  const copies = page.locator(".quiz .cell.t3");

  // Entry 3 of term 3 is on three of the five servers.
  for (const name of ["S5 index 1", "S2 index 2", "S4 index 3"]) await choice(page, name).tap();
  assert.equal(await choice(page, "S1 index 3").getAttribute("aria-pressed"), "true");
  await person.button("Check").tap();
  await says(page, "You marked entry 3 of term 3");

  await person.button("Next").tap();
  await says(page, "No server has entry 3 of term 3 any more");
  assert.equal(await copies.count(), 0);
  await person.button("Back").tap();
  await says(page, "S3 wins with S1 S4");
  assert.equal(await copies.count(), 3);

  await person.button("Next").tap();
  await person.button("Show the answer").tap();
  await says(page, "An entry on a majority is safe.");
  await person.button("Open the whiteboard").tap();
  await page.locator(".whiteboard").getByText("Entry 3 of term 3 is on a majority, and can still be lost").waitFor();
  await page.goBack();
  await says(page, "Your answer is not right.");

  await page.reload();
  await person.button("All kinds").tap();
  await person.button("What is safe? 0 of 1 right, returns soon").tap();
  await eventually("a fresh question of this kind", () => /#practice=2\.safe\.\d+&only$/.test(page.url()));
});

test("each kind has the native question, and fits five sizes before and after its answer", async (t) => {
  const { page } = await meet(visit, t, "#practice=1.safe.2");
  const pinned = read("../../sim/tests/whiteboard/practice/version-2.txt").matchAll(/^(\w+) 1: (.*) => /gm);

  const kinds = [];
  for (const [, kind, native] of pinned) {
    kinds.push(kind);
    await go(page, `${kind}.1`);
    assert.equal(await summary(page), native);

    for (const [width, height] of SIZES) {
      await page.setViewportSize({ width, height });
      for (const key of ["PageDown", "PageUp"]) {
        await page.keyboard.press(key);
        await page.locator(key === "PageDown" ? ".practice.answered" : ".practice:not(.answered)").waitFor();
        assert.deepEqual(await hidden(page), [], `${kind} at ${width}×${height}`);
      }
    }
  }
  assert.equal(kinds.length, 5);
});

test("on a projector, Page Down reveals the answer and then goes on", async (t) => {
  const { page } = await meet(visit, t, "?view=present#practice=1.winners.1");
  await page.locator(".quiz").waitFor();
  assert.equal(await page.locator(".quiz :is(.hit, .missed, em, .remark)").count(), 0);

  await page.keyboard.press("PageDown");
  await says(page, "The picture shows the answer.");
  assert.deepEqual(await page.locator(".quiz .owner.hit bdi").allTextContents(), ["S1", "S2", "S5"]);
  assert.deepEqual(await hidden(page), []);

  await page.keyboard.press("PageDown");
  await eventually("another kind follows", () => /#practice=2\.(?!winners)/.test(page.url()));
});

test("a question counts once, also after a reload, and the legend explains the signs of a wrong answer", async (t) => {
  const { page, person } = await meet(visit, t, "#practice=1.winners.1");
  const answerWrongly = async () => {
    await choice(page, "S3").tap();
    await person.button("Check").tap();
    await page.locator(".practice.answered").waitFor();
  };

  await answerWrongly();
  await page.reload();
  await answerWrongly();
  assert.match(await page.evaluate(() => localStorage.getItem("raftarium-practice")), / winners=0\/1\//);

  while (!(await person.button("Next question").isVisible())) await page.locator("#next-step").tap();
  assert.deepEqual(await page.locator(".of-mistakes li").allInnerTexts(), ["right, but not marked", "marked, but wrong"]);
});
