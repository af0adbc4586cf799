// @ts-check
// A teacher makes a lecture, students answer its questions, and the teacher sums up their results.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { sharedVisit } from "./harness.mjs";
import { STILL, eventually, hash, meet } from "./person.mjs";
import { text as sample } from "./released_samples.mjs";

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"] });

/** Sends the result of the displayed dialog, and returns its link. */
async function send(/** @type {import("./person.mjs").Person} */ student, /** @type {string} */ name) {
  await student.field("Your name").fill(name);
  await student.button("Copy a link for your teacher").click();
  await student.page.getByText("The link is copied.").waitFor();
  return student.page.evaluate(() => navigator.clipboard.readText());
}

const position = (/** @type {import("playwright-core").Page} */ page) => page.getByRole("navigation", { name: "Lecture" });
const QUESTION = "Is <b>x</b> safe?";

/** Fills the open form of a question. "Yes" is right. */
async function ask(/** @type {import("./person.mjs").Person} */ teacher) {
  const texts = { Question: QUESTION, "Answer 1": "No", "Answer 3": "Yes", "The explanation after the answer": "It is." };
  for (const [name, text] of Object.entries(texts)) await teacher.field(name).fill(text);
  await teacher.page.getByRole("checkbox", { name: "Answer 3 is right" }).check();
}

async function copyLink(/** @type {import("./person.mjs").Person} */ teacher) {
  await teacher.button("Copy a link for students").click();
  await teacher.page.getByRole("main").getByText("Link copied.").waitFor();
  return new URL(await teacher.page.evaluate(() => navigator.clipboard.readText())).hash;
}

test("a teacher makes, changes and presents a lecture, and collects three results", async (t) => {
  const { page, person } = await meet(visit, t, undefined, STILL);
  await person.teach("Make an exercise from your run…");
  await person.button("Present").click();
  await person.alert.getByText("Part 1: Write the question.").waitFor();
  await ask(person);
  await person.field("Title of the lecture").fill("Ausfälle");
  await person.button("Own question").click();
  await page.getByRole("textbox", { name: /^Logs/ }).fill("S1: 1 2\nS2: 1 2\nS3: 1");
  await ask(person);
  await page.getByRole("main").getByRole("button", { name: "Whiteboard", exact: true }).click();
  await person.button("Figure 7: who can win?").click();
  await person.button("Move part 3 up").click();
  await page.getByRole("spinbutton", { name: "Minutes of part 2" }).fill("10");
  await person.button("Remove part 1").click();
  await person.button("Undo").click();
  await page.reload();
  await page.getByText("14 minutes 3 parts").waitFor();
  const first = await copyLink(person);

  // Another computer has only the link.
  const { person: colleague } = await meet(visit, t, first, STILL);
  await colleague.button("For teachers").click();
  await colleague.button("Edit a copy").click();
  await colleague.button("Edit part 3").click();
  await colleague.field("The explanation after the answer").fill("Two of three have it.");
  const link = await copyLink(colleague);

  const { page: projector } = await meet(visit, t, `?view=present${link}`, STILL);
  await projector.getByRole("img", { name: "QR code of the lecture" }).waitFor();
  const click = async (/** @type {string} */ key, /** @type {string} */ text) => {
    await projector.keyboard.press(key);
    await projector.getByText(text).first().waitFor();
  };
  for (const text of ["Part 1 of 3", "It is.", "Part 2 of 3", "can win now", "Part 3 of 3", "Two of three have it.", "That was the lecture"]) await click("PageDown", text);
  for (const text of ["Part 3 of 3", "Part 2 of 3", "Part 1 of 3", "3 parts, 14 minutes"]) await click("PageUp", text);

  const results = [];
  for (const [name, one, two] of [["=1+1", "No", "Yes"], ["李雷", "Yes", "Yes"], ["007", "No", "No"]]) {
    const { page: phone, person: student } = await meet(visit, t, link, STILL);
    await student.button("Start").click();
    await student.button(one).click();
    await student.button("Next: Figure 7: who can win?").click();
    await position(phone).getByText("Part 2 of 3").waitFor();
    if (name === "007") await phone.reload();
    await student.button("Next part").click();
    await student.button(two).click();
    await student.button("To your result").click();
    results.push(await send(student, name));
    await phone.close();
  }

  await person.button("Results of a class…").click();
  await page.getByRole("textbox", { name: /^Paste the links/ }).fill(`${results.join("\n")}\n${results[0].slice(0, -12)}`);
  for (const name of [`1 ${QUESTION} 2 of 3 No`, `3 ${QUESTION} 1 of 3 No`, "=1+1 1 of 2 wrong right"]) {
    await page.getByRole("row", { name }).waitFor();
  }
  await page.getByText("Line 4 has a damaged or incomplete result.").waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), person.button("Save as CSV").click()]);
  assert.deepEqual((await readFile(await download.path(), "utf8")).split("\r\n"), [
    `\ufeff"Name","Right","Answered","Points 1: ${QUESTION}","Points 3: ${QUESTION}","Answer 1","Answer 3","Questions"`,
    `"'=1+1",1,2,0,1,"No","Yes",2`,
    `"李雷",2,2,1,1,"Yes","Yes",2`,
    `"'007",0,2,0,0,"No","No",2`,
    "",
  ]);
});

test("Back, Forward and a reload keep the place in the included lecture", async (t) => {
  const { page, person } = await meet(visit, t, "#lecture=raft-in-50-minutes&part=2", STILL);
  const isAt = async (/** @type {number} */ part, within = "") => {
    await position(page).getByText(`Part ${part} of`).waitFor();
    await eventually(`part ${part}`, async () => (await hash(page)) === `#lecture=raft-in-50-minutes&part=${part}${within}`);
  };
  await isAt(2);
  await page.keyboard.press("PageDown");
  await isAt(2, "&step=2");
  await person.button("Next part").click();
  await isAt(3);
  await page.goBack();
  await isAt(2, "&step=2");
  await page.reload();
  await isAt(2, "&step=2");
  await page.goForward();
  await isAt(3);

  await person.goTo("Lab");
  await person.button("Back to the lecture").click();
  await isAt(3);
});

test("the result of the exam has the chosen answers, also after another visit", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=16", STILL);
  await person.button("Nobody can win").click();
  await person.lesson.getByText("is not right.").waitFor();
  await page.reload();
  await person.goTo("Learn");
  await person.pickOnMap("Go further", "Result of the exam");
  await person.button("6. A lost vote").waitFor();
  const teacher = await meet(visit, t, new URL(await send(person, "Student 1")).hash);
  await teacher.page.getByRole("row", { name: "6. A lost vote 1 of 1 Nobody can win" }).waitFor();
  await teacher.page.getByRole("row", { name: "Student 1 0 of 12 wrong" }).waitFor();
});

test("a teacher drops a file with results on the open dialog", async (t) => {
  const { page, person } = await meet(visit, t, "#seed=42");
  await person.teach("Results of a class…");
  await page.getByText("Results are self-reported").waitFor();
  const devtools = await visit.context.newCDPSession(page);
  const data = { items: [], files: [fileURLToPath(new URL("../released/data/result-links/0.1.2-early.txt", import.meta.url))], dragOperationsMask: 1 };
  for (const type of /** @type {const} */ (["dragEnter", "dragOver", "drop"])) {
    await devtools.send("Input.dispatchDragEvent", { type, x: 640, y: 300, data });
  }
  await page.getByRole("row", { name: "Student 1 0 of 1 wrong" }).waitFor();
});

test("a teacher sees the page's question beside their own, and a student's Next leads past a whiteboard", async (t) => {
  const { page, person } = await meet(visit, t, "#teach", STILL);
  await page.getByRole("main").getByRole("button", { name: "Whiteboard", exact: true }).click();
  await person.button("Figure 7: who can win?").click();
  await page.getByRole("textbox", { name: /^Logs and steps/ }).fill("Which servers cannot win?\nS1: 1 2\nS2: 1 2\nS3: 1");
  await page.getByText("You ask: Which servers cannot win?").waitFor();
  await page.getByRole("checkbox", { name: /Pick the servers that can win/ }).uncheck();

  const link = await copyLink(person);
  const { page: phone, person: student } = await meet(visit, t, `${link}&part=1`, { ...STILL, size: { width: 390, height: 664 } });
  await student.button("Show the answer").waitFor();
  assert.equal(await phone.locator(".invitation, .choice").count(), 0);
  await student.button("Show the answer").click();
  await phone.getByText(/^S1 and S2 can win/).waitFor();
  await phone.locator("#next-step").click();
  await phone.locator("main.slide").waitFor();
});

test("a result in UTF-16 is counted if it has a byte-order mark", async (t) => {
  const { page, person } = await meet(visit, t, "#teach");
  await person.button("Results of a class…").click();
  const link = sample("data/result-links/0.1.2-early.txt");
  const choose = async (/** @type {Buffer} */ buffer) => {
    const [picker] = await Promise.all([page.waitForEvent("filechooser"), person.button("Choose files…").click()]);
    await picker.setFiles({ name: "a.txt", mimeType: "text/plain", buffer });
  };

  await choose(Buffer.from(`\ufeff${link}`, "utf16le").swap16());
  await page.getByRole("row", { name: "Student 1 0 of 1 wrong" }).waitFor();

  await choose(Buffer.from(link, "utf16le"));
  await page.getByText("UTF-16 without a byte-order mark").first().waitFor();
});

test("a saved mail is counted, and a file without a result is named", async (t) => {
  const { page, person } = await meet(visit, t, "#teach");
  await person.button("Results of a class…").click();
  const body = btoa(`https://example.org/${sample("data/result-links/0.1.2-early.txt")}`);
  const mail = `From: student@example.org\r\nContent-Transfer-Encoding: base64\r\n\r\n${body}\r\n`;
  const [picker] = await Promise.all([page.waitForEvent("filechooser"), person.button("Choose files…").click()]);
  await picker.setFiles([
    { name: "result.eml", mimeType: "message/rfc822", buffer: Buffer.from(mail) },
    { name: "notes.txt", mimeType: "text/plain", buffer: Buffer.from("I forgot the link.") },
  ]);
  await page.getByText("1 result", { exact: true }).waitFor();
  await page.getByText("The file “notes.txt” has no result.").waitFor();
});

test("a presented whiteboard has large logs and step text, and small cards", async (t) => {
  const { page } = await meet(visit, t, "?view=present#whiteboard=figure-8&step=5", STILL);
  await page.getByRole("status", { name: "This step" }).getByText("S5 wins").waitFor();

  /** Returns the size of the type and the lower edge of the last match, as shares of the screen's height. */
  const measure = (/** @type {string} */ selector) =>
    page.locator(`.whiteboard ${selector}`).last().evaluate((/** @type {Element} */ element) => ({
      type: parseFloat(getComputedStyle(element).fontSize) / innerHeight,
      bottom: element.getBoundingClientRect().bottom / innerHeight,
    }));

  for (const size of [{ width: 1280, height: 720 }, { width: 1920, height: 1080 }]) {
    await page.setViewportSize(size);
    for (const selector of [".log-frame .cell", ".told > .move"]) {
      await eventually(`${selector} is large and in sight at ${size.width} px`, async () => {
        const [shown, card] = [await measure(selector), await measure(".step-bar .position")];
        return shown.type > 1 / 40 && shown.type > 1.3 * card.type && shown.bottom <= 1;
      });
    }
  }
});

test("a question needs no logs, and a score includes the questions of skipped parts", async (t) => {
  const { page, person } = await meet(visit, t, "#teach", STILL);
  const generated = [1, 2, 3, 4, 5, 6].map((seed) => ({ practice: `2.winners.${seed}` }));
  const buffer = Buffer.from(JSON.stringify({ version: 1, parts: [...generated, { lesson: 16 }] }));
  await page.getByLabel("File to open").setInputFiles({ name: "a.json", mimeType: "application/json", buffer });
  await page.getByText("19 minutes 7 parts").waitFor();
  await person.button("Tour").click();
  await person.button("Own question").click();
  await page.getByRole("textbox", { name: /^Logs/ }).fill("");
  await ask(person);
  const link = await copyLink(person);

  await page.goto(`${visit.url}${link}&part=questions`);
  const printed = page.locator(".handout section", { hasText: QUESTION });
  await printed.waitFor();
  assert.equal(await printed.locator(".log-table").count(), 0);

  await page.goto(`${visit.url}${link}&part=8&screen=rules`);
  await page.locator(".tour").getByRole("button", { name: "Next: A question" }).click();
  await person.button("Yes").click();
  assert.equal(await page.locator(".ring, .log-table").count(), 0);
  await person.button("To your result").click();
  await page.getByText("You have answered 1 of 8 right at the first try. You skipped 7 questions.").waitFor();

  const teacher = await meet(visit, t, new URL(await send(person, "Student 1")).hash);
  await teacher.page.getByRole("row", { name: "Student 1 1 of 8 right" }).waitFor();
});

test("an old link into a lecture opens the same passage, and its lessons print without mark-up", async (t) => {
  const lecture = "#lecture=raft-in-50-minutes";
  const { page, person } = await meet(visit, t, `${lecture}&part=3&beat=7`, STILL);
  await position(page).getByText("Part 3 of").waitFor();
  await person.lesson.locator(".headline", { hasText: "prevLogTerm" }).waitFor();

  await page.goto(`${visit.url}${lecture}&part=key`);
  await page.getByRole("checkbox", { name: "With the questions of lessons" }).check();
  await page.getByRole("heading", { name: /^3(\.1)?$/ }).waitFor();
  const samples = await page.locator(".handout .cell-sample:not(.commit)").evaluateAll((/** @type {Element[]} */ all) => all.map((sample) => getComputedStyle(sample, "::before").content));
  assert.deepEqual([...new Set(samples)], ['"2"'], "no sample of a legend is an empty box");
  assert.doesNotMatch(await page.locator(".handout").innerText(), /\*\*|\[\[|@then|@deeper/);
});
