// @ts-check
// Tells subscribers about new events.

import { RaftariumError } from "./error.js";
import { summarizeChange } from "./summary.js";

/** @import { ClusterEvent, Simulation } from "../index.js" */
/** @typedef {{ listener: (event: ClusterEvent) => void, cursor: number }} Subscription */

/** @type {WeakMap<Simulation, { all: Set<Subscription>, queue: [Subscription, ClusterEvent][] }>} */
const subscribers = new WeakMap();
/** `<raft-cluster>` stores a function under this key, which runs after every change. */
const CHANGED = Symbol.for("raftarium.changed");

/** @this {Simulation} @param {Subscription["listener"]} listener */
export function subscribe(listener) {
  if (typeof listener !== "function") {
    const allowed = "a function";
    throw new RaftariumError({ code: "not-plain-data", message: `the listener must be ${allowed}`, given: listener, allowed });
  }
  const own = subscribers.get(this) ?? { all: new Set(), queue: [] };
  subscribers.set(this, own);
  const subscription = { listener, cursor: this.events(Number.MAX_SAFE_INTEGER).next };
  own.all.add(subscription);
  return () => void own.all.delete(subscription);
}

/** Returns a method that also updates the summary, and tells the subscribers. @param {Function} method */
export function notifying(method) {
  /** @this {Simulation} @param {unknown[]} values */
  return function (...values) {
    const result = method.apply(this, values);
    summarizeChange(this);
    Reflect.get(this, CHANGED)?.();
    notify(this);
    return result;
  };
}

/** @param {Simulation} sim */
function notify(sim) {
  const own = subscribers.get(sim);
  if (!own) return;
  // The events that a listener causes wait for the earlier ones.
  const isNested = own.queue.length > 0;
  for (const subscription of own.all) {
    const { events, next } = sim.events(subscription.cursor);
    subscription.cursor = next;
    for (const event of events) own.queue.push([subscription, event]);
  }
  if (isNested) return;
  const errors = [];
  for (const [subscription, event] of own.queue) {
    try {
      if (own.all.has(subscription)) subscription.listener(event);
    } catch (error) {
      errors.push(error);
    }
  }
  own.queue = [];
  if (errors.length > 0) throw errors[0];
}
