// @ts-check
// Runs an own state machine on `RaftNode` in a world, and records its messages and the hashes of its states.

import { describe } from "../check-pkg/raftarium_check.js";
import { RaftNode } from "../node.js";
import { virtual } from "./globals.js";
import { endOf } from "./plan.js";
import { hashOf, randomOf } from "./random.js";
import { Recording } from "./recording.js";
import { short, show } from "./text.js";
import { World } from "./world.js";

/** @typedef {import("../testing.js").StateMachine} StateMachine */
/** @typedef {import("./hunt.js").Problem} Problem */

/**
 * @typedef {object} Process
 * @property {number} id
 * @property {number} boot
 * @property {() => number} random
 * @property {StateMachine} [machine]
 * @property {import("../node.js").RaftNode} [node]
 * @property {number} index The index of the last command in its state.
 */

/** The time of a write to a disk, the time for a cluster to recover, and the time between two looks at it, in milliseconds. */
const [WRITE, PATIENCE, TICK] = [2, 10_000, 50];
/** Between two calls of its surroundings, `RaftNode` waits for fewer promises than this. */
const PROMISES = 12;
const SNAPSHOT_AFTER = 4;

/** Returns one character for each byte. @param {Uint8Array} bytes */
const binary = (bytes) => Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");

/** @param {Uint8Array} bytes */
function readable(bytes) {
  const text = new TextDecoder().decode(bytes);
  return /[\p{Cc}\uFFFD]/u.test(text) ? `the bytes ${Array.from(bytes.subarray(0, 64)).join(" ")}` : text;
}

/** JSON drops the contents of maps and sets. @param {unknown} value */
const textOf = (value) =>
  JSON.stringify(value, (_, item) => (item instanceof Map || item instanceof Set ? [...item] : typeof item === "bigint" ? `${item}n` : item)) ?? "";

/** Returns both texts around their first difference. @param {string} one @param {string} other */
function difference(one, other) {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at += 1;
  return [one, other].map((text) => (at > 40 ? "…" : "") + short(text.slice(Math.max(0, at - 40)), 90));
}

export class Machines {
  /** @type {import("../testing.js").Failure["moments"]} */
  moments = [];
  /** @type {Problem | undefined} */
  #problem;
  /** The running processes. @type {Map<number, Process>} */
  #running = new Map();
  /** @type {Map<number, { boot: number, records: Uint8Array[], random: () => number }>} */
  #disks = new Map();
  /** The command at each index. @type {Map<number, string>} */
  #commands = new Map();
  /** The index of each snapshot, by its bytes. @type {Map<string, number>} */
  #snapshots = new Map();
  /** The origin and the text of each state, by its line. @type {Map<number, { id: number, index: number, text: string, isRestored: boolean }>} */
  #states = new Map();
  /** @type {Promise<unknown>[]} */
  #starting = [];
  /** The number of calls that the nodes have made. */
  #calls = 0;
  #surroundings = { id: 0, now: 0, random: () => 0 };
  #within = virtual(() => this.#surroundings);
  #plan;
  #options;

  /** @param {import("./plan.js").Plan} plan @param {import("../testing.js").MachineTestOptions<any>} options */
  constructor(plan, options) {
    this.#plan = plan;
    this.#options = options;
    this.world = new World(plan);
    this.recording = new Recording({ test: `seed ${plan.seed}` });
  }

  /** Plays the plan, and returns its first problem. @param {import("./recording.js").Check} check */
  async play(check) {
    const { world } = this;
    for (const id of world.ids) this.restart(id);
    for (const fault of this.#plan.faults) world.plan(fault, this);
    for (const { at, number } of this.#plan.commands) world.after(at, () => this.#propose(number));
    await this.#pass(endOf(this.#plan) + TICK);
    const until = world.now + PATIENCE;
    const haveAgreed = () => this.leader() && new Set(Array.from(this.#running.values(), ({ node }) => node?.applied)).size === 1;
    while (!this.#problem && !haveAgreed() && world.now < until) await this.#pass(TICK);
    const sentences = ["Ten seconds after the faults, the servers still have not applied the same commands."];
    if (!haveAgreed()) this.#problem ??= { kind: "progress", title: "The cluster makes no progress", sentences };
    for (const { node } of this.#running.values()) node?.close().catch(() => {});
    this.#running.clear();
    const found = this.recording.judge(check);
    return found ? this.#withCommand(found) : this.#problem;
  }

  leader() {
    const leaders = Array.from(this.#running.values()).flatMap(({ node }) => (node?.role === "leader" ? [node] : []));
    return leaders.sort((a, b) => b.term - a.term)[0]?.id;
  }

  /** @param {string} words */
  note(words, weight = 1) {
    if (weight > 0) this.moments.push({ at: this.world.now, words });
  }

  /** `RaftNode` keeps its own timers. */
  timeOut() {}

  /** @param {number} id */
  crash(id) {
    const process = this.#running.get(id);
    if (!process) return false;
    this.#running.delete(id);
    process.node?.close().catch(() => {});
    this.note(`S${id} crashes.`);
    return true;
  }

  /** @param {number} id */
  restart(id) {
    const { world } = this;
    const disk = this.#disks.get(id) ?? { boot: 0, records: [], random: randomOf(this.#plan.seed, 3, id) };
    this.#disks.set(id, disk);
    /** @type {Process} */
    const process = { id, boot: (disk.boot += 1), random: disk.random, index: 0 };
    this.#running.set(id, process);
    if (disk.boot > 1) this.note(`S${id} restarts.`);
    /** Calls `act` later, unless the process has crashed. @param {number} delay @param {() => void} act */
    const later = (delay, act) => {
      const timer = { isSet: true };
      this.#calls += 1;
      world.after(delay, () => timer.isSet && this.#running.get(id) === process && act());
      return timer;
    };
    const write = (/** @type {import("../node.js").Write} */ { records, replace }) => (disk.records = [...(replace ? [] : disk.records), ...records]);
    const start = async () => {
      const machine = (process.machine = this.#call(process, "create", () => this.#options.create()));
      this.#look(process, "");
      process.node = await RaftNode.start({
        id,
        voters: world.ids,
        seed: this.#plan.seed + disk.boot,
        snapshotAfterEntries: this.#plan.seed % 3 === 0 ? 10_000 : SNAPSHOT_AFTER,
        // Timers of `RaftNode` count microseconds.
        clock: { now: () => world.now, setTimeout: (act, delay) => later(Math.ceil(delay), act), clearTimeout: (timer) => timer && (timer.isSet = false) },
        storage: {
          load: async () => disk.records,
          // The start can't wait for virtual time.
          save: async (given) => (process.node ? new Promise((done) => later(WRITE, () => done(write(given)))) : write(given)),
        },
        send: (to, message) => this.#running.get(id) === process && this.#send(id, to, message),
        apply: (command, index) => this.#apply(process, command, index),
        snapshot: () => this.#snapshot(process),
        restore: (bytes) => {
          this.#call(process, "restore", () => machine.restore(bytes));
          process.index = this.#snapshots.get(binary(bytes)) ?? 0;
          this.#look(process, "restore");
        },
        changed: () => process.node && this.#record(process, `"currentTerm":${process.node.term},"role":"${process.node.role}"`),
        onError: (error) => this.#fail(process, "a call of RaftNode", error),
      });
    };
    this.#starting.push(start().catch((error) => this.#fail(process, "its start", error)));
  }

  /** @param {number} time */
  async #pass(time) {
    const until = this.world.now + time;
    do {
      if (this.#starting.length > 0) await Promise.all(this.#starting.splice(0));
      for (let quiet = 0, seen = this.#calls; quiet < PROMISES; seen = this.#calls) {
        await undefined;
        quiet = seen === this.#calls ? quiet + 1 : 0;
      }
    } while (!this.#problem && this.world.step(until));
  }

  /** @param {number} from @param {number} to @param {Uint8Array} message */
  #send(from, to, message) {
    const fields = describe(message);
    this.#calls += 1;
    if (fields) this.recording.add(this.world.now, `"from":${from},${fields}`);
    const arrive = () => this.world.isCut(from, to) || this.#running.get(to)?.node?.receive(message);
    this.world.send(from, to, (delay, isLost) => isLost || this.world.after(delay, arrive));
  }

  /** A command waits for a leader. @param {number} number */
  #propose(number) {
    const process = this.#running.get(this.leader() ?? 0);
    if (!process?.node) return this.world.after(TICK, () => this.#propose(number));
    const random = randomOf(this.#plan.seed, 4, number);
    try {
      const command = this.#call({ ...process, random }, "command", () => bytesOf("command", this.#options.command(random, process.machine)));
      // A command may get lost in a fault.
      process.node.propose(command, { timeout: Infinity }).catch(() => {});
    } catch {
      // `#call` has noted the problem.
    }
  }

  /** @param {Process} process @param {Uint8Array} command @param {number} index */
  #apply(process, command, index) {
    if (!this.#commands.has(index)) {
      this.#commands.set(index, short(readable(command), 200));
      this.note(`S${process.id} is the first to apply entry ${index}: ${this.#commands.get(index)}`);
    }
    process.index = index;
    const answer = this.#call(process, `apply of entry ${index}`, () => process.machine?.apply(command, index));
    this.#look(process, "apply");
    return answer;
  }

  /** @param {Process} process */
  #snapshot(process) {
    const bytes = this.#call(process, "snapshot", () => bytesOf("snapshot", process.machine?.snapshot()));
    this.#snapshots.set(binary(bytes), process.index);
    return bytes;
  }

  /** Records the state, and checks the invariant. @param {Process} process @param {"" | "apply" | "restore"} cause */
  #look(process, cause) {
    const [{ id, index, machine }, { state, invariant }] = [process, this.#options];
    const whole = () => (state ? textOf(state(machine)) : binary(bytesOf("snapshot", machine?.snapshot())));
    const text = this.#call(process, state ? "state" : "snapshot", whole);
    this.#record(process, `"lastApplied":${index},"hash":${hashOf(text)}`);
    this.#states.set(this.recording.lines, { id, index, text, isRestored: cause === "restore" });
    const when = cause === "restore" ? `after it has restored a snapshot up to entry ${index}` : this.#after(index);
    const broken = (/** @type {string[]} */ more, /** @type {unknown} */ error = undefined) => {
      this.#problem ??= { kind: "invariant", title: "Your invariant is broken", sentences: [`S${id} breaks it ${when}`, ...more], error };
    };
    try {
      if (this.#within(() => invariant?.(machine)) === false) broken([]);
    } catch (error) {
      broken([short(String(error))], error);
    }
  }

  /** @param {number} index */
  #after(index) {
    return index === 0 ? "before the first command." : `after the command of entry ${index}: ${this.#commands.get(index)}`;
  }

  /** @param {Process} process @param {string} variables */
  #record(process, variables) {
    this.#calls += 1;
    if (this.#running.get(process.id) === process) this.recording.add(this.world.now, `"from":${process.id},"boot":${process.boot},"state":{${variables}}`);
  }

  /** Adds the command and both states to a finding about states. @param {Problem} problem @returns {Problem} */
  #withCommand(problem) {
    const [own, other] = [problem.line, problem.related?.[0]].map((line) => this.#states.get(line ?? 0));
    if (problem.kind !== "equal_states" || !own || !other) return problem;
    const decoded = (/** @type {string} */ text) => (this.#options.state ? text : readable(Uint8Array.from(text, (one) => one.charCodeAt(0))));
    const [ours, theirs] = difference(decoded(own.text), decoded(other.text));
    const where = own.isRestored ? `S${own.id} has restored a snapshot, so snapshot or restore loses something.` : `They first differ ${this.#after(own.index)}`;
    return { ...problem, sentences: [problem.sentences[0] ?? "", where, `S${own.id} has ${ours}`, `S${other.id} had ${theirs}`] };
  }

  /** Calls people's code with the clock and the random numbers of a server. @template T @param {Process} process @param {string} name @param {() => T} act */
  #call(process, name, act) {
    this.#surroundings = { id: process.id, now: this.world.now, random: process.random };
    try {
      const result = this.#within(act);
      if (!(result instanceof Promise)) return result;
      result.catch(() => {});
      throw new TypeError("it returns a promise, but a test needs the result at once");
    } catch (error) {
      this.#fail(process, name, error);
      throw error;
    }
  }

  /** @param {Process} process @param {string} name @param {unknown} error */
  #fail({ id }, name, error) {
    this.#problem ??= { kind: "exception", title: `S${id} throws an error in ${name}`, sentences: [short(String(error))], error };
  }
}

/** @param {string} name @param {unknown} value */
function bytesOf(name, value) {
  if (ArrayBuffer.isView(value)) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  throw new TypeError(`${name} returns ${show(value)}, but must return a Uint8Array`);
}
