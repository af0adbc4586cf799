// A start restores and then replays, so a state that outlives its process gets each command once.

import assert from "node:assert/strict";
import { cpSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { repository } from "./harness.mjs";
import { Servers } from "./servers.mjs";

const samples = path.join(repository, "tests/released");

/** A text that survives restarts, like a file. Each command is appended to it. */
class Journal {
  constructor(text = "") {
    this.text = text;
  }

  machine = {
    apply: async (command) => void (this.text += Buffer.from(command)),
    snapshot: async () => Buffer.from(this.text),
    restore: async (bytes) => void (this.text = String(Buffer.from(bytes))),
  };
}

/** Starts the only server of a cluster, lets it confirm the commands, and closes it. */
async function run(servers, options, commands = []) {
  await servers.start(1, () => options);
  const { node } = await servers.leader();
  for (const command of commands) await node.propose(Buffer.from(command));
  await servers.close(1);
}

function ownStorage(first) {
  let stored = first;
  return {
    load: async () => stored,
    save: async ({ records, replace }) => (stored = replace ? records : [...stored, ...records]),
  };
}

/** Returns a storage with the records of a sample, which are in base64. */
function storageOf(sample) {
  const records = JSON.parse(readFileSync(path.join(samples, sample), "utf8"));
  return ownStorage(records.map((record) => Buffer.from(record, "base64")));
}

function broken() {
  throw new Error("broken");
}

for (const initial of ["", "start "]) {
  for (const [first, later] of [[true, false], [null, undefined]]) {
    test(`with firstStart: ${later} and the initial state "${initial}", restarts add nothing`, async (t) => {
      const [servers, journal] = [new Servers(t, [1]), new Journal(initial)];

      await run(servers, { ...journal.machine, cluster: "bank", firstStart: first }, ["a"]);
      await run(servers, { ...journal.machine, firstStart: later }, ["b"]);
      await run(servers, { ...journal.machine, firstStart: later });

      assert.equal(journal.text, `${initial}ab`);
      assert.deepEqual(servers.warnings, []);
    });
  }
}

test("the initial state survives a crash in the middle of the first restore", async (t) => {
  const [servers, afterCrash] = [new Servers(t, [1]), new Servers(t, [1])];
  const restore = () => cpSync(path.join(servers.folderOf(1), "records"), path.join(afterCrash.folderOf(1), "records"));
  await servers.start(1, () => ({ ...new Journal("start").machine, restore, firstStart: true }));

  const halfWritten = new Journal("st");
  await run(afterCrash, { ...halfWritten.machine, firstStart: false });

  assert.equal(halfWritten.text, "start");
});

test("a refused first start can be repeated on an own storage", async (t) => {
  const [servers, journal] = [new Servers(t, [1]), new Journal()];
  const storage = ownStorage([]);
  const options = { ...journal.machine, storage, firstStart: true };

  await assert.rejects(run(servers, { ...options, restore: broken }), { code: "invalid-argument" });
  assert.deepEqual(await storage.load(), []);

  await run(servers, options, ["a"]);
  await run(servers, { ...options, firstStart: false });
  assert.equal(journal.text, "a");
});

test("a later version of a program replays onto the stored initial state, and never onto its own", async (t) => {
  const servers = new Servers(t, [1]);
  await run(servers, { ...new Journal("old ").machine, firstStart: true }, ["a"]);
  const later = new Journal("new ");

  await assert.rejects(run(servers, { ...later.machine, restore: broken }), { code: "invalid-argument", message: /first start.*broken/ });
  await run(servers, later.machine);

  assert.equal(later.text, "old a");
});

test("a program without firstStart and without a working restore keeps its state in memory", async (t) => {
  const servers = new Servers(t, [1]);
  const unfinished = { snapshot: () => new Uint8Array(), restore: broken };
  await run(servers, { ...new Journal().machine, ...unfinished, firstStart: null }, ["a"]);

  const fresh = new Journal();
  await run(servers, { ...fresh.machine, ...unfinished });

  assert.equal(fresh.text, "a");
});

test("a program without firstStart whose snapshot has never worked still restarts", async (t) => {
  const servers = new Servers(t, [2]);
  const unfinished = () => ({ snapshot: broken, restore: broken });
  await servers.start(2, () => ({ ...unfinished(), firstStart: null }));
  await (await servers.leader()).node.propose(Uint8Array.of(7));
  await servers.close(2);

  await servers.start(2, unfinished);

  assert.deepEqual((await servers.leader()).list, [7]);
});

test("an earlier storage without commands becomes safe without a warning", async (t) => {
  const [servers, journal] = [new Servers(t, [1]), new Journal("start ")];
  const options = { ...journal.machine, storage: storageOf("data/node-initial-states/0.1.3-unused.json"), firstStart: false };

  await run(servers, options, ["a"]);
  await run(servers, options);

  assert.equal(journal.text, "start a");
  assert.deepEqual(servers.warnings, []);
});

for (const sample of ["data/node-initial-states/0.1.4-early.json", "data/node-initial-states/0.1.4-early-after-downgrade.json"]) {
  test(`the records in ${sample} have the initial state`, async (t) => {
    const [servers, journal] = [new Servers(t, [1]), new Journal("start abab")];

    await run(servers, { ...journal.machine, storage: storageOf(sample), firstStart: false });

    assert.equal(journal.text, "start ab");
  });
}

test("an earlier storage with commands gets a warning, whose remedy works", async (t) => {
  const [servers, journal] = [new Servers(t, [1]), new Journal("start ab")];
  const options = { ...journal.machine, storage: storageOf("data/node-initial-states/0.1.3.json"), firstStart: false };

  await run(servers, options);
  assert.match(servers.warnings.join(), /server 1 has commands.*make a copy.*Reset your state.*snapshotAfterEntries: 1/);

  journal.text = "start ";
  await run(servers, { ...options, snapshotAfterEntries: 1 }, ["c"]);
  await run(servers, options);
  assert.equal(journal.text, "start abc");
});
