// Everything that a release has stored in JavaScript still opens, whole, and its types still fit.
// `tests/released/README.md` lists the samples.

import assert from "node:assert/strict";
import { cpSync, readFileSync, rmSync, truncateSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { test } from "node:test";

import { init, Simulation } from "raftarium";
import { RaftNode } from "raftarium/node";
import { fileStorage } from "raftarium/node/files";

import { installed, repository } from "./harness.mjs";
import { errors, missing } from "./released_types.mjs";

const samples = path.join(repository, "tests/released");
/** @param {string} name */
const text = (name) => readFileSync(path.join(samples, name), "utf8");

await init();
// Node has no elements.
Object.assign(globalThis, { HTMLElement: class {}, customElements: { define: () => {}, get: () => {} } });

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

for (const [file, links] of /** @type {const} */ ([
  ["run-in-javascript.json", "links.json"],
  ["d300d15e/run-in-javascript.json", "d300d15e/links.json"],
  ["202da6da/run-in-javascript.json", "202da6da/links.json"],
  ["2d3de3e0/run-in-javascript.json", "2d3de3e0/links.json"],
  ["496930bf/run-in-javascript.json", "496930bf/links.json"],
])) {
  test(`${file} opens from JSON and from its link`, () => {
    const run = JSON.parse(text(file));
    const [{ link }] = JSON.parse(text(links));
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
  for (const file of [
    "scenario.json",
    "d300d15e/scenario.json",
    "202da6da/scenario.json",
    "70059bb6/scenario.json",
    "2d3de3e0/scenario.json",
    "496930bf/scenario.json",
  ]) {
    const sim = Simulation.fromScenario(text(file));
    assert.equal(sim.outcome?.failure, null, file);
    sim.free();
  }
});

/** @typedef {{ voters: number[], commands: string[], servers: Record<string, string[]> }} Stored The records are in base64. */

/** @param {string[]} stored */
const decode = (stored) => stored.map((record) => new Uint8Array(Buffer.from(record, "base64")));

for (const file of ["node.json", "d300d15e/node.json", "node-with-cluster.json", "202da6da/node.json", "70059bb6/node.json"]) {
  test(`the records in ${file} open whole`, (t) =>
    assertClusterOpens(t, JSON.parse(text(file)), (_, stored) => ({ load: async () => decode(stored), save: async () => {} })));
}

for (const file of ["node-with-cluster.json", "202da6da/node.json", "70059bb6/node.json"]) {
  test(`the records in ${file} keep the ID of their cluster`, async () => {
    const storage = { load: async () => decode(JSON.parse(text(file)).servers[1]), save: async () => {} };
    const machine = { apply: () => {}, snapshot: () => new Uint8Array(), restore: () => {} };
    const starting = RaftNode.start({ id: 1, voters: [], cluster: "other", storage, send: () => {}, ...machine });
    await assert.rejects(starting.then((node) => node.close()), { code: "foreign-storage", allowed: "sample" });
  });
}

for (const folder of ["d300d15e/node-files", "70059bb6/node-files"]) {
  test(`the files in ${folder} open whole`, async (t) => {
    /** @type {Stored} */
    const cluster = JSON.parse(text(`${folder}/../node.json`));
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
    cpSync(path.join(samples, "04f885bc/node-files"), copy, { recursive: true });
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

test("<raft-cluster> still reads all released attributes", async () => {
  const { RaftCluster } = await import("raftarium/element");
  // Only the style sheet reads some attributes.
  const styled = readFileSync(path.join(installed, "element/style.js"), "utf8").matchAll(/:host\(\[([\w-]+)\]/g);
  const known = new Set([...Reflect.get(RaftCluster, "observedAttributes"), ...[...styled].map(([, name]) => name)]);
  const counts = { "types/element.d.ts": 8, "d300d15e/types/element.d.ts": 9, "202da6da/types/element.d.ts": 9, "70059bb6/types/element.d.ts": 10 };
  for (const [file, count] of Object.entries(counts)) {
    const [, attributes = ""] = text(file).match(/interface RaftClusterAttributes \{(.*?)\n\}/s) ?? [];
    const names = [...attributes.matchAll(/^ {2}"?([\w-]+)"?\?:/gm)].map(([, name]) => name);
    assert.equal(names.length, count);
    assert.deepEqual(names.filter((name) => !known.has(name)), []);
  }
});

for (const sample of ["d300d15e/exports.json", "202da6da/exports.json", "70059bb6/exports.json"]) {
  test(`each entry in ${sample} still has its exports`, async () => {
    const require = createRequire(import.meta.url);
    /** @type {Record<"import" | "require", Record<string, string[]>> & { files: string[] }} */
    const released = JSON.parse(text(sample));
    for (const way of /** @type {const} */ (["import", "require"])) {
      for (const [entry, names] of Object.entries(released[way])) {
        const module = way === "import" ? await import(entry) : require(entry);
        assert.deepEqual(names.filter((name) => module[name] === undefined), [], `${way} ${entry}`);
      }
    }
    for (const file of released.files) assert.ok(readFileSync(require.resolve(file)).length > 0, file);
  });
}

/**
 * Returns the differences from the types of a release, and the errors in its programs.
 *
 * @param {string} folder
 * @param {string[]} entries The entries besides `raftarium` itself.
 * @param {string[]} programs
 * @param {string[]} bases The types of earlier releases, oldest first, if `folder` has only the files that differ from them.
 */
function breaks(folder, entries, programs, bases = []) {
  // The programs must find the installed package.
  const copy = path.join(import.meta.dirname, "released", folder);
  for (const layer of [...bases, folder]) cpSync(path.join(samples, layer), copy, { recursive: true });
  const modules = Object.fromEntries([["raftarium", "index.d.ts"], ...entries.map((entry) => [`raftarium/${entry}`, `${entry}.d.ts`])]);
  return [...missing(copy, modules), ...errors(programs.map((program) => path.join(copy, program)))];
}

test("programs that use the types of 0.1.0 still compile", () => {
  // The release had these values, too, but its types denied them.
  const corrected = /(\(compareAndSet\)\.expected|branches\[\]\.(name|parent)|initial\[\]\.(log\[\]\.)?(vote|membership|op)) can be null$/;
  const found = breaks("types", ["element", "node"], ["program.ts", "node_program.ts"]);
  assert.deepEqual(found.filter((difference) => !corrected.test(difference)), []);
});

const ENTRIES = ["inline", "element", "explain", "node", "node/files", "node/indexeddb", "node/websocket"];

for (const { release, folder, entries, bases } of [
  { release: "0.1.1", folder: "d300d15e/types", entries: ENTRIES },
  { release: "0.1.2", folder: "202da6da/types", entries: [...ENTRIES, "check", "testing"] },
  { release: "0.1.3", folder: "70059bb6/types", entries: [...ENTRIES, "check", "testing"], bases: ["202da6da/types"] },
  { release: "0.1.4", folder: "2d3de3e0/types", entries: [...ENTRIES, "check", "testing"], bases: ["202da6da/types", "70059bb6/types"] },
  { release: "0.1.5", folder: "496930bf/types", entries: [...ENTRIES, "check", "testing"], bases: ["202da6da/types", "70059bb6/types", "2d3de3e0/types"] },
]) {
  test(`programs that use the types of ${release} still compile`, () => {
    assert.deepEqual(breaks(folder, entries, ["program.ts", "required.cts"], bases), []);
  });
}

test("the steps that begin a beat of the element are still the same", () => {
  const beats = { ...JSON.parse(text("d300d15e/beats.json")), ...JSON.parse(text("496930bf/beats.json")) };
  for (const [file, numbers] of Object.entries(beats)) {
    /** @type {{ steps: { say?: string }[] }} */
    const { steps } = JSON.parse(readFileSync(path.join(repository, "static/scenarios", file), "utf8"));
    assert.deepEqual(steps.flatMap(({ say }, place) => (say ? [place + 1] : [])), numbers, file);
  }
});
