// The main story of the page: a leader, a commit, a partition, the outcome on both sides, and back in time.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { box, eventually, meet } from "./person.mjs";
import { assertSame } from "./picture.mjs";

const visit = await sharedVisit({ viewport: { width: 1440, height: 900 } });

const ALL = ["S1", "S2", "S3", "S4", "S5"];

test("an isolated leader loses its new entry, and the client learns it", async (t) => {
  const { person } = await meet(visit, t, "#seed=42");

  // A leader is elected within a simulated second.
  await person.reach(1_000);
  const old = await person.leader();
  assert.equal(old.role, "leader");

  // A client puts x=1, and all five servers commit it.
  await person.ask({ server: "leader", key: "x", value: "1" });
  await person.playUntil("all servers have committed x=1", async () => (await person.committedOn("x=1")).length === 5);
  assert.deepEqual(await person.committedOn("x=1"), ALL);
  assert.match((await person.request("put x=1")).outcome, /^committed at index \d+$/);
  await person.reach(1_500);

  // A line across the ring cuts off the leader and its neighbour.
  const minority = [old.id, neighbour(old.id)].sort();
  const majority = ALL.filter((id) => !minority.includes(id));
  await person.drawAround(minority);
  const between = minority.flatMap((one) => majority.map((other) => [one, other].sort().join("–")));
  await eventually("the links between the two sides are cut", async () => (await person.cuts()).length > 0);
  assert.deepEqual((await person.cuts()).sort(), between.sort());

  // The old leader appends y, but cannot commit it.
  await person.ask({ client: "C1", server: old.id, key: "y", value: "1" });
  const next = await person.playUntil("the majority elects another leader", async () => {
    const leader = await person.leader();
    return leader.term > old.term && leader;
  });
  assert.ok(majority.includes(next.id));
  assert.equal((await person.see(old.id)).cutOff, true);
  assert.equal((await person.see(old.id)).role, "leader");
  assert.deepEqual((await person.holders("y=1")).sort(), minority);
  assert.deepEqual(await person.committedOn("y=1"), []);
  assert.equal((await person.request("put y=1")).outcome, `waiting for ${old.id}`);

  // The new leader appends z and commits it.
  await person.ask({ client: "C2", server: next.id, key: "z", value: "1" });
  await person.playUntil("the majority has committed z=1", async () => (await person.committedOn("z=1")).length === 3);
  assert.deepEqual((await person.committedOn("z=1")).sort(), majority);
  assert.match((await person.request("put z=1")).outcome, /^committed at index \d+$/);
  assert.equal((await person.request("put y=1")).outcome, `waiting for ${old.id}`);

  // Keep a picture of this moment for later.
  const partition = Math.ceil((await person.now()) / 10) * 10 + 50;
  await person.reach(partition);
  await person.selectNothing();
  const asItWas = await person.picture();

  // The links are healed. All logs become equal, y is gone, and its client is told.
  await person.heal.click();
  assert.deepEqual(await person.cuts(), []);
  await person.playUntil("all logs are equal and committed", async () => {
    const logs = Object.values(await person.logs()).map(String);
    return new Set(logs).size === 1 && !logs[0].includes("?");
  });
  await person.playUntil("the client of y has an answer", async () => !(await person.request("put y=1")).outcome.includes("waiting"));
  assert.deepEqual(await person.holders("y=1"), []);
  assert.deepEqual(await person.committedOn("x=1"), ALL);
  assert.deepEqual(await person.committedOn("z=1"), ALL);
  assert.match((await person.request("put y=1")).outcome, /^replaced by an entry of term \d+$/);
  await person.selectNothing();
  const healed = Math.ceil((await person.now()) / 10) * 10;
  await person.reach(healed);
  const asItBecame = await person.picture();

  // The time bar is dragged back, and the partition is there again.
  const last = await person.end();
  await person.dragTime((await partOf(person, partition)) - 0.005);
  assert.deepEqual((await person.cuts()).sort(), between.sort());
  assert.ok((await person.now()) < last && (await person.end()) === last, "the future is still known");
  await person.seek(partition);
  await person.selectNothing();
  assertSame(await person.picture(), asItWas);

  // Going forward again leads to the same future.
  await person.seek(healed);
  assertSame(await person.picture(), asItBecame);
});

/** Returns the next server in the ring. */
function neighbour(id) {
  return ALL[(ALL.indexOf(id) + 1) % ALL.length];
}

/** Returns the part of the time bar at which a moment is, based on the current position of the thumb. */
async function partOf(person, at) {
  const track = await person.track();
  const thumb = await person.slider.boundingBox();
  const part = (thumb.x + thumb.width / 2 - track.x) / track.width;
  return (part * at) / (await person.now());
}

test("on a phone with the diagram, a selected server leaves the time visible", async (t) => {
  const { page, person } = await meet(visit, t, undefined, { size: { width: 390, height: 844 } });
  await person.shortcut("d");
  await person.select("S1");
  const { y, height } = await box(page.getByRole("main"));
  for (const thing of [page.getByRole("status", { name: "Time", exact: true }), person.slider]) {
    assert.ok((await box(thing)).y >= y + height, `${thing} is below the stage, in which the card scrolls`);
  }
});
