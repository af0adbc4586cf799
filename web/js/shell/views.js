// @ts-check
// A condition of `runUntil` asks for a view after every event. These views share the entries and requests that can't change.

import { addStates, followStates } from "./states.js";

/** @import { Simulation, View, ViewOptions } from "../index.js" */
/** @import { Diff } from "./states.js" */

/** The last view of each simulation that is in `runUntil`. @type {WeakMap<Simulation, View | null>} */
const latest = new WeakMap();
/** The usual number of new entries in one step, at most. */
const GROWTH = 8;

/** @template T @param {Simulation} sim @param {() => T} run */
export function sharingViews(sim, run) {
  latest.set(sim, null);
  try {
    return run();
  } finally {
    latest.delete(sim);
  }
}

/** Returns the method `view`. @param {(options?: ViewOptions) => [View, Diff[]]} parts The method from Rust. */
export function viewing(parts) {
  /** @param {Simulation} sim @param {ViewOptions} [options] */
  function read(sim, options) {
    const [view, diffs] = parts.call(sim, options);
    return { view, versions: followStates(sim, diffs) };
  }

  /** @this {Simulation} @param {ViewOptions} [options] */
  return function (options) {
    const before = options === undefined ? latest.get(this) : undefined;
    const { view, versions } = read(this, before ? { last: unsettled(before) + GROWTH } : options);
    if (before === undefined) return addStates(view, versions);

    const now = before ? (joined(before, view) ?? read(this).view) : view;
    latest.set(this, now);
    // The caller may sort or shorten its lists.
    const servers = now.servers.map((server) => ({ ...server, log: [...server.log] }));
    return addStates({ ...now, requests: [...now.requests], servers }, versions);
  };
}

/** Returns the number of entries at the start of a log that can't change. @param {View["servers"][number]} server */
const settledEntries = ({ log, role }) => log.findLastIndex((entry) => entry.durable && (role ? entry.applied : entry.committed)) + 1;

/** @param {View} view */
function settledRequests({ requests }) {
  const open = requests.findIndex(({ status }) => status.type === "waiting" || status.type === "unknown");
  return open < 0 ? requests.length : open;
}

/** @param {View} view */
function unsettled(view) {
  const entries = view.servers.map((server) => server.log.length - settledEntries(server));
  return Math.max(view.requests.length - settledRequests(view), ...entries);
}

/** Completes `end` with the start of `before`. Returns `null` if that may have changed. @param {View} before @param {View} end */
function joined(before, end) {
  const requests = end.requests[0]?.id ?? 0;
  const follows = end.step === before.step + 1 || end.hash === before.hash;
  if (!follows || requests > settledRequests(before) || end.violations.length > 0) return null;
  end.requests = before.requests.slice(0, requests).concat(end.requests);
  for (const [place, server] of end.servers.entries()) {
    const old = before.servers[place];
    const entries = server.log[0] ? server.log[0].index - server.base.index - 1 : 0;
    if (old?.role !== server.role || old.base.index !== server.base.index || entries > settledEntries(old)) return null;
    server.log = old.log.slice(0, entries).concat(server.log);
  }
  return end;
}
