#!/usr/bin/env node
// Asks `raftarium advise` about a broken etcd or Consul cluster, and compares its answer with a client's writes. See "Plans" in
// the README.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

const [recording = "", description = ""] = process.argv.slice(2);
const read = (/** @type {string} */ path) => JSON.parse(readFileSync(path, "utf8"));
/** @type {{ system: string }} */
const { system } = read(join(recording, "expected.json"));
/** @type {{ program: string, client_url: string, pid: number | null }[]} */
const servers = Object.values(read(description).servers);
const isEtcd = system.startsWith("etcd");
const urls = servers.map((server) => server.client_url);
const programs = servers.map((server) => dirname(server.program)).join(":");

/** Returns the output of a command for this server, and whether it has succeeded. @param {string} command @param {string} url */
function shell(command, url) {
  const env = { PATH: `${programs}:${process.env.PATH}`, ETCDCTL_ENDPOINTS: url, CONSUL_HTTP_ADDR: url, CHECKPOINT_DISABLE: "1" };
  const { stdout, status } = spawnSync("timeout", ["25", ...command.split(" ")], { env, encoding: "utf8" });
  return { stdout, works: status === 0 };
}

/** Returns the output of the first server that answers. @param {string} command */
function first(command) {
  let stdout = "";
  urls.some((url) => (stdout = shell(command, url).stdout));
  return stdout;
}

const put = isEtcd ? "etcdctl --command-timeout=3s put probe 1" : "timeout 3 consul kv put probe 1";
const writes = () => (urls.some((url) => shell(put, url).works) ? "yes" : "no");
const before = writes();
const list = isEtcd
  ? first("etcdctl --command-timeout=2s member list -w json") + shell("etcdctl --command-timeout=2s endpoint status -w json", urls.join()).stdout
  : first("timeout 3 consul operator raft list-peers -stale");
const truth = writes() === before ? before : "sometimes";
writeFileSync(join(recording, "list.txt"), list);

const [program = "raftarium", ...words] = (process.env.ADVISE ?? "raftarium advise").split(" ");
const { stdout } = spawnSync(program, [...words, "--json"], { input: list, encoding: "utf8" });
const answer = JSON.parse(stdout || "{}").writes ?? "refused";
console.log(`writes: ${truth}, advise: ${answer}`);
process.exitCode = Number(truth !== "sometimes" && ["yes", "no"].includes(answer) && answer !== truth);
