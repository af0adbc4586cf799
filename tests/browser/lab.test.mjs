// The lab at first sight: four buttons, and a sentence that follows them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { box, eventually, meet } from "./person.mjs";
import { painted } from "./picture.mjs";

const visit = await sharedVisit();

test("four buttons lead through a commit, a split and a lost write", async (t) => {
  const { person } = await meet(visit, t);
  const hasHeard = await person.listen();

  await person.button("Write").click();
  assert.equal(await person.headline(), "S1 copies x=1 to a majority before it answers the client.");
  const meter = async () => (await person.stage.getByRole("img").getAttribute("aria-label")) ?? "";
  assert.match(await meter(), /^copies: 0 of 5\. The majority of 3 is not reached\.$/);
  await person.playUntil("x=1 is committed", async () => (await person.headline()) === "x=1 is committed, and the client knows it.");
  await person.playUntil("the meter shows whom S1 reaches", async () => /^S1 reaches: 5 of 5 .* is reached\.$/.test(await meter()));
  await eventually("a screen reader gets the finished sentence", () => hasHeard(/x=1 is committed/));

  await person.button("Split").click();
  await person.playUntilTold(/^S[345] has a majority, and leads term/);
  await person.writeTo("S1");
  await person.playUntil("x=2 is doomed", async () => (await person.headline()).startsWith("x=2 can never commit"));

  await person.button("Heal").click();
  await person.playUntilTold(/^x=2 is not saved, and the client knows it\./);

  const { id } = await person.leader();
  await person.button("Crash the leader").click();
  assert.equal(await person.headline(), `The leader ${id} crashes.`);

  // "Why?" leaves the time alone. The causes and the moment are one more press away.
  await person.showTab("History");
  const now = await person.now();
  const first = person.history.getByRole("listitem").first();
  await first.getByRole("button", { name: /^Why\? / }).click();
  assert.match(await first.innerText(), /3 of 5 votes \(S1, S\d and S\d\)/);
  assert.equal(await person.now(), now);
  await first.getByRole("button", { name: "Show the causes" }).click();
  assert.equal((await person.answer()).question, "Why is S1 the leader?");
  assert.equal((await person.story()).length, 1, "the story ends at the displayed moment");

  await person.showTab("Events");
  await person.events.waitFor();
});

test("on a phone, a card never hides its entry", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&servers=7&at=1000");
  await page.setViewportSize({ width: 390, height: 844 });
  const isInSight = (cell) =>
    cell.evaluate((element) => {
      const { x, top, bottom, width } = element.getBoundingClientRect();
      return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(x + width / 2, y)));
    });

  for (const server of [1, 7]) {
    const cell = page.locator(`#entry-${server}-1`);
    await cell.click();
    await person.inspector.getByRole("heading", { name: `Entry 1 on S${server}` }).waitFor();
    await eventually(`the entry of S${server} is above its card`, () => isInSight(cell));
    await person.selectNothing();
  }
});

test("on a phone, the card of a link leaves the ring in its place", async (t) => {
  const { page, person } = await meet(visit, t);
  await page.setViewportSize({ width: 390, height: 844 });
  await painted(page);
  const ring = await box(person.ring);

  await person.link("S1", "S3").dispatchEvent("click");
  await person.inspector.waitFor();
  await painted(page);

  assert.deepEqual(await box(person.ring), ring);
});

test("nothing covers the buttons and the safety rules", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&servers=7&at=1000");
  await page.setViewportSize({ width: 1280, height: 720 });
  await person.showOptions();
  await person.select("S2");

  const rules = page.getByRole("region", { name: "Status" });
  const [buttons, checks, card] = await Promise.all([page.getByRole("group", { name: "Try this" }), rules, person.inspector].map(box));
  const [form, story] = await Promise.all(["Clients", "Story"].map((name) => box(page.getByRole("region", { name, exact: true }))));
  for (const above of [card, form, story]) assert.ok(above.y + above.height <= Math.min(buttons.y, checks.y), JSON.stringify(above));
  assert.ok(buttons.x + buttons.width <= checks.x);
  assert.ok(checks.y + checks.height <= (await box(page.getByRole("region", { name: "Time", exact: true }))).y);
});
