// Menus, the palette and forms, with the mouse and the keyboard. Also explanations for impossible actions, and chaos.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { centre, eventually, meet } from "./person.mjs";
import { pauseEveryRender } from "./rendering.mjs";

const visit = await sharedVisit();

/** Fails unless the list of events contains all these sentences. */
async function happened(person, sentences) {
  const told = await person.told();
  for (const sentence of sentences) assert.ok(told.includes(sentence), `${sentence}\n${told.join("\n")}`);
}

test("the menu opens with the right button, the menu key and the key A, and returns the focus", async (t) => {
  const { page, person } = await meet(visit, t);
  const { keyboard } = page;
  const focused = () => page.evaluate(() => document.activeElement.textContent);
  await person.server("S2").click({ button: "right" });
  await person.menu.waitFor();
  assert.deepEqual((await person.menuItems()).slice(0, 5).map(({ name }) => name), ["Crash", "Write to it", "Pause it", "Isolate", "Start an election"]);
  await keyboard.press("Escape");
  await person.menu.waitFor({ state: "detached" });
  for (const key of ["ContextMenu", "Shift+F10", "a"]) {
    await person.server("S3").focus();
    await keyboard.press(key);
    await person.menu.waitFor();
    assert.match(await focused(), /^Crash/);
    for (const [next, name] of [
      ["ArrowDown", /^Write to it/],
      ["End", /^Settings and rules/],
      ["d", /^Disk/],
    ]) {
      await keyboard.press(next);
      assert.match(await focused(), name);
    }
    await keyboard.press("ArrowRight");
    await keyboard.press("ArrowDown");
    assert.match(await focused(), /^Disk settings/);
    await keyboard.press("ArrowLeft");
    assert.match(await focused(), /^Disk/);
    await keyboard.press("Escape");
    await person.menu.waitFor({ state: "detached" });
    assert.match(await page.evaluate(() => document.activeElement.getAttribute("aria-label")), /^S3, /);
  }
});

test("a double-click on a group of the menu opens it, and does nothing else", async (t) => {
  const { person } = await meet(visit, t);
  await person.server("S1").click({ button: "right" });
  await person.menu.getByRole("menuitem", { name: "Disk", exact: true }).dblclick();
  await person.menu.getByRole("menuitem", { name: "Slow the disk", exact: true }).waitFor();
});

test("time stops while a menu is open, and an impossible action shows the reason", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.play("1/100×");
  await person.server("S1").click({ button: "right" });
  await person.menu.waitFor();
  const at = await person.now();
  const item = person.menu.getByRole("menuitem", { name: "Start an election" });
  assert.equal((await person.menuItems()).find(({ name }) => name === "Start an election").refused, true);
  await item.hover();
  await person.menu.getByText("S1 is already the leader; only other servers can start an election.").waitFor();
  assert.equal(await person.now(), at);
  await page.keyboard.press("Escape");
  await eventually("time continues", async () => (await person.now()) > at);
  await person.pause();

  const before = await person.picture();
  await person.server("S1").click({ button: "right" });
  await item.press("Enter");
  await person.reported("S1 is already the leader");
  assert.deepEqual(await person.picture(), before, "nothing changes");
});

test("the palette finds actions by any word, and reports when there is none", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.shortcut("/");
  const field = page.getByRole("combobox", { name: "Search all actions" });
  await field.waitFor();
  await field.fill("fsync S4");
  await page.getByRole("option", { name: /^Make fsync lie on S4/ }).waitFor();
  await field.fill("zzz");
  await page.getByText("No results for “zzz”.").waitFor();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await field.waitFor({ state: "detached" });
  await person.goTo("Search");
  await field.fill("crash s2");
  const chosen = page.getByRole("listbox", { name: "Matching actions" }).getByRole("option", { selected: true });
  await chosen.filter({ hasText: "The server loses power." }).waitFor();
  await page.keyboard.press("ArrowDown");
  await chosen.filter({ hasText: "Crash S2 later…" }).waitFor();
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await field.waitFor({ state: "detached" });
  assert.equal((await person.see("S2")).role, "crashed");
});

test("every action can be typed, without a mouse", async (t) => {
  const { person } = await meet(visit, t);
  const steps = [
    ["crash s2", "Crash S2", "S2 loses power."],
    ["wipe s2", "Wipe the disk of S2", "The disk of S2 is wiped."],
    ["restart s2", "Restart S2", "S2 is restarted."],
    ["pause s3", "Pause S3", "S3 is paused."],
    ["resume s3", "Resume S3", "S3 is resumed."],
    ["isolate s4", "Isolate S4", "S4 is cut off from the others."],
    ["rejoin s4", "Heal the links of S4", "The link between S4 and S1 is healed."],
    ["slow disk s5", "Slow the disk of S5", "The disk of S5 now takes 50 to 100 ms for each write."],
    ["clock fast s3", "Make the clock of S3 run too fast", "The clock of S3 now runs 10 % too fast."],
    ["cut link s1 s2", "Cut the link S1–S2", "The link between S1 and S2 is cut."],
    ["asymmetric s3 s4", "Cut S3 → S4", "The link from S3 to S4 is cut."],
    ["heal all", "Heal", "All links are healed."],
    ["snapshot s3", "Take a snapshot on S3", "S3 is asked to take a snapshot."],
    ["learner s4", "Make S4 a learner", "S1 is asked to change the membership: S4 becomes a learner."],
    ["start an election on s5", "Start an election on S5", "S5 stops waiting for a leader and starts an election."],
  ];
  for (const [words, name] of steps) assert.equal(await person.say(words), name);
  await happened(person, steps.map(([, , sentence]) => sentence));
});

test("servers can be added, replaced and removed, and leadership can be transferred", async (t) => {
  const { person } = await meet(visit, t);
  await person.choose(person.server("S2"), "Make it leader", "Membership");
  await person.playUntil("S2 is the leader", async () => (await person.leader())?.id === "S2");
  await person.wait(200);
  await person.choose(person.server("S3"), "Replace it", "Membership");
  const seen = new Set();
  await eventually("one server joins, and another one leaves", async () => {
    for (const { id, more } of await person.servers()) if (more) seen.add(`${id}${more}`);
    await person.button("One event forward").click();
    return seen.has("S6, joining") && seen.has("S3, leaving");
  });
  await person.wait(200);
  // Otherwise, the removed server could disturb the others with its elections.
  await person.choose(person.server("S3"), "Crash");
  assert.equal(await person.say("add learner"), "Add a server as a learner");
  await person.wait(300);
  await person.choose(person.server("S1"), "Remove it", "Membership");
  await person.wait(300);
  const asked = (what) => `S2 is asked to change the membership: ${what}.`;
  await happened(person, ["S6 becomes a voter, S3 is removed", "S7 becomes a learner", "S1 is removed"].map(asked));
  const members = (await person.entries()).filter(({ what }) => what.startsWith("members")).map(({ what }) => what);
  assert.ok(members.some((what) => what.includes("6") && what.includes("learner 7")), members.join("\n"));
});

/** Returns the middle of the selected message. The other messages have no element. */
async function middle(person) {
  const { x, y } = await centre(person.ring.locator('[id^="packet-"]'));
  return [x, y];
}

test("a click on a message selects it", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.shortcut("n");
  const [x, y] = await middle(person);
  const { Sent, To } = await person.facts();
  await person.selectNothing();
  await page.mouse.click(x + 4, y);
  await person.inspector.getByRole("heading", { name: "Message" }).waitFor();
  assert.deepEqual([(await person.facts()).Sent, (await person.facts()).To], [Sent, To]);
});

test("messages can be held, released, duplicated, delayed and dropped", async (t) => {
  const { page, person } = await meet(visit, t);
  const state = async () => (await person.facts()).State;
  const press = (name) => person.inspector.getByRole("button", { name, exact: true }).press("Enter");
  await person.shortcut("n");
  await person.inspector.getByRole("heading", { name: "Message" }).waitFor();
  await press("Hold");
  await eventually("the message is held", async () => (await state()) === "held");
  await press("Release");
  await eventually("the message is in flight", async () => (await state()) === "in flight");
  await press("Duplicate");
  await press("Delay by 50 ms");

  await page.mouse.click(...(await middle(person)), { button: "right" });
  await person.menu.getByRole("menuitem", { name: "Drop", exact: true }).click();
  await eventually("the message is lost", async () => (await state()) === "lost");
  // A lost message can no longer be delivered, and the page says so.
  await press("Deliver now");
  await person.reported("is not in flight");
  await happened(person, ["is held", "is released", "is duplicated", "is delayed", "is dropped"].map((act) => `A message ${act}.`));
});

test("clients and log entries have menus", async (t) => {
  const { person } = await meet(visit, t);
  const client = person.ring.locator(".client rect").first();
  await person.ask({ key: "x", value: "1" });
  await person.wait(100);
  await client.click({ button: "right", force: true });
  await person.menu.getByRole("menuitem", { name: "Send 20 requests", exact: true }).click();
  await eventually("the client sends another request", async () => (await person.requests()).length > 1);
  await person.logGrid.getByRole("button", { name: /^S1 index 1/ }).click({ button: "right" });
  await person.menu.getByRole("menuitem", { name: "Flip a bit" }).click();
  await happened(person, ["A bit flips on the disk of S1."]);
});

test("forms set a disk, a clock, a later crash, and the settings of servers", async (t) => {
  const { person } = await meet(visit, t);
  /** Opens a form by typing, fills it in, and submits it. */
  const fill = async (words, name, fields, submit = "Change") => {
    await person.say(words);
    const form = person.form(name);
    for (const [field, value] of Object.entries(fields)) {
      if (value === true) await form.getByRole("checkbox", { name: field }).check();
      else await form.getByRole("textbox", { name: field }).fill(value);
    }
    await form.getByRole("button", { name: submit }).click();
    await form.waitFor({ state: "detached" });
  };
  await fill("disk settings S1", "Disk of S1", { "Longest write": "40", "fsync lies": true });
  await fill("clock settings S1", "Clock of S1", { "Too fast by": "-5", "Set forward by": "-20.5" });
  await fill("crash S1 later", "Crash S1 later", { After: "2" }, "Crash later");
  await person.playUntil("the server crashes", async () => (await person.see("S1")).role === "crashed");
  await happened(person, [
    "The disk of S1 now takes 1 to 40 ms for each write and confirms writes that are only in its cache.",
    "The clock of S1 now runs 5 % too slowly.",
    "The clock of S1 is set back by 20.5 ms.",
    "S1 will lose power after a few more messages and writes.",
  ]);
  await fill("checkquorum", "Settings of all servers", { CheckQuorum: true, "Leader stickiness": true });
  assert.ok(!(await person.told()).includes("S2 is restarted."), "running servers take the new settings");
  await happened(person, ["S2 gets new settings: CheckQuorum on and leader stickiness on."]);
  await fill("leases", "Settings of all servers", { "Restart now": true, Leases: true });
  assert.equal(await person.leader(), undefined, "the servers have restarted");
  const { id } = await person.playUntil("there is a leader", () => person.leader());
  await person.wait(100);
  await person.select(id);
  const { Lease, Settings } = await person.facts();
  assert.match(Lease, /^until \d+\.\d{3} s$/);
  assert.equal(Settings, "CheckQuorum, stickiness, leases");

  // Some settings depend on each other.
  await person.choose(person.server(id), "Settings…", "Settings and rules");
  const form = person.form(`Settings of ${id}`);
  await form.getByRole("checkbox", { name: "Leader stickiness" }).uncheck();
  await form.getByRole("button", { name: "Change" }).click();
  await person.reported("needs “Leader stickiness”");
  await form.getByRole("combobox", { name: "For" }).selectOption("all servers");
  await person.form("Settings of all servers").waitFor();
  await person.page.keyboard.press("Escape");
  await form.waitFor({ state: "detached" });
});

test("one search finds actions, settings, views and stories, and asks for the object", async (t) => {
  const { page, person } = await meet(visit, t);
  const field = page.getByRole("combobox", { name: "Search all actions" });
  const list = page.getByRole("listbox", { name: "Matching actions" });
  const result = (group, name) => list.getByRole("group", { name: group }).getByRole("option", { name });
  await person.shortcut("/");
  for (const [words, group, name] of [
    ["etcd", "Settings", /^Use etcd’s defaults/],
    ["flap", "Actions", /^Let a link flap…/],
    ["flap", "Similar questions", /^What does PreVote do\?/],
    ["two leaders", "Similar questions", /two leaders/],
    ["slide", "Time and views", /^Presenter view/],
    ["figure 8", "Similar questions", /^Figure 8: Can an entry be lost although a majority has it\?/],
    ["heartbeat", "Settings", /^Heartbeat interval…/],
    ["post-mortem", "Time and views", /^What made it go wrong\?/],
  ]) {
    await field.fill(words);
    await result(group, name).first().waitFor();
  }
  // The name of an action without its server leads to a list of servers.
  await field.fill("crash");
  await result("Actions", /^Crash a server…/).click();
  await result("Crash a server", /^Crash S3/).waitFor();
  assert.equal(await list.getByRole("option").count(), 5);
  await page.keyboard.type("s3");
  await page.keyboard.press("Enter");
  await field.waitFor({ state: "detached" });
  assert.equal((await person.see("S3")).role, "crashed");

  // A setting opens its form at the right field.
  assert.equal(await person.say("heartbeat interval"), "Heartbeat interval…");
  const interval = person.form("Settings of all servers").getByRole("textbox", { name: "Heartbeat interval" });
  await eventually("the field has the focus", () => interval.evaluate((input) => input === document.activeElement));
  await page.keyboard.press("Escape");
  assert.equal(await person.say("what made it go wrong"), "What made it go wrong?");
  await page.getByRole("group", { name: "Status" }).getByText(/no rule is broken/).waitFor();
  await page.keyboard.press("Escape");
  await person.say("Can a network partition cause two leaders?");
  await page.getByRole("heading", { name: "Can a network partition cause two leaders?" }).waitFor();
});

test("the cluster can have the defaults of etcd and Consul", async (t) => {
  const { person } = await meet(visit, t);
  const leader = await person.leader();
  assert.equal(await person.say("etcd"), "Use etcd’s defaults");
  await happened(person, ["S1 gets new settings: election timeout 1 to 1.9 s, heartbeat interval 100 ms, PreVote on, CheckQuorum on, leader stickiness on, the check of membership changes on and proposal forwarding on."]);
  assert.deepEqual(await person.leader(), leader, "no server restarts");

  await person.say("settings of all servers");
  const form = person.form("Settings of all servers");
  const value = (name) => form.getByRole("textbox", { name }).inputValue();
  assert.deepEqual([await value("Heartbeat interval"), await value("Longest election timeout")], ["100", "1900"]);
  await form.getByRole("combobox", { name: "Start from" }).selectOption("Consul’s defaults");
  await eventually("the form is filled in", async () => (await value("Heartbeat interval")) === "500");
  assert.deepEqual([await value("Shortest election timeout"), await value("Longest election timeout")], ["5000", "10000"]);
  await form.getByRole("button", { name: "Change" }).click();
  await form.waitFor({ state: "detached" });
  assert.deepEqual(await person.leader(), leader);
});

test("a link flaps and a disk stalls on a schedule, until they are ended", async (t) => {
  const { page, person } = await meet(visit, t);
  const repeated = page.getByRole("list", { name: "Repeated faults" });
  await person.choose(person.link("S1", "S3"), "Flap…");
  const form = person.form("Let the link S1–S3 flap");
  await form.getByRole("textbox", { name: "Cut for" }).fill("0.2");
  await form.getByRole("textbox", { name: "Every" }).fill("0.1");
  await form.getByRole("button", { name: "Start" }).click();
  await person.reported("must be longer");
  await form.getByRole("textbox", { name: "Every" }).fill("0.5");
  await form.getByRole("button", { name: "Start" }).click();
  await repeated.getByText("The link S1–S3 is cut for 0.2 s, every 0.5 s.").waitFor();
  assert.deepEqual(await person.cuts(), ["S1–S3"]);
  await person.choose(person.server("S4"), "Stall again and again…", "Disk");
  await person.form("Let the disk of S4 stall").getByRole("button", { name: "Start" }).click();
  await repeated.getByText("The disk of S4 stalls for 0.4 s, every 5 s.").waitFor();
  await person.reach(2_600);
  const told = await person.told();
  const count = (words) => told.filter((sentence) => sentence === words).length;
  assert.equal(count("The link between S1 and S3 is cut."), 4);
  assert.equal(count("The link between S1 and S3 is healed."), 3);
  assert.equal(count("The disk of S4 now finishes no writes."), 1);
  await repeated.getByRole("button", { name: /^End: The link/ }).click();
  assert.deepEqual(await person.cuts(), []);
  assert.equal(await person.say("clear all faults"), "Heal");
  await repeated.waitFor({ state: "detached" });
});

test("a menu opens beside its button, and possible actions come first", async (t) => {
  const { page, person } = await meet(visit, t);
  const cluster = person.button("Cluster");
  await cluster.click();
  const [menu, button] = [await person.menu.boundingBox(), await cluster.boundingBox()];
  assert.ok(menu.y >= button.y + button.height, "the menu leaves the button visible");
  assert.deepEqual((await person.menuItems())[0], { name: "Add a server", refused: false });
  await page.keyboard.press("Escape");
  await person.button("Crash the leader").click();
  await cluster.click();
  assert.deepEqual((await person.menuItems())[0], { name: "Take a snapshot", refused: false }, "only a leader can add a server");
  await page.keyboard.press("Escape");
  await person.select("S2");
  const more = person.inspector.getByRole("button", { name: "More…" });
  await more.click();
  const [own, opener] = [await person.menu.boundingBox(), await more.boundingBox()];
  const apart = own.x + own.width <= opener.x || own.x >= opener.x + opener.width || own.y >= opener.y + opener.height || own.y + own.height <= opener.y;
  assert.ok(apart, JSON.stringify({ own, opener }));
  await page.keyboard.press("Escape");
});

test("a form splits the network, with a bridge between the sides", async (t) => {
  const { person } = await meet(visit, t);
  await person.cluster("Split the network…", "Faults");
  const form = person.form("Split the network");
  const sides = { S1: "group 1", S2: "group 1", S3: "bridge", S4: "group 2", S5: "group 2" };
  for (const [id, side] of Object.entries(sides)) await form.getByRole("combobox", { name: id }).selectOption(side);
  await form.getByRole("button", { name: "Split" }).click();
  await form.waitFor({ state: "detached" });
  assert.deepEqual(await person.cuts(), ["S1–S4", "S1–S5", "S2–S4", "S2–S5"]);
  assert.equal(await person.say("clear all faults"), "Heal");
  assert.deepEqual(await person.cuts(), []);
});

test("chaos continues until it is turned off, and then everything is healed", async (t) => {
  const { person } = await meet(visit, t);
  await person.cluster("Wild chaos", "Chaos");
  const end = person.button("End: Chaos: wild");
  await person.reach(2_500);
  const faults = (await person.told()).filter((words) => / loses power\.$|^The link|^A partition|^The disk| is paused\.$| is cut off|^A message is/.test(words));
  assert.ok(faults.length >= 3, faults.join("\n"));
  await end.click();
  await end.waitFor({ state: "detached" });
  assert.deepEqual(await person.cuts(), []);
  assert.ok((await person.servers()).every(({ role }) => role !== "crashed"));
  await person.playUntil("there is a leader", () => person.leader());
});

test("what is in a list stays in place when the list grows", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=2000");
  for (const [tab, selector] of [["Logs", ".log .place, .log [role=columnheader]"], ["Events", "#events li"]]) {
    await person.showTab(tab);
    await page.locator(selector).first().waitFor();
    const known = await page.evaluateHandle((all) => [...document.querySelectorAll(all)], selector);

    await person.button("Write").click();
    await person.wait(200);

    assert.ok((await page.locator(selector).count()) > (await known.evaluate((items) => items.length)), `${tab} has grown`);
    assert.equal(await known.evaluate((items) => items.filter((item) => !item.isConnected).length), 0, tab);
  }
});

test("Write takes a free client, although a slow device shows an older list of requests", async (t) => {
  const { page, person } = await meet(visit, t);
  await page.evaluate(() => {
    globalThis.wanted = [];
    globalThis.requestAnimationFrame = (callback) => globalThis.wanted.push(callback);
  });
  await person.play("1/20×");
  await pauseEveryRender(page);
  const { sent, refused } = await person.button("Write").evaluate(async (button) => {
    const { rendered } = globalThis;
    const waiting = () => document.querySelectorAll(".client .way").length;
    const count = { sent: 0, refused: 0 };
    for (let time = 0; time < 10_000; time += 100) {
      for (const callback of globalThis.wanted.splice(0)) callback(time);
      await rendered();
      const busy = waiting();
      if (busy === 3) continue;
      button.click();
      await rendered();
      count[waiting() > busy ? "sent" : "refused"] += 1;
    }
    return count;
  });
  assert.deepEqual({ refused, isBusy: sent > 10 }, { refused: 0, isBusy: true });
});
