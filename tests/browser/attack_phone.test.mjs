// Attacks on phones, at the heights that a browser's bars leave.

import assert from "node:assert/strict";
import { test } from "node:test";

import { unreadable } from "./attack_layout.mjs";
import { hidden } from "./fit.mjs";
import { sharedVisit } from "./harness.mjs";
import { resize } from "./layout.mjs";
import { go, meet } from "./person.mjs";

const visit = await sharedVisit({ reducedMotion: "reduce", hasTouch: true });

const PHONES = [{ width: 390, height: 664 }, { width: 360, height: 640 }, { width: 375, height: 553 }];
/** As narrow as the narrowest phone and as short as the shortest. */
const SMALLEST = { width: 360, height: 553 };

const panelOf = (page) => page.getByRole("region", { name: "Attack", exact: true });

test("the first attack shows its whole task, the servers and their logs", async (t) => {
  const { page } = await meet(visit, t, "#attack=1", { wishes: { first: true } });
  await panelOf(page).waitFor();
  for (const size of PHONES) {
    await resize(page, `${size.width}×${size.height}`);
    assert.deepEqual(await panelOf(page).evaluate(unreadable), [], `${size.width}×${size.height}`);
    assert.deepEqual(await hidden(page, { also: [".is-receipt"] }), [], `${size.width}×${size.height}`);
  }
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

test("a low phone shows all buttons of each attack, and all answers of each exercise", async (t) => {
  const { page } = await meet(visit, t, "#attack=1", { size: SMALLEST });
  const stations = (count, station) => Array.from({ length: count }, (_, before) => station(before + 1));
  const attacks = stations(10, (number) => [`#attack=${number}`, `Attack ${number} `]);
  const exercises = stations(12, (number) => [`#lesson=${number + 10}`, `Exercise ${number} `]);

  const cut = [];
  for (const [address, place] of [...attacks, ...exercises]) {
    await go(page, address);
    await page.locator(".bar .place", { hasText: place }).waitFor();
    while ((await page.locator(".tray .button").count()) === 0) await page.keyboard.press("ArrowRight");
    if (await page.locator(".tray").evaluate((tray) => tray.scrollHeight > tray.clientHeight + 1)) cut.push(address);
  }
  assert.deepEqual(cut, []);
});
