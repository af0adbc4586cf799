// @ts-check
// Gives each server of a view its `state`, at a cost that doesn't depend on the number of keys.
//
// Rust sends only the differences to an earlier state (`sim/src/world/state_diffs.rs`). A version is such a list of changes with
// a link to its base, and becomes an object when a program reads it. Versions are ordinary JavaScript data, so a view stays
// readable after `free()`, and the garbage collector removes the versions that no view needs.

/** @import { Simulation, View } from "../index.js" */
/** @typedef {[key: string, value: string | null]} Change */
/** @typedef {{ base: number | null, changes: Change[], keys: number }} Diff */
/**
 * @typedef {object} Version
 * @property {Version | undefined} base
 * @property {Change[]} changes Without a base, these are all pairs in the order of their keys.
 * @property {number} total The number of changes, including those of all bases.
 * @property {number} keys
 */

/** A state with at most this number of keys is an ordinary property, whose contents a console prints. */
const EAGER_KEYS_MAX = 100;
/** The last version of each server. @type {WeakMap<Simulation, Version[]>} */
const latest = new WeakMap();

/** Returns the version of each server. It must get all diffs of a simulation. @param {Simulation} sim @param {Diff[]} diffs */
export function followStates(sim, diffs) {
  const versions = latest.get(sim) ?? [];
  latest.set(sim, versions);
  for (const [place, diff] of diffs.entries()) {
    const { changes, keys } = diff;
    const base = diff.base === null ? undefined : versions[diff.base];
    const version = base && changes.length === 0 ? base : { base, changes, total: (base?.total ?? 0) + changes.length, keys };
    // The chain must not grow with the run. At this length, the changes since the last merge pay for the next merge.
    if (version.total > 2 * keys) merge(version);
    versions[place] = version;
  }
  return versions;
}

/** Sets the `state` of each server. @param {View} view @param {Version[]} versions */
export function addStates(view, versions) {
  for (const [place, server] of view.servers.entries()) {
    const version = /** @type {Version} */ (versions[place]);
    if (version.keys <= EAGER_KEYS_MAX) {
      server.state = stateOf(version);
      continue;
    }

    /** @type {Record<string, string> | undefined} */
    let state;
    Object.defineProperty(server, "state", {
      get: () => (state ??= stateOf(version)),
      set(value) {
        state = value;
      },
    });
  }
  return view;
}

/** @param {Version} version */
function stateOf(version) {
  merge(version);
  return /** @type {Record<string, string>} */ (Object.fromEntries(version.changes));
}

/** Lets a version do without its bases. Its contents stay the same. @param {Version} version */
function merge(version) {
  if (!version.base) return;
  const chain = [];
  for (let /** @type {Version | undefined} */ link = version; link; link = link.base) chain.push(link.changes);

  const pairs = [...new Map(chain.reverse().flat())].filter(([, value]) => value !== null).sort(byKey);
  Object.assign(version, { base: undefined, changes: pairs, total: pairs.length });
}

/** Sorts by code points, as Rust does. The operator `<` would put an emoji before U+FFFD. @param {Change} a @param {Change} b */
function byKey([a], [b]) {
  let place = 0;
  while (place < a.length && a.charCodeAt(place) === b.charCodeAt(place)) place += 1;
  return (a.codePointAt(place) ?? -1) - (b.codePointAt(place) ?? -1);
}
