// The logs: their visible columns, and the marks on the way to a commit.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { violations } from "./looks.mjs";
import { box, eventually, meet } from "./person.mjs";

const visit = await sharedVisit({ viewport: { width: 1280, height: 720 } });

/** Returns the indexes whose columns are wholly visible, between the names and the data. */
function wholeColumns(person) {
  return person.logGrid.evaluate((frame) => {
    const [names, ...columns] = frame.querySelectorAll("[role=columnheader]");
    const [from, to] = [names.getBoundingClientRect().right, frame.querySelector(".stores").getBoundingClientRect().left];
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

test("short logs are large, and long logs shrink and then scroll", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1000");
  const cell = (index) => person.logGrid.getByRole("button", { name: new RegExp(`^S2 index ${index}, `) });
  const has = async (index) => (await person.entries()).some((entry) => entry.index === index && entry.applied);

  const large = await box(cell(1));
  assert.ok(large.width >= 80 && large.height >= 54, JSON.stringify(large));
  assert.deepEqual(await wholeColumns(person), [1]);

  await cell(1).click();
  await person.inspector.waitFor();
  assert.deepEqual(await box(cell(1)), large);
  await person.button("Close inspector").click();

  await person.say("remove s5");
  await person.playUntil("the change is applied", () => has(2));
  assert.equal(await cell(2).locator(".cut").getAttribute("data-voters"), "−S5");

  await person.say("send 20 requests");
  await person.playUntil("the logs are long", () => has(22));
  await hasColumns(person, 9, 22);

  const [first] = await wholeColumns(person);
  await cell(first + 2).click();
  await person.inspector.waitFor();
  await hasColumns(person, 4, first + 2);

  await person.say("snapshot s1");
  await person.playUntil("S1 has a snapshot", () => person.logGrid.getByText(/^S1 snapshot up to/).count());
  await hasColumns(person, 4, first + 2);

  await page.setViewportSize({ width: 390, height: 844 });
  await hasColumns(person, 4, first + 2);
});

test("a commit is marked for a while, also after a jump in time", async (t) => {
  const { person } = await meet(visit, t, "#seed=42&at=1000");
  const mark = person.logGrid.locator(".indexes .just").first();
  await person.say("send 20 requests");
  await person.reach(1_060);
  await mark.waitFor();

  await person.seek(1_000);
  await mark.waitFor({ state: "detached" });
});

test("an arriving entry lights its cell and its name, and leaves older cells alone", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1000");
  const isApplied = async (index) => (await person.entries()).filter((entry) => entry.index === index && entry.applied).length === 5;
  await person.button("Write").click();
  await person.reach(1_010);
  assert.match(await person.logGrid.locator(".just-arrived").getAttribute("aria-label"), /^S1 index 2, x=1/);
  assert.deepEqual(await person.logGrid.locator(".name-disc.lit").allTextContents(), ["S1"]);

  await person.playUntil("x=1 is applied", () => isApplied(2));
  await page.evaluate(() => {
    globalThis.changes = 0;
    const observer = new MutationObserver((records) => (globalThis.changes += records.length));
    for (const settled of document.querySelectorAll('.log .place[aria-colindex="2"]')) {
      observer.observe(settled, { subtree: true, childList: true, attributes: true, characterData: true });
    }
  });

  await person.button("Write").click();
  await person.playUntil("x=2 is applied", () => isApplied(3));
  assert.equal(await page.evaluate(() => globalThis.changes), 0);
});

test("the data beside the logs opens the table of all keys, and the keyboard finds the way back", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1000");
  const data = person.logGrid.getByRole("button", { name: /^data/ });
  await person.button("Write").click();
  await person.playUntil("S5 has applied x=1", async () => /S5:\s+x=1/.test(await data.textContent()));

  await page.keyboard.press("Tab");
  await data.press("Enter");
  await page.getByRole("region", { name: "Keys and values" }).getByRole("columnheader", { name: "x", exact: true }).waitFor();
  await page.locator("#back-to-logs:focus").waitFor();
  await page.keyboard.press("Enter");
  await data.waitFor();
  await page.locator("#tab-logs:focus").waitFor();
});

test("only a forged entry has the red edge, and the banner tells when the rule broke", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1000");
  await person.say("forge an entry s1 s2");
  await person.playUntil("S2 has the entry", () => person.logGrid.locator(".harmed").count());
  assert.match(await person.logGrid.locator(".cell.harmed").getAttribute("aria-label"), /^S2 index 2, x=forged, .*lost or wrong$/);
  await page.locator(".sentence").getByText(/ is broken: at 1\.\d+ s, /).waitFor();
});

test("the name of each button in a question contains its visible words", async (t) => {
  const { page } = await meet(visit, t, "#practice=1.restart.1");
  await page.locator("button.value").first().waitFor();
  assert.deepEqual(await violations(page, { runOnly: ["label-content-name-mismatch"] }), []);
});
