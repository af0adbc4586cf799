// Carries out the scripts of `raftarium advise` on real clusters while a client writes. Odd seeds have a dead or a lagging
// member, and every third script is interrupted and run again.
//
//     node tests/outages/follow-plan.mjs etcd|consul FIRST_SEED COUNT [AT_ONCE]
//
// `raftarium` and the programs of the system must be on PATH.

import assert from "node:assert/strict";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";

import { Cluster, launch, until } from "./cluster.mjs";

const [system = "etcd", ...given] = process.argv.slice(2);
const [first = 0, count = 1, atOnce = 3] = given.map(Number);
const LIST = system === "etcd" ? "etcdctl member list -w json; etcdctl endpoint status --cluster -w json" : "consul operator raft list-peers";
/** A longer pause of the writes means that the majority was lost, in milliseconds. */
const PAUSE_MAX = 20_000;

/** @param {Cluster} cluster @param {number} number */
async function voters(cluster, number) {
  const list = await cluster.shell(system === "etcd" ? "etcdctl member list" : "consul operator raft list-peers -stale", number);
  /** @param {string} line */
  const votes = (line) => (system === "etcd" ? line.endsWith("false") : / true /.test(line));
  return list.split("\n").filter(votes).map((line) => Number(/node(\d)/.exec(line)?.[1]));
}

/** Lets a server run for a tenth of the time, until it has been slow for 15 seconds. @param {import("node:child_process").ChildProcess | undefined} child */
async function lag(child) {
  for (let round = 0; round < 10 && child?.kill("SIGSTOP"); round += 1) {
    await sleep(1_350);
    child.kill("SIGCONT");
    await sleep(150);
  }
}

/** Runs a script, and does what it asks for. Returns its output, or `undefined` after an interruption. @param {Cluster} cluster @param {string} script @param {number} talksTo @param {number | undefined} interruptAfter */
async function follow(cluster, script, talksTo, interruptAfter) {
  const child = launch("sh", ["-ec", script], { env: cluster.env(talksTo), detached: true });
  const ended = once(child, "exit");
  let [all, errors, seen, isInterrupted] = ["", "", 0, false];
  const stop = () => (isInterrupted = process.kill(-Number(child.pid), "SIGKILL"));
  const timer = setTimeout(stop, interruptAfter ?? 240_000);
  child.stderr.on("data", (text) => (errors = `${errors}${text}`.slice(-600)));
  child.stdin.on("error", () => {});
  for await (const text of child.stdout) {
    all += text;
    const asked = /(Start etcd on|Restart \w+ on|On) node(\d)([^]*?)(--initial-cluster (\S+)\n|Then press Enter\. )/.exec(all.slice(seen));
    if (!asked) continue;
    seen += asked.index + asked[0].length;
    const [number, isNew] = [Number(asked[2]), asked[5] !== undefined || asked[0].includes("consul agent")];
    if (!isNew && cluster.running.has(number)) {
      const members = await voters(cluster, number);
      const others = members.filter((one) => one !== number && cluster.running.has(one));
      assert.ok(others.length * 2 > members.length, `the end of node${number} would leave ${others} of ${members}`);
      if (asked[0].includes("consul leave")) await cluster.shell("consul leave", number);
      await cluster.kill(number);
    }
    if (isNew && !cluster.running.has(number)) cluster.wipe(number);
    if (!asked[0].includes("consul leave") && !cluster.running.has(number)) cluster.start(number, asked[5] ?? "known");
    if (!asked[5]) child.stdin.write("\n");
  }
  const [code] = await ended;
  clearTimeout(timer);
  if (isInterrupted && interruptAfter) return undefined;
  assert.equal(code, 0, `${all}\n${errors}`);
  return all;
}

/** @param {Cluster} cluster @param {number} seed */
async function attempt(cluster, seed) {
  const { size, numbers } = cluster;
  const [victim, fault] = [1 + (seed % size), seed % 2 === 0 ? "none" : seed % 4 === 1 ? "dead" : "lagging"];
  const [next, other] = [size + 1, (victim % size) + 1];
  /** @param {number[]} all */
  const names = (all) => all.map((number) => `node${number}`).join();
  const address = system === "etcd" ? `--address node${next}=${cluster.peer(next)}` : "";
  /** @type {[string, number[]][]} */
  const goals = [
    [`--replace node${victim}=node${next} ${address}`, [...numbers.filter((one) => one !== victim), next]],
    [`--restart ${names(numbers)}`, numbers],
    [`--replace node${other}=node${next} ${address}`, [...numbers.filter((one) => one !== other), next]],
    fault === "dead" ? [`--replace node${victim}=node${victim}`, numbers] : [`--want ${names([...numbers, next])} ${address}`, [...numbers, next]],
    size === 5 ? [`--want ${names([1, 2, 3])}`, [1, 2, 3]] : [`--restart node${victim},node${other}`, numbers],
  ];
  const [goal, wanted] = goals[Math.floor(seed / 4) % goals.length] ?? assert.fail();
  await cluster.begin();
  const writing = cluster.write();
  if (fault === "dead") await cluster.kill(victim);
  const lagging = fault === "lagging" && lag(cluster.running.get(victim));
  await sleep(6_000);
  // Without a fault, the script talks to the server that leaves.
  const talksTo = fault === "none" ? victim : other;
  const down = fault === "dead" && system === "consul" ? `--down node${victim}` : "";
  let script = "";
  await until("there is a plan", async () => {
    const list = await cluster.shell(LIST, talksTo);
    // Consul can remove a dead server by itself.
    const isGone = down && list.includes("leader") && !list.includes(`node${victim}`);
    const options = isGone ? `--want ${names(wanted)}` : `${goal} ${down}`;
    script = await cluster.shell(`raftarium advise ${options} --for ${system}`, talksTo, list);
    return script.includes("\ncompare\n") || script.includes("no step to take");
  });
  const again = seed % 3 === 0 ? 1_000 + ((seed * 977) % 9_000) : undefined;
  let said = await follow(cluster, script, talksTo, again);
  const stays = wanted.find((number) => cluster.running.has(number)) ?? assert.fail("no server runs");
  said ??= await follow(cluster, script, stays, undefined);
  await lagging;
  await until("the voters are the wanted ones", async () => (await voters(cluster, stays)).toSorted().join() === wanted.toSorted().join());
  assert.deepEqual(await cluster.lost(stays), []);
  await writing;
  assert.ok(cluster.pause < PAUSE_MAX && cluster.confirmed.length > 0, `no write for ${cluster.pause} ms`);
  const answer = said?.trim().split("\n").at(-1)?.replace(/.*Enter\. /, "").slice(0, 32);
  return `${size} servers, fault ${fault}, ${goal.replace(/ --.*/, "").trim()}: ${cluster.confirmed.length} writes, longest pause ${cluster.pause} ms. ${answer}`;
}

const seeds = Array.from({ length: count }, (_, at) => first + at);
await Promise.all(Array.from({ length: atOnce }, async (_, slot) => {
  for (let seed = seeds.shift(); seed !== undefined; seed = seeds.shift()) {
    const cluster = new Cluster(system, (system === "etcd" ? 26_000 : 27_000) + 50 * slot, seed % 7 < 2 ? 5 : 3);
    const result = await attempt(cluster, seed).catch((error) => ((process.exitCode = 1), `FAILED ${error.message}`));
    console.log(`${system} ${seed}: ${result}`);
    await cluster.end();
  }
}));
