// @ts-check
// The proposals, reads and changes of the voters that wait for their results.
//
// A program can make a hundred thousand calls at once. Each object that a waiting call keeps then costs time in the garbage
// collector, and a signal searches all of its listeners for each new one. So the calls share their timers and listeners.

import { RaftariumError } from "../shell/error.js";

/**
 * @typedef {object} Call
 * @property {string} id The name that the core has given the call. A forwarded proposal later gets the name of its entry.
 * @property {string} code The code of its error after a timeout.
 * @property {(answer: unknown) => void} resolve
 * @property {(error: unknown) => void} reject
 * @property {unknown} answer The answer of the state machine.
 * @property {Group | undefined} timer
 * @property {Group | undefined} listener
 */

/** @typedef {{ calls: Set<Call>, close(): void }} Group The calls with one timer or one signal. It closes when it is empty. */

export class Calls {
  /** @type {Map<string, Call>} */
  #waiting = new Map();
  /** The timers that have begun at this moment, by their timeout. @type {Map<number, Group>} */
  #timers = new Map();
  /** @type {Map<AbortSignal, Group>} */
  #listeners = new Map();
  /** The last applied index at the time when each pending proposal was forwarded, in this order. @type {Map<string, number>} */
  #forwarded = new Map();
  /**
   * Answers of the state machine that a forwarded proposal may need. The leader's reply can come after the commit.
   *
   * @type {Map<string, { index: number, answer: unknown }>}
   */
  #answers = new Map();
  #clock;
  #harmless;

  /**
   * @param {import("../node.js").Clock} clock
   * @param {(act: () => void) => void} harmless Calls a function of the program whose failure doesn't stop the server.
   */
  constructor(clock, harmless) {
    this.#clock = clock;
    this.#harmless = harmless;
  }

  /**
   * Returns the result of a call. After the timeout, the call fails with `code`.
   *
   * @param {string} id
   * @param {{ timeout: number, signal: AbortSignal | undefined }} limits
   * @param {string} code
   */
  add(id, { timeout, signal }, code) {
    const timer = timeout === Infinity ? undefined : (this.#timers.get(timeout) ?? this.#startTimer(timeout));
    const listener = signal && (this.#listeners.get(signal) ?? this.#listen(signal));

    return new Promise((resolve, reject) => {
      const call = { id, code, resolve, reject, answer: undefined, timer, listener };
      this.#waiting.set(id, call);
      timer?.calls.add(call);
      listener?.calls.add(call);
    });
  }

  /** Notes that a proposal goes to the leader, after this server has applied the entries up to `applied`. @param {string} id @param {number} applied */
  forward(id, applied) {
    this.#forwarded.set(id, applied);
  }

  /** Notes the entry that the leader has appended for a forwarded proposal. @param {string} id @param {string} entry */
  append(id, entry) {
    const call = this.#waiting.get(id);
    if (!call) return;

    this.#waiting.delete(id);
    this.#forwarded.delete(id);
    this.#waiting.set(entry, Object.assign(call, { id: entry, answer: this.#answers.get(entry)?.answer }));
  }

  /** Keeps the state machine's answer to an entry, if a call may need it. @param {string} entry @param {number} index @param {unknown} answer */
  answer(entry, index, answer) {
    const call = this.#waiting.get(entry);
    if (call) call.answer = answer;
    else if (this.#forwarded.size > 0) this.#answers.set(entry, { index, answer });
  }

  /** Forgets the answers that are older than each forwarded proposal. */
  forgetOldAnswers() {
    const [oldest = Infinity] = this.#forwarded.values();
    for (const [entry, { index }] of this.#answers) {
      if (index > oldest) break;
      this.#answers.delete(entry);
    }
  }

  /** Ends calls with their answers, or with the failure that the core reports. @param {{ ids: string[], failure: any }} output */
  settle({ ids, failure }) {
    for (const id of ids) {
      const call = this.#waiting.get(id);
      if (call && failure) this.#take(call).reject(new RaftariumError(failure, undefined));
      else if (call) this.#take(call).resolve(call.answer);
    }
  }

  /** Ends all calls. @param {() => unknown} error */
  fail(error) {
    for (const call of this.#waiting.values()) this.#take(call).reject(error());
  }

  /** @param {Call} call */
  #take(call) {
    this.#waiting.delete(call.id);
    this.#forwarded.delete(call.id);
    leave(call.timer, call);
    leave(call.listener, call);
    return call;
  }

  /** @param {number} timeout */
  #startTimer(timeout) {
    /** @type {Set<Call>} */
    const calls = new Set();
    const timer = this.#clock.setTimeout(() => calls.forEach((call) => this.#take(call).reject(expired(call.code, timeout))), timeout);
    const close = () => {
      this.#timers.delete(timeout);
      this.#harmless(() => this.#clock.clearTimeout(timer));
    };

    // A later call gets a timer of its own.
    const group = { calls, close };
    this.#timers.set(timeout, group);
    queueMicrotask(() => this.#timers.delete(timeout));
    return group;
  }

  /** @param {AbortSignal} signal */
  #listen(signal) {
    /** @type {Set<Call>} */
    const calls = new Set();
    const abort = () => calls.forEach((call) => this.#take(call).reject(signal.reason));
    const close = () => {
      this.#listeners.delete(signal);
      signal.removeEventListener("abort", abort);
    };

    const group = { calls, close };
    signal.addEventListener("abort", abort);
    this.#listeners.set(signal, group);
    return group;
  }
}

/** @param {Group | undefined} group @param {Call} call */
function leave(group, call) {
  if (group?.calls.delete(call) && group.calls.size === 0) group.close();
}

/** @param {string} code @param {number} timeout */
function expired(code, timeout) {
  const doubt = code === "unknown-outcome" ? ", so the command may or may not take effect" : "";
  const message = `no result came within the timeout of ${timeout} ms${doubt}`;
  return new RaftariumError({ code, message, given: undefined, allowed: undefined }, undefined);
}
