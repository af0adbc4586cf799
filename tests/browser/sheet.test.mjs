// The sheet of rules: it fills with the won attacks, prints on one page, and leads on.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { startVisit } from "./harness.mjs";

let visit;
before(async () => {
  visit = await startVisit({ realistic: true });
});
after(() => visit?.close());

const button = (page, name) => page.getByRole("button", { name, exact: true });
const pictures = (page) => page.getByRole("listitem").getByRole("figure");

/** Opens the sheet of a person who has won these attacks, with two moves each. */
async function openSheet(won) {
  const opened = await visit.open("#rules");
  const progress = won.map((number) => `${number}-attack=2`).join(" ");
  await opened.page.evaluate((text) => localStorage.setItem("raftarium-course", text), progress);
  await opened.page.reload();
  await pictures(opened.page).nth(won.length - 1).waitFor();
  return opened;
}

test("a won rule has its words and its picture, and another one leads to its attack", async () => {
  const { page, problems } = await openSheet([1, 4]);
  const rules = page.getByRole("main").getByRole("listitem");
  await page.getByText("You made Raft lie in 2 of 9 attacks, with 4 moves.").waitFor();
  assert.match(await rules.nth(3).innerText(), /^4\s+Vote only for.*The election restriction\s+§5\.4\.1/s);
  assert.equal(await page.getByRole("button", { name: /^Play attack/ }).count(), 7);

  await button(page, "Show all rules").click();
  await pictures(page).nth(8).waitFor();
  await button(page, "Show only my rules").click();

  await button(page, "Play attack 2").click();
  await page.getByRole("region", { name: "Attack", exact: true }).waitFor();
  await page.waitForURL(/#attack=02-/);
  assert.deepEqual(problems, []);
  await page.close();
});

test("the full sheet has nine true comparisons, fits a phone and one page of paper, and works offline", async () => {
  const { page, problems } = await openSheet([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  const holds = { "<": (a, b) => a < b, ">": (a, b) => a > b, "=": (a, b) => a === b, "≠": (a, b) => a !== b };
  for (const picture of await pictures(page).all()) {
    const [left, sign, right] = await picture.locator(".weights b").allInnerTexts();
    const [a, b] = [left, right].map((text) => Number(/\d+/.exec(text)[0]));
    assert.ok(holds[sign](a, b), `${left} ${sign} ${right}`);
  }
  assert.equal(await page.getByRole("link", { name: "Build your own Raft" }).getAttribute("href"), "build/");

  for (const format of ["A4", "Letter"]) {
    const pdf = (await page.pdf({ format })).toString("latin1");
    assert.equal(pdf.match(/\/Type \/Page\b/g).length, 1, format);
  }

  await page.setViewportSize({ width: 390, height: 844 });
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));

  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await visit.stopHost();
  await page.reload();
  await pictures(page).nth(8).waitFor();
  assert.deepEqual(problems, []);
});
