// A double press opens the next station and stays there. Quick presses within a station all count.

import assert from "node:assert/strict";
import { test } from "node:test";

import { sharedVisit } from "./harness.mjs";
import { eventually, hash } from "./person.mjs";
import { painted } from "./picture.mjs";
import { openWith } from "./released_samples.mjs";

const visit = await sharedVisit({ reducedMotion: "reduce", hasTouch: true });

/**
 * Returns ways to press the main button. Each takes the second at which the page believes that the press happens, so the
 * speed of the machine doesn't matter.
 */
async function devicesOf(page) {
  const session = await page.context().newCDPSession(page);
  const start = Date.now() / 1000;
  const send = async (command, second, events) => {
    for (const event of events) await session.send(`Input.${command}`, { ...event, timestamp: start + second });
    await painted(page);
  };
  const point = async () => {
    const { x, y, width, height } = await page.locator("#next-step").boundingBox();
    return { x: x + width - 10, y: y + height / 2 };
  };
  const key = (second, name, more) =>
    send("dispatchKeyEvent", second, [
      { type: "keyDown", key: name, ...more },
      { type: "keyUp", key: name },
    ]);

  return {
    async click(second) {
      const click = { ...(await point()), button: "left", clickCount: 1 };
      const events = ["mousePressed", "mouseReleased"].map((type) => ({ type, ...click }));
      await send("dispatchMouseEvent", second, events);
    },
    async tap(second) {
      await send("dispatchTouchEvent", second, [
        { type: "touchStart", touchPoints: [await point()] },
        { type: "touchEnd", touchPoints: [] },
      ]);
    },
    async enter(second) {
      await page.locator("#next-step").focus();
      await key(second, "Enter", { text: "\r" });
    },
    arrow: (second) => key(second, "ArrowRight"),
    heldArrow: (second) => key(second, "ArrowRight", { autoRepeat: true }),
  };
}

const shows = (page, station) => page.locator("header .place", { hasText: station }).waitFor();
const mainButton = (page) => page.locator("#next-step").textContent();

for (const device of ["click", "tap", "enter", "arrow"]) {
  test(`a double ${device} neither skips a task nor gives away an attack`, async (t) => {
    const { page, person } = await openWith(visit, t, {}, "#lesson=5&step=999");
    await person.button("Try it yourself").waitFor();
    const press = (await devicesOf(page))[device];

    await press(0);
    await shows(page, "Task 5");
    await press(0.2);
    assert.equal(await mainButton(page), "Skip the task");

    // A reader who keeps pressing goes on.
    await press(0.6);
    await shows(page, "Attack 6");
    await press(0.8);
    assert.equal(await mainButton(page), "Show me");
  });
}

test("a held key stops at the next station", async (t) => {
  const { page, person } = await openWith(visit, t, {}, "#lesson=5&step=999");
  await person.button("Try it yourself").waitFor();
  const { arrow, heldArrow } = await devicesOf(page);

  await arrow(0);
  await shows(page, "Task 5");
  for (const second of [0.5, 1, 1.5]) await heldArrow(second);
  assert.equal(await mainButton(page), "Skip the task");
});

test("each quick press within a lesson is a step", async (t) => {
  const { page } = await openWith(visit, t, {}, "#lesson=4&step=4");
  await shows(page, "Lesson 4");
  const { click, arrow } = await devicesOf(page);

  await click(0);
  await click(0.1);
  await arrow(0.2);
  await eventually("three steps have passed", async () => (await hash(page)).endsWith("&step=7"));
});
