// The map of "Learn".

import assert from "node:assert/strict";
import { test } from "node:test";

import { sharedVisit } from "./harness.mjs";
import { meet } from "./person.mjs";
import { openWith } from "./released_samples.mjs";

const visit = await sharedVisit({ reducedMotion: "reduce" });

const here = (page) => page.locator('[aria-current="step"]');

test("each part has a question and a picture, and the open part leads to its chapter", async (t) => {
  const { page, person } = await meet(visit, t, "#learn");
  await page.locator(".thumbnail > svg").nth(11).waitFor();
  await page.getByRole("link", { name: /^Article: / }).waitFor();
  const controls = page.locator("main :is(a, button):visible");
  assert.ok((await controls.count()) <= 22, (await controls.allInnerTexts()).join());

  for (let number = 1; number <= 10; number++) {
    await person.part(number).locator("strong", { hasText: /\?$/ }).click();
    await page.getByRole("group", { name: `Part ${number}`, exact: true }).getByRole("link", { name: /^Article: / }).waitFor();
    assert.equal(await page.locator(".contents").count(), 1);
  }
});

test("the map shows the path, the minutes and the place, and leads back to that moment", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=3&step=4");
  const position = page.getByRole("img", { name: /^Step 4 of/ }).first();
  await position.waitFor();

  await person.goTo("Learn");
  await here(page).getByText("Copying the log").waitFor();
  const stations = await page.getByRole("group", { name: "Part 3" }).getByRole("button").allTextContents();
  assert.equal(stations.filter((text) => /^(Attack|Lesson|Task) 3: .* \d+ min$/.test(text)).length, 3);

  await person.button("Continue with lesson 3").click();
  await position.waitFor();

  // After a reload, only the saved progress knows the moment.
  await page.goBack();
  await here(page).waitFor();
  await page.reload();
  await here(page).click();
  await position.waitFor();
});

test("the tour comes first, and the map remembers its chapter", async (t) => {
  const { page, person } = await meet(visit, t, "#learn");
  assert.match(await page.locator(".station").first().textContent(), /The tour Raft in ten minutes/);
  assert.deepEqual(await page.locator("main .primary").allTextContents(), ["Take the tour"]);

  await person.button("Take the tour").click();
  await person.button("Log replication").click();
  await person.button("Leave the tour").click();
  await here(page).getByText("chapter 3 of 5").waitFor();

  await page.reload();
  await person.button("Continue the tour").click();
  await page.locator('.tour[data-screen="replication"]').waitFor();
});

test("the map leads to an attack and to the library by keyboard", async (t) => {
  const { page, person } = await meet(visit, t, "#learn");
  await page.getByText("Make it lie").waitFor();

  await person.button("Go further").press("Enter");
  await page.getByRole("main").getByRole("button", { name: "Questions" }).press("Enter");
  await page.getByRole("option", { name: /Figure 8/ }).first().waitFor();
  await page.keyboard.press("Escape");

  await person.part(4).press("Enter");
  await page.getByRole("button", { name: /^Attack 4:/ }).press("Enter");
  await page.waitForURL(/#attack=04/);
});

test("the map says that the course is finished, although attacks and tasks were skipped", async (t) => {
  const lessons = Array.from({ length: 22 }, (_, index) => `${index + 1}-a ${index + 1}-a+`);
  const { page, person } = await openWith(visit, t, { "raftarium-course": ["tour 01-b=1 task-1", ...lessons].join(" ") }, "#learn");
  const card = page.getByRole("region", { name: "Next for you" });
  await card.getByText("You have finished the course").waitFor();
  assert.equal(await card.getByRole("button").textContent(), "Practise");

  assert.equal(await page.locator(".path > li:not(.finished)").count(), 0);
  await page.getByRole("button", { name: /^Task 1:.*done$/ }).waitFor();
  await person.part(2).click();
  await page.getByRole("button", { name: /^Task 2:.*skipped$/ }).waitFor();
});

test("a new visit returns to the open task, and not to its run in the lab", async (t) => {
  const { page, person } = await openWith(visit, t, { "raftarium-course": "03-copying-the-log" }, "#learn");
  await person.part(3).click();
  await page.getByRole("button", { name: /^Task 3:/ }).click();
  await person.server("S2").click();

  await page.goto(`${visit.url}?again`);
  await person.button("Skip the task").waitFor();
  await person.goTo("Learn");
  await person.button("Continue with task 3").waitFor();
});
