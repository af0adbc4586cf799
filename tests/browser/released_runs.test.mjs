// The released addresses of the lab, the lessons and the attacks, and the saved tasks, show the cluster that the release showed.
// The tests compare only roles, terms and logs, so that the page is free to change its words and its layout.

import assert from "node:assert/strict";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";

import { sharedVisit } from "./harness.mjs";
import { Person, eventually, go, hash, meet } from "./person.mjs";
import { painted } from "./picture.mjs";
import { openWith, restoreTab, sample } from "./released_samples.mjs";

const visit = await sharedVisit({ reducedMotion: "reduce" });

/**
 * Returns the displayed cluster as the samples have it. `S1 leader 2` has the term, and the log `S1 1.1 2.2` has the index and the
 * term of each entry.
 */
async function clusterOf(person) {
  const servers = (await person.servers()).map(({ id, role, term }) => `${id} ${role} ${term}`);

  const logs = new Map();
  const cells = await person.page.getByLabel(/^S\d+ index \d/).evaluateAll((all) => all.map((cell) => cell.ariaLabel));
  for (const cell of cells) {
    const [, server, index, term] = /^(S\d+) index (\d+),.*?\bterm (\d+)/.exec(cell);
    logs.set(server, `${logs.get(server) ?? server} ${index}.${term}`);
  }
  return { servers: servers.join(", "), logs: [...logs.values()].join(", ") };
}

/** Waits until the page shows the servers and the logs of a sample, without an error. */
async function shows(person, { servers, logs }, address) {
  const expected = { servers, logs };
  await eventually(`${address} shows ${JSON.stringify(expected)}`, async () => isDeepStrictEqual(await clusterOf(person), expected));
  assert.equal((await person.alert.allInnerTexts()).join(""), "", address);
}

test("the address of a first visit plays the same run, and the addresses after its clicks open their moments", async (t) => {
  const [first, ...later] = sample("data/page-links/0.1.5-lab.json");
  const { page, person } = await meet(visit, t, first.link);
  await person.reach(first.at);
  await shows(person, first, first.link);

  for (const moment of later) {
    await go(page, moment.link);
    await shows(person, moment, moment.link);
    assert.equal(await person.now(), moment.at);
  }
});

test("a link to a step of each lesson opens that step", async (t) => {
  const { page, person } = await meet(visit, t, "#learn");
  for (const step of [...sample("data/saved-state/0.1.5-course.json"), ...sample("data/saved-state/0.1.6-course.json")]) {
    await go(page, step.link);
    await shows(person, step, step.link);
  }
});

test("a student who stopped in a lesson continues at the same step", async (t) => {
  // Each place costs a load of the page.
  const step = sample("data/saved-state/0.1.5-course.json").find(({ link }) => link.startsWith("#lesson=06"));
  const { person, problems } = await openWith(visit, t, { "raftarium-course": step.saved }, "");
  await shows(person, step, step.saved);
  assert.deepEqual(problems, []);
});

test("a student of 0.1.6 keeps the step and the solved task, and a tab keeps skipping the recap", async (t) => {
  const step = sample("data/saved-state/0.1.6-course.json").find(({ link }) => link.startsWith("#lesson=04"));
  const { page, person, problems } = await openWith(visit, t, { "raftarium-course": step.saved }, "");
  await shows(person, step, step.saved);

  await page.evaluate((recap) => sessionStorage.setItem("raftarium-recap", recap), step.recap);
  await page.reload();
  await page.getByRole("img", { name: step.position }).first().waitFor();

  await person.goTo("Learn");
  await person.part(1).click();
  await page.getByRole("button", { name: /^Task 1:.*done$/ }).waitFor();
  assert.deepEqual(problems, []);
});

for (const name of ["data/saved-tabs/0.1.5-tasks.json", "data/saved-tabs/0.1.6-tasks.json"]) {
  test(`a tab of ${name} keeps the run and the progress of each task`, (t) => opensTasks(t, sample(name)));
}

/** Opens a tab with the history and the session storage of a sample, and goes back through its tasks. */
async function opensTasks(t, { entries, storage }) {
  const { page, person } = await meet(visit, t, "#learn");
  await restoreTab(page, { entries, storage });

  for (const task of entries.toReversed()) {
    await shows(person, task, `the task of lesson ${task.lesson}`);
    const progress = new RegExp(`\\b${task.done}\\D{1,4}${task.steps}\\b`);
    assert.match(await page.getByRole("region", { name: "Task" }).ariaSnapshot(), progress, `lesson ${task.lesson}`);
    await page.evaluate(() => history.back());
  }
}

test("a tab of 0.1.7 goes on with the plan of its operator", async (t) => {
  const { page, person } = await meet(visit, t, "#learn");
  await restoreTab(page, sample("data/saved-tabs/0.1.7-plan.json"));
  await person.slider.waitFor();
  await painted(page);

  // The plan replaces S5 by S6, and has only begun to remove S5.
  await person.say("Quorum manager");
  const panel = page.getByRole("complementary", { name: "Quorum manager" });
  await panel.getByRole("button", { name: "All steps" }).click();
  await panel.getByText("S6 replaced S5.").waitFor();
});

test("a tab of 0.1.7 keeps the commands that each cluster of its comparison has got", async (t) => {
  const tab = sample("data/saved-tabs/0.1.7-comparison.json");
  const { page, person } = await meet(visit, t, "#learn");
  await restoreTab(page, tab);

  // Only cluster A had a leader when "Crash the leader" was pressed for the second time.
  for (const [letter, servers] of Object.entries(tab.servers)) {
    const side = new Person(page);
    side.ring = page.getByRole("group", { name: `Servers and links of ${letter}`, exact: true });
    await eventually(`${letter} shows ${servers}`, async () => (await clusterOf(side)).servers === servers);
  }
  assert.equal((await person.alert.allInnerTexts()).join(""), "");
});

/**
 * Opens the address of an attack, and goes on until its servers are as they were at the damage. An attack shows only a part of each
 * log, so `tests/tests/released/files.rs` compares the whole run.
 */
async function playsAttack(person, { link, servers }, address) {
  const { page } = person;
  await page.goto(visit.url + address);

  // A key must not reach the previous attack.
  const { title } = sample(`../../static/attacks/${new URLSearchParams(link.slice(1)).get("attack")}.json`);
  await page.getByText(title).first().waitFor();

  await eventually(`${address} reaches ${servers}`, async () => {
    if ((await clusterOf(person)).servers === servers) return true;
    await page.keyboard.press("PageDown");
    await painted(page);
    return false;
  });
  assert.equal(await hash(page), link);
  assert.equal((await person.alert.allInnerTexts()).join(""), "", address);
}

test("the link of each won attack plays its moves, also in the form that the page copies", async (t) => {
  const attacks = sample("data/page-links/0.1.5-attacks.json");
  const { person } = await meet(visit, t, "#learn");
  for (const attack of attacks) await playsAttack(person, attack, attack.link);

  // A copied link names a page that forwards to the address, which costs a load.
  for (const { copied } of attacks) assert.ok((await fetch(visit.url + copied)).ok, copied);
  await playsAttack(person, attacks[0], attacks[0].copied);
});
