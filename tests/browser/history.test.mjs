// No work disappears: Back and Forward, the Undo of a new run, reloads, and links that chats have changed.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { STILL, eventually, go, hash, meet } from "./person.mjs";
import { painted } from "./picture.mjs";

const visit = await sharedVisit();

const entries = (page) => page.evaluate(() => history.length);
const otherBranches = (page) => page.getByRole("list", { name: "Other branches" }).getByRole("listitem");
const shows = (person, count) => eventually(`${count} servers`, async () => (await person.servers()).length === count);

async function reload(page) {
  await page.reload();
  await page.waitForFunction(() => globalThis.raftariumStarted);
  await painted(page);
}

/** Crashes S2, takes that back, and crashes S3 in a second branch. */
const branchOff = (person) => person.shortcut("2", "c", "z", "3", "c");

/** Waits for the run of {@link branchOff}, with both branches. */
async function isBranched({ page, person }) {
  await eventually("S3 is down", async () => (await person.see("S3"))?.role === "crashed");
  assert.equal((await person.see("S2")).role, "follower");
  assert.equal(await person.now(), 1_000);
  assert.match(await otherBranches(page).innerText(), /S2 loses power/);
}

async function chooseServers(person, count) {
  await person.open("New run");
  await person.choice("Servers").selectOption(String(count));
  await shows(person, count);
}

test("Back and Forward move between runs and places, also after a reload and a visit to Build", async (t) => {
  const met = await meet(visit, t, "#seed=42&at=1000", STILL);
  const { page, person } = met;
  const first = await entries(page);
  await branchOff(person);
  assert.equal(await entries(page), first, "work within a run adds no entry");

  await chooseServers(person, 3);
  await go(page, "#lesson=4&beat=2");
  await person.lesson.waitFor();
  await person.goTo("Your cluster");
  await page.waitForURL(/#your-cluster$/);
  await person.goTo("Build");
  await page.waitForURL(/build\/$/);

  await page.goBack();
  await person.button("Show an example").waitFor();
  await page.goBack();
  await person.lesson.waitFor();
  await page.goBack();
  await shows(person, 3);
  await page.goBack();
  await isBranched(met);
  assert.equal(await entries(page), first + 4, "Forward has all its entries");

  // Forward comes before the delayed write of the address.
  await person.pause();
  await person.shortcut("4");
  await page.evaluate(() => {
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "c", bubbles: true }));
    history.forward();
  });
  await shows(person, 3);
  await reload(page);
  await page.goBack();
  await isBranched(met);
  assert.equal((await person.see("S4")).role, "crashed");

  await page.goBack();
  assert.equal(page.url(), "about:blank", "the first entry is no trap");
});

test("Undo takes a new run back, also after a reload", async (t) => {
  const met = await meet(visit, t);
  const { page, person } = met;
  await branchOff(person);
  await person.pick("New run", "Start from the beginning");
  await person.reported(/new run\. Undo \(z\)/);
  assert.equal(await person.now(), 0);
  await person.shortcut("z");
  await isBranched(met);

  await chooseServers(person, 3);
  await reload(page);
  await person.shortcut("z");
  await isBranched(met);
});

test("a reload keeps the way back to a lesson and to an attack, and each tab has its own", async (t) => {
  const tabs = [];
  for (const link of ["#lesson=04-the-leader-crashes&step=2", "#attack=04-who-may-win"]) {
    const met = await meet(visit, t, link, STILL);
    await met.person.server("S1").waitFor();
    await eventually("the file is loaded", () => met.page.evaluate(() => history.state !== null));
    await met.person.enterLab();
    tabs.push({ ...met, link });
  }

  for (const { page, link } of tabs) {
    await reload(page);
    await page.getByRole("button", { name: /^Back to the / }).click();
    await eventually(`the page returns to ${link}`, async () => (await hash(page)) === link);
  }
});

test("without storage, the page warns, Back still works, and a reload keeps the displayed branch", async (t) => {
  const met = await meet(visit, t);
  const { page, person } = met;
  await page.evaluate(() => {
    for (let size = 1 << 22, key = 0; size >= 1; ) {
      try {
        sessionStorage.setItem(`filler-${key++}`, "x".repeat(size));
      } catch {
        size >>= 1;
      }
    }
  });
  await branchOff(person);
  await person.reported(/storage is full or blocked/);

  await chooseServers(person, 3);
  await page.goBack();
  await isBranched(met);
  await reload(page);
  assert.equal((await person.see("S3")).role, "crashed");
});

test("a link opens after a chat has changed it", async (t) => {
  const run = "#run=1.ryGo7ZpLbsIwEEBvFNnxjD-9S1WpqrroojtWXJ7xB7CIJwwKQkSaLRkZSF4Qec9HDVuvDltGWlSsqKg0rzBuKr4e1KpSqkq7WoOscj3Cd5XLi8Wtfv3T7UIf4a9VlnZUkl3MMLu0BZ7XXeqtsam8JIBowAX6R-wSPcBVyTRuMX11yYjPz4uGirgi_o6IOwniThFXxHeLOEgQB0VcEd8t4ihBHBVxRXy3iHvWhHYqpfhk3Gg8eqHoKfGCF0lYXGyLYFW24-RxXiPJ1oCVNYRGHdeWsA-fxZn3RtYvXPbQb5U5_nT3fg9g8lGSXeqkEwnL_us4Xlh6M6UI931lmUOJrCuTfjXp1JmwjY66SJQAbQNVlZv3Y0bnkCbEwF2MxWQUWen-YsCSrc_8I3Y47yfLO_0IQUKXeu-H-f5BZ3_zNp0T";
  const link = `${run}&at=295.573`;
  const { page, person } = await meet(visit, t, `${link}.`);
  assert.equal(await person.now(), 295);

  await go(page, "#seed=7&at=1");
  await eventually("another run is open", async () => (await person.now()) === 1);
  await go(page, link.replace(/.{70}/g, "$&\n> "));
  await eventually("the quoted link opens", async () => (await person.now()) === 295);
  assert.equal((await person.alert.innerText()).trim(), "");
});

test("an unreadable link stays in the address bar until the user begins to work", async (t) => {
  const { page, person } = await meet(visit, t, "#run=1.cutOff");
  // The test lets the delay of the address pass. A new clock can't cancel older timers, so the page starts again.
  await page.clock.install();
  await reload(page);
  await person.reported(/incomplete or changed.*still in the address bar/);
  await person.shortcut("1");
  await page.clock.runFor(1_100);
  assert.equal(await hash(page), "#run=1.cutOff");

  await go(page, "#lesson=nope");
  await person.reported(/There is no lesson “nope”/);
  await page.clock.runFor(1_100);
  assert.equal(await hash(page), "#lesson=nope");

  await person.shortcut("c");
  await eventually("the address has the run", async () => /^#run=1\.[\w-]{30}/.test(await hash(page)));
});

test("the page follows an address that changes while it starts", async (t) => {
  const { page, person } = await meet(visit, t);
  // Like a Back just before the page listens for it.
  await page.addInitScript(() => {
    EventTarget.prototype.addEventListener = new Proxy(EventTarget.prototype.addEventListener, {
      apply(add, target, [kind, ...rest]) {
        if (kind === "popstate") history.replaceState(null, "", "#seed=7&servers=3&at=500");
        return add.call(target, kind, ...rest);
      },
    });
  });

  await page.reload();

  await eventually("the page shows the other run", async () => (await person.servers()).length === 3);
  await page.waitForURL(/#seed=7&servers=3/);
});
