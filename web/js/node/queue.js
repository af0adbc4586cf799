// @ts-check
// Gives the state machine one task at a time, in the order of the log.
//
// A task is a generator. It yields the result of each call of the program, and gets the resolved value back. A state machine
// without promises therefore never waits. The queue runs only within `step`, so the server decides when a task continues.

import { warn } from "../shell/warn.js";

/** @typedef {{ name: string, result: any }} Call A call of the program. A warning uses its name. */
/** @typedef {Generator<Call, void, any>} Task */
/** @typedef {({ task: Task } | { report: () => void }) & { next: Item | undefined }} Item */

/**
 * @typedef {object} Server
 * @property {number} id
 * @property {import("../node.js").Clock} clock
 * @property {() => void} wake Plans the next `step`.
 * @property {(error: unknown) => void} failed Gets the reason of a rejected promise.
 */

/** A call that takes longer gets a warning, in milliseconds. The warning comes before the default timeout of a proposal. */
const SLOW = 10_000;
/**
 * A result reaches its caller through fewer promises than this, also through ten async functions. A timer would wait for any
 * number, but it would stall a program whose clock is simulated.
 */
const PROMISES = 50;

export class Queue {
  /** The waiting items form a linked list, because `shift` copies a long array. @type {Item | undefined} */
  #first;
  /** @type {Item | undefined} */
  #last;
  /** Resolves at the end of the running call. @type {Promise<void> | undefined} */
  #running;
  /** The value with which the first task continues. @type {unknown} */
  #value;
  #hasPromises = false;
  /** Before its first call, nobody knows whether `apply` is async. */
  #hasApplied = false;
  /** The number of promises after which the callers of all reports have run. */
  #pause = 0;
  #server;

  /** @param {Server} server */
  constructor(server) {
    this.#server = server;
  }

  /** Adds a task that calls the state machine. @param {Task} task */
  add(task) {
    this.#push({ task, next: undefined });
  }

  /** Calls `report` after all earlier tasks. It tells callers that they can read the state. @param {() => void} report */
  afterTasks(report) {
    this.#push({ report, next: undefined });
  }

  /** Runs the first item until it ends or waits. Returns `false` if no item can run. */
  step() {
    const item = this.#first;
    if (!item || this.#running) return false;

    if ("report" in item) {
      this.#shift();
      item.report();
      if (this.#hasPromises || !this.#hasApplied) this.#letCallersRead();
      return true;
    }

    if (this.#pause > 0) return false;
    let next = item.task.next(this.#value);
    while (!next.done && typeof next.value.result?.then !== "function") {
      this.#hasApplied ||= next.value.name === "apply";
      next = item.task.next(next.value.result);
    }

    this.#value = undefined;
    if (next.done) this.#shift();
    else this.#running = this.#wait(next.value).catch((error) => this.#fail(error));
    return true;
  }

  /** Resolves when no call of the state machine is running. */
  async idle() {
    await this.#running;
  }

  /** @param {Item} item */
  #push(item) {
    if (this.#last) this.#last.next = item;
    else this.#first = item;
    this.#last = item;
  }

  #shift() {
    this.#first = this.#first?.next;
    if (!this.#first) this.#last = undefined;
  }

  /** Pauses the tasks, because an async task may leave the state half changed while it waits. All reports share one pause. */
  async #letCallersRead() {
    const isPaused = this.#pause > 0;
    this.#pause = PROMISES + 1;
    if (isPaused) return;

    for (; this.#pause > 0; this.#pause -= 1) await undefined;
    this.#server.wake();
  }

  /** After a rejection, `#running` stays set, so no task runs again. @param {Call} call */
  async #wait({ name, result }) {
    const { id, clock, wake } = this.#server;
    this.#hasPromises = true;

    const advice = "The server waits for it, so it must not wait for a later command, a read or `close`.";
    const timer = clock.setTimeout(() => warn(`${name} takes more than ${SLOW / 1_000} seconds on server ${id}. ${advice}`), SLOW);
    try {
      this.#value = await result;
    } finally {
      clock.clearTimeout(timer);
    }

    this.#running = undefined;
    wake();
  }

  /** @param {unknown} error */
  #fail(error) {
    this.#server.failed(error || new Error(`a promise of the state machine was rejected with ${String(error)}`));
  }
}
