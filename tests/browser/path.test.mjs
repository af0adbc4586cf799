// @ts-check
// The path through the page: an attack, its lesson, a task in the lab, and the rules of a message.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { startVisit } from "./harness.mjs";
import { meet } from "./person.mjs";

/** @type {Awaited<ReturnType<typeof startVisit>>} */
let visit;
before(async () => {
  visit = await startVisit();
});
after(() => visit?.close());

test("a lesson leads to a task on a running cluster, and from there to the next attack", async (t) => {
  const { page, person, problems } = await meet(visit, t, "#lesson=2&beat=99");
  await person.button("Try it in the lab").click();
  const task = page.getByRole("region", { name: "Task" });
  await task.getByText("Click the leader, and crash it.").waitFor();
  assert.ok(await person.isPlaying());
  await person.select("S1");
  await person.inspector.getByRole("button", { name: /^Crash/ }).first().click();
  await person.play();
  await task.getByText("✓ Done.").waitFor();
  await task.getByRole("button", { name: "Next: attack 3" }).click();
  await page.getByRole("heading", { name: "Is this the same log?" }).waitFor();
  assert.deepEqual(problems, []);
});

test("each place leads to each other one, and the lab then elects and commits", async (t) => {
  for (const suffix of ["#attack=10", "#lesson=4&beat=3", "#your-cluster"]) {
    const { page, person, problems } = await meet(visit, t, suffix);
    await page.getByRole("main").waitFor();
    if (suffix !== "#your-cluster") await page.locator("header .place").waitFor();
    await person.goTo("Learn");
    await page.getByRole("tab", { name: "Lessons" }).waitFor();
    await page.keyboard.press("Escape");
    await person.goTo("Your cluster");
    await person.enterLab();
    await person.playUntil("there is a leader", () => person.leader());
    await person.ask({ client: "C1", key: "mine", value: "1" });
    await person.playUntil("it is committed", async () => (await person.request("put mine=1"))?.outcome.includes("committed"));
    assert.deepEqual(problems, []);
  }
});

test("a message shows its fields, the rule that decides, and the way of its reply", async (t) => {
  const { page, person, problems } = await meet(visit, t, "#seed=42&at=1000");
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
  await card.getByRole("listitem").filter({ hasText: "This rule decides." }).getByText("prevLogIndex 1 has term 1 here, too: accept.").waitFor();
  await card.getByRole("button", { name: "Step through" }).click();
  await card.getByText("accept.").waitFor({ state: "detached" });
  await card.getByRole("button", { name: "What does S1 do with the reply?" }).click();
  await card.getByText(/matchIndex of S\d goes from 1 to 2/).waitFor();
  await person.button("What does S1 do with the reply?").waitFor({ state: "detached" });
  assert.deepEqual(problems, []);
});
