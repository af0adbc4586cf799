// @ts-check
// The situations of parts 3A to 3D of the Raft lab of MIT's course 6.5840, for Node's test runner.

import assert from "node:assert/strict";

import { agree, lab, leader } from "./helpers.mjs";

const FIVE = [1, 2, 3, 4, 5];
const UNRELIABLE = { loss: 0.1, overtaking: 0.5, latencyMin: 1, latencyMax: 27 };
const NETWORKS = Object.entries({ reliable: {}, unreliable: UNRELIABLE });
const SNAPSHOTS = { snapshotAfterEntries: 10 };

lab("3A: the first leader stays", {}, (sim) => {
  sim.advance(200);
  sim.subscribe(({ type }) => assert.notEqual(type, "electionStarted"));
  sim.advance(2_000);
  assert.equal(new Set(sim.view().servers.map(({ term }) => term)).size, 1);
});

lab("3A: only a majority elects a new leader", {}, (sim) => {
  const first = leader(sim);
  sim.isolate(first);
  const second = leader(sim, first);
  sim.isolate(second);
  assert.equal(sim.runUntil(() => sim.leader !== second, { limit: 2_000 }), false);
  sim.rejoin(first);
  leader(sim, second);
});

lab("3A: many elections", { servers: 7 }, (sim) => {
  for (let round = 0; round < 10; round += 1) {
    const away = [0, 2, 3].map((step) => ((leader(sim) + step - 1) % 7) + 1);
    for (const id of away) sim.isolate(id);
    sim.runUntil(() => sim.leader !== null && !away.includes(sim.leader), { throws: true });
    for (const id of away) sim.rejoin(id);
  }
});

lab("3B: all servers agree", {}, (sim) => ["a", "b", "c"].forEach((value) => agree(sim, value, 3)));

lab("3B: each follower gets the bytes of a command once", {}, (sim) => {
  agree(sim, "first", 3);
  const sizes = new Map();
  const end = sim.subscribe(() => {
    for (const { id, kind, bytes } of sim.view({ last: 0 }).packets) if (kind.type === "append") sizes.set(id, bytes);
  });
  for (let digit = 0; digit < 10; digit += 1) agree(sim, String(digit).repeat(64), 3);
  end();
  const each = [...sizes.values()].reduce((sum, bytes) => sum + bytes) / 20;
  assert.ok(each > 128 && each < 256, `${each} bytes`);
});

for (const who of ["followers", "leaders"]) {
  lab(`3B: ${who} fail one by one`, {}, (sim) => {
    agree(sim, "a", 3);
    const first = who === "leaders" ? leader(sim) : (leader(sim) % 3) + 1;
    sim.isolate(first);
    agree(sim, "b", 2);
    sim.isolate(who === "leaders" ? leader(sim) : 6 - first - leader(sim));
    const write = sim.write("x", "1");
    sim.advance(2_000);
    assert.equal(write.ok, false);
  });
}

lab("3B: a follower catches up", {}, (sim) => {
  const follower = (leader(sim) % 3) + 1;
  sim.isolate(follower);
  for (const value of "abc") agree(sim, value, 2);
  sim.rejoin(follower);
  agree(sim, "d", 3);
});

lab("3B: two of five servers commit nothing", { servers: 5 }, (sim) => {
  const away = FIVE.filter((id) => id !== sim.leader).slice(1);
  for (const id of away) sim.isolate(id);
  const write = sim.write("x", "1");
  sim.advance(2_000);
  assert.equal(write.ok, false);
  for (const id of away) sim.rejoin(id);
  agree(sim, "a", 5);
});

for (const [part, link] of Object.entries({ "3B": {}, "3C": UNRELIABLE })) {
  lab(`${part}: five clients write at once`, { servers: 5, link }, (sim) => {
    for (let round = 0; round < 10; round += 1) {
      const writes = FIVE.map((number) => sim.write(`key${number}`, String(round)));
      sim.runUntil(() => writes.every(({ ok }) => ok), { throws: true });
    }
    agree(sim, "last", 5);
  });
}

for (const count of [3, 50]) {
  lab(`3B: an old leader loses ${count} entries`, { retries: "never" }, (sim) => {
    const old = leader(sim);
    sim.isolate(old);
    sim.dispatch({ type: "requests", client: 9, server: old, every: 1, ops: Array(count).fill({ type: "put", key: "lost", value: "1" }) });
    leader(sim, old);
    for (let number = 0; number < count; number += 1) agree(sim, `kept${number}`, 2);
    sim.rejoin(old);
    agree(sim, "last", 3);
    assert.ok(sim.view().servers.every(({ state }) => !("lost" in state)));
  });
}

lab("3B: an idle cluster sends few requests", {}, (sim) => {
  let messages = 0;
  sim.subscribe(({ type }) => (messages += Number(type === "sent")));
  sim.advance(1_000);
  assert.ok(messages > 0 && messages / 2 <= 60, `${messages} messages`);
});

for (const [name, raft, writes] of /** @type {const} */ ([["3C: the log", {}, 2], ["3D: a snapshot", SNAPSHOTS, 12], ["3D: a snapshot with later entries", SNAPSHOTS, 17]])) {
  lab(`${name} survives crashes of all servers`, { raft }, (sim) => {
    for (let number = 0; number < writes; number += 1) agree(sim, `key${number}`, 3);
    for (const round of "abc") {
      for (const id of [1, 2, 3]) sim.crash(id);
      for (const id of [1, 2, 3]) sim.rejoin(id);
      agree(sim, round, 3);
    }
    const read = sim.read("key0");
    sim.runUntil(() => read.done);
    assert.equal(read.value, "key0");
  });
}

for (const servers of [3, 5]) {
  lab(`3C: one of ${servers} servers brings an entry to the next majority`, { servers }, (sim) => {
    const [behind, ahead] = [FIVE.slice(0, servers >> 1), FIVE.slice(servers >> 1, servers)];
    for (const id of behind) sim.crash(id);
    agree(sim, "a", ahead.length);
    for (const id of ahead) sim.crash(id);
    for (const id of [...behind, servers]) sim.rejoin(id);
    agree(sim, "b", ahead.length);
    assert.equal(sim.view().servers[0]?.state.a, "a");
  });
}

for (const [network, link] of NETWORKS) {
  for (const name of ["Figure 8", "churn"]) {
    lab(`3C: ${name}, ${network}`, { servers: 5, link }, (sim) => {
      /** @type {[import("raftarium").LiveRequest[], number[]]} */
      const [writes, away] = [[], []];
      for (let round = 0; round < 60; round += 1) {
        const client = (round % 8) + 2;
        if (writes.at(-8)?.done === false) sim.dispatch({ type: "giveUp", client });
        writes.push(sim.write(`key${round}`, "1", { client }));
        sim.advance((round * 137) % 500);
        const victim = name === "churn" ? ((round * 3) % 5) + 1 : sim.leader;
        if (victim === null || away.includes(victim)) continue;
        sim[round % 2 ? "crash" : "isolate"](victim);
        if (away.push(victim) > 2) sim.rejoin(Number(away.shift()));
      }
      for (const id of away) sim.rejoin(id);
      const confirmed = writes.filter(({ ok }) => ok).map(({ op }) => op.key);
      agree(sim, "last", 5);
      assert.ok(confirmed.length > 0 && sim.view().servers.every(({ state }) => confirmed.every((key) => key in state)));
    });
  }

  for (const fault of /** @type {const} */ (["isolate", "crash"])) {
    lab(`3D: a snapshot follows after ${fault}, ${network}`, { link, raft: SNAPSHOTS }, (sim) => {
      for (const victim of [1, 2, 3]) {
        sim[fault](victim);
        for (let number = 0; number < 25; number += 1) agree(sim, `key${victim}-${number}`, 2);
        sim.rejoin(victim);
        agree(sim, `back${victim}`, 3);
      }
      assert.ok(sim.events().events.some(({ type }) => type === "snapshotInstalled"));
    });
  }
}

lab("3D: snapshots keep the logs short", { raft: SNAPSHOTS }, (sim) => {
  for (let number = 0; number < 60; number += 1) agree(sim, `key${number}`, 3);
  assert.ok(sim.view().servers.every(({ log }) => log.length <= 20));
});
