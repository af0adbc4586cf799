// Links: cut and healed one by one, all at once, along a line, and around a server, with the mouse and with keys.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { box, eventually, meet } from "./person.mjs";

const visit = await sharedVisit();

test("a click cuts a link, another click heals it, and one direction can be cut", async (t) => {
  const { page, person } = await meet(visit, t);
  const state = async () => (await person.links())["S1–S3"];
  await person.pressLink("S1", "S3");
  assert.deepEqual(await person.cuts(), ["S1–S3"]);
  assert.equal(await state(), "cut");
  await person.inspector.getByRole("heading", { name: "Link S1–S3" }).waitFor();
  await person.button("Heal S3 → S1").click();
  assert.equal(await state(), "cut from S1 to S3");

  // Messages on the cut link are lost.
  await person.shortcut("e");
  await person.events.getByRole("button", { name: "Messages", exact: true }).click();
  const lost = "A message from S1 (heartbeat) is lost: the link is cut.";
  await person.reach(1_120);
  assert.ok((await person.sentences()).some(({ words }) => words === lost));
  await page.keyboard.press("e");

  await person.button("Cut S3 → S1").click();
  assert.equal(await state(), "cut");
  await person.pressLink("S1", "S3");
  assert.equal(await state(), "connected");
});

test("links can be cut and healed with the keyboard", async (t) => {
  const { page, person } = await meet(visit, t);
  const { keyboard } = page;
  const focused = () => page.evaluate(() => document.activeElement.getAttribute("aria-label") ?? "");
  await page.getByRole("link", { name: "Skip to the cluster" }).press("Enter");
  await keyboard.press("Tab");
  await keyboard.press("Tab");
  assert.equal(await focused(), "Link S1–S2, connected");
  await keyboard.press("ArrowRight");
  await keyboard.press("ArrowDown");
  assert.equal(await focused(), "Link S1–S4, connected");
  await keyboard.press("Enter");
  assert.equal(await focused(), "Link S1–S4, cut");
  await keyboard.press("Space");
  assert.equal(await focused(), "Link S1–S4, connected");
  assert.equal(await person.isPlaying(), false, "the focused link gets the space bar");
  await keyboard.press("Enter");
  await keyboard.press("ArrowLeft");
  await keyboard.press("Enter");
  assert.deepEqual(await person.cuts(), ["S1–S3", "S1–S4"]);
  await keyboard.press("h");
  assert.deepEqual(await person.cuts(), []);
});

test("the inspector isolates a server, and heals its links", async (t) => {
  const { person } = await meet(visit, t);
  await person.select("S2");
  await person.button("Isolate").click();
  assert.deepEqual(await person.cuts(), ["S1–S2", "S2–S3", "S2–S4", "S2–S5"]);
  assert.equal((await person.see("S2")).cutOff, true);
  await person.button("Heal its links").click();
  assert.deepEqual(await person.cuts(), []);
  assert.equal((await person.see("S2")).cutOff, false);
});

test("a drawn line separates the servers on its two sides", async (t) => {
  const { person } = await meet(visit, t);
  for (const ids of [["S1"], ["S2", "S3"], ["S1", "S5"]]) {
    await person.drawAround(ids);
    await eventually("the links are cut", async () => (await person.cuts()).length > 0);
    const crossing = (link) => link.split("–").filter((id) => ids.includes(id)).length === 1;
    for (const [link, state] of Object.entries(await person.links())) {
      assert.equal(state, crossing(link) ? "cut" : "connected", `${link}, after a line around ${ids}`);
    }
    await person.heal.click();
  }

  // A line with all servers on one side cuts nothing.
  const picture = await box(person.ring);
  const y = picture.y + picture.height - 4;
  await person.draw({ x: picture.x + picture.width * 0.4, y }, { x: picture.x + picture.width * 0.9, y });
  await person.reported("one side");
  assert.deepEqual(await person.cuts(), []);
});

test("the name of a link and the inspector show its faults", async (t) => {
  const { page, person } = await meet(visit, t);
  const state = async () => (await person.links())["S1–S2"];
  /** Opens the link's menu with the keyboard and chooses an item. */
  const choose = async (name, group) => {
    await person.link("S1", "S2").focus();
    await page.keyboard.press("a");
    await person.chooseInMenu(name, group);
  };
  await choose("Slow", "Delivery");
  assert.equal(await state(), "connected, slow");
  await choose("Hold messages");
  assert.equal(await state(), "connected, messages held, slow");
  await person.link("S1", "S2").press("Enter");
  assert.equal(await state(), "cut, messages held, slow");
  assert.equal((await person.facts())["Both ways"], "60 to 120 ms, holds all messages");
  await person.link("S1", "S2").press("Enter");

  // If only one direction changes, each direction is described separately.
  await choose("Latency and loss…", "Delivery");
  const form = person.form("Link S1–S2");
  await form.getByRole("combobox", { name: "Direction" }).selectOption("S2 → S1");
  await form.getByRole("textbox", { name: "Lost" }).fill("25");
  await form.getByRole("button", { name: "Change" }).click();
  await form.waitFor({ state: "detached" });
  assert.equal(await state(), "connected, messages held, slow, messages lost from S2 to S1");
  const facts = await person.facts();
  assert.equal(facts["S1 → S2"], "60 to 120 ms, holds all messages");
  assert.match(facts["S2 → S1"], /^60 to 120 ms, loses 25 %, holds all messages$/);
  await person.selectNothing();
  assert.equal(await person.say("clear all faults"), "Heal");
  assert.equal(await state(), "connected");

  // A property that all links share is mentioned once. Invalid settings are refused.
  assert.equal(await person.say("latency all"), "Set latency and loss of all links…");
  const all = person.form("All links");
  const longest = all.getByRole("textbox", { name: "Longest latency" });
  const shortest = all.getByRole("textbox", { name: "Shortest latency" });
  const [usual, least] = [await longest.inputValue(), await shortest.inputValue()];
  await shortest.fill("9");
  for (const [value, says] of [["5", "must be at least as long"], ["nothing", "“nothing” is not a number"]]) {
    await longest.fill(value);
    await all.getByRole("button", { name: "Change" }).click();
    await person.reported(says);
  }
  await longest.fill(usual);
  await shortest.fill(least);
  await all.getByRole("textbox", { name: "Duplicated" }).fill("5");
  await all.getByRole("button", { name: "Change" }).click();
  await page.getByText("All links: messages duplicated").waitFor();
  assert.ok(Object.values(await person.links()).every((words) => words === "connected, messages duplicated"));
});
