// No tab overwrites the work of another tab. `RAFTARIUM_SEEDS=7` chooses another order of the work.

import assert from "node:assert/strict";
import { test } from "node:test";

import { randomOf } from "../../web/js/testing/random.js";
import { seeds } from "../npm/seeds.mjs";
import { startVisit } from "./harness.mjs";
import { eventually } from "./person.mjs";
import { Learner, LECTURE } from "./work_learner.mjs";

/** One order takes many seconds, so the test uses only the first seed of the range. */
const SEED = seeds(1).first;
const COURSE = "raftarium-course";

/** Starts a browser with this many tabs, which show the map. A tab that sets `isFrozen` gets no storage events. */
async function openTabs(t, count) {
  const visit = await startVisit({ realistic: true });
  t.after(() => visit.close());
  await visit.context.addInitScript(() => {
    addEventListener("storage", (event) => globalThis.isFrozen && event.stopImmediatePropagation());
  });

  const tabs = [];
  while (tabs.length < count) {
    tabs.push(await Learner.inNewTab(visit));
    await tabs.at(-1).showMap();
  }
  return tabs;
}

const hasWord = (word) => (stored) => stored[COURSE]?.split(" ").includes(word);
const answersIn = (stored) => Object.entries(stored).find(([key]) => key.includes("lecture-answers"))?.[1];

/** Returns the pieces of work. `isKept` finds a piece in the storage. */
function allWork() {
  let practised = 0;
  return [
    ...["02-choosing-a-leader", "03-copying-the-log"].map((name) => ({
      name: `lesson ${name}`,
      work: (tab) => tab.finishLesson(name),
      isKept: hasWord(name),
    })),
    ...Object.entries({ "16-a-lost-vote": "Nobody can win", "18-a-late-commit": "No" }).map(([name, answer]) => ({
      name: `exercise ${name}`,
      work: (tab) => tab.answerExercise(name, answer),
      isKept: hasWord(`${name}!`),
    })),
    { name: "attack 1", work: (tab) => tab.winFirstAttack(), isKept: hasWord("01-make-it-lie=1") },
    ...[1, 2].map((seed) => ({
      name: `practice ${seed}`,
      async work(tab) {
        await tab.answerQuestion(`#practice=1.arise.${seed}`);
        practised += 1;
      },
      isKept: (stored) => stored["raftarium-practice"]?.match(/arise=\d+\/(\d+)/)?.[1] === String(practised),
    })),
    ...[5, 9].map((part) => ({
      name: `answer in part ${part}`,
      work: (tab) => tab.answerQuestion(`${LECTURE}&part=${part}`),
      isKept: (stored) => answersIn(stored)?.includes(`"part":${part},`),
    })),
    ...["Votes", "Logs"].map((word) => ({
      name: `draft ${word}`,
      work: (tab) => tab.addToTitle(word),
      isKept: (stored) => stored["raftarium-lecture"]?.includes(word),
    })),
    ...["// one", "// two"].map((line) => ({
      name: `code ${line}`,
      work: (tab) => tab.addToProgram(line),
      isKept: (stored) => stored["raftarium-build-code"]?.includes(line),
    })),
  ];
}

test(`three tabs with reloads lose no work (RAFTARIUM_SEEDS=${SEED})`, async (t) => {
  const tabs = await openTabs(t, 3);
  const random = randomOf(SEED);
  const below = (count) => Math.floor(random() * count);
  const waiting = allWork();
  const done = [];

  while (waiting.length > 0) {
    const [piece] = waiting.splice(below(waiting.length), 1);
    const number = below(tabs.length);
    await piece.work(tabs[number]);
    done.push(piece);

    for (const tab of tabs) await eventually(`${piece.name} is saved`, async () => piece.isKept(await tab.stored()));
    if (done.length % 4 === 0) await tabs[below(tabs.length)].page.reload();

    const stored = await tabs[number].stored();
    const lost = done.filter(({ isKept }) => !isKept(stored)).map(({ name }) => name);
    assert.deepEqual(lost, [], `${piece.name} in tab ${number + 1} has erased: ${lost.join(", ")}`);
  }

  for (const tab of tabs) {
    await tab.showMap();
    await tab.sees("10 of 12 left");
    await tab.button(/^1 · /).click();
    await tab.button(/^Attack 1: .* done$/).waitFor();
    assert.deepEqual(tab.problems, []);
  }
});

test("the button that resets the exam appears only after the rows above it", async (t) => {
  const [tab] = await openTabs(t, 1);
  await tab.answerExercise("16-a-lost-vote", "Nobody can win");
  await tab.showMap();
  await tab.page.evaluate(() => {
    const countRows = () => {
      const dialog = document.querySelector("dialog.result:has(.actions)");
      globalThis.firstRows ??= dialog?.querySelectorAll("tr").length;
    };
    new MutationObserver(countRows).observe(document.body, { childList: true, subtree: true });
  });

  for (const name of ["Go further", "Result of the exam"]) await tab.button(name).click();
  await tab.button("Delete my 1 answer…").waitFor();

  assert.equal(await tab.page.evaluate(() => globalThis.firstRows), 12);
});

test("a tab that has missed all events neither undoes a reset nor erases new work", async (t) => {
  const [stale, other] = await openTabs(t, 2);
  await stale.answerExercise("16-a-lost-vote", "Nobody can win");
  await stale.answerQuestion(`${LECTURE}&part=5`);
  await other.sees("11 of 12 left");
  await stale.page.evaluate(() => (globalThis.isFrozen = true));

  await other.visit(`${LECTURE}&part=end`);
  await other.button("Delete my 1 answer…").click();
  await other.button("Delete and start again").click();
  await other.finishLesson("02-choosing-a-leader");
  await other.showMap();
  for (const name of ["Go further", "Result of the exam"]) await other.button(name).click();
  await other.button("Delete my 1 answer…").click();
  await other.button("Delete and start again").click();
  await eventually("the exam is reset", async () => !(await stale.stored())[COURSE].includes("16-a-lost-vote"));

  await stale.answerQuestion(`${LECTURE}&part=9`);
  await stale.finishLesson("03-copying-the-log");
  await eventually("the lesson is saved", async () => hasWord("03-copying-the-log")(await stale.stored()));

  const stored = await stale.stored();
  assert.match(stored[COURSE], /^@03\S+ 02-choosing-a-leader 03-copying-the-log$/);
  assert.deepEqual(
    JSON.parse(answersIn(stored)).answers.map(({ part }) => part),
    [9],
  );
});

test("a busy tab that overwrites a write before hearing of it restores that write", async (t) => {
  const [busy, other] = await openTabs(t, 2);
  await busy.page.route("**/pause", async (route) => {
    await other.page.evaluate((key) => raftariumWork.store.save(key, "", "02-choosing-a-leader"), COURSE);
    await route.fulfill({ body: "" });
  });

  const written = await busy.page.evaluate((key) => {
    // A synchronous request blocks the tab, as a long computation does.
    const request = new XMLHttpRequest();
    request.open("GET", "pause", false);
    request.send();
    return raftariumWork.store.save(key, "", "03-copying-the-log");
  }, COURSE);
  assert.equal(written, "03-copying-the-log", "the busy tab has read an outdated value");

  await eventually("both lessons are stored", async () => {
    const stored = await other.stored();
    return hasWord("02-choosing-a-leader")(stored) && hasWord("03-copying-the-log")(stored);
  });
});
