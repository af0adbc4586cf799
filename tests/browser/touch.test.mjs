// Touch input in place of the mouse: taps, long presses and drawn lines.

import assert from "node:assert/strict";
import { test } from "node:test";
import { lineAround } from "./geometry.mjs";
import { sharedVisit } from "./harness.mjs";
import { box, centre, eventually, meet } from "./person.mjs";

const PHONE = { width: 375, height: 812 };
const TABLET = { width: 820, height: 1180 };

const visit = await sharedVisit({ hasTouch: true });

/** Opens a page with a leader, paused at 1,000 ms, and returns a finger with it. */
async function settled(t, size) {
  const met = await meet(visit, t, undefined, { size });
  const { page, person } = met;
  const devtools = await page.context().newCDPSession(page);
  const touch = (type, at) =>
    devtools.send("Input.dispatchTouchEvent", { type, touchPoints: at ? [{ x: at.x, y: at.y }] : [] });
  const finger = {
    /** Sends both events at once. On a busy machine, a delay between them could make a long press. */
    tap: (at) => Promise.all([touch("touchStart", at), touch("touchEnd")]),
    press: async (thing) => {
      await person.look(thing);
      await finger.tap(await centre(thing));
    },
    /** Holds until the menu is open. */
    stay: async (at) => {
      await touch("touchStart", at);
      await person.menu.waitFor();
      await touch("touchEnd");
    },
    /** Rests before the finger is lifted. After a fling, browsers take the next touch for its end. */
    draw: async (from, to, steps = 8) => {
      await touch("touchStart", from);
      for (let step = 1; step <= steps; step++) {
        const part = step / steps;
        await touch("touchMove", { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part });
      }
      for (let rest = 0; rest < 3; rest++) {
        await page.waitForTimeout(60);
        await touch("touchMove", to);
      }
      await touch("touchEnd");
    },
    /** Opens the menu with a long press and chooses an item. */
    choose: async (at, name, group) => {
      await finger.stay(at);
      if (group) await finger.press(person.menu.getByRole("menuitem", { name: group, exact: true }));
      await finger.press(person.menu.getByRole("menuitem", { name, exact: true }));
      await person.menu.waitFor({ state: "detached" });
    },
  };
  return { ...met, finger };
}

/** Returns a point on a link that no other element covers. */
async function onLink(person, one, other) {
  await person.look(person.ring);
  const link = person.link(one, other);
  const [from, to] = [await person.place(one), await person.place(other)];
  for (const part of [0.5, 0.42, 0.58, 0.35, 0.65, 0.3, 0.7]) {
    const at = { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
    if (await link.evaluate((element, { x, y }) => element.contains(document.elementFromPoint(x, y)), at)) return at;
  }
  return assert.fail(`the link ${one}–${other} is covered completely`);
}

/** Returns the place of a message. Only a selected message has an element, so this function selects it for a moment. */
async function onMessage(person) {
  await person.shortcut("n");
  const place = await centre(person.ring.locator('[id^="packet-"]'));
  await person.selectNothing();
  return place;
}

test("a tap on a message selects it, and does not cut the link", async (t) => {
  const { person, finger } = await settled(t, PHONE);
  await finger.tap(await onMessage(person));
  await person.inspector.getByRole("heading", { name: "Message" }).waitFor();
  assert.deepEqual(await person.cuts(), []);
});

test("a line can begin on a message", async (t) => {
  const { person } = await settled(t, PHONE);
  const [from, one, other] = [await onMessage(person), await person.place("S3"), await person.place("S4")];
  await person.draw(from, { x: (one.x + other.x) / 2, y: (one.y + other.y) / 2 });
  await eventually("the network is split", async () => (await person.cuts()).length >= 4);
});

test("a long press on a message opens its menu", async (t) => {
  const { person, finger } = await settled(t, PHONE);
  await finger.stay(await onMessage(person));
  assert.match(await person.menu.getByRole("heading").innerText(), /, S\d to S\d$/);
});

test("menus of servers, links, clients and entries work by touch", async (t) => {
  const { person, finger } = await settled(t, PHONE);
  await person.look(person.server("S2"));
  await finger.stay(await centre(person.server("S2")));
  assert.equal((await person.see("S2")).selected, false, "lifting the finger is not a tap");
  await finger.press(person.menu.getByRole("menuitem", { name: "Pause it", exact: true }));
  await person.menu.waitFor({ state: "detached" });
  await finger.press(person.server("S2"));
  await person.inspector.getByRole("button", { name: "Resume" }).waitFor();
  await person.selectNothing();

  await finger.tap(await onLink(person, "S3", "S4"));
  await person.ring.locator("#link-3-4.shown").waitFor({ state: "attached" });
  assert.deepEqual(await person.cuts(), [], "the first tap only shows an unused link");
  await finger.tap(await onLink(person, "S3", "S4"));
  await eventually("the link is cut", async () => (await person.cuts()).length === 1);
  await person.selectNothing();
  await finger.tap(await onLink(person, "S3", "S4"));
  await eventually("the link is healed", async () => (await person.cuts()).length === 0);
  await person.selectNothing();
  await finger.choose(await onLink(person, "S3", "S4"), "Cut S4 → S3");
  assert.equal((await person.links())["S3–S4"], "cut from S4 to S3");

  await person.ask({ key: "x", value: "1" });
  await person.wait(60);
  const client = person.ring.locator(".client rect").first();
  await person.look(client);
  await finger.choose(await centre(client), "Send 20 requests");
  await eventually("the client sends another request", async () => (await person.requests()).length > 1);

  const entry = person.logGrid.getByRole("button", { name: /^S1 index 1, / });
  await person.look(entry);
  await finger.choose(await centre(entry), "Flip a bit");
  assert.ok((await person.told()).includes("A bit flips on the disk of S1."));
});

test("a line drawn with a finger separates the servers on its two sides", async (t) => {
  const { person, finger } = await settled(t, TABLET);
  await person.look(person.ring);
  const names = (await person.servers()).map(({ id }) => id);
  const places = await Promise.all(names.map(async (id) => ({ id, ...(await person.place(id)) })));
  for (const ids of [["S1"], ["S2", "S3"]]) {
    await finger.draw(...lineAround(ids, places, await box(person.ring)));
    await eventually("the links are cut", async () => (await person.cuts()).length > 0);
    for (const [link, state] of Object.entries(await person.links())) {
      const crossing = link.split("–").filter((id) => ids.includes(id)).length === 1;
      assert.equal(state, crossing ? "cut" : "connected", `${link}, after a line around ${ids}`);
    }
    await finger.press(person.heal);
    await eventually("the links are healed", async () => (await person.cuts()).length === 0);
    await person.look(person.ring);
  }
});

test("on a phone, a horizontal swipe cuts links, and a vertical one scrolls the page", async (t) => {
  const { page, person, finger } = await settled(t, PHONE);
  await page.evaluate(() => scrollTo(0, 0));
  const { x, y, width, height } = await box(person.ring);
  const places = await Promise.all(["S1", "S2", "S3", "S4", "S5"].map((id) => person.place(id)));
  const upper = places.toSorted((one, other) => one.y - other.y);
  const between = (upper[2].y + upper[3].y) / 2;
  await finger.draw({ x: x + 4, y: between }, { x: x + width - 4, y: between });
  await eventually("the upper three servers are separated from the others", async () => (await person.cuts()).length === 6);
  await finger.press(person.heal);
  await eventually("the links are healed", async () => (await person.cuts()).length === 0);
  await page.evaluate(() => scrollTo(0, 0));
  await finger.draw({ x: x + 3, y: y + height - 30 }, { x: x + 3, y: y + 30 });
  assert.deepEqual(await person.cuts(), []);
});

test("the time bar follows a finger, and a tap opens the list of rules", async (t) => {
  const { page, person, finger } = await settled(t, PHONE);
  await person.look(person.slider);
  const [thumb, track] = [await centre(person.slider), await person.track()];
  await finger.draw(thumb, { x: track.x + track.width * 0.2, y: thumb.y });
  await eventually("the time has moved back", async () => (await person.now()) < 900);
  await finger.press(person.status);
  await page.getByRole("group", { name: "Status" }).getByText("Log Matching").waitFor();
});
