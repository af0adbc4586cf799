// @ts-check
// A teacher makes an exercise, students answer it, and the teacher sums up their results.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { startVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

/** @type {Awaited<ReturnType<typeof startVisit>>} */
let visit;
before(async () => {
  visit = await startVisit({ permissions: ["clipboard-read", "clipboard-write"] });
});
after(() => visit?.close());

const STILL = { media: { reducedMotion: "reduce" } };
const sample = async (/** @type {string} */ name) => (await readFile(new URL(`../released/${name}`, import.meta.url), "utf8")).trim();

/** Sends the result of the displayed dialog, and returns its link. */
async function send(/** @type {import("./person.mjs").Person} */ student, /** @type {string} */ name) {
  await student.field("Your name").fill(name);
  await student.button("Copy a link for your teacher").click();
  await student.page.getByText("The link is copied.").waitFor();
  return student.page.evaluate(() => navigator.clipboard.readText());
}

test("an exercise from the form reaches the students, and their answers reach the teacher", async (t) => {
  const { page, person, problems } = await meet(visit, t, undefined, STILL);
  await person.pick("Share", "Make an exercise…");
  const texts = { Title: "Ausfall", "The situation": "S1 leads.", Question: "Is <b>x</b> safe?", "Answer 1": "No", "Answer 2": "Yes" };
  for (const [name, text] of Object.entries({ ...texts, "The explanation after the answer": "It is." })) await person.field(name).fill(text);
  await person.button("Open the exercise").click();
  await page.getByText("Mark at least one answer as right").waitFor();
  // The form keeps its text when it closes.
  await page.keyboard.press("Escape");
  await person.pick("Share", "Make an exercise…");
  await page.getByRole("checkbox", { name: "Answer 2 is right" }).check();
  await person.button("Open the exercise").click();
  await eventually("the address has the exercise", () => page.evaluate(() => location.hash.startsWith("#own=")));
  // The teacher tries it first.
  await person.button("No").click();
  await person.lesson.getByText("The right answer: Yes").waitFor();
  await person.pick("Share", "Copy a link for students");
  await person.lesson.getByText("Link copied.").waitFor();
  const link = new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;

  const results = [];
  for (const [name, answer] of [["Student 1", "No"], ["Student 2", "Yes"], ["Student 3", "No"]]) {
    const { person: student } = await meet(visit, t, link, STILL);
    await student.lesson.getByText("Is <b>x</b> safe?").waitFor();
    await student.button(answer).click();
    if (name === "Student 1") {
      await eventually("the address has the next beat", () => student.page.evaluate(() => location.hash.endsWith("&beat=2")));
      await student.page.reload();
    }
    await student.button("Send your result").click();
    results.push(await send(student, name));
  }
  await person.pick("Share", "Results of a class…");
  await page.getByRole("textbox", { name: /^Paste the links/ }).fill(`${results.join("\n")}\n${results[0].slice(0, -12)}`);
  await page.getByRole("row", { name: "Is <b>x</b> safe? 2 of 3 No" }).waitFor();
  await page.getByText("Line 4 has a damaged or incomplete result.").waitFor();
  await page.getByText("Student 2: 1 of 1 right").waitFor();
  await page.getByText("Results are self-reported").waitFor();
  assert.deepEqual(problems, []);
});

test("the result of the exam has the chosen answers, also after another visit", async (t) => {
  const { page, person, problems } = await meet(visit, t, "#lesson=16", STILL);
  await person.button("Nobody can win").click();
  await person.lesson.getByText("Not quite.").waitFor();
  await page.reload();
  await person.goTo("Learn");
  await person.button("Result of the exam").click();
  await person.button("6. A lost vote").waitFor();
  const stored = await sample("result-link.txt");
  for (const link of [new URL(await send(person, "Student 1")).hash, stored]) {
    const teacher = await meet(visit, t, link);
    await teacher.page.getByRole("row", { name: "6. A lost vote 1 of 1 Nobody can win" }).waitFor();
    await teacher.page.getByText("Student 1: 0 of 1 right").waitFor();
  }
  assert.deepEqual(problems, []);
});

test("a teacher drops a file with results on the open dialog", async (t) => {
  const { page, person, problems } = await meet(visit, t, "#seed=42");
  await person.pick("Share", "Results of a class…");
  await page.getByText("Results are self-reported").waitFor();
  const devtools = await visit.context.newCDPSession(page);
  const data = { items: [], files: [fileURLToPath(new URL("../released/result-link.txt", import.meta.url))], dragOperationsMask: 1 };
  for (const type of /** @type {const} */ (["dragEnter", "dragOver", "drop"])) {
    await devtools.send("Input.dispatchDragEvent", { type, x: 640, y: 300, data });
  }
  await page.getByText("Student 1: 0 of 1 right").waitFor();
  assert.deepEqual(problems, []);
});
