// Attacks on phones, at the heights that a browser's bars leave.

import assert from "node:assert/strict";
import { after, test } from "node:test";

import { startVisit } from "./harness.mjs";
import { resize } from "./layout.mjs";
import { meet } from "./person.mjs";

const visit = await startVisit({ reducedMotion: "reduce", hasTouch: true });
after(() => visit.close());

const PHONES = [{ width: 390, height: 664 }, { width: 360, height: 640 }, { width: 375, height: 553 }];
/** As narrow as the narrowest phone and as short as the shortest, so that one walk serves for all three. */
const SMALLEST = { width: 360, height: 553 };
/** More steps than any attack has. */
const STEPS_MAX = 40;

/** Returns the texts of the panel that are cut off, outside of the window or too small. Runs in the page. */
function unreadable(panel) {
  const found = [];
  const text = panel.querySelector(".text");
  if (text.scrollHeight > text.clientHeight + 1) found.push(`cut off: ${text.innerText}`);

  for (const element of panel.querySelectorAll("*")) {
    if (!element.checkVisibility()) continue;
    const { left, right, bottom } = element.getBoundingClientRect();
    if (left < 0 || right > innerWidth || bottom > innerHeight) found.push(`outside: ${element.textContent}`);
    if (Number.parseFloat(getComputedStyle(element).fontSize) < 11) found.push(`too small: ${element.textContent}`);
  }
  return found;
}

const panelOf = (page) => page.getByRole("region", { name: "Attack", exact: true });

test("the first screen shows its whole task, and offers the tour and the lab", async (t) => {
  const { page, person, problems } = await meet(visit, t, "", { wishes: { first: true } });
  for (const size of PHONES) {
    await resize(page, `${size.width}×${size.height}`);
    assert.deepEqual(await panelOf(page).evaluate(unreadable), [], `${size.width}×${size.height}`);
    assert.ok(await page.getByRole("link", { name: "Take the tour" }).isVisible());

    const [verdict, ring] = [await page.locator(".verdict").boundingBox(), await page.locator(".stage").boundingBox()];
    assert.ok(verdict.y + verdict.height <= ring.y, "the receipt stays above the servers");
  }

  await person.button("Open the lab").tap();
  await person.button("Write").waitFor();
  assert.deepEqual(problems, []);
});

test("a short phone shows either the servers or their logs", async (t) => {
  const { page, person } = await meet(visit, t, "#attack=4", { size: SMALLEST });
  const [ring, logs] = [page.locator(".ring"), page.locator(".ledger")];

  await person.button("Show writes").tap();
  await logs.waitFor();
  assert.ok(await ring.isHidden());

  await person.button("Show servers").tap();
  await ring.waitFor();
  assert.ok(await logs.isHidden());
});

test("the choice of servers closes in an attack that lacks its tool", async (t) => {
  const { page, person } = await meet(visit, t, "#attack=4", { size: SMALLEST });
  const choice = page.getByRole("group", { name: "Servers to cut off" });
  await person.button(/^Cut/).tap();
  await choice.waitFor();

  await page.evaluate(() => (location.hash = "#attack=6"));
  await page.getByText("Attack 6 of 10").waitFor({ state: "attached" });
  await choice.waitFor({ state: "detached" });
});

test("each task, hint and step of each attack can be read without scrolling", async (t) => {
  const { page, problems } = await meet(visit, t, "#attack=1", { size: SMALLEST });
  const panel = panelOf(page);
  const button = (name) => panel.getByRole("button", { name, exact: true, disabled: false });
  const found = [];

  for (let number = 1; number <= 10; number++) {
    await page.evaluate((hash) => (location.hash = hash), `#attack=${number}`);
    const title = page.getByText(`Attack ${number} of 10`);
    await title.waitFor({ state: "attached" });
    await button("Hint").waitFor();
    found.push(...(await panel.evaluate(unreadable)));

    while (await button("Hint").count()) {
      await button("Hint").press("Enter");
      found.push(...(await panel.evaluate(unreadable)));
    }

    // The last attack has no solution.
    if (number === 10) break;
    await button("Show me").press("Enter");
    for (let steps = 0; ; steps++) {
      assert.ok(steps < STEPS_MAX, `attack ${number} never ends`);
      found.push(...(await panel.evaluate(unreadable)));
      if (await panel.getByText("See all rules of Raft").count()) break;
      await page.keyboard.press("ArrowRight");
    }
  }
  assert.deepEqual([...found, ...problems], []);
});
