// The tour, as a newcomer uses it. `web/ui/src/state/learn/tour/tests.rs` checks its files.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { violations } from "./looks.mjs";
import { STILL, eventually, meet } from "./person.mjs";
import { painted } from "./picture.mjs";
import { SCREENS, reach, tourFile, walk } from "./tour_walk.mjs";

const visit = await sharedVisit({ locale: "zh-CN", hasTouch: true });

const english = tourFile("en");
const chinese = tourFile("zh-Hans");

/** Opens a screen in English. */
async function open(t, screen, options = STILL) {
  const met = await meet(visit, t, `#tour&screen=${screen}&lang=en`, options);
  await reach(met.page, screen);
  await painted(met.page);
  return met;
}

async function centre(page, server) {
  const { x, y, width, height } = await page.locator(`#server-${server} .rim`).boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Draws a line that crosses the ring through the gaps between two pairs of neighbours. */
async function drawBetween(page, ...gaps) {
  const points = [];
  for (const gap of gaps) {
    const [one, other] = await Promise.all(gap.map((server) => centre(page, server)));
    points.push([(one.x + other.x) / 2, (one.y + other.y) / 2]);
  }
  await page.mouse.move(...points[0]);
  await page.mouse.down();
  await page.mouse.move(...points[1], { steps: 5 });
  await page.mouse.up();
}

test("a tap sends a write, and the slider drags back through it", async (t) => {
  const { page, person } = await open(t, "leader", {});
  const saved = person.ring.getByText(`x=1 ${english.picture.done}`);
  const slider = page.getByRole("slider", { name: english.page.moment });

  await page.locator("#server-1").tap();
  await reach(page, "copies");
  await saved.waitFor();

  await slider.press("Home");
  await saved.waitFor({ state: "detached" });
  await slider.press("ArrowRight");
  await eventually("the arrow moves the slider", async () => Number(await slider.inputValue()) > 0);
  await reach(page, "copies");

  await person.button(english.page.play).click();
  await saved.waitFor();
  await person.button(english.page.again).click();
  await saved.waitFor({ state: "detached" });

  await slider.click();
  await page.keyboard.press("ArrowRight");
  await reach(page, "choose");
});

test("voters that include a holder of the entry get an explanation", async (t) => {
  const { page } = await open(t, "pick");
  assert.ok(await page.locator("button[data-pick=S1]").isDisabled(), "the crashed S1 can't vote");
  for (const server of ["4", "5", "3"]) await page.keyboard.press(server);
  await page.getByText(english.page.overlap).waitFor();
});

test("a click, a button or a digit crashes any server, without a verdict", async (t) => {
  const { page, person } = await open(t, "choose");
  const ways = {
    S1: () => page.locator("#server-1").click(),
    S2: () => person.button("Crash S2").click(),
    S3: () => page.keyboard.press("3"),
  };
  for (const [server, crash] of Object.entries(ways)) {
    await crash();
    await page.getByLabel(new RegExp(`^${server}, crashed`)).first().waitFor();
    assert.equal(await page.locator("[data-verdict]").count(), 0);
    await page.keyboard.press("ArrowLeft");
    await reach(page, "choose");
  }
});

test("a challenge has a hint, buttons and receipts, and its conclusion replaces its goal", async (t) => {
  const { page, person } = await open(t, "your-faults", {});
  const text = (key) => page.getByText(english.texts[key]);
  await person.button(english.page.heal, { disabled: true }).waitFor();
  await person.button(english.page.hint).click();
  await text("your-faults.hint").waitFor();

  const receipt = page.getByRole("img", { name: new RegExp(`^${english.picture.done} ${english.picture.index} \\d+, x=2`) });
  await person.button(english.page.write).click();
  await receipt.waitFor();
  assert.equal(await text("your-faults.done").count(), 0);
  await person.button(english.page.crash_leader).click();
  await page.getByLabel(/^S[2-5], leader/).first().waitFor();
  await text("your-faults.done").waitFor();
  assert.equal(await text("your-faults").count(), 0);
  assert.ok(await receipt.isVisible());
  await person.button(english.page.heal).click();
  await person.button(english.page.heal, { disabled: true }).waitFor();

  await person.button(english.page.reset).click();
  await receipt.waitFor({ state: "detached" });
  await page.keyboard.press("5");
  await person.button(english.page.heal, { disabled: false }).waitFor();
  await person.button(english.page.skip).click();
  await reach(page, "rules");
});

test("the wrong vote loses the write, and then the tour goes back to the vote", async (t) => {
  const { page, person } = await open(t, "ballot");
  const inLogs = page.locator(".pictures > .log").getByText("x=7", { exact: true });
  // A deleted entry leaves a label that is struck out.
  const copies = inLogs.and(page.locator(":not(.fallen *)"));

  await person.button("Yes").click();
  await page.getByText("Should S2 vote for S3? You chose “Yes”, but the answer is “No”.").waitFor();
  for (const [screen, count] of Object.entries({ overwritten: 1, lost: 0, refusal: 2 })) {
    await person.button("Next").click();
    await reach(page, screen);
    await eventually(`${count} logs have x=7`, async () => (await copies.count()) === count);
    await person.ring.getByText(count === 0 ? "x=7 lost" : "x=7 saved").waitFor();
    assert.equal(await page.getByText(english.page.not_raft).count(), screen === "refusal" ? 0 : 1);
  }
});

test("the meter counts the votes", async (t) => {
  const { page } = await open(t, "majority");
  await page.locator(".meter .reached").getByText("S1").waitFor();
});

test("the meter of a split vote has a row for each candidate", async (t) => {
  const { page } = await open(t, "tie");
  assert.deepEqual(await page.locator(".meter .which").allTextContents(), ["votes for S2", "votes for S3"]);
});

test("a new term has the colour of its sentence, so that it doesn't look like the action", async (t) => {
  const { page } = await open(t, "leader");
  const colourOf = (selector) => page.locator(selector).evaluate((element) => getComputedStyle(element).color);
  assert.equal(await colourOf(".question .introduced"), await colourOf(".detail .question"));
});

test("the right line makes the partition, and another line gets a hint", async (t) => {
  const { page, person } = await open(t, "partitions");
  await drawBetween(page, [2, 3], [4, 5]);
  await person.alert.getByText(english.page.missed).waitFor();

  await drawBetween(page, [5, 1], [2, 3]);
  await reach(page, "partition");
});

test("a Chinese browser gets an offer, the link keeps the choice, and the map stays English", async (t) => {
  const { page, person } = await meet(visit, t, "#tour&screen=majority", STILL);
  await person.button(chinese.language.offer).click();
  await page.waitForURL(/#tour&screen=majority&lang=zh-Hans$/);

  await page.reload();
  await page.locator('html[lang="zh-Hans"]').getByText(chinese.language.note).waitFor();
  assert.equal(await page.title(), `${chinese.page.title} · Raftarium`);
  await person.button(chinese.terms.majority.name).click();
  await page.getByText(chinese.terms.majority.definition).waitFor();
  await page.keyboard.press("Escape");

  await person.button(chinese.chapters.crashes).click();
  await page.waitForURL(/#tour&screen=missed&lang=zh-Hans$/);
  await person.button(chinese.page.leave).click();
  await page.locator('html[lang="en"]').waitFor();
  assert.equal(await page.title(), "Raftarium");
});

test("no screen in Chinese has an English text or label that its file lacks", async (t) => {
  const { page } = await meet(visit, t, "#tour&lang=zh-Hans", STILL);
  const latinWords = (text) => text.match(/[a-z]{2,}/gi) ?? [];
  const sentences = Object.values(chinese.texts).join(" ").replaceAll(/\|[a-z ]+/g, "");
  const allowed = new Set(latinWords(`${sentences} ${chinese.language.note} ${english.language.name}`));

  for await (const screen of walk(page)) {
    const shown = await page.evaluate(() => {
      const elements = [...document.querySelectorAll(".tour *")];
      const parts = elements.flatMap((it) => [it.ariaLabel, it.title, ...[...it.childNodes].map((node) => node.nodeValue)]);
      return parts.join(" ");
    });
    const untranslated = latinWords(shown).filter((word) => !allowed.has(word));
    assert.deepEqual(untranslated, [], screen);
  }
});

test("on a projector, a clicker reveals an answer and goes back across chapters", async (t) => {
  const { page } = await meet(visit, t, "?view=present#tour&screen=replication", STILL);
  await reach(page, "replication");
  await page.keyboard.press("PageUp");
  await reach(page, SCREENS[SCREENS.indexOf("replication") - 1]);

  for (const screen of ["replication", "log", "one-copy", "copy"]) {
    await page.keyboard.press("PageDown");
    await reach(page, screen);
  }
  await page.getByText("The answer is “Two”.").waitFor();
});

test("the end leads to the course and the lab, and the browser's Back returns", async (t) => {
  const { page } = await open(t, "rules");
  for (const [way, address] of Object.entries({ continue: /#attack=01/, lab: /#seed=/ })) {
    await page.getByRole("button", { name: english.page[way] }).click();
    await page.waitForURL(address);
    await page.goBack();
    await reach(page, "rules");
  }
});

test("the copied link opens the beginning in the reader's language", async (t) => {
  const { page, person } = await meet(visit, t, "#tour&screen=rules&lang=zh-Hans", STILL);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await person.button(chinese.page.copy).click();
  await person.button(chinese.page.copied).waitFor();

  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await reach(page, "welcome");
  await page.locator('html[lang="zh-Hans"]').waitFor();
});

test("a reload stays on the last screen, whose address opens the beginning for everybody else", async (t) => {
  const { page } = await meet(visit, t, "#tour&screen=rules&lang=zh-Hans", STILL);
  await page.waitForURL(/#tour&lang=zh-Hans$/);
  await page.reload();
  await reach(page, "rules");
  await page.getByRole("status", { name: chinese.page.announcements, exact: true }).waitFor({ state: "attached" });

  await page.goto(`${visit.url}?again#tour&lang=zh-Hans`);
  await reach(page, "welcome");
});

test("axe finds no fault in a move, a prediction, a challenge or the ending", async (t) => {
  const schemes = { leader: "light", "two-leaders": "dark", "your-faults": "light", rules: "dark" };
  for (const [screen, colorScheme] of Object.entries(schemes)) {
    const { page } = await open(t, screen, { media: { ...STILL.media, colorScheme } });
    assert.deepEqual(await violations(page), [], screen);
  }
});

test("the main button is plain until the event is over, and works before that", async (t) => {
  const { page, person } = await open(t, "candidate", {});
  const main = page.locator("#app #next-step");
  await page.locator("#app #next-step.primary").waitFor();

  // Dragging the slider stops the event at its beginning.
  await page.getByRole("slider", { name: english.page.moment }).press("Home");
  await page.locator("#app #next-step:not(.primary)").waitFor();
  assert.equal(await person.button(english.page.play).count(), 1);
  await main.click();
  await reach(page, "term");
});
