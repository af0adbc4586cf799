// The whiteboard: paste a question, change cells, walk through a proof, and copy the answer.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { STILL, eventually, meet } from "./person.mjs";
import { painted } from "./picture.mjs";
import { Whiteboard, openBoard } from "./whiteboard.mjs";

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"], hasTouch: true });

const read = (file) => readFileSync(new URL(file, import.meta.url), "utf8");
const example = (name) => read(`../../sim/src/whiteboard/examples/${name}.txt`);

async function open(t, address, options) {
  const met = await meet(visit, t, address, options);
  return { ...met, board: new Whiteboard(met.page) };
}

test("a question takes one paste and three clicks, and the copied text has the answer", async (t) => {
  const { page, board } = await open(t, "#seed=42&at=1000");
  await board.paste(example("late-append"));
  await page.waitForURL(/#whiteboard=late-append/);

  const copied = await board.copy("Copy the Markdown");
  assert.match(copied, /the log keeps entry 3/);
  assert.match(copied, /#whiteboard=late-append/);
});

test("a proof is walked step by step, and its link shows the same on a phone", async (t) => {
  const { page, board } = await open(t, "#whiteboard");
  // As on a slow device, each piece of work takes so long that the page pauses after it.
  await page.evaluate(() => {
    const real = Date.now;
    let late = 0;
    Date.now = () => real() + (late += 20);
  });
  await board.press("Show how it is lost");
  await page.getByText("Step 1 of 2").waitFor();
  assert.equal(await board.steps.inputValue(), "S5 wins with S2 S3\nS5 replicates to all");
  await board.button("Next").and(page.locator(":focus")).waitFor();
  // The election has four moves, and the replication has six.
  for (let presses = 0; presses < 10; presses++) await page.keyboard.press("Enter");
  await page.getByRole("img", { name: "Move 6 of 6" }).waitFor();
  await page.getByText("No server has entry 2 of term 2 now.").waitFor();
  const link = await board.copy("Copy the link", "Link");

  const phone = await open(t, new URL(link).hash, { size: { width: 390, height: 844 } });
  await phone.page.getByText("No server has entry 2 of term 2 now.").waitFor();
  assert.equal((await phone.board.step.locator("p").allTextContents()).join(), (await board.step.locator("p").allTextContents()).join());
  for (let moves = 0; moves < 6; moves++) await phone.board.button("Back").tap();
  await phone.page.getByText("Step 1 of 2").waitFor();
  await phone.board.cell("S2", 2, "term 2").waitFor();

  await phone.board.logs.tap();
  await phone.board.paste(example("figure-7"));
  await eventually("the pasted logs are on the screen", async () => (await phone.board.table.boundingBox()).y > 0);
});

test("our own Markdown can be pasted into either field, and the history plays by itself", async (t) => {
  const { page, board } = await open(t, "#whiteboard=repeated-vote&step=5");
  const markdown = await board.copy("Copy the Markdown");
  for (const field of [board.logs, board.steps]) {
    await board.logs.fill("S1: 1\nS2: 1");
    await field.focus();
    await board.paste(markdown);
    assert.match(await board.logs.inputValue(), /^# One vote.*S5: empty$/s);
    assert.match(await board.steps.inputValue(), /^S1 times out.*# The copy arrives\.$/s);
  }

  await board.logs.fill("S1: 1\nS2: 1");
  await board.steps.fill("");
  await board.logs.press("ControlOrMeta+Home");
  await page.keyboard.press("End");
  await page.keyboard.type(" 1 2");
  await board.press("Can these logs arise?");
  await board.press("Play the history");
  await page.getByText(/^Step 2 of/).waitFor();
  await page.keyboard.press("ControlOrMeta+z");
  assert.equal(await board.logs.inputValue(), "S1: 1 1 2\nS2: 1");
});

test("cells change by keyboard and by touch, and Undo restores the typed text", async (t) => {
  const { page, board } = await open(t, "#whiteboard");
  const typed = "a = [1, 1]\nb = [1]\nc = [1]";
  await board.logs.fill(typed);

  await board.cell("a", 1).focus();
  for (const key of ["ArrowDown", "ArrowRight", "2", "2", "Backspace", "ArrowUp", "ArrowLeft", "Delete"]) {
    await page.keyboard.press(key);
    // The next key goes to the cell that this one has focused.
    await painted(page);
  }
  assert.equal(await board.logs.inputValue(), "a: 1\nb: 1 2\nc: 1");

  await page.setViewportSize({ width: 390, height: 844 });
  await board.button("Add an entry to c").tap();
  await board.button("Raise the term").tap();
  await board.cell("b", 2).tap();
  await board.button("Remove the entry").tap();
  await board.ask("Who can win?");
  await board.button("Change").tap();
  await board.button("Add a server").tap();
  await board.table.getByRole("button", { name: /^c(?! index)/ }).tap();
  await board.button("Leader").tap();
  await page.getByLabel("Commit index").fill("1");
  assert.equal(await board.logs.inputValue(), "a: 1\nb: 1\nc: 1 3   leader, commit 1\nS4: empty");

  for (let change = 0; change < 10; change++) await board.button("Undo").tap();
  assert.equal(await board.logs.inputValue(), typed);
});

test("messages wait for a click, and a bad line says why", async (t) => {
  const { page, board } = await open(t, "#whiteboard");
  await board.logs.focus();
  await board.paste("S1: 1\nS2: 1\nS3: 1 1");
  for (const name of ["Add a step", "S1 times out", "Drop S1 to S3", "Deliver S1 to S2", "Deliver S2 to S1"]) await board.press(name);
  await board.table.getByRole("button", { name: /^S1 leader/ }).waitFor();
  assert.equal(await board.steps.inputValue(), "S1 times out\ndrop S1 -> S3\ndeliver S1 -> S2\ndeliver S2 -> S1");

  await board.steps.fill("S2 crashes\nS1 wins with S3");
  await page.getByText(/^Line 2: S1 can't win/).waitFor();
  await board.logs.fill("S1: 1\nS2: 1\nS1: 2");
  await page.getByText(/^Line 3: S1 already has a log/).waitFor();
  assert.equal(await page.locator("[inert] .cell.t1[id]").count(), 4, "the last readable logs stay");
});

test("the lab leads to the whiteboard and back, also with the browser's Back", async (t) => {
  const { page, person, board } = await open(t, "#seed=42&at=1000");
  await person.cluster("Edit on the whiteboard");
  assert.match(await board.logs.inputValue(), /^S1: 1 +leader/m);
  await board.steps.fill("S1 crashes\nS3 wins");
  await board.press("Let it run");
  await eventually("S3 leads in the lab", async () => (await person.leader())?.id === "S3");
  assert.equal(await person.isPlaying(), true);

  await eventually("the run has its address", () => page.url().includes("#run="));
  await page.goBack();
  await page.getByText("Step 2 of 2").waitFor();
  await page.reload();
  assert.equal(await board.steps.inputValue(), "S1 crashes\nS3 wins");
  await page.goBack();
  await eventually("the first run is back", async () => (await person.leader())?.id === "S1");
  assert.equal(await person.now(), 1_000);

  await person.say("edit log");
  await board.logs.waitFor();
});

test("names and notes stay text", async (t) => {
  const { page, board } = await open(t, "#whiteboard");
  const markup = "<img src=x onerror=alert(1)>";
  await board.paste(`Is ${markup} text?\nA&B: 1(<b>x</b>)\nC: 1\nD: 1\nC wins # </text></svg>${markup}`);
  await board.step.getByText(markup).waitFor();
  assert.equal(await page.locator("main :is(img, script)").count(), 0);

  await board.press("Share");
  await board.button("Pictures").click();
  await page.getByRole("dialog").getByRole("img").evaluate((image) => image.decode());
  const [download] = await Promise.all([page.waitForEvent("download"), board.button("Save as PNG").click()]);
  assert.equal(readFileSync(await download.path()).subarray(1, 4).toString(), "PNG");
});

test("the card of an entry on all disks says that it is safe, and leads to the whiteboard", async (t) => {
  const { page, person } = await open(t, "#scenario=06-figure-7", STILL);
  await person.enterLab();
  await person.logGrid.getByRole("button", { name: /^S1 index 1,/ }).click();
  await person.inspector.getByText(/^It is safe: no leader can replace it/).waitFor();

  await person.button("Show it on the whiteboard").click();
  await page.getByText(/entry 1 of term 1 is safe/i).waitFor();
});

test("homework gets its answer as pasted, and only a conditional answer beside a line that is not understood", async (t) => {
  const homework = "Consider these logs:\nS1 (leader): 1 2\nS2: 1 2\nS3: 1\nWhich entries are committed? Explain.";
  const { page, board } = await openBoard(visit, t, { text: homework });
  const verdict = board.answer.getByText("Entries 1 to 2 are committed.");
  const condition = page.getByText("For the logs as drawn:");

  await verdict.waitFor();
  assert.equal(await condition.count(), 0);

  await board.logs.fill(`${homework}\nS3 crahses`);
  await board.button("Next").click();
  await condition.waitFor();
  await verdict.waitFor();
});
