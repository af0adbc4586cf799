// <raft-cluster whiteboard> in a real Chromium.

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";

import { ask, init, whiteboardExamples } from "raftarium";

import { start } from "./element/browser.mjs";

await init();

const LOST = "Is entry 2 safe?\nS1: 1 2\nS2: 1 2\nS3: 1 3\nS3 wins with S2\nS3 replicates to all # It is lost.";

let browser;
before(async () => {
  browser = await start();
});
afterEach(() => browser?.closePages());
after(() => browser?.stop());

const open = (body, options) => browser.open("plain.html", { body, ...options });
const change = (page, act, value) => page.locator("raft-cluster").evaluate(act, value);
const goTo = (page, beat) => change(page, (element, value) => element.setAttribute("beat", value), beat);
const said = (page) => page.getByRole("status").textContent();
/** Returns the terms in the drawn rows. */
const drawn = (within) =>
  within.locator(".row[role=img]").evaluateAll((rows) => rows.map((row) => [...row.querySelectorAll("i")].map((term) => term.textContent).join(" ")));

test("the text can be the content, a child or the attribute, with any indentation", async () => {
  const indented = (space) => `\n${LOST.replace(/^/gm, space)}\n`;
  const page = await open(`
    <raft-cluster whiteboard>${indented("    ")}</raft-cluster>
    <raft-cluster whiteboard>\n\t<pre>${indented("\t\t")}</pre></raft-cluster>
    <raft-cluster whiteboard="true"><script type="text/plain">${indented("")}</script></raft-cluster>
    <raft-cluster whiteboard="${LOST}">Your browser runs no scripts.</raft-cluster>`);

  for (const element of await page.locator("raft-cluster").all()) {
    assert.deepEqual(await drawn(element), ["1 2", "1 2", "1 3"]);
    assert.match(await said(element), /^Is entry 2 safe\?/);
    assert.equal(await element.locator("footer span").textContent(), "The start");
  }
  assert.deepEqual([page.errors, page.warnings], [[], []]);
});

test("without the attribute, the content stays unused", async () => {
  const page = await open(`<raft-cluster paused><pre>${LOST}</pre></raft-cluster>`);
  assert.deepEqual(await drawn(page), ["", "", "", "", ""]);
});

test("each beat shows the whole logs of its step", async () => {
  const long = `index: 11 12 13 14 15 16 17 18 19 20 21 22 23 24\nS1: ${"1 ".repeat(14)}\nS2: 1\nS1 wins\nS1 replicates to S2`;
  const examples = whiteboardExamples().filter(({ name }) => /^(figure-[78]|late-append)$/.test(name));
  for (const { name, text } of [...examples, { name: long, text: long }]) {
    const page = await open(`<raft-cluster whiteboard="${name}"></raft-cluster>`);
    for (let step = 0; step <= ask(text).step; step += 1) {
      const { servers, firstIndex } = ask(text, { step });
      await goTo(page, step);
      const logs = servers.map(({ state }) => state.log.slice(firstIndex - 1).map(({ term }) => term).join(" "));
      assert.deepEqual(await drawn(page), logs, `step ${step} of ${name}`);
    }
    assert.deepEqual([page.errors, page.warnings], [[], []]);
  }
});

test("no button and no script leads into the time before the first logs", async () => {
  const page = await open('<raft-cluster whiteboard="S1: 1 2 leader\nS2: 1 2\nS3: 1\nS1 crashes" controls></raft-cluster>');
  const begin = await change(page, ({ now }) => now);
  assert.ok(begin > 0);

  for (const name of ["Step back", "Restart"]) await page.getByRole("button", { name, exact: true }).click();
  await change(page, (element) => (element.now = 0));

  assert.equal(await change(page, ({ now }) => now), begin);
  assert.deepEqual([await drawn(page), page.errors, page.warnings], [["1 2", "1 2", "1"], [], []]);
});

test("Next plays a line, and an impossible line is the last beat", async () => {
  const page = await open("<raft-cluster whiteboard>S1: 1 1\nS2: 1 1\nS3: 1\nS1 crashes # &lt;b>Oh\nS3 wins with S2\nS1 restarts</raft-cluster>");
  const next = page.getByRole("button", { name: "Next" });
  const rested = () => page.waitForFunction(() => !document.querySelector("raft-cluster").playing);

  await next.click();
  await page.getByText("1 of 2").waitFor();
  assert.match(await said(page), /^<b>Oh S1 has crashed\./);
  await rested();

  await next.click();
  await page.getByText("2 of 2").waitFor();
  await rested();
  assert.match(await said(page), /^“S3 wins with S2” is impossible\. \w/);
  assert.ok(await next.isDisabled());
});

test("the picture has the author's names and commands", async () => {
  const text = "S0: 1:add 2:x=3 2\nS1: 1:add\nS2: 1:add 3\nS2 wins with S1";
  const page = await open(`<raft-cluster whiteboard="${text}"></raft-cluster>`);
  assert.doesNotMatch(await said(page), /S\d/, "the opening translates no names");
  assert.deepEqual(await page.getByRole("img", { name: "S0:" }).locator(".cell span").allTextContents(), ["add", "x=3", ""]);

  await goTo(page, 1);
  assert.deepEqual(await page.locator(".row[role=img] b").allInnerTexts(), ["S0", "S1", "S2\nleader"]);
  assert.equal(await page.getByRole("button", { name: "Cut the link between S0 and S2" }).count(), 1);
  const leader = page.getByRole("button", { name: "Crash S2, a leader" });
  assert.equal(await leader.locator("text").first().textContent(), "S2");

  await leader.click();
  assert.equal(await change(page, ({ simulation }) => simulation.view().servers[2].role), null);
});

test("each step shows its fates and votes, until the visitor changes the run", async () => {
  const page = await open('<raft-cluster whiteboard="Alice: 1 3\nBob: 1 3\nCarol: 1 2\nAlice crashes"></raft-cluster>');
  const marked = (fate) => page.locator(`.cell.${fate} i`).allTextContents();
  const election = page.locator(".election");

  assert.deepEqual([await marked("safe"), await marked("doomed")], [["1", "3", "1", "3", "1"], ["2"]]);
  assert.match(await election.textContent(), /^Alice and Bob can win\..*Bob gets 3, Carol gets 1/);

  await goTo(page, 1);
  assert.match(await election.textContent(), /^Bob can win now\..*Bob gets 2/);
  assert.doesNotMatch(await page.locator("raft-cluster main").textContent(), /S\d/);

  await page.getByRole("button", { name: "Crash Bob" }).click();
  await election.waitFor({ state: "detached" });
  assert.deepEqual([await marked("safe"), page.errors], [[], []]);
});

test("a question without steps gets its verdict", async () => {
  const page = await open('<raft-cluster whiteboard="on-a-majority"></raft-cluster>');
  assert.match(await said(page), /\? Entry 2 of term 2 is on a majority, and can still be lost\. This holds with all five servers running and no leader marked\.$/);
});

test("an introduction is shown, and the verdict states its own situation", async () => {
  const page = await open('<raft-cluster whiteboard="S1 has just died.\nS1: 1 2\nS2: 1 2\nS3: 1\nWho can win?"></raft-cluster>');
  assert.match(await said(page), /^S1 has just died\. Who can win\? With all three servers running and connected, S1 and S2 can win/);
  assert.match(await page.locator(".election").textContent(), /The text around the logs is not used\.$/);
  assert.equal(await page.locator(".unread").textContent(), "");
});

test("the meter counts votes and copies towards a changed quorum", async () => {
  const text = "5 servers\nvotes to win: 4\ncopies to commit: 2\nS1 wins\nS1 appends x=1\nS2 times out";
  const page = await open(`<raft-cluster whiteboard="${text}"></raft-cluster>`, { reducedMotion: "reduce" });
  const meter = page.locator(".meter");

  await goTo(page, 3);
  await change(page, (element) => (element.now -= 1));
  await meter.and(page.getByLabel(/^votes: \d of 5, 4 needed$/)).waitFor();

  // The steps of a whiteboard have no client, so only the visitor's own write has its copies counted.
  await goTo(page, 2);
  await change(page, ({ simulation }) => {
    simulation.write("y", "2");
    simulation.runUntil(() => simulation.story().meter?.counts === "copies");
  });
  await meter.and(page.getByLabel(/^copies: \d of 5, 2 needed$/)).waitFor();
});

test("an unread line is named at every step, and the later lines still play", async () => {
  const page = await open('<raft-cluster whiteboard="S1: 1\nS2: 1\nThe <b>network gets slow\nS1 wins"></raft-cluster>');
  for (const beat of [0, 1, 2]) {
    await goTo(page, beat);
    assert.equal(await page.locator(".unread").textContent(), "Line 3 was not understood: “The <b>network gets slow”.");
  }
  assert.equal(await change(page, ({ simulation }) => simulation.leader), 1);
});

test("the keys of the step bar press Back and Next, and reach the page when no step is left", async () => {
  const page = await open(`<raft-cluster whiteboard="${LOST}"></raft-cluster>`, { reducedMotion: "reduce" });
  const passed = await page.evaluateHandle(() => {
    const keys = [];
    addEventListener("keydown", ({ key }) => keys.push(key));
    return keys;
  });
  await page.getByRole("button", { name: "Next" }).focus();

  for (const [key, position] of [
    ["ArrowRight", "Step 1 of 2"],
    ["Backspace", "The start"],
    ["PageDown", "Step 1 of 2"],
    ["PageDown", "Step 2 of 2"],
    ["ArrowRight", "Step 2 of 2"],
    ["ArrowLeft", "Step 1 of 2"],
    ["PageUp", "The start"],
  ]) {
    await page.keyboard.press(key);
    assert.equal(await page.locator("footer span").textContent(), position, key);
  }
  assert.deepEqual(await passed.jsonValue(), ["ArrowRight"]);
});

test("a figure without steps has a step bar only to undo the visitor's change", async () => {
  const page = await open('<raft-cluster whiteboard="S1: 1\nS2: 1"></raft-cluster>');
  const back = page.getByRole("button", { name: "Back" });
  assert.equal(await back.count(), 0);

  await page.getByRole("button", { name: "Crash S1" }).click();
  await back.click();
  assert.equal(await page.getByRole("button", { name: "Crash S1" }).count(), 1);
});

test("logs that can't arise say why", async () => {
  const page = await open('<raft-cluster whiteboard="impossible"></raft-cluster>');
  assert.match(await said(page), /These logs can't arise in a cluster of \w+ servers\. \w/);
});

test("an unusable text shows its problem, and a new text replaces it", async () => {
  for (const [text, problem] of [
    ["\nS1: 1\nS2: 1\nS1: 1 2", /^Line 3: S1 already has a log in line 1\./],
    ["", /^The text has no whole logs\./],
    ["S1: 2 1\nS2: 1", /^No run can begin .* These logs can't arise\. \w/],
    ["figure-99", /^There is no whiteboard "figure-99"\. The examples are .*figure-7/],
  ]) {
    const page = await open(`<raft-cluster whiteboard>${text}</raft-cluster>`);
    assert.match(await page.getByRole("alert").textContent(), problem);

    await change(page, (element, value) => {
      element.textContent = value;
      // A framework changes attributes in the same turn.
      element.setAttribute("theme", "dark");
    }, LOST);
    await page.getByText("The start", { exact: true }).waitFor();
    assert.deepEqual([await drawn(page), page.errors], [["1 2", "1 2", "1 3"], []]);
  }
});

test("the logs of Figure 7 fit a phone", async () => {
  const page = await open('<raft-cluster whiteboard="figure-7"></raft-cluster>', { viewport: { width: 390, height: 844 } });
  assert.ok(await page.locator(".logs").evaluate(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth));
});
