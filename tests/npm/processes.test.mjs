// @ts-check
// The example with three processes under kill -9. `RAFTARIUM_SECONDS` adds rounds until that time is over.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { projects } from "./harness.mjs";
import { until } from "./until.mjs";

const SECONDS = Number(process.env.RAFTARIUM_SECONDS ?? 0);
/** Each round kills one server, and every fifth round kills all three. */
const ROUNDS = 5;
const PORT = 21_000 + (process.pid % 1_000) * 4;

/** Repeats a request at all servers until one answers. @param {string} method @param {string} address @param {number} first */
async function ask(method, address, first) {
  let [server, text] = [first, ""];
  await until(`${method} ${address} has an answer`, async () => {
    const url = `http://127.0.0.1:${PORT + 1 + (server % 3)}${address}`;
    server += 1;
    text = await fetch(url, { method, signal: AbortSignal.timeout(10_000) }).then((it) => it.text()).catch(String);
    return /^\d+\n$/.test(text);
  });
  return Number(text);
}

/** @param {string} cwd @param {number} id @param {string | undefined} firstStart The variable `FIRST_START`. */
function start(cwd, id, firstStart) {
  const env = { ...process.env, PORT: String(PORT), SECRET: "a secret for this test", FIRST_START: firstStart };
  return spawn(process.execPath, ["server.mjs", String(id)], { cwd, env, stdio: ["ignore", "pipe", "pipe"] });
}

/** Returns a new folder with the example. */
function copyExample() {
  const cwd = mkdtempSync(path.join(import.meta.dirname, "processes-"));
  cpSync(path.join(projects(), "processes"), cwd, { recursive: true });
  return cwd;
}

test("only FIRST_START=1 starts on an empty folder, and on no other folder", async (t) => {
  const cwd = copyExample();
  t.after(() => rmSync(cwd, { recursive: true, maxRetries: 5 }));
  /** The starts follow each other on the same folder. @type {[string | undefined, RegExp][]} */
  const starts = [
    ["0", /code: 'storage-empty'/],
    [undefined, /code: 'storage-empty'/],
    ["1", /^Server 1 listens/],
    [undefined, /^Server 1 listens/],
    ["1", /code: 'storage-not-empty'/],
    ["0", /^Server 1 listens/],
  ];

  for (const [firstStart, expected] of starts) {
    const server = start(cwd, 1, firstStart);
    let output = "";
    for (const stream of [server.stdout, server.stderr]) stream.on("data", (text) => (output += text));
    server.stdout.once("data", () => server.kill("SIGKILL"));
    await once(server, "close");
    assert.match(output, expected, `FIRST_START=${firstStart}`);
  }
});

test("three processes lose, double and block nothing", async (t) => {
  const cwd = copyExample();
  const run = (/** @type {number} */ id, /** @type {string} */ firstStart) => {
    const server = start(cwd, id, firstStart);
    server.stderr.on("data", (text) => process.stderr.write(text));
    return server;
  };
  const servers = new Map([1, 2, 3].map((id) => [id, run(id, "1")]));
  let [goesOn, kills] = [true, 0];
  t.after(() => {
    goesOn = false;
    for (const server of servers.values()) server.kill("SIGKILL");
    rmSync(cwd, { recursive: true, maxRetries: 5 });
  });

  /** @type {number[]} */
  const totals = [];
  const clients = Array.from({ length: 20 }, async (_, client) => {
    for (let number = 1; goesOn; number += 1) {
      totals.push(await ask("POST", `/c${client}/${number}`, client + number));
    }
  });
  const end = performance.now() + SECONDS * 1_000;
  for (let round = 1; round <= ROUNDS || performance.now() < end; round += 1) {
    // A server prints one line when it has started.
    await until("all servers have started", () => [...servers.values()].every(({ stdout }) => stdout.readableLength > 0));
    // The rounds have enough commands for two snapshots.
    const goal = totals.length + 400 + ((round * 377) % 200);
    await until(`${goal} commands have an answer`, () => totals.length >= goal);
    const victims = [...servers].filter(([id]) => round % 5 === 0 || id === (round % 3) + 1);
    for (const [id, server] of victims) assert.ok(server.kill("SIGKILL"), `server ${id} has ended by itself`);
    await Promise.all(victims.map(([, server]) => once(server, "exit")));
    for (const [id] of victims) servers.set(id, run(id, "0"));
    kills += victims.length;
  }
  goesOn = false;
  await Promise.all(clients);

  t.diagnostic(`${totals.length} commands, ${kills} kills`);
  assert.equal(totals.sort((a, b) => a - b).findIndex((total, place) => total !== place + 1), -1);
  for (const first of [0, 1, 2]) assert.equal(await ask("GET", "/", first), totals.length);
});
