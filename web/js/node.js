// The entry point `raftarium/node`: a Raft server that calls your storage, your transport and your state machine.

import * as generated from "./node-pkg/raftarium_node.js";
import { wasm } from "./node-pkg/raftarium_node_inline.js";
import { checked, timeOf, toBytes, toIds, toLimits } from "./node/arguments.js";
import { Calls } from "./node/calls.js";
import { clusterOf, withCluster } from "./node/cluster.js";
import { claim, Disk, loadRecords, replaceRecords } from "./node/disk.js";
import { checkFirstStart, confirmLoss, damaged, noticeIn, noticeOfLoss } from "./node/loss.js";
import { Queue } from "./node/queue.js";
import { prepareState, snapshotBytes } from "./node/snapshots.js";
import { RaftariumError } from "./shell/error.js";
import { load } from "./shell/load.js";
import { acceptProxies, markOriginal } from "./shell/proxy.js";
import { INSPECT, leaderWords } from "./shell/summary.js";
import { unpack } from "./shell/unpack.js";
import { warn } from "./shell/warn.js";

export { RaftariumError };

let loading;
let panic;

// The wasm is small. Inside the script, it needs no help from bundlers.
async function init() {
  await load(generated, unpack(wasm));
  generated.onPanic((story) => {
    panic ??= new RaftariumError({ code: "panic", message: `Raftarium crashed: ${story}` });
  });
}

// Calls the wasm. It throws plain data for a refusal, and errors only if it has crashed.
function call(act) {
  if (panic) throw panic;
  try {
    return act();
  } catch (thrown) {
    if (thrown?.code === "damaged-storage") throw damaged(thrown.message);
    if (!(thrown instanceof Error)) throw new RaftariumError(thrown);
    panic ??= new RaftariumError({ code: "panic", message: `Raftarium crashed: ${thrown.message}` }, { cause: thrown });
    throw panic;
  }
}

export class RaftNode {
  // For consoles. A browser shows only the first few fields.
  #summary;
  #core;
  #options;
  #disk;
  #queue;
  #status;
  // The last index in the state machine. The core counts a leader's snapshot before `restore` has got it.
  #applied;
  #isSnapshotQueued = false;
  #timer;
  #deadline;
  #turnPlanned = false;
  // Messages that wait for a write.
  #held = [];
  #calls;
  // Whether somebody has asked for `closed`, and will hear of an error.
  #isWatched = false;
  #end;
  #closed = new Promise((resolve, reject) => {
    this.#end = { resolve, reject };
  });

  static async start(options) {
    const valid = checked(options);
    await (loading ??= init());
    const release = await claim(valid.storage);
    try {
      return await RaftNode.#open({ ...valid, release });
    } catch (error) {
      await release().catch(() => {});
      throw error;
    }
  }

  static async #open(valid) {
    const loaded = await loadRecords(valid.storage);
    const [cluster, records] = clusterOf(valid.cluster, loaded);
    const now = timeOf(valid.clock);
    const core = call(() => new generated.Core({ ...valid, cluster }, records, now));
    checkFirstStart(valid, records);

    await prepareState(valid, {
      snapshot: call(() => core.snapshot()),
      initialState: call(() => core.initialState()),
      hasCommands: call(() => core.hasCommands()),
      save(initialState) {
        if (initialState) call(() => core.setInitialState(initialState));
        return replaceRecords(valid.storage, [withCluster(cluster, call(() => core.firstRecord()))]);
      },
      undo: () => replaceRecords(valid.storage, loaded),
    });
    return new RaftNode(core, { ...valid, cluster });
  }

  constructor(core, options) {
    if (!(core instanceof generated.Core)) {
      throw new RaftariumError({ code: "invalid-argument", message: "call `await RaftNode.start(…)` to create a server" });
    }
    this.#core = core;
    this.#options = options;
    this.#disk = new Disk(options.storage, (error) => this.#stop(error));
    this.#calls = new Calls(options.clock, (act) => this.#harmless(act));
    markOriginal(this);
    this.#setStatus(call(() => core.status()));
    this.#applied = this.#status.applied;
    const failed = (error) => (this.#core ? this.#stop(error) : this.#harmless(() => Promise.reject(error)));
    this.#queue = new Queue({ id: options.id, clock: options.clock, wake: () => this.#planTurn(), failed });
    // An unhandled rejection would end the process.
    this.#closed.catch(() => {});
    // A proxy of this server may also wrap this promise, which the inherited method would refuse.
    Object.defineProperty(this.#closed, "then", { value: this.#closed.then.bind(this.#closed), configurable: true });
    // The caller first receives this object, so that its functions can use it.
    this.#timer = options.clock.setTimeout(() => this.#planTurn(), 0);
  }

  get id() {
    return this.#options.id;
  }

  get role() {
    return this.#status.role;
  }

  get term() {
    return this.#status.term;
  }

  get leader() {
    return this.#status.leader;
  }

  get applied() {
    return this.#status.applied;
  }

  get voters() {
    return [...this.#status.voters];
  }

  get closed() {
    this.#isWatched = true;
    return this.#closed;
  }

  receive(message) {
    const bytes = toBytes(message);
    if (!this.#core) return undefined;
    try {
      const notice = noticeIn(bytes);
      if (notice) this.#hearOfLoss(notice);
      else this.#input((core, now) => core.receive(now, bytes));
    } catch (error) {
      if (error?.code === "foreign-cluster") {
        // Only the warning needs this code. Programs get the same code for every refused message.
        error.code = "invalid-message";
        const own = JSON.stringify(this.#options.cluster) ?? "none";
        warn(`server ${this.id} refuses messages of a server with another option \`cluster\`. Its own is ${own}.`);
      }
      if (error?.code === "invalid-message") return error;
      if (error === panic) throw error;
      this.#stop(error);
    }
    return undefined;
  }

  async propose(command, options) {
    const [bytes, limits] = [toBytes(command), toLimits("propose", options)];
    const id = this.#input((core, now) => core.propose(now, bytes));
    if (id.startsWith("forward")) this.#calls.forward(id, this.applied);
    return this.#calls.add(id, limits, "unknown-outcome");
  }

  async read(options) {
    const limits = toLimits("read", options);
    return this.#calls.add(this.#input((core, now) => core.read(now)), limits, "leader-lost");
  }

  async setVoters(voters, options) {
    const [ids, limits] = [Float64Array.from(toIds(voters)), toLimits("setVoters", options)];
    await this.#calls.add(this.#input((core, now) => core.setVoters(now, ids)), limits, "unknown-outcome");
  }

  async close() {
    this.#stop();
    return this.#closed;
  }

  [INSPECT]() {
    return `RaftNode { ${this.#summary} }`;
  }

  #setStatus(status) {
    this.#status = status;
    const { role, term, leader, applied } = status;
    const state = this.#core ? `${role} in term ${term}, ${leaderWords(leader)}` : "closed";
    this.#summary = `S${this.id}, ${state}, applied ${applied}`;
  }

  #hearOfLoss(notice) {
    const { id, cluster, firstStart } = this.#options;
    const { term } = call(() => this.#core.status());
    const error = confirmLoss(notice, { id, cluster, firstStart, term, lastIndex: call(() => this.#core.lastIndex()) });
    if (error) this.#stop(error);
  }

  // Calls a function whose failure does not stop the server.
  #harmless(act) {
    const report = async (error) => this.#options.onError?.(error);
    const failed = (error) => report(error).catch(() => {});
    try {
      act()?.then?.(undefined, failed);
    } catch (error) {
      failed(error);
    }
  }

  // An async function that fails stops the server, like one that throws.
  #watch(result) {
    result?.then?.(undefined, (error) => this.#stop(error));
  }

  // Passes an input to the core. Inputs of the same moment share messages and writes.
  #input(act) {
    if (!this.#core) throw new RaftariumError({ code: "closed", message: "this server is closed" });
    const now = timeOf(this.#options.clock);
    const result = call(() => act(this.#core, now));
    this.#planTurn();
    return result;
  }

  #planTurn() {
    if (this.#turnPlanned) return;
    this.#turnPlanned = true;
    queueMicrotask(() => {
      this.#turnPlanned = false;
      this.#orStop(() => this.#turn());
    });
  }

  // A server that cannot continue stops, like a crashed one.
  #orStop(act) {
    if (!this.#core) return;
    try {
      act();
    } catch (error) {
      this.#stop(error);
    }
  }

  // Carries out the outputs in the order in which they come, and sets the timer. The state machine continues only when
  // there is no output, so the record of a snapshot never overtakes an earlier write.
  #turn() {
    const { clock, changed } = this.#options;
    while (this.#core) {
      const now = timeOf(clock);
      const output = call(() => this.#core.poll(now));
      if (output) this.#carryOut(output);
      else if (!this.#queue.step()) break;
    }
    if (!this.#core) return;
    this.#setTimer();
    const before = this.#status;
    this.#setStatus({ ...call(() => this.#core.status()), applied: this.#applied });
    if (Object.keys(before).some((key) => String(before[key]) !== String(this.#status[key]))) this.#watch(changed?.());
  }

  #carryOut(output) {
    switch (output.type) {
      case "send":
        if (output.after > this.#disk.written) this.#held.push(output);
        else this.#send(output);
        if (output.lost !== undefined && this.#core) this.#tellOfLoss(output);
        break;
      case "persist":
        if (output.snapshot) this.#queue.add(this.#restore(output.snapshot, call(() => this.#core.status()).applied));
        if (output.snapshot) output.record = withCluster(this.#options.cluster, output.record);
        this.#disk.write({ record: output.record, replace: output.snapshot !== undefined, id: output.id }, () =>
          this.#orStop(() => {
            this.#input((core, now) => core.persisted(now, output.id));
            this.#sendHeld();
          }));
        break;
      case "apply":
        this.#queue.add(this.#apply(output));
        break;
      case "takeSnapshot":
        // The core repeats its request while the state machine is busy.
        if (!this.#isSnapshotQueued) this.#queue.add(this.#takeSnapshot());
        this.#isSnapshotQueued = true;
        break;
      case "appended":
        this.#calls.append(output.id, output.entry);
        break;
      case "settled":
        if (output.failure) this.#calls.settle(output);
        else this.#queue.afterTasks(() => this.#calls.settle(output));
        break;
    }
  }

  #tellOfLoss({ to, lost }) {
    const { term } = call(() => this.#core.status());
    this.#send({ to, bytes: noticeOfLoss({ cluster: this.#options.cluster, to, term, acknowledged: lost }) });
  }

  *#apply({ commands, through }) {
    this.#calls.forgetOldAnswers();
    for (const { id, index, command } of commands) {
      this.#calls.answer(id, index, yield { name: "apply", result: this.#options.apply(command, index) });
      if (!this.#core) return;
    }
    const now = timeOf(this.#options.clock);
    call(() => this.#core.applied(now, through));
    this.#applied = through;
  }

  *#restore(snapshot, through) {
    yield { name: "restore", result: this.#options.restore(snapshot) };
    this.#applied = through;
  }

  *#takeSnapshot() {
    const snapshot = snapshotBytes(yield { name: "snapshot", result: this.#options.snapshot() });
    this.#isSnapshotQueued = false;
    // A newer snapshot of the leader may have arrived in the meantime.
    if (!this.#core || call(() => this.#core.status()).applied !== this.#applied) return;

    const record = withCluster(this.#options.cluster, call(() => this.#core.takeSnapshot(snapshot)));
    this.#disk.write({ record, replace: true }, () =>
      this.#orStop(() => this.#input((core, now) => core.compact(now))));
  }

  #sendHeld() {
    const held = this.#held;
    this.#held = held.filter(({ after }) => after > this.#disk.written);
    for (const output of held) if (output.after <= this.#disk.written) this.#send(output);
  }

  // An error in the transport is a lost message.
  #send({ to, bytes }) {
    this.#harmless(() => this.#options.send(to, bytes));
  }

  // A timer with an unchanged deadline keeps running, so that many messages cannot delay it.
  #setTimer() {
    const { clock } = this.#options;
    const deadline = call(() => this.#core.deadline());
    if (deadline === this.#deadline) return;
    this.#deadline = deadline;
    clock.clearTimeout(this.#timer);
    if (deadline === undefined) return;
    const wake = () => {
      this.#deadline = undefined;
      this.#orStop(() => this.#input((core, now) => core.wake(now)));
    };
    this.#timer = clock.setTimeout(() => {
      // After a pause, messages may be waiting. The second timer lets the server receive them first.
      this.#orStop(() => (this.#timer = clock.setTimeout(wake, 0)));
    }, Math.max(0, deadline - clock.now()));
  }

  // Stops the server, like a crash. A new start continues from the storage.
  #stop(error) {
    if (!this.#core) return;
    this.#core = undefined;
    this.#setStatus({ ...this.#status, role: "follower", leader: null });
    this.#harmless(() => this.#options.clock.clearTimeout(this.#timer));
    if (error && this.#options.onError) this.#harmless(() => Promise.reject(error));
    else if (error && !this.#isWatched) console.error(`Raft server ${this.id} has stopped:`, error);
    if (error) this.#harmless(() => this.#options.changed?.());
    const message = "the server was closed, so the command may or may not take effect";
    this.#calls.fail(() => error ?? new RaftariumError({ code: "closed", message }));
    const end = () => (error ? this.#end.reject(error) : this.#end.resolve());
    this.#disk.close().then(() => this.#queue.idle()).then(this.#options.release).then(end, end);
  }
}

acceptProxies(RaftNode);
