// Time: playing, steps from event to event, the time bar, jumps, undo, and branches that begin in the past.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { centre, eventually, meet } from "./person.mjs";
import { assertSame } from "./picture.mjs";

const visit = await sharedVisit();

test("the space bar and a button play and pause, and keys change the speed", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42");
  assert.equal(await person.isPlaying(), true);
  await eventually("time advances", async () => (await person.now()) > 0);
  await page.keyboard.press("Space");
  assert.equal(await person.isPlaying(), false);
  const stopped = await person.now();
  await person.shortcut("Home");
  assert.deepEqual([await person.now(), await person.end()], [0, stopped], "the known run has the same end");
  await person.shortcut("Space");
  await eventually("time advances again", async () => (await person.now()) > 0);
  await person.pause();

  const speed = person.choice("Speed");
  const chosen = () => speed.evaluate((select) => select.selectedOptions[0].label);
  const all = await speed.evaluate((select) => [...select.options].map((option) => option.label));
  assert.equal(await chosen(), "Auto");
  assert.equal(all.at(-1), "1×", "the fastest speed is real time");
  await speed.selectOption("1×");
  await person.shortcut("[");
  assert.equal(await chosen(), all.at(-2));
  await person.shortcut("]");
  assert.equal(await chosen(), "1×");
  await person.shortcut(...all.map(() => "["));
  assert.equal(await chosen(), "1/100×", "the speed stays at the slowest");
});

test("an action plays after a shared moment, a drag and a visit to Learn, but not after Pause", async (t) => {
  const { person } = await meet(visit, t, "#seed=42&at=1000", { untouched: true });
  const playsAfterWrite = async () => {
    await person.timeButton("Play").waitFor();
    await person.button("Write").click();
    return person.isPlaying();
  };

  assert.equal(await playsAfterWrite(), true);
  await person.dragTime(0.3);
  assert.equal(await playsAfterWrite(), true);
  await person.goTo("Learn");
  await person.enterLab();
  assert.equal(await playsAfterWrite(), true);
  await person.pause();
  assert.equal(await playsAfterWrite(), false);
});

test("a step forward and a step back lead to the same picture", async (t) => {
  const { person } = await meet(visit, t, "#seed=42&at=300");
  const pictures = [await person.picture()];
  const moments = [await person.now()];
  for (let step = 0; step < 3; step++) {
    await person.button("One event forward").click();
    moments.push(await person.now());
    pictures.push(await person.picture());
  }
  assert.deepEqual(moments, moments.toSorted((one, other) => one - other));
  assert.notDeepEqual(pictures[3], pictures[0]);
  for (const step of [2, 1]) {
    await person.button("One event back").click();
    assert.equal(await person.now(), moments[step]);
    assertSame(await person.picture(), pictures[step]);
  }
  await person.shortcut("ArrowRight");
  assertSame(await person.picture(), pictures[2]);
  await person.shortcut("ArrowLeft");
  assertSame(await person.picture(), pictures[1]);
});

test("keys move the thumb of the time bar within the known run", async (t) => {
  const { person } = await meet(visit, t, "#seed=42&at=700");
  const keys = [
    ["ArrowLeft", 690],
    ["ArrowDown", 680],
    ["ArrowRight", 690],
    ["ArrowUp", 700],
    ["PageDown", 450],
    ["PageUp", 700],
    ["Home", 0],
    ["ArrowLeft", 0],
    ["End", 700],
    ["PageUp", 700],
  ];
  for (const [key, at] of keys) {
    await person.slider.press(key);
    assert.equal(await person.now(), at, key);
  }
  assert.match(await person.slider.getAttribute("aria-valuetext"), /^\d+\.\d{3} s of \d+\.\d{3} s$/);
  await person.pressQuickly(["Home", ...Array(2).fill("PageUp"), ...Array(12).fill("ArrowRight"), ...Array(3).fill("ArrowLeft")]);
  await eventually("every key makes one step, even on a busy page", async () => (await person.now()) === 590);
});

test("the thumb of the time bar follows the mouse, and pauses the run", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1200");
  const end = await person.end();
  const track = await person.track();
  const perPixel = end / ((await centre(person.slider)).x - track.x);
  await person.play("1/100×");
  for (const part of [0.1, 0.45, 0.2]) {
    await person.dragTime(part);
    assert.equal(await person.isPlaying(), false);
    const thumb = await centre(person.slider);
    assert.ok(Math.abs(thumb.x - (track.x + track.width * part)) <= 2, `the thumb is under the mouse at ${part}`);
    const expected = track.width * part * perPixel;
    assert.ok(Math.abs((await person.now()) - expected) <= 2 * perPixel + 1, `the time matches the position ${part}`);
  }
  const at = await person.now();
  await page.mouse.move(10, 10);
  assert.equal(await person.now(), at, "the released thumb does not follow the mouse");
  await person.dragTime(1);
  assert.equal(await person.now(), await person.end(), "the time stays within the known run");
  await page.mouse.click(track.x + track.width * 0.25, track.y + track.height / 2);
  const thumb = await centre(person.slider);
  assert.ok(Math.abs(thumb.x - (track.x + track.width * 0.25)) <= 2, "a click on the bar moves the thumb there");
});

test("events and requests lead to their moments", async (t) => {
  const { person } = await meet(visit, t);
  const leader = await person.leader();
  await person.ask({ key: "x", value: "1" });
  await person.playUntil("x=1 is committed", async () => (await person.committedOn("x=1")).length === 5);
  await person.button("Go to 1.000 s").click();
  assert.equal(await person.now(), 1_000);
  assert.match((await person.request("put x=1")).outcome, /^waiting/);

  await person.showTab("Events");
  const elected = `${leader.id} is elected leader of term ${leader.term}.`;
  const sentences = await person.sentences();
  const election = sentences.find(({ words }) => words === elected);
  assert.ok(election, sentences.map(({ words }) => words).join("\n"));
  assert.ok(sentences.every(({ at }, place) => place === 0 || at >= sentences[place - 1].at));
  await person.events.getByRole("button", { name: new RegExp(`^\\d.*${elected}`) }).click();
  assert.equal(await person.now(), election.at);
  assert.equal((await person.sentences()).at(-1).at, election.at, "the event at this moment is marked");
  const all = async () => (await person.allSentences()).map(({ words }) => words);
  const whole = await all();
  assert.ok(whole.length > (await person.sentences()).length, "later events stay in the list");
  await person.pick("Go to", "The newest moment");
  assert.equal(await person.now(), await person.end());
  assert.deepEqual(await all(), whole, "nothing has disappeared");
  await person.shortcut("e");
  await person.events.waitFor({ state: "detached" });
});

const reigns = (page) => page.getByRole("list", { name: /leader/i }).getByRole("listitem");
/** The durations in the time bar, in milliseconds. */
const lasted = async (page) => (await reigns(page).allInnerTexts()).map((text) => /(.*) for ([\d.]+) s, since ([\d.]+) s/.exec(text)).map(([, who, time, since]) => ({ who, time: Number(time) * 1_000, since: Number(since) * 1_000 }));

test("the time bar tells who led, for how long, and what went wrong", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1000");
  const leader = await person.leader();
  const [vacant, first] = await lasted(page);
  assert.deepEqual([vacant.who, first.who], ["No leader", `${leader.id} leads term ${leader.term}`]);
  assert.ok(Math.abs(vacant.time - first.since) <= 10 && Math.abs(first.since + first.time - 1_000) <= 10, JSON.stringify([vacant, first]));

  await person.shortcut(leader.id.slice(1), "c");
  await person.playUntil("there is another leader", () => person.leader());
  // The bar gives shorter times in milliseconds.
  await person.wait(200);
  const [, , gap, next] = await lasted(page);
  assert.deepEqual([gap.who, next.who.slice(0, 2)], ["No leader", (await person.leader()).id]);
  const fault = page.getByRole("button", { name: new RegExp(`^${leader.id} crashes ?at 1.000 s$`) });
  await fault.click();
  assert.equal(await person.now(), 1_000);

  await page.keyboard.press("End");
  assert.equal(await person.now(), await person.end());
});

test("the time bar zooms with buttons, keys and the wheel", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1200");
  const track = await person.track();
  const place = async () => ((await centre(person.slider)).x - track.x) / track.width;
  const before = await place();
  await person.button("Show less time").click();
  await eventually("the thumb stays in its place", async () => Math.abs((await place()) - before) < 0.02);
  await person.dragTime(0.1);
  const [left, now] = [await place(), await person.now()];
  assert.ok(Math.abs(left - 0.1) < 0.01 && now > 600, `${now} ms, because the bar shows less time`);
  await person.slider.press("0");
  await eventually("the whole run is visible again", async () => Math.abs((await place()) - now / 2_000) < 0.01);
  assert.equal(await person.button("Show more time").isDisabled(), true);
  await page.mouse.move(track.x + track.width * 0.5, track.y + 10);
  await page.mouse.wheel(0, -100);
  await eventually("the wheel zooms", async () => Math.abs((await place()) - now / 2_000) > 0.02);
});

test("after a click, the space bar belongs to the page", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1000");
  await page.getByRole("button", { name: "Link S1–S2, connected" }).click({ force: true });
  const cut = page.getByRole("button", { name: /^Link S1–S2, cut/ });
  await cut.waitFor();
  for (const playing of [true, false]) {
    await page.keyboard.press("Space");
    assert.equal(await person.isPlaying(), playing);
  }
  await cut.waitFor();
  await person.server("S3").click();
  await page.keyboard.press("Space");
  assert.equal(await person.isPlaying(), true);
  await person.pause();
});

test("the address keeps the moment of a paused run", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=1000");
  const at = () => page.evaluate(() => new URLSearchParams(location.hash.slice(1)).get("at"));
  assert.equal(await at(), "1000");
  await person.seek(400);
  await eventually("the address follows", async () => (await at()) === "400");
  await page.reload();
  await eventually("the page opens there", async () => (await person.now()) === 400);
  await person.play();
  await eventually("a run that plays has no moment", async () => (await at()) === null);
});

test("undo and redo move from action to action", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.shortcut("2", "c", "3", "c");
  const down = async () => (await person.servers()).filter(({ role }) => role === "crashed").map(({ id }) => id).join(" ");
  assert.equal(await down(), "S2 S3");
  await person.shortcut("z");
  assert.equal(await down(), "S2");
  await page.keyboard.press("Control+z");
  assert.equal(await down(), "");
  await person.cluster("Undo");
  await person.reported("nothing to undo");
  await person.cluster("Redo");
  assert.equal(await down(), "S2");
  await page.keyboard.press("Control+Shift+z");
  assert.equal(await down(), "S2 S3");
});

test("buttons and keys jump between elections, crashes and faults", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=600");
  await person.shortcut("1", "c");
  await person.playUntil("there is a new leader", () => person.leader());
  await person.wait(100);
  const fault = await person.now();
  await person.say("slow disk s5");
  await person.wait(50);

  const panel = await person.open("Go to");
  const kind = panel.getByRole("combobox", { name: "Kind of mark" });
  await kind.selectOption("faults");
  await panel.getByRole("button", { name: "Previous fault" }).click();
  assert.equal(await person.now(), fault);
  await kind.selectOption("crashes");
  const previous = panel.getByRole("button", { name: "Previous crash" });
  await previous.click();
  assert.equal((await person.see("S1")).role, "crashed");
  assert.ok(Math.abs((await person.now()) - 600) <= 1);
  assert.equal(await previous.getAttribute("aria-disabled"), "true");
  await previous.press("Enter");
  await person.reported("No earlier crash");

  await kind.selectOption("elections");
  await page.keyboard.press("Escape");
  await person.shortcut("Home", ".");
  const election = await person.now();
  assert.ok((await person.servers()).some(({ role }) => role === "candidate"));
  await person.shortcut(".");
  assert.ok(await person.leader(), "the next mark is the election of a leader");
  await person.shortcut(",");
  assert.equal(await person.now(), election);
});

const lanes = (page) => page.getByRole("region", { name: "Branches" });
const others = (page) => lanes(page).getByRole("list", { name: "Other branches" }).getByRole("listitem");

/** Waits until an element has the focus. */
const focused = (place) => eventually(`${place} has the focus`, async () => (await place.count()) === 1 && place.evaluate((element) => element === document.activeElement));

test("a command in the past creates a branch, and branches can be opened, renamed and deleted", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=500");
  assert.equal(await lanes(page).count(), 0, "a single branch has no lane");
  await person.ask({ key: "x", value: "1" });
  await person.playUntil("x=1 is committed", async () => (await person.committedOn("x=1")).length === 5);
  const end = await person.end();
  await person.seek(400);
  assert.deepEqual(await person.requests(), [], "the request is still in the future");
  assert.equal(await person.end(), end, "seeking changes nothing");
  await person.shortcut("1", "c");
  assert.equal(await person.end(), 400, "the known run ends now");
  await person.selectNothing();
  await person.reach(900);
  assert.deepEqual(await person.holders("x=1"), []);
  assert.equal(await others(page).count(), 1);

  const original = lanes(page).getByRole("button", { name: /^Original/ });
  assert.match(await original.innerText(), /sends a request to S1: put x=1/);
  await original.focus();
  await page.keyboard.press("Enter");
  await eventually("the first branch is shown", async () => (await person.end()) === end);
  const other = lanes(page).getByRole("button", { name: /^Branch 1/ });
  assert.match(await other.innerText(), /S1 loses power/);
  assert.equal((await person.committedOn("x=1")).length, 5);
  await eventually("the focus follows", () => page.evaluate(() => document.activeElement.textContent === "Original"));
  await other.click();
  await eventually("the second branch is shown", async () => (await person.see("S1")).role === "crashed");

  // Rename and delete the first branch with the keyboard.
  await original.focus();
  await page.keyboard.press("F2");
  await focused(lanes(page).getByRole("textbox", { name: "Name of Original" }));
  await page.keyboard.type("without a crash");
  await page.keyboard.press("Enter");
  const named = lanes(page).getByRole("button", { name: /^without a crash/ });
  await focused(named);
  await page.keyboard.press("F2");
  await focused(lanes(page).getByRole("textbox", { name: "Name of without a crash" }));
  await page.keyboard.press("Escape");
  await focused(named);
  await page.keyboard.press("Delete");
  const sure = lanes(page).getByRole("group", { name: "Delete without a crash?" });
  // One more key press must not delete the branch.
  await focused(sure.getByRole("button", { name: "Keep" }));
  await page.keyboard.press("Enter");
  await focused(named);
  await page.keyboard.press("Delete");
  await sure.getByRole("button", { name: "Delete" }).click();
  await lanes(page).waitFor({ state: "detached" });
});
