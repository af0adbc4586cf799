// Shared by the tests: paths, a check for refusals, and steps through a run.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";

/** The root of the repository. The tests run in a copy of this folder, which is `target/npm/consumer`. */
export const repository = path.resolve(import.meta.dirname, "../../..");

/** The installed package. */
export const installed = path.join(import.meta.dirname, "node_modules", "raftarium");

/** Returns the paths of the README and the other manuals in the installed package. */
export const manuals = () =>
  readdirSync(installed, { recursive: true }).filter((name) => name.endsWith(".md")).map((name) => path.join(installed, name));

/** The programs and the types of the last release. */
export const releasedPrograms = path.join(repository, "tests/released/programs");

/** The folder with the example projects. `released_projects.test.mjs` sets the variable. */
export const projects = () => process.env.RAFTARIUM_PROJECTS ?? path.join(repository, "examples");

/** Returns the blocks of JavaScript in a Markdown file. @param {string} file */
export const codeBlocks = (file) => [...readFileSync(file, "utf8").matchAll(/^```js\r?\n(.*?)^```$/gms)].map((match) => match[1] ?? "");

/** Imports a file of the package that it doesn't export. On Windows, a path is no valid address of a module. */
export const importInstalled = (file) => import(pathToFileURL(path.join(installed, file)).href);

/** Asserts that `act` throws a `RaftariumError` with `code`, and returns the error. */
export function refused(RaftariumError, code, act) {
  let error;
  assert.throws(act, (thrown) => {
    error = thrown;
    return true;
  });
  assert.ok(error instanceof RaftariumError, `${error}`);
  assert.ok(error instanceof Error);
  assert.equal(error.name, "RaftariumError");
  assert.equal(error.code, code, error.message);
  assert.ok(error.message.length > 8, error.message);
  return error;
}

/** Returns everything that can be observed of a simulation. */
export function everything(sim) {
  const { now, end, seed, hash } = sim;
  return { now, end, seed, hash, view: sim.view(), run: sim.toJSON(), events: sim.events().next };
}

/** Returns the servers that lead. */
export function leaders(view) {
  return view.servers.filter((server) => server.role === "leader");
}

/** Steps from event to event until `wanted` holds, and returns the view. */
export function stepUntil(sim, story, wanted) {
  for (let step = 0; step < 20_000; step += 1) {
    const view = sim.view();
    if (wanted(view)) return view;
    assert.ok(sim.stepForward(), `${story}: there are no more events`);
  }
  throw new Error(`${story}: did not happen within 20,000 steps; run ${JSON.stringify(sim.toJSON())}`);
}
