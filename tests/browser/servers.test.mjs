// Servers and their logs: inspected, crashed, restarted and asked, with the mouse and with the keyboard alone.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

const visit = await sharedVisit({ viewport: { width: 1440, height: 900 } });

const step = (person) => person.button("One event forward").click();

test("a selected leader shows its followers, in the inspector and in the logs", async (t) => {
  const { person } = await meet(visit, t);
  const heads = () => person.logGrid.getByRole("rowheader").allTextContents();
  await person.select("S2");
  assert.equal((await person.see("S2")).selected, true);
  const facts = await person.facts();
  assert.deepEqual([facts.Term, facts["Known leader"]], ["1", "S1"]);
  assert.ok((await heads()).every((head) => !head.includes("match")));
  await person.select("S1");
  assert.equal((await person.see("S2")).selected, false);
  const followers = person.inspector.getByRole("table", { name: "Followers" });
  assert.equal(await followers.getByRole("rowheader").count(), 4);
  for (const head of await heads()) assert.equal(head.includes("match 1, next 2"), !head.startsWith("S1"), head);
  await person.button("Close inspector").click();
  await person.inspector.waitFor({ state: "detached" });
});

test("a crashed server loses messages, and restarts with the data on its disk", async (t) => {
  const { person } = await meet(visit, t);
  await person.select("S2");
  await person.button("Crash").click();
  assert.equal((await person.see("S2")).role, "crashed");
  assert.equal((await person.facts()).State, "lost until it restarts");
  assert.equal(await person.button("Start an election").isDisabled(), true);

  await person.ask({ key: "x", value: "1" });
  await person.playUntil("the other servers commit", async () => (await person.committedOn("x=1")).length === 4);
  await person.shortcut("e");
  await person.events.getByRole("button", { name: "Messages", exact: true }).click();
  assert.ok((await person.sentences()).some(({ words }) => words.includes("is lost: its receiver has crashed")));
  await person.shortcut("e");

  await person.button("Restart").click();
  assert.equal((await person.see("S2")).role, "follower");
  assert.equal((await person.facts())["Times started"], "2");
  await person.playUntil("the server catches up", async () => (await person.committedOn("x=1")).length === 5);
});

test("a request goes to the leader, or to the chosen server", async (t) => {
  const { person } = await meet(visit, t);
  const shown = () => person.choice("Server").evaluate((select) => select.selectedOptions[0].label);
  await person.showRequests();
  assert.equal(await shown(), "to S1, the leader");
  await person.select("S2");
  await person.button("Write to it").click();
  await person.ask({ client: "C2", server: "leader", key: "x", value: "2" });
  await person.playUntil("all servers have committed x=2", async () => (await person.committedOn("x=2")).length === 5);
  assert.equal((await person.request("put x=1")).outcome, "refused: S1 is the leader");
  assert.deepEqual(await person.holders("x=1"), []);
});

test("clients write, increase, change, delete and read, with and without a session", async (t) => {
  const { person } = await meet(visit, t);
  const outcome = async (asked) => {
    await person.playUntil(asked, async () => !((await person.request(asked))?.outcome ?? "waiting").startsWith("waiting"));
    return (await person.request(asked)).outcome;
  };
  await person.ask({ op: "Write", key: "x", value: "1" });
  assert.match(await outcome("put x=1"), /^committed at/);
  await person.showOptions();
  await person.choice("If there is no reply").selectOption("retry without duplicates");
  await person.ask({ client: "C1", op: "Increase", key: "x", value: "5" });
  assert.match(await outcome("add x+5"), /^6, committed at/);
  assert.equal(await person.field("Expected").count(), 0);
  await person.choice("Operation").selectOption("Change");
  await person.field("Expected").fill("7");
  await person.ask({ key: "x", value: "8" });
  assert.match(await outcome("set x=8 if it is 7"), /^not set/);
  await person.ask({ op: "Delete", key: "x" });
  assert.match(await outcome("delete x"), /^committed at/);
  await person.ask({ op: "Read with ReadIndex", key: "x" });
  assert.match(await outcome("read x"), /^no value, read at/);
  await person.ask({ op: "Read with a lease", key: "x" });
  assert.match(await outcome("read x by lease"), /leases are off/);
  await person.ask({ op: "Read a local copy", key: "x" });
  assert.match(await outcome("read x unchecked"), /^no value, read at/);
  assert.ok((await person.told()).includes("From now on, C1 retries in a session if it gets no answer."));
});

test("servers and clients work with the keyboard alone", async (t) => {
  const { page, person } = await meet(visit, t);
  const { keyboard } = page;
  const focused = () => page.evaluate(() => document.activeElement.getAttribute("aria-label") ?? "");
  await page.getByRole("link", { name: "Skip to the cluster" }).press("Enter");
  await keyboard.press("Tab");
  assert.match(await focused(), /^S1, /);
  for (const key of ["ArrowRight", "ArrowRight", "ArrowLeft"]) await keyboard.press(key);
  assert.match(await focused(), /^S2, /);
  await keyboard.press("Enter");
  assert.equal((await person.see("S2")).selected, true);
  assert.match(await focused(), /^S2, /, "the focus stays where it was");

  await keyboard.press("c");
  assert.equal((await person.see("S2")).role, "crashed");
  await keyboard.press("c");
  assert.equal((await person.see("S2")).role, "follower");
  await keyboard.press("t");
  assert.deepEqual([(await person.see("S2")).role, (await person.see("S2")).term], ["candidate", 2]);

  await person.say("read or write a key");
  assert.equal(await focused(), "Key");
  await keyboard.press("ControlOrMeta+a");
  await keyboard.type("c");
  assert.equal((await person.see("S2")).role, "candidate", "typed letters are not shortcuts");
  await keyboard.press("Enter");
  assert.equal((await person.requests())[0].asked, "put c=1");

  await person.shortcut("4");
  assert.equal((await person.see("S4")).selected, true);
  await keyboard.press("Escape");
  assert.equal((await person.servers()).some(({ selected }) => selected), false);
});

test("a shortcut acts on the latest selection, even on a busy page", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.shortcut("2");
  // Send both keys before the page can draw once.
  await page.evaluate(() => {
    for (const key of ["3", "c"]) document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
  });
  await eventually("a server has crashed", async () => (await person.servers()).some(({ role }) => role === "crashed"));
  assert.equal((await person.see("S3")).role, "crashed");
});

test("the name and the facts of a server show pauses, faults, mistakes and its membership", async (t) => {
  const { person } = await meet(visit, t);
  await person.choose(person.server("S2"), "Pause it");
  assert.match((await person.see("S2")).more, /, paused/);
  await person.select("S2");
  await person.inspector.getByText("follower, paused").waitFor();
  await person.choose(person.server("S3"), "Slow the disk", "Disk");
  await person.choose(person.server("S3"), "Make fsync lie", "Disk");
  assert.match((await person.see("S3")).more, /, disk unreliable, disk slow$/);
  await person.select("S3");
  assert.equal((await person.facts()).Disk, "idle, 50 to 100 ms per write, fsync lies");

  await person.choose(person.server("S4"), "Run too fast", "Clock");
  await person.choose(person.server("S4"), "Break a rule…", "Settings and rules");
  const form = person.form("Rules that S4 breaks");
  await form.getByRole("checkbox", { name: "A server votes for candidates whose logs are behind its own." }).check();
  await form.getByRole("button", { name: "Change" }).click();
  await form.waitFor({ state: "detached" });
  assert.match((await person.see("S4")).more, /, breaks a rule, clock drifts$/);
  await person.select("S4");
  const { Clock, Mistakes, Settings } = await person.facts();
  assert.deepEqual([Clock, Mistakes, Settings], ["10 % too fast", "skip-up-to-date-check", "plain Raft"]);
  assert.equal(await person.say("follow all rules"), "Follow all rules again");
  assert.doesNotMatch((await person.see("S4")).more, /breaks a rule/);

  await person.choose(person.server("S5"), "Make it a learner", "Membership");
  await person.playUntil("S5 is a learner", async () => /, learner$/.test((await person.see("S5")).more));
  await person.select("S5");
  assert.equal((await person.facts()).Membership, "learner");
});

test("an entry is saved, committed, applied and replaced by a snapshot", async (t) => {
  const { person } = await meet(visit, t);
  await person.select("S1");
  await person.ask({ key: "x", value: "1" });
  const [seen, disks] = [[], new Set()];
  await eventually("the entry is applied", async () => {
    await step(person);
    disks.add((await person.facts()).Disk);
    const entry = (await person.entries()).find(({ server, what }) => server === "S1" && what === "x=1");
    const { durable, committed, applied } = entry ?? {};
    if (entry && seen.at(-1) !== `${durable} ${committed} ${applied}`) seen.push(`${durable} ${committed} ${applied}`);
    return applied;
  });
  assert.equal(seen[0], "false false false");
  assert.ok(seen.includes("true false false"), seen.join("\n"));
  assert.equal(seen.at(-1), "true true true");
  assert.ok(disks.has("1 write in progress") && disks.has("idle"), [...disks].join("\n"));
  await person.choose(person.server("S1"), "Take a snapshot");
  await person.playUntil("the snapshot is visible", () =>
    person.logGrid.getByText(/^S1 snapshot up to index 2, term 1$/).count(),
  );
  await person.select("S1");
  assert.equal((await person.facts()).Snapshot, "up to 2 (term 1)");
});

test("the list of rules shows their statements", async (t) => {
  const { page } = await meet(visit, t);
  await page.getByRole("button", { name: /^All \d+ safety rules hold/ }).click();
  const texts = await page.getByRole("group", { name: "Status" }).getByRole("listitem").allInnerTexts();
  assert.equal(texts.length, 20);
  for (const text of texts) assert.match(text, /^✓\s*[A-Z].*\. [A-Z].*\. .*\.$/s);
});
