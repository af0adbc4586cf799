// The library of questions: in the page, and as plain pages. The Rust tests open every entry and check the ranking.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit, startVisit, watchProblems } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";
import { PHONE, Whiteboard } from "./whiteboard.mjs";

const POST = "Can a network partition cause two leaders?\n\nHi, my old <b>leader</b> is cut off in the minority. Is that split brain?";

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"], viewport: { width: 1280, height: 720 } });
const groups = await (await fetch(`${visit.url}questions/index.json`)).json();
const entries = groups.flatMap((group) => group.entries);

const named = (id) => entries.find((entry) => entry.id === id);
const library = (page) => page.getByRole("dialog", { name: "Library" });
const answer = (page) => page.getByRole("region", { name: "Question and answer" });
const arrived = (page, link) => eventually(`the address is ${link}`, () => new URL(page.url()).hash === link);

test("the library lists every question, and leads to the whiteboard and to the lessons", async (t) => {
  const { page, person } = await meet(visit, t, "#questions");
  await library(page).getByRole("option").first().waitFor();
  assert.equal(await library(page).getByRole("group").count(), groups.length);
  assert.deepEqual(
    await library(page).getByRole("option").allTextContents(),
    entries.map((entry) => entry.question + entry.section + entry.answer.split(/(?<=\.) /)[0]),
  );

  await person.button("Change a rule on an empty board").click();
  assert.equal(await new Whiteboard(page).logs.inputValue(), "S1: empty\nS2: empty\nS3: empty");
  await person.goTo("Questions");
  await page.getByRole("tab", { name: "Lessons" }).click();
  await page.getByRole("option", { name: /Copying the log/ }).click();
  await page.waitForURL(/#lesson=03/);
});

test("a search in the tab of the lessons also finds questions and terms, and opens them", async (t) => {
  const { page, person } = await meet(visit, t, "#questions");
  const results = (name) => library(page).getByRole("group", { name, exact: true }).getByRole("option");
  await page.getByRole("tab", { name: "Lessons" }).click();

  await person.choice("Search").fill("fsync");
  await results("Lessons").getByText("What must be on disk").waitFor();
  await results("Similar questions").first().waitFor();

  await person.choice("Search").fill("nextIndex");
  await results("Glossary").first().click();
  await page.waitForURL(/#lesson=03/);
});

test("the library and the lab's search lead to a chapter of the article", async (t) => {
  const { page } = await meet(visit, t, "#questions");
  await library(page).getByRole("combobox").fill("Figure 4");
  await library(page).getByRole("option", { name: /^Elections/, selected: true }).waitFor();
  await page.keyboard.press("Enter");
  await page.waitForURL(`${visit.url}read/#elections`);
  await page.getByRole("link", { name: "Read", exact: true }).and(page.locator("[aria-current=page]")).waitFor();

  const { page: lab } = await meet(visit, t);
  await lab.keyboard.press("/");
  await lab.getByRole("combobox", { name: "Search all actions" }).fill("什么是脑裂");
  await lab.getByRole("group", { name: /^Chapters/ }).getByRole("option").click();
  await lab.waitForURL(`${visit.url}read/zh-Hans.html#terms`);
});

test("an entry opens by keyboard, and its answer stays through its runs, a reload and Back", async (t) => {
  const entry = entries.find(({ runs, figure }) => figure === undefined && runs[0].board && runs[1]?.scenario && runs[1].step > 1);
  const link = `#question=${entry.id}`;
  const { page, person } = await meet(visit, t);
  const answered = () => answer(page).getByText(`${entry.answer} (${entry.section})`).waitFor();

  await person.shortcut("o");
  await person.choice("Search").fill(entry.question);
  await page.getByRole("group", { name: "Similar questions" }).getByRole("option", { name: entry.question, selected: true }).waitFor();
  await page.keyboard.press("Enter");
  await arrived(page, link);
  await page.reload();
  await answered();
  await person.button("Change it on the whiteboard").click();
  await arrived(page, `${link}&run=1`);
  await answered();
  await new Whiteboard(page).answered();

  const { title, step } = entry.runs[1];
  await answer(page).getByRole("button", { name: title, exact: true }).click();
  await page.getByRole("img", { name: `Step ${step} of` }).first().waitFor();
  await person.button("Back").click();
  await arrived(page, `${link}&run=2&step=${step - 1}`);
  await answered();

  await page.goBack();
  await new Whiteboard(page).answered();
  await person.button("Copy with a link").click();
  await page.getByText("Answer copied.").waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  assert.ok(copied.startsWith(entry.answer) && copied.endsWith(`${visit.url}questions/${entry.id}.html`), copied);
});

test("an answer shows its figure with Back and Next, and leads on to close questions and to its lesson", async (t) => {
  const entry = named("save-vote");
  const { page, person } = await meet(visit, t, `#question=${entry.id}`);
  const current = (text) => answer(page).locator("[aria-current=step]", { hasText: text }).waitFor();

  await current("S1 wins term 1");
  await person.button("Next").click();
  await current("forgot its vote for S1");
  await page.keyboard.press("ArrowLeft");
  await current("S1 wins term 1");

  const close = named(entry.related[0]);
  await person.button(close.question).click();
  await answer(page).getByText(close.answer).waitFor();
  await page.goBack();
  await current("S1 wins term 1");

  await page.keyboard.press("PageDown");
  await current("forgot its vote for S1");
  await person.button("Next").click();
  await current("both elected in term 1");
  await page.getByRole("group", { name: "Steps" }).getByRole("button", { name: `Lesson ${entry.lesson}` }).click();
  await page.waitForURL(new RegExp(`#lesson=0?${entry.lesson}-`));
});

test("the picture of a whiteboard and of a scenario shows the variables that the answer names", async (t) => {
  const { page, person } = await meet(visit, t, "#question=timer&run=1");
  const shows = (text) => page.getByRole("definition").filter({ hasText: text }).waitFor();

  await shows("S2: running S3: restarted");
  await person.button("Back").click();
  await shows("S2: running S3: running");

  await page.goto(`${visit.url}#question=split-vote&run=1`);
  await shows("S1: S1 S2: S2 S3: S1 S4: S2");
});

test("on a phone, a long answer opens at its beginning", async (t) => {
  const { page } = await meet(visit, t, "#question=lease", { size: PHONE });
  await answer(page).waitFor();
  await eventually("the page has placed the focus", () => page.evaluate(() => document.activeElement !== document.body));

  const { y } = await answer(page).boundingBox();
  assert.ok(y >= 0, `the answer begins at ${y} px`);
});

test("on a phone, a run begins with its buttons in sight, and leads back to the figure and to the questions", async (t) => {
  const { page, person } = await meet(visit, t, "#question=lease", { size: { width: 390, height: 664 } });
  await person.button("Watch it run").click();
  await page.locator(".player").waitFor();

  const { y, height } = await page.getByRole("group", { name: "Steps" }).boundingBox();
  assert.ok(y + height <= 665, `the step bar ends at ${y + height} px`);
  await person.button("Place: Questions").waitFor();
  await (await person.open("More")).getByRole("button", { name: "Questions" }).waitFor();
  await page.keyboard.press("Escape");

  // An unfolded answer scrolls with the page, and leaves the run its height.
  await answer(page).getByRole("heading").click();
  await answer(page).getByText(named("lease").answer).waitFor();
  await eventually("the run fits its box", () => page.locator("main").evaluate((main) => main.scrollHeight <= main.clientHeight + 1));

  await person.button("Show the figure").click();
  await page.getByRole("figure").waitFor();
});

test("a double click on Next stops at the last picture of an answer", async (t) => {
  const { page, person } = await meet(visit, t, "#question=save-vote");
  await person.button("Next").click();

  const lessons = [];
  page.on("request", (request) => request.url().includes("/lessons/") && lessons.push(request.url()));
  await person.button("Next").dblclick();
  await person.button("Back").click();
  assert.deepEqual(lessons, []);
  await answer(page).locator("[aria-current=step]", { hasText: "forgot its vote for S1" }).waitFor();
});

test("an answer says that its figure could not be loaded", async (t) => {
  const { page, person } = await meet(visit, t, "#questions", { expectsProblems: true });
  await page.route("**/figures.json", (route) => route.abort());
  await library(page).getByRole("option").first().click();
  await person.reported("The figure of this answer could not be loaded.");
});

test("a post gets the same ten suggestions in the lab, in the search and on the whiteboard", async (t) => {
  const { page, person } = await meet(visit, t);
  const board = new Whiteboard(page);
  const { question } = named("partition");
  const suggested = async (role) => {
    const similar = page.getByRole(role, { name: "Similar questions" });
    await similar.getByText(question).waitFor();
    return similar.locator(".name").allTextContents();
  };

  await board.paste(POST);
  const ten = await suggested("group");
  assert.equal(ten.length, 10);
  await library(page).getByText("They may not answer it.").waitFor();
  await person.button("Close").click();

  await person.goTo("Search");
  await person.choice("Search all actions").fill(POST.replaceAll("\n", " "));
  assert.deepEqual(await suggested("group"), ten);
  await page.keyboard.press("Escape");

  await person.goTo("Questions");
  assert.match(await person.choice("Search").inputValue(), /^Can a network partition/, "the search is kept");
  await page.keyboard.type("x");
  assert.equal(await person.choice("Search").inputValue(), "x", "typing begins a new search");
  await person.button("Change a rule on an empty board").click();
  await board.logs.fill(POST);
  assert.deepEqual(await suggested("region"), ten);
  await page.getByRole("button", { name: question }).click();
  await arrived(page, "#question=partition");
  await page.goBack();
  await eventually("Back restores the post", async () => (await board.logs.inputValue()) === POST);
});

test("the whiteboard gets the text of the search, and comes first for a text with logs", async (t) => {
  const exercise = "Who can win?\nS1: 1 1 2\nS2: 1\nS3: 1 1 2\nS4: 1 1\nS5: 1 1 2 3";
  const { page, person } = await meet(visit, t, "#questions");
  const board = new Whiteboard(page);
  const first = library(page).getByRole("option").first();
  await first.waitFor();

  await board.paste(exercise);
  await first.getByText("Ask on the whiteboard").waitFor();
  await page.keyboard.type(" 3");
  await page.keyboard.press("Enter");
  assert.equal(await board.logs.inputValue(), `${exercise} 3`, "an edit keeps the line breaks");

  await person.goTo("Questions");
  await person.choice("Search").fill("Can a follower be ahead of its leader?");
  await library(page).getByRole("group", { name: "Your logs" }).waitFor({ state: "detached" });
  await person.button("Ask on the whiteboard").click();
  await eventually("the question is on the board", async () => (await board.logs.inputValue()).startsWith("Can a follower be ahead"));
});

test("without JavaScript, links lead from the first page to every answer", async (t) => {
  const plain = await startVisit({ javaScriptEnabled: false, viewport: { width: 390, height: 664 } });
  t.after(() => plain.close());
  const page = await plain.context.newPage();
  await page.goto(plain.url);
  await page.locator("noscript a[href='questions/']").click();
  await page.getByRole("heading", { name: "Questions about Raft" }).waitFor();

  const problems = watchProblems(page);
  const links = await page.locator("main a").evaluateAll((all) => all.map((link) => link.href));
  assert.deepEqual(links, entries.map(({ id }) => `${plain.url}questions/${id}.html`));
  for (const link of links) assert.match(await (await fetch(link)).text(), /<h1>/, link);

  const entry = named("figure-8");
  await page.getByRole("link", { name: entry.question }).click();
  await page.getByText(entry.answer).waitFor();
  assert.equal(await page.title(), `Raft – ${entry.question} · Raftarium`);
  assert.deepEqual(await page.locator("figure li b").allTextContents(), ["a", "b", "c", "d", "e"]);
  assert.equal(await page.getByRole("img", { name: /^S1: .* S5: / }).count(), 5);
  assert.equal(await page.locator("meta[name=description]").getAttribute("content"), entry.answer);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  assert.deepEqual(problems, []);
});

test("a plain page leads to its run, and without the host the stored program shows its answer", async (t) => {
  const stored = await startVisit({ realistic: true });
  t.after(() => stored.close());
  const { page } = await meet(stored, t);
  await page.waitForFunction(() => navigator.serviceWorker.controller);

  const [run] = named("figure-8").runs;
  await page.goto(`${stored.url}questions/figure-8.html`);
  await page.getByRole("link", { name: "Change it on the whiteboard" }).click();
  await answer(page).getByText(run.see).waitFor();

  await stored.stopHost();
  await page.goto(`${stored.url}questions/partition.html`);
  await answer(page).getByText(named("partition").answer).waitFor();
  await answer(page).getByRole("img").first().waitFor();
});

test("the browser's Back returns from an answer to the results of the search", async (t) => {
  const { page, person } = await meet(visit, t, "#learn");
  await person.pickOnMap("Go further", "Questions");
  await person.choice("Search").fill("can there be two leaders at once");
  await library(page).getByRole("option").first().getByText(named("partition").question).click();
  await arrived(page, "#question=partition");

  await page.goBack();
  await library(page).getByRole("option").first().getByText(named("partition").question).waitFor();
});
