// One question at a time: the open answer and its marks, unused prose, and a class that predicts the answer.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { painted } from "./picture.mjs";
import { PHONE, openBoard } from "./whiteboard.mjs";

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"], hasTouch: true });

const LOGS = "S1 (leader): 1 1 2 3 3\nS2: 1 1 2 3\nS3: 1 1 2\nS4: 1 1 2 3 3\nS5: 1 1";

/** Counts the open answers, the tables of votes, and whether an entry has a shield or a stroke. */
async function visible(page) {
  const count = (selector) => page.locator(selector).count();
  return {
    answers: await count(".open-answer"),
    votes: await count(".vote-frame"),
    fates: (await count(".log-frame .cell:is(.is-safe, .doomed)")) > 0,
  };
}

test("only the open answer has its marks, and the others are one press away", async (t) => {
  const { page, board } = await openBoard(visit, t, { text: LOGS });
  assert.deepEqual(await visible(page), { answers: 0, votes: 0, fates: false });

  await board.press("Who can win?");
  await board.answer.waitFor();
  assert.deepEqual(await visible(page), { answers: 1, votes: 1, fates: false });

  await board.paste(`Which entries are safe?\n${LOGS.replace(" (leader)", "")}`);
  await board.answer.getByText(/safe/).waitFor();
  assert.deepEqual(await visible(page), { answers: 1, votes: 0, fates: true });
});

test("a crash in the prose takes two taps, right below the verdict", async (t) => {
  const text = `A Raft cluster has five servers, S1 to S5.\n${LOGS}\nThe leader crashes. Which servers can be elected?`;
  const { page, board } = await openBoard(visit, t, { text, size: PHONE });
  const verdict = board.answer.locator(".headline");
  assert.match(await page.locator(".unused").innerText(), /five servers, S1 to S5\. The leader crashes\.$/);
  await board.isInSight(board.answer.getByText(/^With all five servers running/));

  await board.button("Change").tap();
  await board.button("Crashed: S1").tap();
  await board.answer.getByText(/^With S1 crashed/).waitFor();
  await verdict.getByText(/^S2 and S4 can win/).waitFor();
  assert.match(await board.logs.inputValue(), /^A Raft cluster has five servers, S1 to S5\.\n.*crashed/s);

  await board.button("Undo").tap();
  await board.hasText(board.logs, text);
});

test("on a projector, the class picks servers, and the clicker shows the answer beside its choice", async (t) => {
  const { page, board } = await openBoard(visit, t, { address: "?view=present#whiteboard=figure-7&answer=origin" });
  const row = (name) => board.table.getByRole("button", { name });
  await page.getByText("Pick the servers that can win.").waitFor();
  assert.deepEqual(await visible(page), { answers: 0, votes: 0, fates: false });

  await row("(a)").click();
  await row("(b)").tap();
  await row("(c)").press("Space");
  await page.keyboard.press("PageDown");
  await board.isInSight(board.answer.getByText(/\(a\), \(c\) and \(d\) can win/));
  for (const name of [/^\(a\).*right$/, /^\(b\).*wrongly marked$/, /^\(c\).*right$/, /^\(d\).*missed$/]) await row(name).waitFor();

  await page.keyboard.press("PageUp");
  await board.button("Show the answer").waitFor();
  assert.equal(await board.table.getByRole("button", { pressed: true }).count(), 3);
});

test("on a projector, the steps come before the question about entries", async (t) => {
  const { page, board } = await openBoard(visit, t, { address: "?view=present#whiteboard=figure-6" });
  const question = page.getByRole("heading", { name: /which entries are committed/ });
  assert.equal(await question.isVisible(), false);

  while (!(await question.isVisible())) {
    await page.keyboard.press("PageDown");
    await painted(page);
    await board.answered();
  }
  assert.equal(await page.locator(".log-frame .cell.committed").count(), 0);
  await board.cell("S3", 8).click();
  await board.press("Show the answer");
  await board.answer.getByText(/entries 1 to 7 are committed/i).waitFor();
  await board.table.getByRole("button", { name: /^S1 index 8,.*wrongly marked$/ }).waitFor();
  assert.ok((await page.locator(".log-frame .cell.committed").count()) > 0);
});

test("a projector says when it can't read a text, and when it has no answer", async (t) => {
  const { page, board } = await openBoard(visit, t, { address: "?view=present#whiteboard" });
  await board.paste(`Which entries are missing?\n${LOGS}`);
  await page.getByRole("heading", { name: "Which entries are missing?" }).waitFor();
  await board.press("Show the answer");
  await board.isInSight(page.getByText("The whiteboard has no answer to this question."));

  await board.paste("S1: 1 1\nS2: 1\nS3: 1 1 unavailable");
  await board.isInSight(page.getByRole("alert").getByText(/^Line 3: /));
});

test("the whiteboard opens with its answer above large logs, and with few controls", async (t) => {
  const { page, board } = await openBoard(visit, t);
  const [answer, logs] = [await board.answer.boundingBox(), await board.table.boundingBox()];
  assert.ok(answer.y + answer.height <= logs.y && logs.height > 720 * 0.4);
  assert.deepEqual(await page.locator("main .primary").allInnerTexts(), ["Show how it is lost"]);

  const controls = page.locator("main :is(a, button, input, select, summary, textarea):not(.log-row > .place > *):visible");
  assert.ok((await controls.count()) <= 16, (await controls.allInnerTexts()).join());
});

test("the controls state a crashed leader, whose commits stay", async (t) => {
  const text = "Which entries are committed?\nS1: 1 2 4\nS2: 1 2 4\nS3: 1 2 4\nS4: 1\nS5: 1 3";
  const { board } = await openBoard(visit, t, { text });
  for (const name of ["Change", "Leader: S1", "Crashed: S1"]) await board.press(name);
  await board.hasText(board.logs, text.replace("S1: 1 2 4", "S1: 1 2 4   leader, crashed"));
  await board.answer.getByText(/entries 1 to 3 are committed/i).waitFor();
});

test("an answer about an index covers both of its entries", async (t) => {
  const text = "Is S5's entry at index 2 safe?\nS1: 1 2 4\nS2: 1 2 4\nS3: 1 2 4\nS4: 1\nS5: 1 3";
  const { board } = await openBoard(visit, t, { text });
  await board.answer.getByText(/2 of term 2 is safe.*2 of term 3 is doomed/).waitFor();
});

test("beside a negated question, the picks stand below the question for which they are marked", async (t) => {
  const { page, board } = await openBoard(visit, t, { address: "?view=present#whiteboard" });
  await board.paste("Which servers cannot become leader?\nS1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3");
  const invitation = page.getByText("Pick the servers that can win.");
  await invitation.waitFor();

  await board.table.getByRole("button", { name: /^S5/ }).click();
  await board.press("Show the answer");
  await board.table.getByRole("button", { name: /^S5.*right$/ }).waitFor();
  await board.isInSight(invitation);
});
