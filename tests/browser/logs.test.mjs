// The logs: their visible columns, and the marks on the way to a commit.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { startVisit } from "./harness.mjs";
import { box, eventually, meet } from "./person.mjs";

let visit;
before(async () => {
  visit = await startVisit({ viewport: { width: 1280, height: 720 } });
});
after(() => visit?.close());

/** Returns the indexes whose columns are wholly visible, between the names and the edge of the logs. */
function wholeColumns(person) {
  return person.logGrid.evaluate((frame) => {
    const [names, ...columns] = frame.querySelectorAll("[role=columnheader]");
    const [from, to] = [names.getBoundingClientRect().right, frame.getBoundingClientRect().left + frame.clientWidth];
    const isWhole = ({ left, right }) => left >= from - 0.5 && right <= to + 0.5;
    const whole = columns.filter((column) => isWhole(column.getBoundingClientRect()));
    return whole.map((column) => column.getAttribute("aria-colindex") - 1);
  });
}

function hasColumns(person, count, index) {
  return eventually(`${count} columns are visible, with entry ${index}`, async () => {
    const columns = await wholeColumns(person);
    return columns.length >= count && columns.includes(index);
  });
}

test("the logs of seven servers show ten columns beside a card, and eight on a phone", async (t) => {
  const { page, person, problems } = await meet(visit, t, "#seed=42&servers=7&at=1000");
  const cell = (index) => person.logGrid.getByRole("button", { name: new RegExp(`^S2 index ${index}, `) });
  const has = async (index) => (await person.entries()).some((entry) => entry.index === index && entry.applied);

  const before = await box(cell(1));
  await cell(1).click();
  await person.inspector.waitFor();
  await hasColumns(person, 10, 1);
  assert.deepEqual(await box(cell(1)), before);
  assert.equal(await person.logGrid.evaluate((frame) => frame.scrollWidth - frame.clientWidth), 0);

  await person.say("learner s7");
  await person.playUntil("the change is applied", () => has(2));
  await hasColumns(person, 10, 2);

  await person.say("send 20 requests");
  await person.playUntil("the first entry is at the edge", () => has(11));
  await hasColumns(person, 10, 1);
  await person.button("Close inspector").click();
  await person.playUntil("the logs are long", () => has(22));
  await hasColumns(person, 10, 22);

  const [first] = await wholeColumns(person);
  const clicked = await box(cell(first + 2));
  await cell(first + 2).click();
  await person.inspector.waitFor();
  await hasColumns(person, 10, first + 2);
  assert.deepEqual(await box(cell(first + 2)), clicked);

  await person.say("snapshot s1");
  await person.playUntil("S1 has a snapshot", () => person.logGrid.getByText(/^S1 snapshot up to/).count());
  await hasColumns(person, 10, first + 2);

  await page.setViewportSize({ width: 390, height: 844 });
  await hasColumns(person, 8, first + 2);
  assert.deepEqual(problems, []);
});

test("a commit is marked for a while, also after a jump in time", async (t) => {
  const { person, problems } = await meet(visit, t, "#seed=42&at=1000");
  const mark = person.logGrid.locator(".place.fresh").first();
  await person.say("send 20 requests");
  await person.reach(1_060);
  await mark.waitFor();

  await person.seek(1_000);
  await mark.waitFor({ state: "detached" });
  await person.seek(1_020);
  await person.logGrid.getByRole("cell", { name: /^\d of the 3 copies that it needs$|^enough copies/ }).waitFor();
  assert.deepEqual(problems, []);
});
