// Accessibility: keyboard, screen readers, reduced motion, large type, windows of any size, and the page's settings.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { tooSmall } from "./looks.mjs";
import { STILL, eventually, meet } from "./person.mjs";
import { painted } from "./picture.mjs";
import { pauseNoRender } from "./rendering.mjs";

const visit = await sharedVisit();

test("the page works in a window of any size", async (t) => {
  const { page, person, problems } = await meet(visit, t);
  await person.pressLink("S1", "S3");
  await person.ask({ key: "x", value: "1" });
  for (const [width, height] of [[1, 1], [60, 800], [800, 60], [4000, 300], [1280, 800]]) {
    await page.setViewportSize({ width, height });
    await painted(page);
    assert.deepEqual(problems, [], `${width} × ${height}`);
  }
  assert.deepEqual(await person.cuts(), ["S1–S3"]);
});

test("Tab reaches everything once, in reading order", async (t) => {
  const { page } = await meet(visit, t);
  // After a step, the last event is about a message, and has a "Why?".
  await page.keyboard.press("ArrowRight");
  const stops = [];
  for (let times = 0; times < 50; times++) {
    await page.keyboard.press("Tab");
    const name = await page.evaluate(() => {
      const { activeElement: element } = document;
      if (element === document.body) return "";
      return element.getAttribute("aria-label") ?? element.labels?.[0]?.textContent ?? element.textContent.trim();
    });
    if (name === "" || name === stops[0]) break;
    stops.push(name);
  }
  const expected = [
    /^Skip to the cluster/,
    /More/,
    /^Cluster$/,
    /^Share$/,
    /^Why\? S1 /,
    /^S1, /,
    /^Link S1–S2/,
    /^Logs$/,
    /^Log entries$/,
    /^S1 index 1/,
    /^Write$/,
    /^Crash the leader$/,
    /^Split$/,
    /^Heal$/,
    /^Conditions$/,
    /safety rules hold/,
    /^Play$/,
    /^Speed$/,
    /^One event back$/,
    /^One event forward$/,
    /^Go to$/,
    /^Moment$/,
  ];
  let from = 0;
  for (const pattern of expected) {
    const place = stops.findIndex((stop, at) => at >= from && pattern.test(stop));
    assert.ok(place >= 0, `${pattern} comes after ${stops[from - 1]} in\n${stops.join("\n")}`);
    from = place + 1;
  }
  assert.equal(new Set(stops).size, stops.length, `Tab reaches something twice:\n${stops.join("\n")}`);
});

test("a screen reader announces leaders and commits, but not the time, and can be silenced", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=0");
  assert.deepEqual([await person.isPlaying(), await person.now()], [false, 0], "nothing happens before the test listens");
  const said = page.getByRole("status", { name: "Announcements" });
  assert.equal(await said.getAttribute("aria-live"), "polite");
  const listen = await person.listen();
  await person.play("1/10×");
  await eventually("the leader is announced", () => listen(/S\d has a majority, and leads term \d\./));
  await person.ask({ key: "x", value: "1" });
  await eventually("the commit is announced", () => listen(/x=1 is committed, and the client knows it/));
  await person.pause();
  // Any other live region would be read out at every change, and the time changes constantly.
  const others = await page.getByRole("status").evaluateAll((all) =>
    all.filter((one) => one.getAttribute("aria-live") !== "off").map((one) => one.getAttribute("aria-label")),
  );
  assert.deepEqual(others, ["Announcements"]);

  await person.open("More");
  await person.choice("Screen readers say").selectOption("nothing");
  await page.keyboard.press("Escape");
  const before_ = await said.textContent();
  const { id } = await person.leader();
  await person.shortcut(id.slice(1), "c");
  await person.playUntil("there is a new leader", async () => ![undefined, id].includes((await person.leader())?.id));
  const after_ = await said.textContent();
  assert.ok(after_ === before_ || !after_.includes(id), after_);
});

test("with reduced motion, the page starts paused, and messages do not travel", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42", STILL);
  assert.equal(await person.isPlaying(), false);
  assert.equal(await person.now(), 0);
  /** Plays until a message has arrived, and returns its places in the ring. Only the selected message has an element. */
  const places = async () => {
    // From a later moment, the first message could be about to arrive.
    await person.reach(500);
    await eventually("there is a message", async () => {
      await person.shortcut("ArrowRight", "n");
      return (await person.inspector.count()) > 0 && (await person.facts()).State === "in flight";
    });
    const all = person.ring.evaluate(async (ring) => {
      const seen = new Set();
      for (let message; (message = ring.querySelector('[id^="packet-"]')); ) {
        seen.add(message.getAttribute("transform"));
        await new Promise((next) => requestAnimationFrame(next));
      }
      return seen.size;
    });
    await person.play("1/100×");
    const size = await all;
    await person.pause();
    return size;
  };
  assert.ok((await places()) <= 2, "the message is only at its sender and at its receiver");
  await page.emulateMedia({ reducedMotion: "no-preference" });
  assert.ok((await places()) > 2, "the message travels");
});

test("the help is a dialog, and returns the focus when it closes", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.more.focus();
  for (const key of ["Enter", ...Array(5).fill("Tab"), "Enter"]) await page.keyboard.press(key);
  const help = page.getByRole("dialog", { name: "Help" });
  await help.waitFor();
  await page.keyboard.press("ArrowRight");
  assert.equal(await person.now(), 1_000, "the page below does not react");
  assert.equal(await help.evaluate((dialog) => dialog.contains(document.activeElement)), true);
  await page.keyboard.press("Escape");
  await help.waitFor({ state: "detached" });
  assert.ok(await person.more.evaluate((more) => more === document.activeElement));
});

test("a key works at once after a dialog has closed", async (t) => {
  const { page } = await meet(visit, t);
  const search = page.getByRole("combobox", { name: "Search all actions" });
  // The browser reports a closed dialog in a later task. On a busy machine, the next key comes first.
  const closeAndSearch = async (dialog, how) => {
    if (how === "escape") dialog.dispatchEvent(new Event("cancel", { cancelable: true }));
    else dialog.click();
    for (let turn = 0; turn < 100; turn++) await null;
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "k", ctrlKey: true, bubbles: true }));
  };
  for (const [key, how] of [["/", "backdrop"], ["/", "escape"], ["?", "backdrop"], ["a", "escape"]]) {
    await page.keyboard.press(key);
    const old = await page.getByRole("dialog").elementHandle();
    await old.evaluate(closeAndSearch, how);
    assert.equal(await old.evaluate((dialog) => dialog.isConnected), false, `${key} ${how}`);
    await search.waitFor();
    await page.keyboard.press("Escape");
    await search.waitFor({ state: "detached" });
  }
});

test("each place of the menu closes the menu, however fast the page renders", async (t) => {
  const { page, person } = await meet(visit, t, undefined, { size: { width: 375, height: 812 } });
  const openPanels = page.locator(":popover-open");
  await pauseNoRender(page);

  await person.goTo("Questions");
  const library = page.getByRole("dialog", { name: "Library" });
  await library.waitFor();
  assert.equal(await openPanels.count(), 0, "an open menu would take the next Escape");
  await page.keyboard.press("Escape");
  await library.waitFor({ state: "detached" });

  for (const place of ["Whiteboard", "Your cluster", "Learn", "Lab"]) {
    await person.goTo(place);
    assert.equal(await openPanels.count(), 0, place);
  }
});

test("on a phone, every control is as large as a finger", async (t) => {
  const { page, person } = await meet(visit, t, undefined, { size: { width: 375, height: 812 } });
  const found = [];
  const check = async (moment) => found.push(...(await tooSmall(page)).map((problem) => `${moment}: ${problem}`));
  await person.ask({ key: "x", value: "1" });
  await person.showOptions();
  await check("request");
  for (const panel of ["New run", "Share", "More", "Status", "Go to"]) {
    await person.open(panel);
    await check(panel);
    await page.keyboard.press("Escape");
  }
  await person.goTo("Questions");
  await page.getByRole("dialog", { name: "Library" }).getByRole("option").first().waitFor();
  await check("Questions");
  await page.keyboard.press("Escape");
  await person.shortcut("1");
  await check("server");
  await person.shortcut("a");
  await person.menu.waitFor();
  await check("menu");
  await page.keyboard.press("Escape");
  await person.menu.waitFor({ state: "detached" });
  await person.shortcut("?");
  await page.getByRole("dialog").waitFor();
  await check("help");
  await page.keyboard.press("Escape");
  await person.cluster("Edit on the whiteboard");
  await page.getByRole("button", { name: /^S2 term/ }).click();
  await person.button("Change").click();
  await page.getByText("What is assumed at the start").waitFor();
  await check("whiteboard");
  assert.equal(found.join("\n"), "");
});

/** Whether the page's background is dark. */
const isDark = (page) =>
  page.evaluate(() => {
    const channels = getComputedStyle(document.body).backgroundColor.match(/[\d.]+/g).slice(0, 3).map(Number);
    return channels.reduce((sum, channel) => sum + channel, 0) / 3 < 80;
  });

test("the theme, large type and single-letter shortcuts can be changed, and are stored", async (t) => {
  const { page, person } = await meet(visit, t, undefined, { media: { colorScheme: "dark" } });
  const height = () => page.evaluate(() => Number.parseFloat(getComputedStyle(document.body).fontSize));
  const box = (name) => page.getByRole("checkbox", { name, exact: true });
  const usual = await height();
  assert.equal(await isDark(page), true, "by default, the page follows the system");
  await person.open("More");
  await box("Dark theme").uncheck();
  await box("Large type, for a projector").check();
  await box("Shortcuts with single letters").uncheck();
  await page.keyboard.press("Escape");
  await eventually("the page is light", async () => !(await isDark(page)));
  await page.reload();
  await person.button("More").waitFor();
  assert.equal(await isDark(page), false, "the theme is stored");
  assert.ok((await height()) >= usual * 1.2, "the size is stored");
  await person.pause();
  await person.shortcut("e", "Home");
  await eventually("other keys still work", async () => (await person.now()) === 0);
  assert.equal(await person.events.count(), 0, "letters have no effect");

  await person.open("More");
  await box("Dark theme").check();
  await box("Large type, for a projector").uncheck();
  await box("Shortcuts with single letters").check();
  await page.keyboard.press("Escape");
  await page.emulateMedia({ colorScheme: "light" });
  await eventually("the theme overrides the system", () => isDark(page));
  assert.equal(await height(), usual);
  await person.shortcut("e");
  await person.events.waitFor();
});
