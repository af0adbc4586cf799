// Checks every screen in a wide and a narrow window, light and dark: axe finds no violation, and nothing is cut off.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { covered, cutOff, violations } from "./looks.mjs";
import { goTo } from "./moments.mjs";
import { meet } from "./person.mjs";
import { painted } from "./picture.mjs";
import { SCREENS } from "./screen_list.mjs";

const SIZES = { wide: { width: 1280, height: 720 }, narrow: { width: 375, height: 812 } };

const visit = await sharedVisit();

Object.entries(SCREENS).forEach(([name, screen], nth) => {
  const [suffix, , { media, ...wishes } = {}] = screen;
  test(`axe finds nothing, and nothing is cut off: ${name}`, async (t) => {
    const found = [];
    const { page, person } = await meet(visit, t, suffix, { size: SIZES.wide, media, wishes });
    await goTo(person, screen);
    // Each screen is dark in only one of the two sizes. This takes half the time of all four combinations.
    const dark = nth % 2 === 0 ? "wide" : "narrow";
    for (const [size, viewport] of Object.entries(SIZES)) {
      await page.setViewportSize(viewport);
      const colorScheme = size === dark ? "dark" : "light";
      await page.emulateMedia({ colorScheme });
      await painted(page);
      for (const problem of [...(await violations(page)), ...(await cutOff(page)), ...(await covered(page))]) found.push(`${size}, ${colorScheme}: ${problem}`);
    }
    // Large type gets no check by axe, which takes longer than all others.
    if (!wishes.large) {
      await page.evaluate(() => document.documentElement.toggleAttribute("data-large", true));
      await page.setViewportSize(SIZES.wide);
      // With this setting, the page also reads the size of the type again.
      await page.emulateMedia({ reducedMotion: media?.reducedMotion ? "no-preference" : "reduce" });
      // The first picture after a change of the size measures the panels for the next one.
      for (let picture = 0; picture < 3; picture++) await painted(page);
      for (const problem of [...(await cutOff(page)), ...(await covered(page))]) found.push(`large type: ${problem}`);
    }
    assert.equal(found.join("\n"), "");
  });
});
