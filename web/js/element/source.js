// Creates the simulation: a live cluster, or a lesson or a whiteboard with its beats.

import { Simulation } from "../index.js";

export async function create({ servers, seed, lesson, whiteboard }) {
  if (whiteboard !== undefined) return (await import("./whiteboard.js")).playWhiteboard(whiteboard);
  if (!lesson) return { sim: new Simulation({ seed, servers: Number(servers) }) };
  const text = await load(lesson);
  const sim = Simulation.fromScenario(text);
  const { failure } = sim.outcome;
  if (!failure) return { sim, beats: findBeats(text) };
  sim.free();
  throw new Error(`The lesson "${lesson}" fails in line ${failure.line}: ${failure.reason}`);
}

// Returns the text of a lesson. `lesson` is a name such as "figure-8", or a URL.
async function load(lesson) {
  if (/[/.]/.test(lesson)) {
    const response = await fetch(new URL(lesson, document.baseURI));
    const text = await response.text();
    // Some servers answer with a page if a file is missing.
    if (response.ok && !/^\s*</.test(text)) return text;
  } else {
    // Bundlers do not copy files for a development server, but they find scripts.
    const { lessons } = await import("../pkg/lessons.js");
    const scenario = lessons[lesson.replace(/^\d+-/, "")];
    if (scenario) return JSON.stringify(scenario);
  }
  throw new Error(`There is no lesson "${lesson}". The file manual/element.md of raftarium lists all lessons.`);
}

// Returns the beats of a scenario: the times at which its texts appear. The first beat is the title.
function findBeats(text) {
  const scenario = JSON.parse(text);
  const { title, steps } = scenario;
  const beats = [{ at: 0, text: title }];
  steps.forEach((step, place) => {
    if (!step.say) return;
    // The scenario up to this step ends at the time of the step.
    const { do: _acts, ...last } = step;
    const start = { ...scenario, steps: [...steps.slice(0, place), last], end: [], ending: undefined };
    const sim = Simulation.fromScenario(JSON.stringify(start));
    const at = sim.now;
    sim.free();
    const before = beats.at(-1);
    if (before.at === at) before.text += ` ${step.say}`;
    else beats.push({ at, text: step.say });
  });
  return beats;
}
