// @ts-check
// The path through the page: an attack, its lesson, its task, and the rules of a message.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { STILL, eventually, meet } from "./person.mjs";

const visit = await sharedVisit();

test("a lesson leads to a task on a running cluster, and from there to the next attack", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=2&beat=99");
  await person.button("Try it yourself").click();
  const task = page.getByRole("region", { name: "Task" });
  await task.getByText("elect a leader for a later term").waitFor();
  await page.reload();
  await task.getByText("elect a leader for a later term").waitFor();
  assert.equal(await task.getByText("Crash the leader.").count(), 0, "the clicks are a hint");
  await person.button("Hint").click();
  await task.getByText("Crash the leader.").waitFor();
  const namesOf = (/** @type {Element[]} */ buttons) => buttons.map((button) => button.ariaLabel ?? button.textContent);
  const names = await task.getByRole("button").evaluateAll(namesOf);
  assert.deepEqual(names, ["Heal", "Hint", "Back", "Pause", "Start again", "Skip the task"]);
  assert.equal((await person.slider.count()) + (await person.button("Crash the leader").count()), 0, "the lab stays hidden");
  await person.server("S1").click();
  await task.getByText("The leader S1 crashes.").waitFor();
  await task.getByRole("img", { name: /^largest group: 4 of 5/ }).waitFor();
  await task.getByText("✓ Done.").waitFor();
  await page.reload();
  await task.getByText("✓ Done.").waitFor();
  assert.equal((await person.see("S1")).role, "crashed");
  await task.getByRole("button", { name: "Next: attack 3" }).click();
  await page.waitForURL(/#attack=03/);
});

/** The address of each place, and a text that it shows. */
const PLACES = {
  "the first screen": ["", "lets servers agree"],
  "an attack": ["#attack=10", "Attack 10 of 10"],
  "an exercise": ["#lesson=16", "Nobody can win"],
  "a scenario": ["#scenario=8&beat=3", "(a) S1 leads term 2."],
  "Your cluster": ["#your-cluster", "Why was your cluster down?"],
};

for (const [name, [suffix, words]] of Object.entries(PLACES)) {
  test(`${name} leads to each other place, and the lab then elects and commits`, async (t) => {
    const { page, person } = await meet(visit, t, suffix, { wishes: { first: suffix === "" } });
    const text = page.getByText(words).first();
    await text.waitFor();
    // The lab continues from the moment on the screen.
    const isLesson = /^#(lesson|scenario)/.test(suffix);
    if (isLesson) await person.standstill();
    await person.goTo("Learn");
    await page.getByRole("list", { name: "The path" }).waitFor();
    // The map replaces a page such as "Your cluster", so Escape returns to the run behind both.
    await page.keyboard.press("Escape");
    await (name === "Your cluster" ? person.slider : text).waitFor();
    await person.goTo("Your cluster");
    await person.enterLab();
    // The scenario has cut off the leader of term 2, which can commit nothing.
    const cutOffTerm = name === "a scenario" ? 2 : 0;
    await person.playUntil("there is a leader", async () => (await person.leader())?.term > cutOffTerm);
    await person.ask({ key: "mine", value: "1" });
    await person.playUntil("it is committed", async () => (await person.request("put mine=1"))?.outcome.includes("committed"));
    if (isLesson) {
      await person.button("Back to the lesson").click();
      await text.waitFor();
    }
  });
}

test("a slider plays a cluster of each size, and a click on a server makes the next move", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=1&step=15", STILL);
  await page.getByRole("slider", { name: "Number of servers" }).focus();
  for (const [count, words] of /** @type {const} */ ([[2, "two"], [3, "three"], [4, "four"]])) {
    await page.keyboard.press("ArrowRight");
    await person.lesson.getByText(`With ${words} servers`).waitFor();
    assert.equal((await person.servers()).length, count);
  }
  await page.keyboard.press("Home");
  await person.lesson.getByText("A majority is also called a quorum.").waitFor();
  await page.keyboard.press("End");
  await person.button("Next").click();
  await person.lesson.getByText("acts like one reliable server").waitFor();
  assert.equal((await person.servers()).length, 5);
  await page.goto(`${visit.url}#lesson=3&step=11`);
  await person.lesson.getByText("Click S5 to crash it.").waitFor();
  await person.server("S5").click();
  await person.lesson.getByText("S5 crashes and misses y=2").waitFor();
});

test("a second line splits the network in three", async (t) => {
  const { person } = await meet(visit, t, "#seed=42&at=1000");
  await person.drawAround(["S1", "S2"]);
  await person.drawAround(["S3"]);
  // Only S1 and S2, and S4 and S5, still reach each other.
  assert.equal((await person.cuts()).length, 8);
});

test("a presented lab has a button for a write", async (t) => {
  const { person } = await meet(visit, t, "?view=present#seed=42&at=1000", { untouched: true });
  await person.shortcut("]");
  await person.button("Write").click();
  await eventually("all servers have it", async () => (await person.holders("x=1")).length === 5);
});

test("a message shows its fields, the rule that decides, and the way of its reply", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1000");
  await person.ask({ key: "x", value: "1" });
  await person.slider.focus();
  const card = page.getByRole("region", { name: "Figure 2" });
  for (let tries = 0; !(await person.inspector.getByText("2 (term 1)").count()); tries++) {
    assert.ok(tries < 200, "no message has the entry");
    await person.shortcut(tries % 4 ? "n" : "ArrowRight");
  }
  const { prevLogIndex, prevLogTerm, leaderCommit } = await person.facts();
  assert.deepEqual([prevLogIndex, prevLogTerm, leaderCommit], ["1", "1", "1"]);
  await card.getByRole("button", { name: /do with it/ }).click();
  await card.getByRole("listitem").filter({ hasText: "This rule decides." }).getByText("entry 1 has term 1, like the leader’s: accept.").waitFor();
  await card.getByRole("button", { name: "Step through" }).click();
  await card.getByText("accept.").waitFor({ state: "detached" });
  await card.getByRole("button", { name: "What does S1 do with the reply?" }).click();
  await card.getByText(/matchIndex of S\d goes from 1 to 2/).waitFor();
  await person.button("What does S1 do with the reply?").waitFor({ state: "detached" });
});

test("the keyboard continues at the text when the buttons of an attack change", async (t) => {
  const { page, person } = await meet(visit, t, "#attack=1");
  await person.button("Cut").press("Enter");
  await page.getByRole("group", { name: "Servers to cut off" }).getByRole("button", { name: "S1" }).press("Enter");
  await person.button("Cut off").press("Enter");
  await page.locator("#beat-text:focus").waitFor();
});

test("a log that ends before the visible entries names its end", async (t) => {
  const { person } = await meet(visit, t);
  await person.shortcut("3", "c");
  const end = person.logGrid.getByRole("rowheader", { name: /ends at index/ });
  assert.equal(await end.count(), 0);
  await person.say("send 20 requests");
  await person.playUntil("the first entries are out of sight", () => end.count());
  assert.equal(await end.textContent(), "S3 crashed ends at index 1");
});
