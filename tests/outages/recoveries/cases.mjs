// @ts-check
// The ways to break a cluster. Each gets the cluster, and its servers with the leader last.

import { closeSync, openSync, rmSync, writeSync } from "node:fs";
import { createServer } from "node:net";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { until } from "../cluster.mjs";

/** @import { Cluster, Server } from "./cluster.mjs" */
/** @typedef {(servers: Server[]) => Server[]} Choice */
/** @typedef {(cluster: Cluster, server: Server) => void} Change */
/** @typedef {(cluster: Cluster, servers: Server[]) => Promise<unknown>} Fault */

/**
 * @typedef {object} Case
 * @property {string[]} systems
 * @property {Fault} fault
 * @property {number} [size]
 * @property {boolean} [gone] The killed servers never return. `advise` helps, with the list from before.
 * @property {boolean} [pasted] `advise` helps, with the list and the status from afterwards.
 */

const HASHICORP = ["vault", "nomad", "consul"];
const ALL = [...HASHICORP, "etcd"];

/** A broken server is down for this long, in milliseconds. */
const DOWNTIME = 8_000;

/** @type {Choice} */
const one = (servers) => servers.slice(0, 1);
/** @type {Choice} */
const majority = (servers) => servers.slice(-Math.floor(servers.length / 2) - 1);
/** @type {Choice} */
const all = (servers) => servers;

/**
 * Returns a fault that ends the chosen servers.
 * @param {Choice} choose
 * @param {NodeJS.Signals} signal
 * @returns {Fault}
 */
const kill = (choose, signal = "SIGKILL") => (cluster, servers) =>
  Promise.all(choose(servers).map((server) => cluster.stop(server, signal)));

/**
 * Returns a fault that ends the chosen servers, changes each one, and starts them again.
 * @param {Choice} choose
 * @param {Change} change
 * @param {NodeJS.Signals} [signal]
 * @returns {Fault}
 */
const restart = (choose, change, signal) => async (cluster, servers) => {
  await kill(choose, signal)(cluster, servers);
  for (const server of choose(servers)) change(cluster, server);
  await sleep(DOWNTIME);
  await Promise.all(choose(servers).map((server) => cluster.start(server)));
};

/**
 * Like `restart`, as planned work: the operator stops the servers, and unseals them afterwards.
 * @param {Choice} choose
 * @param {Change} change
 * @returns {Fault}
 */
const reopen = (choose, change) => async (cluster, servers) => {
  await restart(choose, change, "SIGTERM")(cluster, servers);
  for (const server of choose(servers)) await cluster.system.open?.(cluster, server);
};

/** @param {Cluster} cluster @param {Server} server */
function damage(cluster, server) {
  const file = openSync(path.join(server.data, cluster.system.log), "r+");
  writeSync(file, Buffer.alloc(8192, 7), 0, 8192, cluster.program === "etcd" ? 100 : 0);
  closeSync(file);
}

/** @param {Cluster} _ @param {Server} server */
function empty(_, server) {
  rmSync(server.data, { recursive: true });
}

/** @param {Cluster} _ @param {Server} server */
function move(_, server) {
  server.host = server.host.replace("10.0.0", "10.0.1");
}

/** @param {Cluster} cluster @param {Server} server */
function changeId(cluster, server) {
  server.id = `new-${server.name}`;
  if (cluster.system.idFile) rmSync(path.join(server.data, cluster.system.idFile));
}

/** @param {Cluster} cluster @param {Server} server */
function takePort(cluster, server) {
  server.intruder = createServer((socket) => socket.destroy()).listen(cluster.system.port, server.host);
}

/** @param {Cluster} cluster @param {Server} server */
function breakSetting(cluster, server) {
  server.changes = cluster.program === "vault" ? { max_lease_ttl: "one month" } : { bootstrap_expected: 3 };
}

/** @param {Cluster} cluster @param {Server} server */
function changeGossipKey(cluster, server) {
  server.gossipKey = Buffer.from("2".repeat(32)).toString("base64");
  const folder = /** @type {string} */ (cluster.system.keyFolder);
  for (const file of cluster.keyrings(server, folder)) rmSync(file);
}

/** @param {Cluster} cluster @param {Server[]} servers */
async function fillQuota(cluster, servers) {
  await reopen(all, (_, server) => (server.changes = { "quota-backend-bytes": 2_000_000 }))(cluster, servers);

  const write = "head -c 500000 /dev/zero | tr '\\0' x | etcdctl put large";
  const isFull = async () => (await cluster.shell(cluster.servers[0], write)).output.includes("space exceeded");
  await until("the quota is full", isFull);
}

/** @type {Record<string, Case>} */
export const CASES = {
  "majority-killed": { systems: ALL, fault: kill(majority) },
  "majority-gone": { systems: ALL, fault: kill(majority), gone: true },
  "three-of-five-gone": { systems: ALL, size: 5, fault: kill(majority), gone: true },
  // Consul's autopilot removes a damaged server at once, and `explain` has no steps for a server that has left.
  "one-damaged": { systems: ["vault", "nomad", "etcd"], fault: restart(one, damage) },
  "one-emptied": { systems: ALL, fault: restart(one, empty) },
  "ids-changed": { systems: HASHICORP, fault: reopen(all, changeId) },
  "one-moved": { systems: ["vault"], fault: reopen(one, move) },
  "ports-taken": { systems: HASHICORP, fault: restart(majority, takePort) },
  "setting-invalid": { systems: HASHICORP, size: 1, fault: restart(all, breakSetting) },
  "settings-invalid": { systems: HASHICORP, fault: restart(majority, breakSetting) },
  "wrong-gossip-key": { systems: ["nomad", "consul"], fault: restart(one, changeGossipKey) },
  "quota-full": { systems: ["etcd"], fault: fillQuota, pasted: true },
  "all-sealed": { systems: ["vault"], fault: restart(all, () => {}) },
  "majority-sealed": { systems: ["vault"], fault: restart(majority, () => {}) },
};
