// Three processes keep their states in SQLite databases, and are killed with SIGKILL while clients write.

import assert from "node:assert/strict";
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { until } from "./until.mjs";

const IDS = [1, 2, 3];
/** The rounds before the first snapshot need about a quarter of these entries. */
const SNAPSHOT_AFTER = 200;

class Cluster {
  confirmed = [];
  #folder = mkdtempSync(path.join(import.meta.dirname, "sqlite-"));
  #servers = new Map();
  #calls = 0;

  /** Returns what the server has found in its database and in its storage. */
  async start(id, { firstStart }) {
    const options = JSON.stringify({ id, firstStart, snapshotAfterEntries: SNAPSHOT_AFTER });
    const child = fork(path.join(import.meta.dirname, "sqlite_server.mjs"), [options], { cwd: this.#folder, serialization: "advanced" });
    const server = { child, calls: new Map(), exited: once(child, "exit") };
    this.#servers.set(id, server);

    child.on("message", ({ to, message, call, rows, started }) => {
      server.started ??= started;
      if (message) this.#send(to, { message });
      server.calls.get(call)?.(rows);
    });

    await until(`server ${id} has started`, () => server.started || child.exitCode !== null);
    assert.ok(server.started, `the start of server ${id} has failed`);
    return server.started;
  }

  async kill(id) {
    const { child, exited } = this.#servers.get(id);
    child.kill("SIGKILL");
    assert.deepEqual(await exited, [null, "SIGKILL"]);
  }

  async remove() {
    await Promise.allSettled([...this.#servers.keys()].map((id) => this.kill(id)));
    rmSync(this.#folder, { recursive: true, maxRetries: 5 });
  }

  /** No command is proposed twice, so each duplicate is the fault of a server. */
  async write(id) {
    const command = `command ${this.#calls}`;
    if (await this.#call(id, command)) this.confirmed.push(command);
  }

  async confirm(count) {
    const goal = this.confirmed.length + count;
    await until(`${goal} commands are confirmed`, async () => {
      await Promise.all(IDS.map((id) => this.write(id)));
      return this.confirmed.length >= goal;
    });
  }

  async rows(id) {
    let rows;
    await until(`server ${id} answers a read`, async () => (rows = await this.#call(id)));
    return rows;
  }

  /** Returns the rows after the call, or `undefined` if the call fails. */
  #call(id, command) {
    const { calls, exited } = this.#servers.get(id);
    const call = this.#calls++;
    this.#send(id, { call, command });
    return Promise.race([new Promise((resolve) => calls.set(call, resolve)), exited.then(() => undefined)]);
  }

  /** A message to a server that is down gets lost. */
  #send(id, input) {
    const server = this.#servers.get(id);
    if (server?.started) server.child.send(input, () => {});
  }
}

async function assertEachCommandOnce(cluster) {
  for (const id of IDS) {
    const rows = await cluster.rows(id);
    assert.deepEqual(rows.filter((row, place) => rows.indexOf(row) !== place), [], `server ${id} has duplicates`);
    assert.deepEqual(cluster.confirmed.filter((command) => !rows.includes(command)), [], `server ${id} has lost commands`);
  }
}

/** Kills one server and then all three, in the middle of some writes. Returns what each restart has found. */
async function killAndRestart(cluster) {
  const restarts = [];
  for (const victims of [[2], IDS]) {
    await cluster.confirm(12);
    await assertEachCommandOnce(cluster);

    const writes = [...IDS, ...IDS].map((id) => cluster.write(id));
    await Promise.race(writes);
    await Promise.all(victims.map((id) => cluster.kill(id)));
    restarts.push(...(await Promise.all(victims.map((id) => cluster.start(id, { firstStart: false })))));

    await Promise.all(writes);
    await assertEachCommandOnce(cluster);
  }
  return restarts;
}

test("SQLite holds each confirmed command once after kill -9, before and after the first regular snapshot", async (t) => {
  const cluster = new Cluster();
  t.after(() => cluster.remove());
  await Promise.all(IDS.map((id) => cluster.start(id, { firstStart: true })));

  const before = await killAndRestart(cluster);
  await cluster.confirm(SNAPSHOT_AFTER);
  // A server that lags takes its snapshot during these reads, and stores it before the next commands.
  await assertEachCommandOnce(cluster);
  const after = await killAndRestart(cluster);

  t.diagnostic(JSON.stringify({ confirmed: cluster.confirmed.length, before, after }));
  assert.ok([...before, ...after].every(({ rowsAtStart }) => rowsAtStart > 0), "the databases have survived the kills");
  assert.ok(before.every(({ snapshotIndex }) => snapshotIndex === 0), "the first restarts have found no regular snapshot");
  assert.ok(after.every(({ snapshotIndex }) => snapshotIndex > 0), "the later restarts have found a regular snapshot");
});
