// "What if" on the whiteboard: change a rule, search for harm, and compare the run with Raft's own rule.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit, startVisit } from "./harness.mjs";
import { eventually } from "./person.mjs";
import { PHONE, openBoard } from "./whiteboard.mjs";

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"], hasTouch: true });

/** This change does no harm, and the logs differ so much that no search ends within its budget. */
const ENDLESS = "A: 1\nB: 1 1\nC: 1 1 1\nD: 1 2\nE: 1 2 2\nF: 1\nG: 1\nH: 1\nI: 1\ncopies to commit: 6";

test("a changed rule gives a harmful run, which Raft's own rule stops", async (t) => {
  const { page, board } = await openBoard(visit, t);
  await board.whatIf.click();
  await board.press("Start with 3 empty servers");
  await page.getByLabel("Voters compare").selectOption("length");
  await board.hasText(board.logs, "3 servers\nvoters compare: length");

  await board.press("What goes wrong?");
  await board.verdict.getByRole("heading", { name: /can be lost/ }).waitFor();
  await board.table.getByText(/^lacks committed entry/).waitFor();
  assert.ok((await board.table.locator(".harmed").count()) > 0);
  for (const part of [board.verdict, board.button("Play it with Raft’s rule")]) await board.isInSight(part);
  const run = await board.steps.inputValue();
  const copied = await board.copy("Copy the Markdown");
  assert.match(copied.split("\n")[0], /can be lost/);
  assert.ok(copied.includes(`${run}\n\`\`\``), copied);

  await board.press("Play it with Raft’s rule");
  await board.step.getByText(/^Impossible: /).waitFor();
  assert.deepEqual([await board.logs.inputValue(), await board.steps.inputValue()], ["3 servers", run]);
  assert.doesNotMatch(await board.verdict.innerText(), /can be lost/);

  await board.press("Play it with your changes");
  await board.table.getByText(/^lacks committed entry/).waitFor();
  const link = await board.copy("Copy the link", "Link");
  const reader = await openBoard(visit, t, { address: new URL(link).hash, size: PHONE });
  await reader.board.verdict.getByRole("heading", { name: /can be lost/ }).waitFor();
  await reader.board.button("Play it with Raft’s rule").waitFor();
  assert.equal(await reader.board.steps.inputValue(), run);

  await board.press("Add a step");
  await board.addStep("S1 crashes");
  await board.verdict.waitFor({ state: "detached" });
});

test("a rule from the open list gives a strip that is in sight below the verdict, and fits a phone", async (t) => {
  // The controls of a touch screen are taller than those of a laptop.
  const laptop = await startVisit({ permissions: ["clipboard-read", "clipboard-write"] });
  const { page, board } = await openBoard(laptop, t, { text: "3 servers" });
  t.after(() => laptop.close());

  await board.press("Leave out a rule");
  assert.equal(await page.locator(".omissions").getByRole("checkbox").count(), 10);
  await page.getByRole("checkbox", { name: "without saving entries" }).click();
  await board.press("What goes wrong?");
  await board.verdict.getByRole("heading", { name: /can be lost/ }).waitFor();

  const strip = page.getByRole("figure", { name: "The harmful run in pictures" });
  await strip.getByText("lacks committed").waitFor();
  await board.isInSight(strip.getByText("What went wrong"));
  await page.setViewportSize(PHONE);
  await eventually("the strip fits", () => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));

  await board.press("Play it with Raft’s rule");
  await strip.waitFor({ state: "detached" });
});

test("the keyboard changes a rule and searches, and an edit hides the result until Undo", async (t) => {
  const { page, board } = await openBoard(visit, t, { text: "4 servers" });
  await page.getByLabel("Votes to win").press("ArrowUp");
  await board.hasText(board.logs, "4 servers\nvotes to win: 2");
  await board.button("What goes wrong?").press("Enter");
  await page.getByText("Step 2 of 2").waitFor();
  await board.verdict.and(page.locator(":focus")).waitFor();
  const dots = await page.getByRole("img", { name: /^Move \d+ of/ }).getAttribute("aria-label");
  for (let moves = Number(dots.split(" ")[1]); moves > 0; moves--) await page.keyboard.press("ArrowLeft");
  await page.getByText("Step 1 of 2").waitFor();

  await board.steps.fill("S1 wins");
  await board.verdict.waitFor({ state: "detached" });
  await page.keyboard.press("ControlOrMeta+z");
  await board.verdict.getByRole("heading", { name: /lead the same term/ }).waitFor();
  await page.keyboard.press("ControlOrMeta+z");
  await board.hasText(board.steps, "");
  await board.verdict.waitFor({ state: "detached" });
});

test("on a phone, changes combine, and a change without harm has bounds and a price", async (t) => {
  const { page, board } = await openBoard(visit, t, { size: PHONE });
  await board.whatIf.tap();
  await board.button("Start with 3 empty servers").tap();
  await board.hasText(board.logs, "3 servers");
  await page.getByLabel("Copies to commit").selectOption("3");
  await board.button("Leave out a rule").tap();
  const omission = page.getByRole("checkbox", { name: "without saving the vote" });
  await omission.tap();
  await board.hasText(board.logs, "3 servers\ncopies to commit: 3\nwithout saving the vote");
  await omission.tap();
  await board.hasText(board.logs, "3 servers\ncopies to commit: 3");

  await board.button("What goes wrong?").tap();
  await board.verdict.getByText(/One crash now stops all writes/).waitFor();
  await board.isInSight(board.verdict);
  assert.match(await board.verdict.innerText(), /3 servers.*terms 1 to \d/);
  assert.doesNotMatch(await board.verdict.getByRole("heading").innerText(), /safe/i);

  await board.button("Reset the rules").tap();
  await board.hasText(board.logs, "3 servers");
});

test("a search shows its progress, and Cancel or an edit ends its worker", async (t) => {
  const { page, board } = await openBoard(visit, t, { text: ENDLESS });
  const workers = page.workers().length;

  for (const end of [() => board.button("Cancel").click(), () => board.steps.fill("A crashes")]) {
    await board.press("What goes wrong?");
    await board.verdict.locator("progress[value]").waitFor();
    assert.equal(page.workers().length, workers + 1);
    await end();
    await board.verdict.waitFor({ state: "detached" });
    await eventually("the worker has ended", () => page.workers().length === workers);
  }
});

test("without workers, the page searches in slices, and gives up when its time is over", async (t) => {
  const { page, board } = await openBoard(visit, t, { text: ENDLESS });
  await page.evaluate(() => delete globalThis.Worker);
  await board.press("What goes wrong?");
  await board.verdict.locator("progress[value]").waitFor();

  await page.evaluate(() => {
    const real = Date.now;
    Date.now = () => real() + 60_000;
  });
  await board.verdict.getByRole("status").getByRole("heading", { name: /can.t tell/i }).waitFor();
  assert.equal(await board.steps.inputValue(), "");
});
