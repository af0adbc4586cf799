// @ts-check
// A server notices lost data and wrong snapshots. Each test has its own ids, because a warning appears only once.

import assert from "node:assert/strict";
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { Servers } from "./servers.mjs";
import { until } from "./until.mjs";

const REMEDY = /keep its storage\. Start a server with a new id.*its address to all servers.*setVoters/;
const [first, later] = [() => ({ firstStart: true }), () => ({ firstStart: false })];

/** Starts a server, lets it confirm some numbers, and closes it. @param {Servers} servers @param {number} id @param {import("./servers.mjs").Changes} changes */
async function runOnce(servers, id, changes = first) {
  await servers.start(id, changes);
  const { node } = await servers.leader();
  for (const number of [1, 2, 3]) await node.propose(Uint8Array.of(number));
  await servers.close(id);
}

test("firstStart must fit the storage, and a refusal changes nothing", async (t) => {
  const servers = new Servers(t, [1]);
  await assert.rejects(servers.start(1, later), { code: "storage-empty", message: REMEDY });
  assert.deepEqual(readdirSync(servers.folderOf(1)), []);

  await runOnce(servers, 1);
  await assert.rejects(servers.start(1, first), { code: "storage-not-empty" });
  await servers.start(1, later);
  assert.deepEqual((await servers.leader()).list, [1, 2, 3]);
  assert.deepEqual(servers.warnings, []);
});

test("without firstStart, an empty storage is refused, and a storage with data opens", async (t) => {
  const servers = new Servers(t, [2]);
  const message = new RegExp(`storage of server 2 is empty.*${REMEDY.source}.*has never run, pass \`firstStart: true\``);
  for (const voters of [[2], []]) await assert.rejects(servers.start(2, () => ({ voters })), { code: "storage-empty", message });
  assert.deepEqual(readdirSync(servers.folderOf(2)), []);

  await runOnce(servers, 2, () => ({ firstStart: null }));
  await servers.start(2);
  assert.deepEqual((await servers.leader()).list, [1, 2, 3]);
  assert.deepEqual(servers.warnings, []);
});

test("a file that was cut at any byte is refused, and stays as it is", async (t) => {
  const servers = new Servers(t, [4]);
  await runOnce(servers, 4);
  const file = path.join(servers.folderOf(4), "records");
  const whole = readFileSync(file);

  for (let length = 0; length < whole.length; length += 1) {
    writeFileSync(file, whole.subarray(0, length));
    await assert.rejects(servers.start(4), { message: REMEDY }, `${length} bytes`);
    assert.equal(readFileSync(file).length, length);
  }
  await assert.rejects(servers.start(4), { code: "damaged-storage", message: new RegExp(`had ${whole.length} bytes`) });
});

test("a missing, damaged or outdated file `end` refuses nothing", async (t) => {
  const servers = new Servers(t, [5]);
  await runOnce(servers, 5);
  const [end, records] = [path.join(servers.folderOf(5), "end"), path.join(servers.folderOf(5), "records")];
  const outdated = readFileSync(end);

  for (const spoil of [() => rmSync(end), () => writeFileSync(end, ""), () => writeFileSync(end, "x".repeat(100)), () => writeFileSync(end, outdated)]) {
    spoil();
    await servers.start(5, later);
    assert.deepEqual((await servers.leader()).list, [1, 2, 3]);
    await servers.close(5);
  }
  assert.deepEqual(servers.warnings, []);

  rmSync(end);
  writeFileSync(records, readFileSync(records).subarray(0, -5));
  await servers.start(5, later);
  assert.match(servers.warnings.join(), /ends with an incomplete write.*If the file was cut/);
});

for (const [tens, firstStart] of /** @type {const} */ ([[10, false], [20, null], [30, undefined]])) {
  test(`with firstStart: ${firstStart}, a follower on an older copy names the cause, and the remedy works`, async (t) => {
    const [boss, other, victim, fresh] = [tens + 1, tens + 2, tens + 3, tens + 4];
    const servers = new Servers(t, [boss, other, victim]);
    // The leader's clock stops after the election, and nobody else calls one. Only this leader knows the acknowledgements.
    let end = Infinity;
    const clock = { now: () => Math.min(performance.now(), end), setTimeout, clearTimeout };
    const patient = { electionTimeoutMin: 600_000, electionTimeoutMax: 700_000 };
    await servers.start(boss, () => ({ ...first(), clock }));
    for (const id of [other, victim]) await servers.start(id, () => ({ ...first(), ...patient }));
    await until("a server leads", () => servers.running.get(boss)?.node.role === "leader" && (end = performance.now()));
    const { node: leader } = await servers.leader();
    const [folder, copy] = [servers.folderOf(victim), servers.folderOf(0)];
    await servers.close(victim);
    cpSync(folder, copy, { recursive: true });
    await servers.start(victim, () => ({ ...later(), ...patient }));
    await servers.close(other);
    await Promise.all([leader.propose(Uint8Array.of(1)), until("the follower has the entry", () => leader.read().then(() => leader.applied === 2))]);

    await servers.close(victim);
    await servers.start(other, () => ({ ...later(), ...patient }));
    cpSync(copy, folder, { recursive: true });
    const { errors } = await servers.start(victim, () => ({ ...(firstStart !== undefined && { firstStart }), ...patient }));
    const told = () => [...errors.map(({ message }) => message), ...servers.warnings].find((text) => text.includes(`server ${victim} has acknowledged`));
    await until("the follower names the cause", () => leader.read().then(told));

    assert.match(told(), REMEDY);
    assert.deepEqual(errors.map(({ code }) => code), firstStart === null ? [] : ["damaged-storage"]);
    assert.match(servers.warnings.join(), new RegExp(`server ${victim} has lost entries`));

    await servers.close(victim);
    const { list } = await servers.start(fresh, () => ({ ...first(), ...patient, voters: [] }));
    await leader.setVoters([boss, other, fresh]);
    // The leader would refuse another change until it has left the joint membership.
    await leader.setVoters([boss, other]);
    await leader.setVoters([boss, other, fresh]);
    await until("the new server has the command", () => leader.read().then(() => list.length === 1));
  });
}

test("a server ignores a notice of a loss that isn't its own", async (t) => {
  const servers = new Servers(t, [6]);
  await servers.start(6, () => ({ ...first(), cluster: "ours" }));
  const { node, errors } = await servers.leader();
  const tell = (/** @type {unknown} */ notice) => node.receive(Buffer.from(`RFL1${JSON.stringify(notice)}`));
  const own = { cluster: "ours", to: 6, term: node.term, acknowledged: 2 };

  for (const change of [{ cluster: "theirs" }, { to: 7 }, { term: 0 }, { acknowledged: 1 }, { acknowledged: "2" }]) tell({ ...own, ...change });
  for (const notice of [null, 5, [], undefined]) tell(notice);
  await node.read();
  assert.deepEqual(errors, []);

  tell(own);
  await assert.rejects(node.closed, { code: "damaged-storage" });
});

const broken = () => {
  throw new Error("broken");
};

test("a snapshot that can't be stored or restored fails the start, or warns a program with firstStart: null", async (t) => {
  const servers = new Servers(t, [7]);
  /** @type {[any, RegExp][]} */
  const cases = [
    [{ snapshot: () => "[]" }, /snapshot returns a value of type string.*TextEncoder/],
    [{ snapshot: async () => [] }, /snapshot returns a value of type object/],
    [{ snapshot: broken }, /snapshot fails.*broken/],
    [{ restore: async () => broken() }, /restore fails.*broken/],
  ];
  for (const [wrong, message] of cases) await assert.rejects(servers.start(7, () => ({ ...first(), ...wrong })), { code: "invalid-argument", message });
  assert.deepEqual(readdirSync(servers.folderOf(7)), []);

  await runOnce(servers, 7, () => /** @type {any} */ ({ firstStart: null, snapshot: () => "[]", restore: () => assert.fail("this program gets no such call") }));
  assert.match(servers.warnings.join(), /snapshot returns a value of type string.*Server 7 may stop/);
});

test("a snapshot that is a string only later stops the server, and the error names the function", async (t) => {
  const servers = new Servers(t, [15]);
  /** @type {(list: number[]) => any} */
  const snapshotOf = (list) => (list.length > 0 ? list.join() : new Uint8Array());
  await servers.start(15, (own) => ({ ...first(), snapshotAfterEntries: 3, snapshot: () => snapshotOf(own.list) }));
  const { node } = await servers.leader();

  for (const number of [1, 2, 3]) await node.propose(Uint8Array.of(number)).catch(() => {});

  await assert.rejects(node.closed, { code: "invalid-argument", message: /^snapshot returns a value of type string/ });
});

test("a state that changes between snapshot and restore gets a warning", async (t) => {
  const warned = (/** @type {Servers} */ servers) => servers.warnings.filter((text) => text.includes("other bytes than restore")).length;

  // This `restore` adds to the state.
  const adding = new Servers(t, [8]);
  await adding.start(8, (server) => (server.list.push(9), { ...first(), restore: (bytes) => void server.list.push(...bytes) }));
  assert.equal(warned(adding), 1);

  // This one drops a number, which shows only with a stored snapshot.
  const dropping = new Servers(t, [9]);
  /** @type {import("./servers.mjs").Changes} */
  const changes = (server) => ({ firstStart: null, snapshotAfterEntries: 1, restore: (bytes) => void (server.list = [...bytes].slice(1)) });
  await runOnce(dropping, 9, changes);
  assert.equal(warned(dropping), 0);
  await dropping.start(9, changes);
  assert.equal(warned(dropping), 1);

  // These snapshots are right, although each is different.
  const counting = new Servers(t, [10]);
  let count = 0;
  await counting.start(10, () => ({ ...first(), snapshot: () => Uint8Array.of((count += 1)), restore() {} }));
  assert.equal(warned(counting), 0);
});
