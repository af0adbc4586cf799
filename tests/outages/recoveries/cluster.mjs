// @ts-check
// A real cluster in a network namespace. Each server has an address on the loopback device, and the usual ports.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, openSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";

import { launch, until } from "../cluster.mjs";
import { SYSTEMS } from "./systems.mjs";

/** @import { ChildProcess, SpawnOptions } from "node:child_process" */
/** @import { Answer, System } from "./systems.mjs" */
/** @typedef {{ keys?: string[], token?: string }} Secrets */
/** @typedef {[Server, ...Server[]]} Servers At least one server. */

/**
 * @typedef {object} Server
 * @property {string} name
 * @property {string} id
 * @property {string} host
 * @property {string} firstHost The host before any move.
 * @property {number} expects The value of `bootstrap_expect`.
 * @property {Record<string, string | number>} changes Settings that replace the usual ones.
 * @property {string} data
 * @property {string} config
 * @property {string} log
 * @property {ChildProcess | undefined} [process]
 * @property {string | undefined} [gossipKey] A key that replaces the usual one.
 * @property {import("node:net").Server} [intruder] The listener that has taken the server's port.
 */

export class Cluster {
  /** The unseal keys and the token that count now. @type {Secrets} */
  secrets = {};
  /** The keys whose writes were confirmed. @type {string[]} */
  confirmed = [];

  /** @param {string} program @param {number} size @param {string} folder */
  constructor(program, size, folder) {
    execFileSync("ip", ["link", "set", "lo", "up"]);
    this.program = program;
    this.folder = folder;
    this.system = /** @type {System} */ (SYSTEMS[program]);
    const servers = Array.from({ length: size }, (_, at) => {
      const [name, host] = [`s${at + 1}`, `10.0.0.${at + 1}`];
      const files = { data: name, config: `${name}.json`, log: `${name}.log` };
      const paths = Object.entries(files).map(([key, file]) => [key, path.join(folder, file)]);
      return { name, id: name, host, firstHost: host, expects: size, changes: {}, ...Object.fromEntries(paths) };
    });
    this.servers = /** @type {Servers} */ (servers);
  }

  /** @param {Server} server */
  url = (server) => `http://${server.host}:${this.system.port}`;
  /** @param {Server} server */
  address = (server) => `${server.host}:${this.system.raftPort}`;
  /** @param {Server} server */
  id = (server) => (this.system.idFile ? readFileSync(path.join(server.data, this.system.idFile), "utf8") : server.id);
  /** @param {Server} server @param {string} folder */
  keyrings = (server, folder) =>
    readdirSync(path.join(server.data, folder))
      .filter((file) => file.endsWith(".keyring"))
      .map((file) => path.join(server.data, folder, file));
  running = () => this.servers.filter((server) => server.process);

  /** Starts a server, unless it runs. Waits until it answers or has ended. @param {Server} server */
  async start(server) {
    if (server.process) return;

    execFileSync("ip", ["address", "replace", `${server.host}/32`, "dev", "lo"]);
    mkdirSync(server.data, { recursive: true });
    writeFileSync(server.config, JSON.stringify({ ...this.system.settings(this, server), ...server.changes }));

    const log = openSync(server.log, "a");
    /** @type {SpawnOptions} */
    const options = { stdio: ["ignore", log, log], env: { PATH: process.env.PATH } };
    server.process = launch(this.program, this.system.words(server), options);
    server.process.on("exit", () => (server.process = undefined));

    const listens = () => execFileSync("ss", ["-Hltn", `src ${server.host}:${this.system.port}`]).length > 0;
    await until(`${server.name} listens`, () => !server.process || listens());
  }

  /** Like systemd, this kills a server that takes too long. @param {Server} server @param {NodeJS.Signals} signal */
  async stop(server, signal = "SIGTERM") {
    const child = server.process;
    if (!child?.kill(signal)) return;

    const timer = setTimeout(() => child.kill("SIGKILL"), 12_000);
    await once(child, "exit");
    clearTimeout(timer);
  }

  /**
   * Returns the answer to a request, or `undefined` after an error.
   * @param {Server} server
   * @param {string} method
   * @param {string} route
   * @param {unknown} [body]
   * @returns {Promise<Answer>}
   */
  async ask(server, method, route, body, patience = 5_000) {
    const headers = this.secrets.token ? { Authorization: `Bearer ${this.secrets.token}` } : {};
    const request = { method, headers, body: JSON.stringify(body), signal: AbortSignal.timeout(patience) };
    try {
      const answer = await fetch(this.url(server) + route, request);
      const text = await answer.text();
      return answer.ok ? JSON.parse(text || "{}") : undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * Repeats a request until it succeeds.
   * @param {Server} server
   * @param {string} method
   * @param {string} route
   * @param {unknown} [body]
   * @returns {Promise<Answer>}
   */
  async insist(server, method, route, body) {
    let answer;
    const isAnswered = async () => (answer = await this.ask(server, method, route, body, 40_000));
    await until(`${server.name} answers ${route}`, isAnswered);
    return answer;
  }

  /** Runs a command as an operator on this server. @param {Server} server @param {string} command */
  async shell(server, command, input = "") {
    const [url, token] = [this.url(server), this.secrets.token ?? ""];
    const env = {
      PATH: process.env.PATH,
      HOME: this.folder,
      CHECKPOINT_DISABLE: "1",
      VAULT_ADDR: url,
      NOMAD_ADDR: url,
      CONSUL_HTTP_ADDR: url,
      VAULT_TOKEN: token,
      NOMAD_TOKEN: token,
      CONSUL_HTTP_TOKEN: token,
      ...(command.includes("--endpoints") ? {} : { ETCDCTL_ENDPOINTS: url }),
    };
    const child = launch("timeout", ["60", "sh", "-c", `exec 2>&1; ${command}`], { env });
    child.stdin.on("error", () => {}).end(input);

    const [chunks, [code]] = await Promise.all([child.stdout.toArray(), once(child, "exit")]);
    return { output: Buffer.concat(chunks).toString(), works: code === 0 };
  }

  /** Starts the cluster, and writes through each server. */
  async begin() {
    await Promise.all(this.servers.map((server) => this.start(server)));
    await this.system.initialize?.(this);
    await this.verify(this.servers);
  }

  async leader() {
    for (const server of this.running()) {
      const status = await this.ask(server, ...this.system.status);
      if (status && this.system.leads(status, server)) return server;
    }
    return assert.fail("no server leads");
  }

  /**
   * Checks that exactly these servers vote, that each takes a write, and that each has the confirmed ones.
   * @param {Server[]} servers
   */
  async verify(servers) {
    for (const server of servers) {
      const key = `key${this.confirmed.length}`;
      await until(`${server.name} takes a write`, () => this.ask(server, ...this.system.put(key)));
      this.confirmed.push(key);
    }

    const [first] = /** @type {Servers} */ (servers);
    const voters = async () => (await this.shell(first, `sleep 2; ${this.system.list}`)).output;
    const allVote = async () => (await voters()).match(this.system.voter)?.length === servers.length;
    await until(`${servers.length} servers vote`, allVote);

    for (const server of servers) {
      for (const key of this.confirmed) {
        assert.equal(this.system.value(await this.insist(server, ...this.system.get(key))), key);
      }
    }
  }
}
