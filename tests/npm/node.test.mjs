// `raftarium/node`: three servers in simulated time, with a network that loses and reorders messages, and with crashes.

import assert from "node:assert/strict";
import { test } from "node:test";

import { RaftariumError, RaftNode } from "raftarium/node";

import { importInstalled } from "./harness.mjs";

const IDS = [1, 2, 3];
const encode = (text) => new TextEncoder().encode(text);
const decode = (bytes) => new TextDecoder().decode(bytes);

/** Three servers. Each of them keeps the list of all commands. */
class World {
  now = 0;
  timers = [];
  servers = new Map();
  disks = new Map(IDS.map((id) => [id, []]));
  /** The ids of the servers whose lists survive a crash, as in a database. */
  durable = [];
  /** The lists of these servers at their last crash. */
  databases = new Map();
  /** The number of starts that have found commands in a database. */
  restarts = { withSnapshot: 0, withoutSnapshot: 0 };
  usesFirstStart = false;
  loss = 0;
  #state;

  constructor(seed, options = {}) {
    this.#state = seed;
    this.options = options;
  }

  /** Returns a random number from 0 to 1 (mulberry32). */
  random() {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  after(milliseconds, act) {
    const timer = { at: this.now + milliseconds, act };
    this.timers.push(timer);
    return timer;
  }

  async start(id) {
    const server = { list: [...(this.databases.get(id) ?? [])] };
    this.servers.set(id, server);
    const alive = () => this.servers.get(id) === server;
    const disk = this.disks.get(id);
    server.node = await RaftNode.start({
      id,
      voters: IDS,
      seed: 1,
      firstStart: this.usesFirstStart ? disk.length === 0 : null,
      storage: {
        load: async () => [...disk],
        save: ({ records, replace }) =>
          new Promise((resolve) => {
            server.write = () => {
              server.write = undefined;
              disk.splice(replace ? 0 : disk.length, disk.length, ...records);
              resolve();
            };
            if (server.node) this.after(this.random() * 40, () => alive() && server.write());
            else server.write();
          }),
      },
      send: (to, bytes) => {
        if (!alive() || this.random() < this.loss) return;
        this.after(1 + this.random() * 20, () => this.servers.get(to)?.node?.receive(bytes));
      },
      apply: (command) => server.list.push(decode(command)),
      snapshot: () => encode(JSON.stringify(server.list)),
      restore: (bytes) => {
        server.list = JSON.parse(decode(bytes));
      },
      changed: () => assert.ok(server.node, "the functions can use the server"),
      clock: {
        now: () => this.now,
        setTimeout: (act, milliseconds) => this.after(milliseconds, () => alive() && act()),
        clearTimeout: (timer) => {
          this.timers = this.timers.filter((other) => other !== timer);
        },
      },
      ...this.options,
    });
    if (this.databases.get(id)?.length > 0) this.restarts[server.node.applied > 0 ? "withSnapshot" : "withoutSnapshot"] += 1;
    return server.node;
  }

  async crash(id) {
    const { node, write, list } = this.servers.get(id);
    if (this.durable.includes(id)) this.databases.set(id, list);
    this.servers.delete(id);
    node.close();
    // The disk contains all of the last write or none of it.
    if (this.random() < 0.5) write?.();
    await settle();
  }

  /** Plays one event after the other until `wanted` holds. */
  async until(story, wanted) {
    const limit = this.now + 60_000;
    while (!wanted()) {
      assert.ok(this.now < limit, `within a minute: ${story}`);
      const next = this.timers.reduce((first, timer) => (timer.at < first.at ? timer : first));
      this.timers.splice(this.timers.indexOf(next), 1);
      this.now = Math.max(this.now, next.at);
      next.act();
      await settle();
    }
  }

  leader() {
    return [...this.servers.values()].find(({ node }) => node?.role === "leader")?.node;
  }

  /** Writes a command, and tries again until a server confirms it. */
  async write(command) {
    let answer;
    while (answer === undefined) {
      await this.until("a leader", () => this.leader());
      let failed = false;
      this.leader().propose(encode(command)).then((length) => (answer = length), () => (failed = true));
      await this.until(`an outcome for ${command}`, () => answer !== undefined || failed);
    }
    return answer;
  }

  lists() {
    return [...this.servers.values()].map(({ list }) => list);
  }

  async agreement(length) {
    // A command with an unknown outcome may still arrive, so the copies may differ for a moment.
    await this.until("equal copies", () => {
      const [first, ...others] = this.lists();
      return first.length >= length && others.every((list) => String(list) === String(first));
    });
    const [first] = this.lists();
    return first;
  }
}

const settle = () => new Promise(setImmediate);

test("confirmed commands survive lost messages and crashes, in memory and in a database", async () => {
  const restarts = [];
  for (let seed = 1; seed <= 20; seed += 1) {
    const world = new World(seed, { snapshotAfterEntries: [10, 25, 10_000][seed % 3] });
    world.durable = IDS.filter(() => world.random() < 0.6);
    world.usesFirstStart = seed % 2 === 0;
    restarts.push(world.restarts);
    for (const id of IDS) await world.start(id);
    world.loss = 0.1;
    const confirmed = [];
    let open = 0;
    for (let step = 0; step < 60; step += 1) {
      const running = [...world.servers.keys()];
      const id = running[Math.floor(world.random() * running.length)];
      const command = `seed ${seed}, command ${step}`;
      open += 1;
      // Followers forward the command to the leader.
      world.servers.get(id).node.propose(encode(command)).then(
        (length) => confirmed.push([length, command]),
        (error) => assert.ok(error instanceof RaftariumError, error),
      ).finally(() => (open -= 1));
      const until = world.now + world.random() * 200;
      world.after(until - world.now, () => {});
      await world.until("the next step", () => world.now >= until);
      if (world.random() < 0.2 && running.length === 3) await world.crash(id);
      for (const down of IDS) if (!world.servers.has(down) && world.random() < 0.3) await world.start(down);
    }
    world.loss = 0;
    for (const id of IDS) if (!world.servers.has(id)) await world.start(id);
    await world.until("an outcome for every command", () => open === 0);
    const length = await world.write("last");
    const list = await world.agreement(length);
    assert.ok(confirmed.length >= 20, `seed ${seed}: only ${confirmed.length} commands were confirmed`);
    for (const [position, command] of confirmed) {
      assert.ok(list.includes(command), `seed ${seed}: ${command} is lost`);
      // There is no answer if this server received the command in a snapshot.
      if (position !== undefined) assert.equal(list[position - 1], command);
    }
    assert.equal(new Set(list).size, list.length, "no command was applied twice");
  }
  for (const kind of ["withSnapshot", "withoutSnapshot"]) assert.ok(restarts.filter((counts) => counts[kind] > 0).length >= 5, kind);
});

test("a snapshot brings an empty server up to date, and shortens the log", async () => {
  const world = new World(1, { snapshotAfterEntries: 100 });
  await world.start(1);
  await world.start(2);
  const long = "x".repeat(100);
  let length;
  for (let count = 0; count < 1_000; count += 1) length = await world.write(`${long} ${count}`);
  const bytes = world.disks.get(1).reduce((sum, record) => sum + record.length, 0);
  assert.ok(bytes < 1_500 * long.length, `${bytes} bytes are a snapshot and a short log`);

  let installed;
  world.options.restore = (snapshot) => {
    installed = JSON.parse(decode(snapshot));
    world.servers.get(3).list = installed;
  };
  await world.start(3);
  const list = await world.agreement(length);
  assert.equal(list.length, 1_000);
  assert.ok(installed.length > 400, "the server received a snapshot");

  // All servers start again from their snapshots.
  delete world.options.restore;
  for (const id of IDS) await world.crash(id);
  for (const id of IDS) await world.start(id);
  assert.equal(await world.write("after the restart"), 1_001);
  await world.agreement(1_001);
});

test("a new server replaces one that has lost its storage", async () => {
  const world = new World(7);
  for (const id of IDS) await world.start(id);
  await world.write("x");
  const leader = world.leader();
  const [lost, other] = IDS.filter((id) => id !== leader.id);
  await world.crash(lost);
  world.disks.set(4, []);
  world.options = { voters: [] };
  const node = await world.start(4);
  assert.deepEqual(node.voters, []);

  const voters = [leader.id, other, 4].sort();
  await assert.rejects(world.servers.get(other).node.setVoters(voters), { name: "RaftariumError", code: "not-leader" });
  await assert.rejects(leader.setVoters([]), { code: "change-refused" });
  await assert.rejects(leader.setVoters(["4"]), { code: "invalid-argument" });
  let changed = false;
  leader.setVoters(voters).then(() => (changed = true));
  await world.until("the change", () => changed);
  await world.until("the new voters on every server", () =>
    [...world.servers.values()].every((server) => String(server.node.voters) === String(voters)));
  // The new server votes: it and one other are a majority.
  await world.crash(other);
  await world.write("y");
  await world.agreement(2);

  // The new server has stored its initial state, too.
  world.durable = [4];
  await world.crash(4);
  await world.start(4);
  await world.write("z");
  assert.deepEqual(await world.agreement(3), ["x", "y", "z"]);
});

test("a read waits until the server has applied all confirmed commands", async () => {
  const world = new World(2);
  for (const id of IDS) await world.start(id);
  await world.write("x");
  const follower = IDS.map((id) => world.servers.get(id)).find(({ node }) => node.role === "follower");
  await world.write("y");
  let seen;
  follower.node.read().then(() => (seen = [...follower.list]));
  await world.until("the read", () => seen);
  assert.deepEqual(seen, ["x", "y"]);
});

test("invalid messages are refused, and change nothing", async () => {
  const world = new World(3);
  const messages = [];
  for (const id of IDS) await world.start(id);
  const { node } = world.servers.get(1);
  const receive = node.receive.bind(node);
  node.receive = (bytes) => {
    messages.push(bytes);
    return receive(bytes);
  };
  for (const command of "abcdefghij") await world.write(command);
  const status = () => [node.role, node.term, node.leader, node.applied];
  const was = status();
  for (const garbage of [[], [0], [255, 255, 255], Array(10_000).fill(255), Array(1_000).fill(1)]) {
    const error = receive(Uint8Array.from(garbage));
    assert.ok(error instanceof RaftariumError);
    assert.equal(error.code, "invalid-message");
  }
  await settle();
  assert.deepEqual(status(), was);
  assert.ok(messages.length > 10);
  // Messages with any changed byte are refused, or are valid, but never cause a panic.
  for (const message of messages.slice(0, 50)) {
    for (let at = 0; at < message.length; at += 1) {
      const changed = Uint8Array.from(message);
      changed[at] ^= 1 << (at % 8);
      receive(changed);
      await settle();
    }
    assert.equal(receive(message.slice(0, -1))?.code, "invalid-message");
  }
  assert.throws(() => receive("text"), { name: "RaftariumError", code: "invalid-argument" });
  await assert.rejects(node.propose("text"), { name: "RaftariumError", code: "invalid-argument" });
});

test("invalid options are refused", async () => {
  const storage = { load: async () => [], save: async () => assert.fail("nothing is saved") };
  const nothing = () => {};
  const valid = { id: 1, voters: [1], storage, send: nothing, apply: nothing, snapshot: nothing, restore: nothing };
  const cases = [
    [undefined, "invalid-argument"],
    [{ ...valid, id: 0 }, "invalid-argument"],
    [{ ...valid, id: "1" }, "invalid-argument"],
    [{ ...valid, voters: [0] }, "invalid-argument"],
    [{ ...valid, voters: [1, 1] }, "out-of-range"],
    [{ ...valid, storage: {} }, "invalid-argument"],
    [{ ...valid, aply: nothing }, "invalid-argument"],
    [{ ...valid, heartbeatInterval: NaN }, "invalid-argument"],
    [{ ...valid, heartbeatInterval: 500 }, "out-of-range"],
    [{ ...valid, electionTimeoutMin: 1e300 }, "out-of-range"],
  ];
  for (const [options, code] of cases) {
    await assert.rejects(RaftNode.start(options), (error) => error instanceof RaftariumError && error.code === code, code);
  }
});

test("damaged storage is refused", async () => {
  const world = new World(4);
  for (const id of IDS) await world.start(id);
  for (const command of ["a", "b", "c"]) await world.write(command);
  await world.agreement(3);
  for (const id of IDS) await world.crash(id);
  const disk = world.disks.get(1);
  const intact = [...disk];
  assert.ok(intact.length > 3);
  const damage = [
    () => disk.splice(1, 1),
    () => disk.splice(0, 1),
    () => disk.splice(1, 0, disk[1]),
    () => (disk[0] = disk[0].with(5, disk[0][5] ^ 1)),
    () => (disk[2] = disk[2].slice(1)),
    () => (disk[2] = new Uint8Array()),
  ];
  for (const spoil of damage) {
    spoil();
    await assert.rejects(world.start(1), { name: "RaftariumError", code: "damaged-storage" });
    disk.splice(0, disk.length, ...intact);
  }
  world.disks.set(2, disk);
  await assert.rejects(world.start(2), { name: "RaftariumError", code: "foreign-storage" });
});

test("a server stops if its storage or its state machine fails", async () => {
  const failure = new Error("broken");
  const fail = () => {
    throw failure;
  };
  let broken = false;
  const save = async () => broken && fail();
  for (const [option, code] of [["storage", "storage-failed"], ["apply", undefined]]) {
    const world = new World(5);
    for (const id of IDS) await world.start(id);
    await world.write("x");
    await world.crash(1);
    world.options = { storage: { storage: { load: async () => world.disks.get(1), save } }, apply: { apply: fail } }[option];
    broken = false;
    const node = await world.start(1);
    broken = true;
    let error;
    node.closed.catch((reason) => (error = reason));
    await world.until("a leader", () => world.leader());
    world.leader().propose(encode("y")).catch(() => {});
    await world.until(`the end of the server after an error in ${option}`, () => error);
    assert.equal(error.code, code);
    assert.equal(error.cause ?? error, failure);
    await assert.rejects(node.propose(encode("y")), { code: "closed" });
    assert.equal(node.receive(encode("y")), undefined, "a stopped server ignores messages");
  }
});

test("after a panic, every server throws an error", async () => {
  const world = new World(6);
  const node = await world.start(1);
  const { panicOnPurpose } = await importInstalled("node-pkg/raftarium_node.js");
  assert.throws(panicOnPurpose, WebAssembly.RuntimeError);
  node.closed.catch(() => {});
  await assert.rejects(node.propose(encode("x")), { name: "RaftariumError", code: "panic", message: /on purpose/ });
  await assert.rejects(world.start(2), { code: "panic" });
});
