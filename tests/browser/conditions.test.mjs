// The sliders of "Conditions" with a mouse, a finger and keys. Native tests check their commands and their values.

import assert from "node:assert/strict";
import { test } from "node:test";
import { hidden } from "./fit.mjs";
import { sharedVisit } from "./harness.mjs";
import { faults, resize } from "./layout.mjs";
import { box, meet } from "./person.mjs";

const visit = await sharedVisit({ hasTouch: true });

async function opened(t) {
  const met = await meet(visit, t);
  await met.person.button("Conditions").click();
  return met;
}

test("a slider shows its value while it moves, and is one action when it is released", async (t) => {
  const { page, person } = await opened(t);
  const slider = (name) => page.getByRole("slider", { name });
  const value = (name) => slider(name).getAttribute("aria-valuetext");
  const before = await person.headline();

  const { x, y, width, height } = await box(slider("Lost messages"));
  await page.mouse.move(x + 8, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2, { steps: 4 });
  assert.deepEqual([await value("Lost messages"), await person.headline()], ["100 %", before]);
  await page.mouse.up();
  await person.stage.getByText("No server hears another.").waitFor();
  await page.keyboard.press("Control+z");
  await slider("Lost messages").and(page.locator('[aria-valuetext="0 %"]')).waitFor();

  await slider("Election timeout").focus();
  for (let repeat = 0; repeat < 3; repeat++) await page.keyboard.down("ArrowLeft");
  assert.deepEqual([await value("Election timeout"), await person.headline()], ["150 to 180 ms", before]);
  await page.keyboard.up("ArrowLeft");
  await person.stage.getByText("A narrower range").waitFor();
  assert.equal(await person.now(), 1_000, "the arrow keys don't step through the run");
  await page.keyboard.press("Control+z");
  await slider("Election timeout").and(page.locator('[aria-valuetext="150 to 300 ms"]')).waitFor();

  await slider("Delay").tap({ position: { x: width - 6, y: height / 2 } });
  await person.stage.getByText("Timers can run out").waitFor();
  assert.equal(await value("Delay"), "1 to 2 s");
});

test("the sliders cover no part of the picture", async (t) => {
  const { page } = await opened(t);
  for (const size of ["360×560", "390×664", "740×340", "1024×768", "1280×720", "1920×1080"]) {
    await resize(page, size);
    const flaws = await hidden(page, { also: [".story .headline", ".meter", ".first button", ".conditions input"] });
    assert.deepEqual([...flaws, ...(await faults(page))], [], size);
  }
});
