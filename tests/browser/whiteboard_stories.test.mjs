// Stories on the whiteboard: lines that are not understood, the buttons for steps, and answers about the present.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { PHONE, openBoard } from "./whiteboard.mjs";

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"], hasTouch: true });

test("the page stops at a line that is not understood, until it is replaced or a note", async (t) => {
  const text = "S1 wins\nS2 crashs\nthe weather turns bad\nS1 appends x=1\nS3 appends y=1";
  const { page, board } = await openBoard(visit, t, { text });
  await board.step.getByText("Not understood: S2 crashs").waitFor();
  assert.equal(await board.button("Next").getAttribute("aria-disabled"), "true");
  assert.equal(await page.locator(".lines .played").count(), 1);
  assert.equal(await page.locator("main :is(.impossible, .problem)").count(), 0);
  await board.ask("Who can win?");
  await page.getByText("For the logs as drawn:").waitFor();

  await board.press("Use “S2 crashes”");
  await board.step.getByText("Not understood: the weather turns bad").waitFor();
  await board.button("Make it a note").press("Enter");
  await board.step.getByText("Impossible: S3 appends y=1").waitFor();
  assert.match(await board.steps.inputValue(), /^S1 wins\nS2 crashes\n# the weather turns bad\n/);
  assert.equal(await page.locator(".not-understood").count(), 0);

  await board.paste("S1: 1\nthe weather turns bad\nS2: 1\nS3: 1\nS1 wins\nand it gets worse");
  await page.getByText("The start", { exact: true }).waitFor();
  await board.ask("Who can win?");
  await page.getByText("For the logs as drawn:").waitFor();
  await board.press("Make notes of all 2 such lines");
  await board.table.getByRole("button", { name: /^S1 leader/ }).waitFor();
});

test("buttons partition, heal, read, add and remove, and the table shows the sides and the members", async (t) => {
  const { page, board } = await openBoard(visit, t, { text: "S1 wins\nS1 appends x=1\nS1 replicates to all" });
  await board.press("Add a step");
  await board.press("Partition");
  await page.getByRole("group", { name: "One side of the partition" }).getByRole("button", { name: "S3" }).tap();
  await board.addStep("Cut it off from the others");
  assert.deepEqual(await board.table.locator("bdi").allInnerTexts(), ["S1", "S3", "S2"]);
  assert.match(await board.table.locator(".apart").innerText(), /^S2.*cut off$/s);
  await board.cell("S1", 1).press("ArrowDown");
  await board.cell("S3", 1).and(page.locator(":focus")).waitFor();

  await board.addStep("Heal");
  assert.equal(await board.table.locator(".apart").count(), 0);
  await board.addStep("S1 reads");
  assert.match(await board.step.innerText(), /x is 1/);

  await board.press("more");
  for (const step of ["S1 adds S4", "S1 replicates to all", "S1 removes S2"]) await board.addStep(step);
  await board.cell("S4", 1).waitFor();
  assert.match(await board.table.getByRole("row", { name: /not a member/ }).innerText(), /^S2/);
  assert.match(await board.steps.inputValue(), /\npartition S1 S3 \| S2\nheal\nS1 reads\nS1 adds S4\n/);
});

for (const size of [{ width: 1280, height: 720 }, PHONE]) {
  test(`the buttons for steps stay in their place below the logs at ${size.width} px`, async (t) => {
    const { board } = await openBoard(visit, t, { text: "5 servers\nS1 wins", size });
    const buttons = ["S1", "Partition", "Back"].map((name) => board.button(name));
    const places = () => Promise.all(buttons.map((button) => button.boundingBox()));
    await board.press("Add a step");
    await board.button("S1").tap();
    const first = await places();

    for (const step of ["appends an entry", "replicates to all", "crashes", "restarts", "times out", "wins"]) {
      await board.addStep(`S1 ${step}`);
      assert.deepEqual(await places(), first, step);
    }
    for (const part of [board.table, ...buttons]) await board.isInSight(part);
  });
}

test("“Who can win?” shows crashed voters and cast votes", async (t) => {
  const { page, board } = await openBoard(visit, t, { text: "S1: 1 crashed\nS2: 1 crashed\nS3: 1" });
  const votes = page.getByRole("group", { name: "Votes" });
  const marks = (row) => votes.locator("tbody tr").nth(row).getByRole("img").evaluateAll((all) => all.map((it) => it.ariaLabel));
  await board.ask("Who can win?");
  await board.answer.getByText(/^Nobody can win now/).waitFor();
  assert.deepEqual(await marks(2), ["crashed", "crashed", "yes"]);

  await board.paste("5 servers\nS1 times out\nS2 times out\ndeliver S1 -> S3");
  await page.getByText("Step 3 of 3").waitFor();
  await board.ask("Who can win?");
  await board.button("S2 can win 3 of 5").waitFor();
  assert.deepEqual(await marks(0), ["has voted for it", "has voted for another", "has voted for it", "yes", "yes"]);
});

test("each impossible log has a red frame", async (t) => {
  const { board } = await openBoard(visit, t, { text: "A: 1 1\nB: 1 3 2\nC: 1 1\nD: 1 5 4\nE: 1 7 6" });
  assert.deepEqual(await board.table.locator(".log-row:has(.harmed) bdi").allInnerTexts(), ["B", "D", "E"]);
});

test("the copy begins with the verdict, and has the other answers only on request", async (t) => {
  const { page, board } = await openBoard(visit, t);
  const copied = await board.copy("Copy the Markdown");
  assert.match(copied.split("\n")[0], /can still be lost/);
  assert.doesNotMatch(copied, /Who can win/);

  await board.press("Share");
  await page.getByLabel("All three answers").check();
  await page.getByRole("group", { name: "Preview" }).getByText(/Who can win/).waitFor();
});

test("a question without logs gets ten similar questions instead of an error", async (t) => {
  const { page, board } = await openBoard(visit, t);
  await board.logs.focus();
  await board.paste("Can a network partition cause two leaders?");
  const similar = page.getByRole("region", { name: "Similar questions" }).getByRole("button");
  await board.isInSight(similar.nth(4));
  assert.equal(await similar.count(), 10);
  assert.equal(await page.locator("main :is(.problem, .board)").count(), 0);
});

test("pasted logs replace the board of a library entry", async (t) => {
  const { board } = await openBoard(visit, t, { address: "#question=parts&run=1" });
  await board.logs.press("ControlOrMeta+End");
  await board.paste("\nA: 1\nB: 1");
  await board.hasText(board.logs, "\nA: 1\nB: 1");
});
