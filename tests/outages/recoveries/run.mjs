// @ts-check
// Breaks real clusters, carries out the steps that Raftarium prints, and checks the writes and the data. See "Trying a
// remedy" in the README.
//
//     node tests/outages/recoveries/run.mjs FOLDER SYSTEM[,SYSTEM] [CASE[,CASE]]

import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, openSync, readFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { launch } from "../cluster.mjs";
import { CASES } from "./cases.mjs";
import { Cluster } from "./cluster.mjs";
import { Operator } from "./operator.mjs";

/** @import { Case } from "./cases.mjs" */
/** @import { Step } from "./operator.mjs" */
/** @typedef {{ causes: { steps: Step[] }[] }} Incident */
/** @typedef {{ cause: { code: string, text: string }, incidents: Incident[], main_incident: number }} Report */
/** @typedef {[folder: string, systems: string, names?: string, inside?: string]} Arguments */

const AT_ONCE = Number(process.env.AT_ONCE ?? 4);
/** The servers get this long to write about the fault, in milliseconds. */
const OUTAGE = 20_000;

/** @param {string} name */
const caseOf = (name) => /** @type {Case} */ (CASES[name]);

/** Returns the steps of `explain` for the main incident. @param {Cluster} cluster @returns {Promise<Step[]>} */
async function explain(cluster) {
  const logs = cluster.servers.map((server) => server.log).join(" ");
  const { output } = await cluster.shell(cluster.servers[0], `raftarium explain --json ${logs}`);
  /** @type {Report} */
  const report = JSON.parse(output);
  console.log(`CAUSE ${report.cause.code}: ${report.cause.text}`);
  return report.incidents[report.main_incident]?.causes.flatMap((cause) => cause.steps) ?? [];
}

/**
 * Returns the steps of `advise` for the case that the dead servers never return.
 * @param {Cluster} cluster
 * @param {string} list
 * @returns {Promise<Step[]>}
 */
async function advise(cluster, list) {
  const scheme = cluster.program === "etcd" ? "http://" : "";
  const dead = cluster.servers.filter((server) => !server.process).map((server) => scheme + cluster.address(server));
  const { output } = await cluster.shell(cluster.servers[0], `raftarium advise --json --down ${dead}`, list);
  return JSON.parse(output).recovery_steps;
}

/** Returns the steps of `advise` for etcd's present state. @param {Cluster} cluster @returns {Promise<Step[]>} */
async function paste(cluster) {
  const state = "{ etcdctl member list -w json; etcdctl endpoint status --cluster -w json; }";
  const { output } = await cluster.shell(cluster.servers[0], `${state} | raftarium advise --json`);
  return JSON.parse(output).remedy_steps;
}

/** @param {string} folder @param {string} system @param {string} name */
async function attempt(folder, system, name) {
  const { size = 3, fault, gone, pasted } = caseOf(name);
  const cluster = new Cluster(system, size, folder);
  await cluster.begin();
  await cluster.verify(cluster.servers);

  const leader = await cluster.leader();
  const { output: list } = await cluster.shell(leader, cluster.system.list);
  await fault(cluster, [...cluster.servers.filter((server) => server !== leader), leader]);
  const wanted = gone ? cluster.running() : cluster.servers;
  await sleep(OUTAGE);

  const steps = await (gone ? advise(cluster, list) : pasted ? paste(cluster) : explain(cluster));
  assert.ok(steps?.length > 0, "there is no remedy");
  const operator = new Operator(cluster);
  for (const step of steps) await operator.follow(step);

  await cluster.verify(wanted);
  const mark = steps.some((step) => step.untried) ? ", marked as untried" : "";
  console.log(`passed: ${steps.length} steps, ${cluster.confirmed.length} keys${mark}`);
}

/**
 * Runs a case in a network namespace of its own, and prints its result.
 * @param {string} folder
 * @param {string} system
 * @param {string} name
 */
async function isolate(folder, system, name) {
  const own = path.resolve(folder, `${system}-${name}`);
  mkdirSync(own);
  const report = path.join(own, "steps.txt");
  const file = openSync(report, "w");

  const script = /** @type {string} */ (process.argv[1]);
  const words = ["--net", "--map-root-user", process.execPath, script, own, system, name, "--inside"];
  const [code] = await once(launch("unshare", words, { stdio: ["ignore", file, file] }), "exit");
  if (code !== 0) process.exitCode = 1;
  console.log(`${system} ${name}: ${readFileSync(report, "utf8").match(/^(passed|FAILED).*/m)?.[0]}`);
}

const [folder, systems, names = Object.keys(CASES).join(), inside] = /** @type {Arguments} */ (process.argv.slice(2));
if (inside) {
  await attempt(folder, systems, names).catch((error) => {
    console.log(`FAILED: ${error.message}`);
    process.exitCode = 1;
  });
  process.exit();
}

mkdirSync(folder, { recursive: true });
/** @param {string} system */
const fitting = (system) => names.split(",").filter((name) => caseOf(name).systems.includes(system));
const waiting = systems.split(",").flatMap((system) => fitting(system).map((name) => ({ system, name })));
const work = async () => {
  for (let next; (next = waiting.shift()); ) await isolate(folder, next.system, next.name);
};
await Promise.all(Array.from({ length: AT_ONCE }, work));
