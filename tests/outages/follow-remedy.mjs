#!/usr/bin/env node
// Carries out the remedy of `raftarium explain` on a broken etcd cluster. See "Trying a remedy" in the README.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { existsSync, openSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

/** @typedef {{ text: string, server: string | null, commands: string[], loses: string | null }} Step */
/**
 * @typedef {{ enter: string[], program: string, arguments: string[], pid: number | null, log: string,
 *   client_url: string, peer_url: string }} Server
 */

/**
 * Advice about the machine, and the kinds of faults that it ends.
 * @type {[RegExp, RegExp][]}
 */
const REPAIRS = [
  [/^Give Raft's data a fast disk/, /^slow-disk|^database-slow/],
  [/pauses of the virtual machine/, /frozen|starved/],
  [/resume its machine or process/, /frozen|(majority|follower|all)-switched-off|^wrong-member-removed/],
  [/free some space/, /disks?-full/],
  [/the volume has no inodes left/, /^(inodes-exhausted|disk-quota)/],
  [/raise the limit of file sizes/, /^file-size-limited/],
  [/repair or replace the disk/, /disk-(errors|read-only)/],
  [/ more memory, /, /memory-exhausted|^address-space-limited/],
  [/raise the limit of open files/, /^descriptors-exhausted/],
  [/uses up the local ports/, /^ports-exhausted/],
  [/raise gc_thresh3/, /^neighbour-table-full/],
  [/raise the limit of threads/, /^threads-exhausted/],
  [/give the server's user access/, /folders?-closed|^key-unreadable/],
  [/find the process that holds the data folder/, /^folder-locked/],
  [/^Keep Raft's port/, /isolated|minority|cut|block|loss|loses?-packets|routes|flapping|^only-|^firewall|^rate|^zones|^netmask/],
  [/look for a rule that rejects/, /^firewall-rejects/],
  [/add all members to NO_PROXY/, /^proxy-inherited/],
  [/a sidecar or a proxy/, /^sidecar-added/],
  [/a NAT that drops connections/, /^connections-forgotten/],
  [/correct the address to listen at/, /^listening-on-loopback/],
  [/the program's file exists/, /^program-broken/],
  [/^Shorten the round trip|use a faster link/, /^latency|far-away|uplink/],
  [/[Rr]epair the name server/, /names-(lost|swapped)|^resolver/],
  [/Its host needs this address again/, /^address(es-changed|-lost)/],
  [/has lost its address by mistake/, /^address-lost/],
  [/renew the certificates/, /-expired/],
  [/check that TLS is on|switch TLS on/, /^tls-switched-off/],
  [/the key belongs to the certificate/, /^(certificate-(other-key|binary)|key-(truncated|encrypted))/],
  [/install a certificate that has/, /^certificate-wrong-name/],
  [/a NAT replaces/, /^peers-masqueraded/],
  [/certificates of the same authority/, /^(certificate-other-authority|authority-emptied)/],
  [/a signature with SHA-256/, /^certificate-weak-signature/],
  [/Append any intermediate/, /^certificate-chain-incomplete/],
  [/^Defragment one server at a time/, /^defragmented-at-once/],
  [/unless it has both key usages/, /^certificate-(server|client)-only/],
  [/^Compare the versions of TLS/, /^ciphers-unusable/],
  [/a faulty link/, /^packets-corrupted/],
  [/setting or service that the error names/, /^(locks|mappings)-unsupported/],
  [/install the release that last ran/, /^older-release/],
  [/find the program that has the port/, /port-taken/],
  [/correct the setting that the error names/, /^(setting-invalid|timeouts-contradict|certificate-missing)/],
];
/** Steps that change nothing here. */
const REMARK =
  /^(Find |Look for |Check |Then run three|There is nothing|The cluster takes writes|If space is free|If the servers have HTTP_PROXY|If \S+ can run at|Next time|Only a majority|In Kubernetes|Give the server its own|Set --initial-advertise-peer-urls|On .*, look for other programs)/;
const PROCESS = /^(Stop|Start|Restart) (.+?)(?: with (--.+?))?(?:, one at a time)?\.(?: |$)/;

const [recording = "", description = ""] = process.argv.slice(2);
const read = (/** @type {string} */ path) => JSON.parse(readFileSync(path, "utf8"));
/** @type {{ files: Record<string, string>, faults: { kind: string, to: string | null }[] }} */
const expected = read(join(recording, "expected.json"));
/** @type {{ servers: Record<string, Server>, heal: string }} */
let described = read(description);
const servers = structuredClone(described.servers);
/** The output of all commands so far. */
let printed = "";

/**
 * @param {string} what
 * @param {() => boolean} isDone
 */
async function until(what, isDone, seconds = 40) {
  const end = Date.now() + seconds * 1000;
  while (!isDone()) {
    if (Date.now() > end) throw new Error(`gave up waiting for ${what}`);
    await sleep(500);
  }
}

function named(/** @type {string} */ name) {
  const server = servers[name];
  if (!server) throw new Error(`no server is called ${name}`);
  return server;
}

function environment(/** @type {Server} */ server) {
  return { PATH: `${dirname(server.program)}:${process.env.PATH}`, TZ: "UTC" };
}

function runs(/** @type {Server} */ { pid }) {
  try {
    // A process that has ended keeps one thread until its parent waits for it.
    return readdirSync(`/proc/${pid}/task`).length > 1;
  } catch {
    return false;
  }
}

/** Like systemd, this kills a server that takes too long. */
async function stop(/** @type {Server} */ server) {
  for (const signal of ["SIGTERM", "SIGKILL"]) {
    if (server.pid && runs(server)) process.kill(server.pid, signal);
    await until("the server's end", () => !runs(server), 12).catch(() => {});
  }
}

/**
 * Starts a server, unless it runs. The flags replace its own, and stay.
 * @param {Server} server
 * @param {string[]} flags
 */
function start(server, flags) {
  if (runs(server)) return;
  const key = (/** @type {string} */ flag) => flag.split("=")[0];
  server.arguments = [...server.arguments.filter((old) => !flags.map(key).includes(key(old))), ...flags];
  const [command = "", ...words] = [...server.enter, basename(server.program), ...server.arguments];
  const log = openSync(server.log, "a");
  const child = spawn(command, words, { stdio: ["ignore", log, log], env: environment(server) });
  child.unref();
  server.pid = child.pid ?? null;
}

/** Lets the recorder end a fault. It may restart servers for that. */
async function heal(/** @type {string} */ kind) {
  console.log(`  (healing ${kind})`);
  writeFileSync(described.heal, `${kind}\n`);
  await until(`the healing of ${kind}`, () => !existsSync(described.heal), 90);
  const before = described.servers;
  described = read(description);
  for (const [name, server] of Object.entries(described.servers)) {
    if (server.pid && server.pid !== before[name]?.pid) servers[name] = structuredClone(server);
  }
}

/**
 * Replaces the words in capitals by the values that an operator has at hand.
 * @param {string} line
 * @param {string} name
 */
function fill(line, name) {
  const last = (/** @type {RegExp} */ pattern) => [...printed.matchAll(pattern)].at(-1)?.[1];
  /** @type {Record<string, string | undefined>} */
  const values = {
    CERT_FILE: "/var/lib/pki/peer.crt",
    CLIENT_URL: Object.values(servers)[0]?.client_url,
    DATA_DIR: "/var/lib/etcd",
    KEY_FILE: "/var/lib/pki/peer.key",
    MEMBER_ID: last(new RegExp(`^(\\w+), \\w+, ${name}, `, "gm")),
    OLD_IP: new URL(named(name).client_url).hostname,
    OLD_LISTEN_URL: named(name).peer_url.replace(/\/\/[^:]+/, "//0.0.0.0"),
    OLD_PEER_URL: named(name).peer_url,
    PEER_URL: named(name).peer_url,
    QUOTA_BYTES: String(2 ** 31),
    REVISION: last(/"revision":(\d+)/g),
  };
  return line.replace(/\b([A-Z]+_[A-Z_]+|REVISION)\b(?!=3)/g, (word) => {
    const value = values[word];
    if (!value) throw new Error(`${word} has no value in: ${line}`);
    return value;
  });
}

/**
 * @param {string} line
 * @param {string} name
 */
function succeeds(line, name) {
  const [command = "", ...words] = [...named(name).enter, "sh", "-c", line];
  const result = spawnSync(command, words, { encoding: "utf8", env: environment(named(name)), timeout: 60_000 });
  console.log(`  ${name}$ ${line}\n${result.stdout}${result.stderr}`);
  printed += result.stdout;
  return result.status === 0;
}

/** Ends the faults that this advice is about. Returns whether there was one. */
async function repair(/** @type {string} */ text) {
  const fits = (/** @type {string} */ kind) => REPAIRS.some(([advice, kinds]) => advice.test(text) && kinds.test(kind));
  const faults = expected.faults.filter(({ kind, to }) => to === null && fits(kind));
  for (const { kind } of faults) await heal(kind);
  return faults.length > 0;
}

async function carryOut(/** @type {Step} */ step) {
  const repairs = REPAIRS.filter(([advice]) => advice.test(step.text));
  const several = /^On (.+? and \S+), /.exec(step.text)?.[1]?.split(/, | and /);
  for (const name of step.server ? [step.server] : (several ?? Object.keys(servers).slice(0, 1))) {
    for (const line of step.commands.map((command) => fill(command, name))) {
      // The commands beside advice only look at the machine, and a broken server needn't tell its state.
      const isLook = repairs.length > 0 || line.startsWith("iostat") || step.text.includes("ask each server");
      const mayRepeat = / (member (list|update)|endpoint (health|status))/.test(line);
      await until(line, () => succeeds(line, name) || isLook, mayRepeat ? 40 : 0);
    }
  }
  if (step.commands.length > 0 || REMARK.test(step.text)) return;
  const [, verb, who = "", flags] = PROCESS.exec(step.text) ?? [];
  if (!verb && repairs.length === 0) throw new Error(`can't carry out: ${step.text}`);
  if (!verb) return;
  for (const each of /^(all servers|each server)/.test(who) ? Object.keys(servers) : who.split(/, | and /)) {
    const server = named(each);
    if (verb !== "Start") await stop(server);
    const words = flags ? execFileSync("sh", ["-c", `printf '%s\\n' ${fill(flags, each)}`], { encoding: "utf8" }) : "";
    if (verb !== "Stop") start(server, words.split("\n").filter(Boolean));
    if (verb !== "Stop") await sleep(2000);
  }
}

const [explain = "", ...words] = (process.env.EXPLAIN ?? "raftarium explain").split(" ");
const logs = Object.values(expected.files).map((file) => join(recording, file));
const answer = spawnSync(explain, [...words, "--json", ...logs], { encoding: "utf8", maxBuffer: 2 ** 30 });
if (!answer.stdout) throw new Error(`${explain} printed no report: ${answer.error ?? answer.stderr}`);
const report = JSON.parse(answer.stdout);
/** @type {{ code: string, text: string, steps: Step[] }[]} */
const causes = report.incidents[report.main_incident]?.causes ?? [];
if (!causes.some((cause) => cause.steps.length > 0)) throw new Error("the report has no remedy");
for (const cause of causes) {
  console.log(`CAUSE ${cause.code}: ${cause.text}`);
  for (const step of cause.steps) {
    console.log(step.text, step.loses ? `\n  LOSES ${step.loses}` : "");
    if ((await repair(step.text)) && step.text.endsWith("You are done then.")) {
      for (const server of Object.values(servers)) start(server, []);
      break;
    }
    if (!step.text.startsWith("If no majority")) await carryOut(step);
  }
}
