// Walks through every beat of a lesson by its keys, also through the beats of each answer and of "Go deeper",
// and finds hidden parts.

import { deflateRawSync } from "node:zlib";
import { hidden } from "./fit.mjs";
import { faults } from "./layout.mjs";
import { go } from "./person.mjs";

/** @typedef {{ say?: string, focus?: string[], ask?: { answers?: { steps?: Step[] }[] } }} Step */
/** @typedef {{ name: string, address: string, file: { title: string, group?: string, steps: Step[] } }} Story */

/** The first word of an address, for each folder of the page. */
const SHELVES = { lessons: "lesson", scenarios: "scenario", mistakes: "mistake" };

/** @param {number} term @param {number} index */
const entry = (term, index) => ({ term, key: "x", value: `${index + 1}` });

/** A teacher's exercise with about 50 words, and four answers of a sentence each. */
const LONG_QUESTION = {
  version: 1,
  number: 1,
  title: "After a long night of crashes",
  group: "exam",
  chapter: "Sheet 3",
  look: "Elections",
  world: {
    raft: { election_timeout_min: 60000, election_timeout_max: 60000 },
    start: [
      { servers: ["S1", "S2"], term: 3, log: [1, 1, 1, 3, 3, 3].map(entry) },
      { servers: ["S3", "S4"], term: 3, log: [1, 1, 1, 3].map(entry) },
      { servers: ["S5"], term: 3, log: [1, 1, 1, 2, 2, 2, 2].map(entry) },
    ],
  },
  steps: [
    {
      at: 20,
      say:
        "The five servers have restarted after a power failure, and none of them is the leader. S1 led term 3, and " +
        "could not copy its last two entries to a majority. S5 was cut off for a long time, and has the longest log.",
      ask: {
        question: "The election timer of S5 runs out first. Which of these statements is true?",
        answers: [
          { text: "S5 wins the election, because its log is longer than all the others." },
          { text: "S5 gets no vote but its own, because its last entry has an older term.", right: true },
          { text: "S5 gets the votes of S3 and S4, and then replaces their fourth entry." },
          { text: "Nobody can win an election until S1 has copied its last two entries." },
        ],
      },
    },
    { say: "A voter compares the terms of the last entries first.", do: [{ time_out: "S5" }] },
    { after: 60 },
  ],
};

/** Returns an own exercise as a story for {@link hiddenInStory}. */
export function ownExercise(file = LONG_QUESTION) {
  return { name: file.title, file, address: `#own=1.${deflateRawSync(JSON.stringify(file)).toString("base64url")}` };
}

/** Returns the stories in a folder of the page. @param {{ url: string }} visit @param {keyof typeof SHELVES} folder */
export async function stories(visit, folder) {
  const read = async (/** @type {string} */ name) => (await fetch(`${visit.url}${folder}/${name}`)).json();
  const index = await read("index.json");
  const story = async (/** @type {{ file: string }} */ { file }) => {
    const name = file.replace(/\.json$/, "");
    return { name, file: await read(file), address: `#${SHELVES[folder]}=${name}` };
  };
  /** @type {Story[]} */
  const all = await Promise.all((index.scenarios ?? index.mistakes).map(story));
  // A file without texts opens in the lab.
  return all.filter(({ file }) => beatsOf(file.steps).length > 0);
}

/** Returns all steps with a text, also those of answers. @param {Step[]} steps @returns {Step[]} */
function beatsOf(steps) {
  const answers = steps.flatMap((step) => step.ask?.answers ?? []);
  return [...steps.filter((step) => step.say), ...answers.flatMap((answer) => beatsOf(answer.steps ?? []))];
}

/** Returns a text without the mark-up of its terms. @param {string} text */
export const plain = (text) => text.replace(/(?:\*\*|\[\[)([^*\]|]+)[^*\]]*(?:\*\*|\]\])/g, "$1");

/** Whether the page shows the first beat of the story with this title. Runs in the page. @param {string} title */
function isOpen(title) {
  const place = document.querySelector(".bar .place");
  return place?.textContent?.includes(title) && place.querySelector(".step-count")?.ariaLabel?.startsWith("Step 1 of");
}

/**
 * Presses a key, if there is one, and returns the position in the lesson and the ways to go on. Runs in the page, because
 * a walk has thousands of steps, and a real key would take three more calls into the browser.
 *
 * @param {string | null} key
 */
async function position(key) {
  if (key) {
    document.activeElement?.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
    await Reflect.get(globalThis, "rendered")();
  }

  const numbers = document.querySelector(".player .position > span")?.textContent?.match(/\d+/g);
  if (!numbers) throw new Error("the page shows no lesson");
  const [part, parts] = numbers.map(Number);
  const next = document.querySelector("#next-step");
  // The buttons that mark servers stay when both groups are complete.
  const isOff = next?.ariaDisabled === "true";
  const waits = isOff || ["Show the answer", "Choose for me"].includes(next?.textContent ?? "");
  const choices = waits ? [...document.querySelectorAll(".player .choices button")] : [];
  /** @type {HTMLInputElement | null} */
  const slider = document.querySelector(".player .try input");
  const marks = choices.some((button) => button.ariaPressed !== null);
  return {
    part,
    text: document.querySelector("#beat-text")?.textContent ?? "",
    answers: slider?.value === "0" ? Number(slider.max) : marks ? 0 : choices.length,
    marks,
    offersDeeper: document.querySelector(".player .deeper") !== null,
    ends: part === parts && choices.length === 0 && (isOff || next?.textContent !== "Next"),
  };
}

/**
 * Opens a story in `page`, and returns the hidden parts of all its beats, and the number of beats. An exercise must
 * show its whole logs, and every other story the entries in question. `withLayout` adds the faults of the layout test.
 *
 * @param {import("playwright-core").Page} page @param {Story} story
 */
export async function hiddenInStory(page, { name, file, address }, { withLayout = false } = {}) {
  await go(page, `${address}&beat=1`);
  await page.waitForFunction(isOpen, file.title);

  const beats = beatsOf(file.steps);
  const found = new Set();
  let here = await page.evaluate(position, null);
  let count = 0;

  /** @param {string} key */
  async function press(key) {
    here = await page.evaluate(position, key);
  }

  async function look() {
    const focus = beats.filter(({ say }) => say && here.text.includes(plain(say))).flatMap((beat) => beat.focus ?? []);
    const entries = file.group === "exam" ? undefined : focus.filter((object) => /^S\d+\/\d+$/.test(object));
    const flaws = await hidden(page, { entries });
    if (withLayout) flaws.push(...(await faults(page)));
    for (const flaw of flaws) found.add(`${name}, part ${here.part}: ${flaw}`);
    count += 1;
  }

  /** Gives an answer, and follows its beats until the lesson goes on or ends. @param {number} answer */
  async function follow(answer) {
    const { part } = here;
    for (await press(`${answer}`); here.part === part; await press("PageDown")) {
      await look();
      if (here.ends) return;
    }
  }

  for (;;) {
    await look();
    const { part, answers, marks, ends, offersDeeper } = here;
    if (offersDeeper) {
      await press("d");
      continue;
    }
    if (ends && answers === 0) break;
    if (answers === 0) await press(marks ? "." : "PageDown");

    for (let answer = 1; answer <= answers; answer++) {
      while (here.part !== part || here.answers === 0) await press("PageUp");
      await follow(answer);
      // The verdict makes the next text longer, and differs from answer to answer.
      if (here.part !== part && answer < answers) await look();
    }
    if (answers > 0 && here.part === part) break;
  }
  return { found: [...found], count };
}
