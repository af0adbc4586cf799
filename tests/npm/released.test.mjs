// Everything that a release has stored in JavaScript still opens, whole.
// `tests/released/README.md` lists the samples.

import assert from "node:assert/strict";
import { cpSync, readdirSync, readFileSync, rmSync, truncateSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { init, Simulation } from "raftarium";
import { RaftNode } from "raftarium/node";
import { fileStorage } from "raftarium/node/files";

import { repository } from "./harness.mjs";

const samples = path.join(repository, "tests/released");
/** @param {string} name */
const text = (name) => readFileSync(path.join(samples, name), "utf8");

/** Returns the names of all samples of a format. @param {string} pattern The format's folder and `/*`. */
function all(pattern) {
  const folder = path.dirname(pattern);
  return readdirSync(path.join(samples, folder)).map((name) => `${folder}/${name}`);
}

await init();

/**
 * Asserts that `now` has all of `then`, with the same values. It may have more fields.
 *
 * @param {unknown} now
 * @param {unknown} then
 */
function assertWhole(now, then, at = "run") {
  if (typeof then !== "object" || then === null || typeof now !== "object" || now === null) {
    assert.deepEqual(now, then, at);
    return;
  }
  if (Array.isArray(then)) assert.equal(/** @type {unknown[]} */ (now).length, then.length, `the length of ${at}`);
  for (const [name, value] of Object.entries(then)) assertWhole(Reflect.get(now, name), value, `${at}.${name}`);
}

for (const file of all("data/javascript-runs/*")) {
  test(`${file} opens from JSON and from its link`, () => {
    const run = JSON.parse(text(file));
    const [{ link }] = JSON.parse(text(file.replace("javascript-runs", "run-links")));
    for (const sim of [Simulation.fromJSON(run), Simulation.fromURL(link)]) {
      assertWhole(sim.toJSON(), run);
      if (run.check) assert.equal(sim.compareWithSaved()?.likeness, "same");
      sim.seek(15_000);
      sim.free();
    }
  });
}

test("released scenarios play", () => {
  // The package leaves out the questions of lessons.
  for (const file of all("data/scenarios/*")) {
    const sim = Simulation.fromScenario(text(file));
    assert.equal(sim.outcome?.failure, null, file);
    sim.free();
  }
});

/** @typedef {{ voters: number[], commands: string[], servers: Record<string, string[]> }} Stored The records are in base64. */

/** @param {string[]} stored */
const decode = (stored) => stored.map((record) => new Uint8Array(Buffer.from(record, "base64")));

for (const file of all("data/node-records/*")) {
  test(`the records in ${file} open whole`, (t) =>
    assertClusterOpens(t, JSON.parse(text(file)), (_, stored) => ({ load: async () => decode(stored), save: async () => {} })));
}

for (const file of ["data/node-records/0.1.2-early.json", "data/node-records/0.1.2.json", "data/node-records/0.1.3.json"]) {
  test(`the records in ${file} keep the ID of their cluster`, async () => {
    const storage = { load: async () => decode(JSON.parse(text(file)).servers[1]), save: async () => {} };
    const machine = { apply: () => {}, snapshot: () => new Uint8Array(), restore: () => {} };
    const starting = RaftNode.start({ id: 1, voters: [], cluster: "other", storage, send: () => {}, ...machine });
    await assert.rejects(starting.then((node) => node.close()), { code: "foreign-storage", allowed: "sample" });
  });
}

for (const folder of ["data/node-files/0.1.1", "data/node-files/0.1.3"]) {
  test(`the files in ${folder} open whole`, async (t) => {
    /** @type {Stored} */
    const cluster = JSON.parse(text(`${folder.replace("node-files", "node-records")}.json`));
    const copy = path.join(import.meta.dirname, "released-files", folder);
    rmSync(copy, { recursive: true, force: true });
    cpSync(path.join(samples, folder), copy, { recursive: true });
    await assertClusterOpens(t, cluster, (id) => fileStorage(path.join(copy, `${id}`)));
  });
}

test("a stored file `end` accepts its records, and notices a cut", async (t) => {
  const copyOf = (/** @type {string} */ name) => {
    const copy = path.join(import.meta.dirname, "released-end", name);
    rmSync(copy, { recursive: true, force: true });
    cpSync(path.join(samples, "data/node-files/0.1.3-early"), copy, { recursive: true });
    return copy;
  };

  const whole = fileStorage(copyOf("whole"));
  await assertClusterOpens(t, { voters: [1], commands: ["one", "two", "three"], servers: { 1: [] } }, () => whole);

  // Only `end` has the length before the cut.
  const cut = copyOf("cut");
  truncateSync(path.join(cut, "records"), 224);
  await assert.rejects(async () => fileStorage(cut).load(), { code: "damaged-storage", message: /had 225 bytes/ });
});

/**
 * Asserts that all servers of a sample have its voters and its commands, and accept one more.
 *
 * @param {import("node:test").TestContext} t
 * @param {Stored} cluster
 * @param {(id: number, stored: string[]) => import("raftarium/node").Storage} storageOf
 */
async function assertClusterOpens(t, { voters, commands, servers }, storageOf) {
  /** @type {Map<number, { node: RaftNode, list: string[] }>} */
  const running = new Map();
  for (const [name, stored] of Object.entries(servers)) {
    const id = Number(name);
    /** @type {string[]} */
    let list = [];
    const node = await RaftNode.start({
      id,
      voters: [],
      storage: storageOf(id, stored),
      send: (to, message) => void setImmediate(() => running.get(to)?.node.receive(message)),
      apply: (command) => list.push(new TextDecoder().decode(command)),
      snapshot: () => new TextEncoder().encode(JSON.stringify(list)),
      restore: (snapshot) => {
        list = JSON.parse(new TextDecoder().decode(snapshot));
      },
    });
    t.after(() => node.close());
    running.set(id, { node, get list() { return list; } });
  }
  const nodes = [...running.values()];
  /** Tries again while the servers elect a leader. @param {() => Promise<unknown>} act */
  const eventually = async (act) => {
    for (const start = Date.now(); ; await new Promise((resolve) => setTimeout(resolve, 20))) {
      try {
        return await act();
      } catch (error) {
        if (Date.now() - start > 30_000) throw error;
      }
    }
  };
  for (const server of nodes) {
    await eventually(() => server.node.read());
    assert.deepEqual([server.node.voters, server.list], [voters, commands], `server ${server.node.id}`);
  }
  const [first] = nodes;
  assert.ok(first);
  await eventually(() => first.node.propose(new TextEncoder().encode("and more")));
  assert.equal(first.list.at(-1), "and more");
}

test("the steps that begin a beat of the element are still the same", () => {
  const beats = JSON.parse(text("interfaces/beats.json"));
  for (const [file, numbers] of Object.entries(beats)) {
    /** @type {{ steps: { say?: string }[] }} */
    const { steps } = JSON.parse(readFileSync(path.join(repository, "static/scenarios", file), "utf8"));
    assert.deepEqual(steps.flatMap(({ say }, place) => (say ? [place + 1] : [])), numbers, file);
  }
});
