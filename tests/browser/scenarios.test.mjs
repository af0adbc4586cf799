// Scenarios and broken rules: told in beats, and shared by a short link. The Rust
// tests run every scenario and every mistake.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { STILL, eventually, go, hash, meet } from "./person.mjs";
import { painted } from "./picture.mjs";

const visit = await sharedVisit();

const title = (page, name) => page.getByRole("banner").getByText(name, { exact: true });
const broken = (page) => page.locator(".sentence").getByText(/ is broken: /);

test("a scenario is told in beats", async (t) => {
  const { page, person } = await meet(visit, t, "#scenario=08-figure-8", STILL);
  await title(page, "8. A majority is not enough (Figure 8)").waitFor();
  assert.equal(await hash(page), "#scenario=08-figure-8");
  const checks = await (await person.open("Checks")).innerText();
  assert.match(checks, /^Everything happened as described\./);
  assert.match(checks, /✓ /);
  assert.doesNotMatch(checks, /[✗?] /);
  await page.keyboard.press("Escape");
  await person.readTo("(b) S5 leads term 3");
  const { role, term } = await person.see("S5");
  assert.deepEqual([role, term], ["leader", 3]);

  await person.readTo("x=2 is lost: S5 has overwritten it");
  assert.deepEqual(await person.holders("x=2"), []);
});

test("a story ends with its outcome and names the next one, and Back returns to it", async (t) => {
  const { page, person } = await meet(visit, t, "#scenario=8&beat=14", STILL);
  const last = "#scenario=08-figure-8&beat=15";
  await person.readTo("This story ends here.");
  await eventually("the address names the last beat", async () => (await hash(page)) === last);
  await person.button("Next: If a majority were enough (Figure 8)").click();
  const next = title(page, "8. If a majority were enough (Figure 8)");
  await next.waitFor();
  await page.goBack();
  await title(page, "8. A majority is not enough (Figure 8)").waitFor();
  assert.equal(await hash(page), last);
  await person.readTo("x=2 is lost");
  await page.goForward();
  await next.waitFor();
  // A clicker has only two keys. The one for the previous slide leads to the end of the story before.
  await page.keyboard.press("PageUp");
  await title(page, "8. A majority is not enough (Figure 8)").waitFor();
  await person.lesson.getByText("x=2 is lost").waitFor();
});

test("the next story has its address as soon as it is drawn, also on a slow device", async (t) => {
  const { page, person } = await meet(visit, t, "#scenario=8&beat=15", STILL);
  await person.readTo("This story ends here.");
  await page.evaluate(() => {
    // Each piece of work takes so long that the page pauses after it.
    const real = Date.now;
    let late = 0;
    Date.now = () => real() + (late += 20);

    const isDrawn = () => document.querySelector("header").textContent.includes("If a majority were enough");
    const note = () => isDrawn() && (globalThis.firstAddress ??= location.hash);
    new MutationObserver(note).observe(document.body, { childList: true, characterData: true, subtree: true });
  });
  await person.button("Next: If a majority were enough (Figure 8)").click();
  assert.doesNotMatch(await eventually("the story is drawn", () => page.evaluate(() => globalThis.firstAddress)), /08-figure-8&/);
});

test("Forward works after a late write of the address has met Back", async (t) => {
  const { page, person } = await meet(visit, t, "#scenario=8&beat=15", STILL);
  await person.readTo("This story ends here.");
  await person.button("Next: If a majority were enough (Figure 8)").click();
  const next = title(page, "8. If a majority were enough (Figure 8)");
  await next.waitFor();
  // The entry loses its address and its ID just after the page has read them.
  await page.evaluate(() => {
    const address = location.href;
    addEventListener("popstate", () => history.replaceState(null, "", address), { once: true });
  });
  await page.goBack();
  await title(page, "8. A majority is not enough (Figure 8)").waitFor();
  await page.goForward();
  await next.waitFor();
});

test("a link can contain only the number of a scenario, and the lab leads back to it", async (t) => {
  const { page, person } = await meet(visit, t, "#scenario=7&at=500");
  await title(page, "7. Repairing logs faster (Figure 7)").waitFor();
  await eventually("the link has the full name", async () => (await hash(page)) === "#scenario=07-fast-backup&beat=3");
  await person.enterLab();
  assert.equal(await person.now(), 500);
  await person.shortcut("3", "c");
  await eventually("the address contains the run", async () => (await hash(page)).startsWith("#run=1."));
  await person.button("Back to the lesson").click();
  await eventually("the scenario continues", async () => (await hash(page)) === "#scenario=07-fast-backup&beat=3");
  assert.ok((await person.servers()).every(({ role }) => role !== "crashed"));

  for (const [link, says] of [
    ["#scenario=99", /There is no scenario “99”/],
    ["#scenario=../README", /“\.\.\/README” is not a valid scenario\. Use its number/],
  ]) {
    await go(page, link);
    await person.reported(says);
    await title(page, "7. Repairing logs faster (Figure 7)").waitFor();
    assert.equal(await hash(page), link);
  }
});

test("a scenario can be opened from a file, and an error names its line", async (t) => {
  const { page, person } = await meet(visit, t);
  const text = await (await fetch(`${visit.url}scenarios/05-partition.json`)).text();
  await person.openFile("mine.json", text.replace('"title"', '"titel"'));
  await person.reported(/mine\.json: The file is invalid: line 4, column 9: unknown field `titel`/);
  assert.equal(await person.lesson.count(), 0);
  await person.openFile("mine.json", text.replace("Network partition", "Mine"));
  await title(page, "5. Mine").waitFor();
  await eventually("the address contains the file", async () => (await hash(page)).startsWith("#own=1."));
  await page.reload();
  await title(page, "5. Mine").waitFor();
});

test("a mistake breaks a rule, and correct servers do not", async (t) => {
  const { page, person } = await meet(visit, t, "#mistake=skip-up-to-date-check", STILL);
  await person.readTo("Leader Completeness is broken. ");
  await person.button("Follow the rule").click();
  await person.readTo("Without the mistake, no rule is broken");
  await person.enterLab();
  assert.equal(await broken(page).count(), 0, "correct servers break no rule");
  await person.button("Back to the lesson").click();
  await person.button("Back").click();
  await person.readTo("Leader Completeness is broken. ");
  await person.enterLab();
  assert.match(await broken(page).innerText(), /^Leader Completeness is broken: /);
  await person.shortcut("Home");
  await eventually("no rule is broken at the start", async () => (await broken(page).count()) === 0);
});

test("the first answer that is not linearizable is marked, and the list of rules leads to it", async (t) => {
  const { page, person } = await meet(visit, t, "#mistake=14-read-before-term-committed", STILL);
  await person.readTo("Linearizability is broken. ");
  await person.enterLab();
  const marked = async () => (await person.requests()).filter(({ outcome: words }) => words.includes("the first answer that is not linearizable")).length;
  assert.equal(await marked(), 1);
  const at = await person.now();
  await person.shortcut("Home");
  assert.equal(await marked(), 0);
  await person.slider.press("End");
  await page.getByRole("button", { name: /1 of \d+ safety rules is broken/ }).click();
  const rule = page.getByRole("group", { name: "Status" }).getByRole("listitem").filter({ hasText: "Linearizability is broken at" });
  await rule.getByRole("button").click();
  assert.equal(await person.now(), at);
});

test("Back works while the next story still loads", async (t) => {
  const { page } = await meet(visit, t, "#scenario=1", STILL);
  await eventually("the address names the story", async () => (await hash(page)).startsWith("#scenario=01-first-election"));
  let held;
  await page.route(/02-leader-crash/, (route) => (held = route));
  await page.evaluate(() => (location.hash = "#scenario=2"));
  await eventually("the page asks for the next story", () => held !== undefined);
  await page.goBack();
  await painted(page);
  const late = page.waitForEvent("requestfinished", (request) => request === held.request());
  await held.continue();
  await late;
  await painted(page);
  assert.match(await hash(page), /^#scenario=01-first-election/);
});
