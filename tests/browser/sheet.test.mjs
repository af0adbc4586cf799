// The sheet of rules: it has all rules, marks the won attacks, prints on one page, and leads on.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";

const visit = await sharedVisit({ realistic: true });

const button = (page, name) => page.getByRole("button", { name, exact: true });
const pictures = (page) => page.getByRole("listitem").getByRole("figure");

/** Opens the sheet of a person who has won these attacks, with two moves each. */
async function openSheet(won) {
  const opened = await visit.open("#rules");
  const progress = won.map((number) => `${number}-attack=2`).join(" ");
  await opened.page.evaluate((text) => localStorage.setItem("raftarium-course", text), progress);
  await opened.page.reload();
  await pictures(opened.page).first().waitFor();
  return opened;
}

test("all rules are shown, a won attack is marked, and another rule leads to its attack", async () => {
  const { page, problems } = await openSheet([1, 4]);
  const rules = page.getByRole("main").getByRole("listitem");
  await page.getByText("You made Raft lie in 2 of 9 attacks, with 4 moves.").waitFor();
  assert.equal(await pictures(page).count(), 14);
  assert.match(await rules.filter({ hasText: "The election restriction" }).innerText(), /§5\.4\.1.*You won attack 4/s);
  for (const name of ["One vote per term", "Saving the term and the vote"]) await page.getByRole("heading", { name }).waitFor();
  assert.equal(await page.getByRole("button", { name: /^Play attack/ }).count(), 7);

  await button(page, "Play attack 2").click();
  await page.getByRole("region", { name: "Attack", exact: true }).waitFor();
  await page.waitForURL(/#attack=02-/);
  assert.deepEqual(problems, []);
  await page.close();
});

test("the sheet fits a phone and one page of paper, and works offline", async () => {
  const { page, problems } = await openSheet([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  assert.equal(await page.getByRole("link", { name: "Build your own Raft" }).getAttribute("href"), "build/");

  for (const format of ["A4", "Letter"]) {
    const pdf = (await page.pdf({ format })).toString("latin1");
    assert.equal(pdf.match(/\/Type \/Page\b/g).length, 1, format);
  }

  await page.setViewportSize({ width: 360, height: 640 });
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  const tooWide = (all) => all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent);
  assert.deepEqual(await pictures(page).evaluateAll(tooWide), []);

  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await visit.stopHost();
  await page.reload();
  await pictures(page).nth(13).waitFor();
  assert.deepEqual(problems, []);
});
