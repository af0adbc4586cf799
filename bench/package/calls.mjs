// @ts-check
// node calls.mjs FOLDER SERVERS WRITES few|distinct: times the calls of the npm package in FOLDER, in a run with this number of
// writes. Prints a line `ms=… call` for each row of `xtask/src/bench/package.rs`, with `NaN` for a call that it leaves out.

import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

/** @import { Simulation } from "../../web/js/index.js" */

/** In longer runs, a complete view or a copy of all commands would take gigabytes. */
const COPIED_ENTRIES_MAX = 100_000;
/** The run ends early if this number of writes in a row are `SLOW` times as slow as the early ones. */
const SLOW_WRITES_MAX = 20;
const SLOW = 50;
const QUEUED = 4_000;
const REPEATS = 20;

const [folder = "", servers, count, keys] = process.argv.slice(2);
const [options, writes] = [{ seed: 42, servers: Number(servers) }, Number(count)];

/** @param {NodeJS.CpuUsage} usage */
const milliseconds = ({ user, system }) => (user + system) / 1e3;

/** Returns the processor time of this thread. The other threads only compile and collect garbage. */
function clock() {
  // Linux updates the time of a thread only every few milliseconds, or when it is asked for the time of the process.
  process.cpuUsage();
  return milliseconds(process.threadCpuUsage());
}

/** Returns the processor time of one call. @param {() => unknown} call */
function time(call, repeats = 1) {
  const start = clock();
  for (let done = 0; done < repeats; done += 1) call();
  return (clock() - start) / repeats;
}

/** @param {string} call @param {number} ms */
function print(call, ms) {
  console.log(`ms=${ms} ${call}`);
}

/** @param {Simulation} sim @param {number} number */
function write(sim, number) {
  const long = String(number).padStart(64, "0");
  const request = keys === "distinct" ? sim.write(long, long) : sim.write(`k${number % 50}`, String(number % 10_000));
  sim.runUntil(() => request.done, { throws: true });
}

/** Returns the time of a write from the hundredth on, after Node has compiled the hot code. */
function timeEarlyWrite() {
  let ms = NaN;
  for (let round = 0; round < 3; round += 1) {
    const sim = new raftarium.Simulation(options);
    sim.advance(1_000);
    let number = 0;
    while (number < 99) write(sim, number++);
    ms = time(() => write(sim, number++), 200);
    sim.free();
  }
  return ms;
}

/** Makes all writes. Returns the mean time of the last tenth, or of the slow writes that end the run. @param {Simulation} sim @param {number} early */
function timeLateWrite(sim, early) {
  const first = Math.floor(0.9 * writes);
  let [late, slow, slowTime] = [0, 0, 0];
  for (let number = 0; number < writes; number += 1) {
    const ms = time(() => write(sim, number));
    if (number >= first) late += ms;
    [slow, slowTime] = ms > SLOW * early ? [slow + 1, slowTime + ms] : [0, 0];
    if (slow === SLOW_WRITES_MAX) {
      console.error(`${folder}: the run ends early, because it has been slow since write ${number + 2 - slow}`);
      return { ms: slowTime / slow, isComplete: false };
    }
  }
  return { ms: late / (writes - first), isComplete: true };
}

/** @param {Simulation} sim */
function refuse(sim) {
  try {
    sim.restart(1);
  } catch (error) {
    if (error instanceof raftarium.RaftariumError) return;
    throw error;
  }
  throw new Error("a running server has restarted");
}

/** @type {typeof import("../../web/js/index.js")} */
const raftarium = await import(pathToFileURL(resolve(folder, "index.js")).href);
const beforeInit = process.cpuUsage();
await raftarium.init();
print("init", milliseconds(process.cpuUsage(beforeInit)));

const early = timeEarlyWrite();
print("new Simulation", time(() => new raftarium.Simulation(options).free(), REPEATS));
const sim = new raftarium.Simulation(options);
print("advance(1000)", time(() => sim.advance(1_000)));
const late = timeLateWrite(sim, early);
// Node has optimized more code in the meantime, from which the late writes have gained.
print("early write", timeEarlyWrite());
print("late write", late.ms);

/** @param {string} name @param {() => unknown} call */
const measure = (name, call, repeats = 1) => print(name, late.isComplete ? time(call, repeats) : NaN);
/** @param {string} name @param {() => unknown} call */
const measureCopy = (name, call) => (writes * options.servers <= COPIED_ENTRIES_MAX ? measure(name, call) : print(name, NaN));
const follower = ((sim.leader ?? 0) % options.servers) + 1;

measure("view({ last: 6 })", () => sim.view({ last: 6 }), REPEATS);
measureCopy("view()", () => sim.view());
measure("refused command", () => refuse(sim), REPEATS);
measure("why", () => sim.why({ asks: "notLeader", about: { type: "server", id: follower } }));
measure("first story()", () => sim.story());
measure("play and story", () => [sim.play(16), sim.story()], REPEATS);
measure("stepBack", () => sim.stepBack(), 2);
sim.seek(0);
measure("seek from 0 to the end", () => sim.seek(sim.end));
measure("seek to the middle", () => sim.seek(Math.round(sim.end / 2)));
if (late.isComplete) sim.seek(sim.end);

/** @type {ReturnType<Simulation["toJSON"]>} */
let run;
measureCopy("toJSON", () => (run = sim.toJSON()));
measureCopy("fromJSON", () => raftarium.Simulation.fromJSON(run).free());
measure("queued writes", () => {
  for (let number = 0; number < QUEUED; number += 1) sim.write("x", String(number));
});
