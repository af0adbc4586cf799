// No function ignores a wrong option silently. It refuses the call, or it warns.

import assert from "node:assert/strict";
import { test } from "node:test";

import { ask, init, Simulation } from "raftarium";
import { check } from "raftarium/check";
import { explain } from "raftarium/explain";
import { RaftNode } from "raftarium/node";
import { webSocketTransport } from "raftarium/node/websocket";
import { testStateMachine } from "raftarium/testing";
import { WebSocket } from "ws";

import { Servers } from "./servers.mjs";

await init();

const LOGS = "S1: 1\nS2: 1\nS3: 1";
const UNKNOWN = { timeoutMs: 1 };
const simulation = () => new Simulation({ seed: 1 });

const REFUSING = {
  Simulation: (options) => new Simulation(options),
  "the option raft": (raft) => new Simulation({ raft }),
  view: (options) => simulation().view(options),
  plan: (options) => simulation().plan(options),
  carryOut: (options) => simulation().carryOut(options),
  benchWrites: (options) => Simulation.benchWrites(options),
  benchElections: (options) => Simulation.benchElections(options),
  fromWhiteboard: (options) => Simulation.fromWhiteboard(LOGS, options),
  ask: (options) => ask(LOGS, options),
  findHarm: (options) => ask(LOGS).findHarm(options),
  toText: (options) => ask(LOGS).toText(options),
  toMarkdown: (options) => ask(LOGS).toMarkdown(options),
  "RaftNode.start": (options) => RaftNode.start(options),
  testStateMachine: (options) => testStateMachine(options),
};

for (const [name, call] of Object.entries(REFUSING)) {
  test(`${name} refuses an unknown option, and a number in place of its options`, async () => {
    await assert.rejects(async () => call(UNKNOWN), { name: "RaftariumError", message: /timeoutMs/ });
    await assert.rejects(async () => call(100), { name: "RaftariumError" });
  });
}

/** Returns the functions that warn, by their names in the warnings. */
async function startWarning(servers) {
  await servers.start(1, () => ({ firstStart: null }));
  const { node } = await servers.leader();

  return {
    propose: (options) => node.propose(Uint8Array.of(1), options),
    read: (options) => node.read(options),
    setVoters: (options) => node.setVoters([], options).catch(() => {}),
    runUntil: (options) => simulation().runUntil(() => true, options),
    dispatch: (options) => simulation().dispatch({ type: "healAll" }, options),
    check: (options) => check("", options).catch(() => {}),
    explain: (options) => explain("", options).catch(() => {}),
  };
}

test("an unknown option gets one warning, and the call goes on", async (t) => {
  const servers = new Servers(t, [1]);
  const calls = await startWarning(servers);

  for (const call of Object.values(calls)) for (const options of [UNKNOWN, UNKNOWN, undefined, {}]) await call(options);
  webSocketTransport({ ...UNKNOWN, peers: {}, receive() {}, WebSocket, secret: null }).close();

  const owners = servers.warnings.map((text) => /^Raftarium: (.+) has no option timeoutMs\. It has \w/.exec(text)?.[1]);
  assert.deepEqual(owners, [...Object.keys(calls), "the transport"]);
});

test("a value in place of the options gets a warning that shows their form", async (t) => {
  const servers = new Servers(t, [1]);
  const calls = await startWarning(servers);
  const values = { Number: 100, Boolean: true, Function() {}, AbortSignal: new AbortController().signal };

  for (const [name, call] of Object.entries(calls)) {
    for (const [type, value] of Object.entries(values)) {
      await call(value);
      assert.match(servers.warnings.at(-1) ?? "", new RegExp(`${name} ignores the ${type} in place of its options`));
    }
  }

  assert.ok(servers.warnings.some((text) => /runUntil .* such as \{ limit: … \}\.$/.test(text)));
});

test("the requests of a simulation name their options", (t) => {
  const warn = t.mock.method(console, "warn", () => {});

  assert.throws(() => simulation().write("x", "1", UNKNOWN), { message: /timeoutMs/ });
  assert.throws(() => simulation().read("x", UNKNOWN), { message: /timeoutMs/ });
  simulation().write("x", "1", 2);
  simulation().read("x", { type: "lease" });
  simulation().write("x", "1", { client: 1, server: 2 });
  simulation().read("x", { client: 1, server: 2, by: "lease" });

  assert.deepEqual(
    warn.mock.calls.map((call) => call.arguments[0]),
    [
      "Raftarium: write has no option timeoutMs. It has client, server.",
      "Raftarium: read has no option timeoutMs. It has by, client, server.",
      "Raftarium: write ignores the Number in place of its options. Pass an object, such as { client: … }.",
      "Raftarium: read has no option type. It has by, client, server.",
    ],
  );
});
