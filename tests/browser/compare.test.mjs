// Comparisons: two clusters side by side that differ in some settings or in a broken rule.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { Person, eventually, meet } from "./person.mjs";

const visit = await sharedVisit();

/** Returns a person who sees only one of the two clusters. */
function side(page, letter) {
  const person = new Person(page);
  person.ring = page.getByRole("group", { name: `Servers and links of ${letter}`, exact: true });
  person.logGrid = page.getByRole("region", { name: `Log entries of ${letter}`, exact: true });
  return person;
}

const strip = (page) => page.getByRole("region", { name: "Comparison" });
const card = (page, letter) => strip(page).getByRole("group", { name: letter, exact: true });
const form = (page) => page.getByRole("form", { name: "Compare with" });
const terms = async (person) => Math.max(...(await person.servers()).map(({ term }) => term));

test("a server that returns from a partition raises the term only without PreVote", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.cluster("Compare with…");
  await form(page).getByRole("button", { name: "etcd’s defaults" }).click();
  await strip(page).waitFor();
  assert.match(await card(page, "A").innerText(), /PreVote off/);
  assert.match(await card(page, "B").innerText(), /etcd’s defaults/);
  const [a, b] = [side(page, "A"), side(page, "B")];
  // The servers of etcd wait for one to two seconds before an election.
  await person.reach(2_200);
  assert.equal((await b.leader()).id, "S1");
  const [before, beforeB] = [await terms(a), await terms(b)];
  const alone = "S3";

  // A line that is drawn in A cuts the same links in B.
  await a.drawAround([alone]);
  assert.equal((await a.cuts()).length, 4);
  assert.deepEqual(await b.cuts(), await a.cuts());
  // The moment of the healing decides who wins the next election.
  await person.reach(3_000);
  assert.ok((await terms(a)) > before + 1, "the server has started several elections");
  await person.shortcut("h");
  assert.deepEqual(await b.cuts(), []);
  const end = 3_600;
  await person.reach(end);
  assert.ok((await terms(a)) > before + 1);
  assert.equal(await terms(b), beforeB, "the term stays the same");
  assert.match(await strip(page).innerText(), /^(Up to [\d.]+ s: )?A has elected a leader (twice|\d+ times), and B has elected a leader once\./);

  // The comparison links to the first difference.
  const parting = strip(page).getByRole("button", { name: /^Go to / }).first();
  const at = Number(/([\d.]+) s/.exec(await parting.innerText())[1]) * 1_000;
  await parting.click();
  assert.equal(await person.now(), Math.floor(at));
  await person.seek(end);

  // The address contains the whole comparison, with its moment.
  const parts = [/&with=.*pre_vote:true/, new RegExp(`&at=${end}(&|$)`)];
  await eventually("the address contains the comparison", () => parts.every((part) => part.test(page.url())));
  const { page: again } = await meet(visit, t, page.url().slice(page.url().indexOf("#")));
  await strip(again).waitFor();
  assert.deepEqual(await side(again, "A").servers(), await a.servers());
  assert.deepEqual(await side(again, "B").servers(), await b.servers());
});

test("with a broken rule in B, only B violates a property", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.say("compare with");
  await form(page).getByRole("combobox", { name: "Broken rule" }).selectOption("A server votes for candidates whose logs are behind its own.");
  await form(page).getByRole("button", { name: "Compare" }).click();
  await strip(page).waitFor();
  const [a, b] = [side(page, "A"), side(page, "B")];
  await a.drawAround(["S2", "S3"]);
  await person.ask({ key: "x", value: "1" });
  await person.playUntil("the entry is committed in both clusters", async () =>
    (await a.committedOn("x=1")).length > 0 && (await b.committedOn("x=1")).length > 0);
  // The server that lacks the entry starts an election. It asks the servers that have the entry, before their leader
  // can send it.
  await person.shortcut("h");
  await b.choose(b.server("S2"), "Start an election");
  await person.playUntil("B violates a property", async () => /is broken/.test(await card(page, "B").innerText()));
  assert.doesNotMatch(await card(page, "A").innerText(), /is broken/);

  // B is inspected within the comparison, and then kept alone.
  await b.server("S2").click();
  assert.equal(await card(page, "B").getByRole("button", { name: "Inspect B" }).getAttribute("aria-pressed"), "true");
  await card(page, "B").getByRole("button", { name: "Keep B" }).click();
  await strip(page).waitFor({ state: "detached" });
  await page.locator(".sentence").getByText(/^Leader Completeness is broken: /).waitFor();
  await eventually("the address contains only B", () => !page.url().includes("&with="));
});

test("comparisons work with the keyboard, and report invalid settings", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42&at=100");
  assert.equal(await person.say("compare with"), "Compare with…");
  await form(page).waitFor();
  await page.keyboard.press("Escape");
  await form(page).waitFor({ state: "detached" });
  await person.say("compare with");
  const compare = form(page).getByRole("button", { name: "Compare" });
  await compare.press("Enter");
  await person.reported("Both clusters would be the same");
  const interval = form(page).getByRole("textbox", { name: "Heartbeat interval" });
  await interval.fill("9000");
  await compare.press("Enter");
  await person.reported("9000");
  await interval.fill("20");
  await form(page).getByRole("checkbox", { name: "PreVote" }).press("Space");
  await compare.press("Enter");
  await strip(page).waitFor();
  assert.match(await card(page, "B").innerText(), /PreVote on, Heartbeat interval: 20 ms|Heartbeat interval: 20 ms, PreVote on/);

  // Both clusters elect the same leader, which is no difference. Only an isolated server shows the effect of PreVote.
  const search = strip(page).getByRole("button", { name: "Go to the first difference" });
  await search.press("Enter");
  await person.reported("both clusters have the same elections and commits");
  await person.seek(1_000);
  await person.say("isolate S4");
  await search.press("Enter");
  await eventually("there is a difference", async () => /First difference:/.test(await strip(page).innerText()));
  const [a, b] = [side(page, "A"), side(page, "B")];
  assert.deepEqual([await terms(a), await terms(b)], [2, 1]);
  await card(page, "A").getByRole("button", { name: "Keep A" }).press("Enter");
  await strip(page).waitFor({ state: "detached" });
  await eventually("the address has no comparison any more", () => !page.url().includes("&with="));
});
