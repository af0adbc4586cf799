// The methods of `Simulation` that are written in JavaScript.

import { address } from "../pkg/address.js";
import { RaftariumError } from "./error.js";
import { notifying, subscribe } from "./listeners.js";
import { creating, short } from "./short.js";
import { summarizingOnce } from "./summary.js";
import { sharingViews, viewing } from "./views.js";
import { warnOfUnknownOptions } from "./warn.js";

const LIMIT = 60_000;
// The methods that change the time, the state or the future.
const MOVES = ["advance", "play", "seek", "stepForward", "stepBack", "switchBranch", "carryOut", "schedule"];

// `own` has the methods from Rust.
export function more(own) {
  const moves = Object.fromEntries(MOVES.map((name) => [name, notifying(own[name])]));
  return { ...moves, ...short, dispatch: notifying(creating(own.dispatch)), view: viewing(own.view), runUntil, subscribe };
}

function runUntil(condition, options) {
  warnOfUnknownOptions("runUntil", options, ["limit", "throws"]);
  const { limit = LIMIT, throws = false } = options ?? {};
  if (typeof condition !== "function") {
    throw new RaftariumError({
      code: "not-plain-data",
      message: "the condition must be a function, such as `(sim) => sim.leader !== null`",
      given: condition,
      allowed: "a function",
    });
  }
  if (!(typeof limit === "number" && limit >= 0)) {
    throw new RaftariumError({
      code: "out-of-range",
      message: `the limit is ${String(limit)}, but must be a number of milliseconds`,
      given: limit,
      allowed: "a number of at least 0",
    });
  }
  const start = this.now;
  const run = () => {
    while (!holds(condition, this)) {
      if (this.now - start >= limit || !this.stepForward()) return false;
    }
    return true;
  };
  const reached = summarizingOnce(this, () => sharingViews(this, run));
  if (reached || !throws) return reached;
  throw new RaftariumError({
    code: "limit-reached",
    message: `the condition did not hold within ${limit} simulated ms: ${condition}\nThe run: ${linkOf(this)}`,
    given: condition,
  });
}

function holds(condition, sim) {
  const result = condition(sim);
  if (typeof result?.then !== "function") return result;
  // Nobody else can handle a rejection, which would end the process.
  result.then(undefined, () => {});
  throw new RaftariumError({
    code: "not-plain-data",
    message: "the condition returns a promise, but must not be async: simulated time passes only within `runUntil`",
    given: condition,
    allowed: "a function that returns a boolean",
  });
}

function linkOf(sim) {
  try {
    const variables = globalThis.process?.env;
    // A workflow sets a missing variable to the empty text.
    return (variables?.RAFTARIUM_PAGE || variables?.RAFTARIUM_ADDRESS || address) + sim.toURL();
  } catch {
    return `seed ${sim.seed}. \`toJSON()\` returns all of it`;
  }
}
