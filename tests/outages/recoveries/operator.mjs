// @ts-check
// An operator who takes printed steps literally. A step that this operator doesn't understand is an error.

import assert from "node:assert/strict";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { until } from "../cluster.mjs";

/** @import { Cluster, Server } from "./cluster.mjs" */
/** @typedef {{ text: string, commands: string[], server?: string | null, untried?: boolean }} Step */

/** Steps that change nothing here. */
const REMARK =
  /^(The cluster|Vault starts|Find out|Look for|Check|Choose|Compare|If|Keep|Add each|Set) /;
const PROCESS = /^(Stop|Start|Restart) (.+?)(?: with (.+?))?(?:, one at a time)?\.(?: |$)/;

/** @param {string} text @param {RegExp} pattern */
const last = (text, pattern) => [...text.matchAll(pattern)].at(-1)?.[1];

export class Operator {
  /** The output of all commands so far. */
  #printed = "";
  /** The server whose data differs, once the hashes have shown it. @type {Server | undefined} */
  #odd;

  /** @param {Cluster} cluster */
  constructor(cluster) {
    this.cluster = cluster;
    this.original = cluster.secrets;
  }

  /** @param {Step} step */
  async follow(step) {
    if (step.text.startsWith("Choose the server whose hash differs")) this.#odd = this.#findOdd();
    if (this.#odd) {
      const { name } = this.#odd;
      step = { ...step, text: step.text.replaceAll("ODD_SERVER", name), server: name };
    }

    console.log(step.text);
    if (step.text.startsWith("If no majority")) return;
    if (step.text.startsWith("Ask advise")) return this.#followAdvise(step);
    if (step.text.includes("Wait first")) await sleep(5_000);

    const [, verb, who = "", settings] = PROCESS.exec(step.text) ?? [];
    if (verb) return this.#control(verb, this.#named(who), settings ?? "");
    if (step.text.includes("the old ID again")) return this.#named(step.text).forEach((it) => this.#giveId(it, step));

    const name = /** @type {string} */ (step.server);
    if (step.text.includes("if the list has it") && !(await this.#isListed(name))) return;

    await this.#correct(step.text);
    if (step.commands.length > 0) return this.#run(step);
    assert.ok(REMARK.test(step.text) || step.text.includes("correct the setting"), "the operator can't take this step");
  }

  /** Takes the steps that the command of this step prints. @param {Step} step @returns {Promise<void>} */
  async #followAdvise(step) {
    const { cluster } = this;
    const { output } = await cluster.shell(await cluster.leader(), `${step.commands[0]} --json`);
    /** @type {Step[]} */
    const steps = JSON.parse(output).recovery_steps;

    // `explain` has made the copy, and `mkdir` refuses to make it again.
    for (const next of steps.filter(({ text }) => !text.includes("copy the data folder"))) await this.follow(next);
  }

  #findOdd() {
    const hashes = [...this.#printed.matchAll(/^(http\S+), (\d+)$/gm)];
    const url = hashes.find(([, , hash]) => hashes.filter((other) => other[2] === hash).length === 1)?.[1];
    return this.cluster.servers.find((server) => this.cluster.url(server) === url) ?? assert.fail("no hash differs");
  }

  /** Autopilot removes dead servers by itself. @param {string} name */
  async #isListed(name) {
    const { cluster } = this;
    return (await cluster.shell(await cluster.leader(), cluster.system.list)).output.includes(name);
  }

  /** Finds a server's old ID in its log, and puts it where the step says. @param {Server} server @param {Step} step */
  #giveId(server, step) {
    const listed = new RegExp(`initial configuration.*ID:(\\S+) Address:${server.host}:`, "g");
    server.id = /** @type {string} */ (last(readFileSync(server.log, "utf8"), listed));

    const file = /the file (\S+)/.exec(step.text)?.[1];
    assert.ok(file, "the step names no file");
    if (this.cluster.system.idFile) writeFileSync(path.join(server.data, file), server.id);
  }

  /** Follows advice that has no command for the change itself. @param {string} text */
  async #correct(text) {
    const { cluster } = this;
    if (text.includes("correct the setting that")) this.#named(text).forEach((server) => (server.changes = {}));
    if (text.includes("the program that has the port")) {
      for (const { name, intruder } of this.#named(text)) {
        assert.ok(intruder, `no program has the port of ${name}`);
        intruder.close();
      }
    }

    const folder = /keyring in its folder (\S+)/.exec(text)?.[1];
    if (!folder) return;

    for (const server of cluster.servers.filter(({ gossipKey }) => gossipKey)) {
      await cluster.stop(server);
      for (const file of cluster.keyrings(server, folder)) renameSync(file, `${file}.old`);
      server.gossipKey = undefined;
      await cluster.start(server);
    }
  }

  /** Returns the servers that a text names. @param {string} text */
  #named(text) {
    const { servers } = this.cluster;
    return /^(all|each) server/.test(text) ? servers : servers.filter(({ name }) => text.includes(name));
  }

  /** @param {string} verb @param {Server[]} servers @param {string} settings */
  async #control(verb, servers, settings) {
    assert.notEqual(servers.length, 0, "the step names no server");
    if (verb !== "Start") await Promise.all(servers.map((server) => this.cluster.stop(server)));
    if (verb === "Stop") return;

    for (const server of servers) {
      if (settings.includes("NEW_DATA_DIR")) server.data += ".new";
      if (settings.includes("bootstrap_expect=1")) server.expects = 1;
      if (settings.includes("its usual bootstrap_expect")) server.expects = this.cluster.servers.length;
      for (const [, flag = "", value = ""] of this.#fill(settings, server).matchAll(/--([\w-]+)=(\S+)/g)) {
        server.changes[flag] = /^\d+$/.test(value) ? Number(value) : value;
      }
    }
    await Promise.all(servers.map((server) => this.cluster.start(server)));
  }

  /** @param {Step} step */
  async #run(step) {
    const { cluster } = this;
    const asksAll = /ask each server/.test(step.text);
    const named = this.#named(step.server ?? /^On (.+?), [a-z]+ /.exec(step.text)?.[1] ?? "");
    const onNamed = named.length > 0 && !step.text.includes("Ask a server that runs");
    const servers = asksAll ? cluster.running() : onNamed ? named : cluster.running().slice(0, 1);
    if (step.commands.some((command) => command.includes("LEADER_"))) this.leader = await cluster.leader();

    for (const server of servers) {
      for (const printed of step.commands) {
        const command = step.text.includes("Before etcd 3.5") ? printed.replace("etcdutl", "etcdctl") : printed;
        // A broken server needn't answer a question about its state.
        const isDone = async () => (await this.#type(server, this.#fill(command, server, named[0]))) || asksAll;
        const mayRepeat = /list|health|join|add|remove|unseal|bootstrap|restore|init|login/.test(command);
        if (mayRepeat) await until(command, async () => (await isDone()) || sleep(3_000));
        else assert.ok(await isDone(), `${command} has failed`);
      }
    }
    if (step.text.includes("original")) cluster.secrets = this.original;
  }

  /**
   * Runs a command, and answers its prompts. Returns whether it has succeeded.
   * @param {Server} server
   * @param {string} command
   */
  async #type(server, command) {
    const { cluster } = this;
    const { keys, token } = cluster.secrets;
    /** @type {Record<string, (string | undefined)[] | undefined>} */
    const prompts = { "vault operator unseal": keys, "vault login": [token] };

    for (const answer of prompts[command] ?? [""]) {
      const { output, works } = await cluster.shell(server, `${command} ${answer}`);
      console.log(`  ${server.name}$ ${command}\n${output.replace(/^/gm, "    ")}`);
      this.#printed += output;
      if (!works) return false;

      const temporary = /(?:Initial Root Token:|Secret ID +=|SecretID:) +(\S+)/.exec(output)?.[1];
      const printedKeys = [...output.matchAll(/Unseal Key [1-3]: (\S+)/g)].map(([, key = ""]) => key);
      if (temporary) cluster.secrets = { token: temporary, keys: printedKeys };
    }
    return true;
  }

  /**
   * Replaces the words in capitals by the values that an operator has at hand.
   * @param {string} line
   * @param {Server} server The server on which the command runs.
   * @param {Server} subject The server that the step is about.
   */
  #fill(line, server, subject = server) {
    const { cluster } = this;
    const other = cluster.running().find((one) => one !== server) ?? server;
    /** @type {Record<string, (server: Server) => string | undefined>} */
    const values = {
      ADDRESS_OF: cluster.address,
      CLIENT_URL: () => cluster.url(other),
      DATA_DIR: () => server.data,
      ID_OF: cluster.id,
      INITIAL_CLUSTER: () => last(this.#printed, /ETCD_INITIAL_CLUSTER="(.*)"/g),
      LEADER_API_URL: () => cluster.url(/** @type {Server} */ (this.leader)),
      MEMBER_ID: () =>
        last(this.#printed, new RegExp(`^(\\w+), \\w+, ${subject.name}, `, "gm")) ?? cluster.id(subject),
      NAME: () => server.name,
      NEW_DATA_DIR: () => `${server.data}.new`,
      OTHER_HOST: () => other.host,
      PEER_URL: () => `http://${cluster.address(server)}`,
      QUOTA_BYTES: () => String(2 ** 30),
    };
    return line.replace(/\b([A-Z]+(?:_[A-Z]+)+|NAME)(?:_(s\d)[.\w]*)?\b(?!=3)/g, (_, word, name) => {
      assert.ok(values[word], `${word} has no value in: ${line}`);
      const meant = name ? /** @type {Server} */ (this.#named(name)[0]) : server;
      return String(values[word](meant));
    });
  }
}
