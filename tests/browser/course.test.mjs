// The course: a first visit, each kind of question, the exam, and views for teachers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { STILL, eventually, go, hash, meet } from "./person.mjs";

const visit = await sharedVisit({ hasTouch: true });

const panel = (page) => page.getByRole("region", { name: "Lesson", exact: true });
const answers = (page) => panel(page).getByRole("group", { name: "Answers" }).getByRole("button");

const mainButton = (page) => page.locator("#next-step");

/** The ways to continue, and to give an answer. */
const WAYS = {
  keyboard: { next: (page) => page.keyboard.press("PageDown"), answer: (page, number) => page.keyboard.press(`${number + 1}`) },
  mouse: { next: (page) => mainButton(page).click(), answer: (page, number) => answers(page).nth(number).click() },
  touch: { next: (page) => mainButton(page).tap(), answer: (page, number) => answers(page).nth(number).tap() },
};

/** The button at the end of a lesson. */
const end = (page) => page.getByRole("button", { name: /^(Try it yourself|Next exercise|Your result)$/ });

/** Follows a lesson to its last beat. Gives the first answer to the first question, the second one to the next, and so on. */
async function follow(page, { next, answer }) {
  const last = end(page);
  for (let questions = 0; (await last.count()) === 0; ) {
    const before = await panel(page).innerText();
    const choices = await answers(page).count();
    // The buttons that mark servers stay when both groups are complete.
    const waits = choices > 0 && ((await mainButton(page).isDisabled()) || (await mainButton(page).innerText()) !== "Next");
    if (waits) await answer(page, questions++ % choices);
    else await next(page);
    await eventually(`a beat follows “${before}”`, async () => (await panel(page).innerText()) !== before);
  }
}

test("the course continues at its last beat", async (t) => {
  const { page, person } = await meet(visit, t, "", { wishes: { first: true }, ...STILL });
  await person.button("Play").waitFor();
  await person.goTo("Learn");
  await person.button(/^Lesson 1:/).click();
  await page.getByRole("banner").getByText("One server is not enough").waitFor();
  await person.button("Next").click();
  await eventually("the address names the beat", async () => (await hash(page)) === "#lesson=01-one-server-is-not-enough&step=2");
  const text = await panel(page).innerText();
  await page.goto(visit.url);
  await eventually("the lesson continues", async () => (await panel(page).innerText()) === text);
  await person.goTo("Lab");
  await person.button("Play").waitFor();
  await page.goto(`${visit.url}?again`);
  await person.button("Write").waitFor();
  assert.equal(await panel(page).count(), 0, "the lab stays open");
});

test("a beat plays at once, repeats on demand, and waits for the student", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=3&step=5");
  const now = async () => Number(await page.locator("main").getAttribute("data-now"));
  const slider = page.getByRole("slider", { name: "Progress of this step" });
  const from = await now();
  await eventually("the beat plays", async () => (await now()) > from);
  await person.standstill();
  await slider.press("Home");
  await slider.press("End");
  const stopped = await person.standstill();

  await person.button("Again").click();
  await eventually("the motion repeats", async () => (await now()) < stopped);
  await eventually("it reaches the same end", async () => (await now()) >= stopped);
  assert.equal(await hash(page), "#lesson=03-copying-the-log&step=5");

  await person.button("Next").click();
  await page.waitForURL(/&step=6$/);
  await eventually("the next beat continues there", async () => (await now()) > stopped);
});

/** Lessons 1 and 2 have each kind of question: a choice, a server, a message, marks and a slider. */
const LESSONS_WITH_EACH_QUESTION = 2;

/** Follows the first `count` lessons, each of them until its task. */
async function followCourse(t, way, count) {
  const { page } = await meet(visit, t, "#lesson=1", STILL);
  const { scenarios } = await (await fetch(`${visit.url}lessons/index.json`)).json();
  for (const { number, title } of scenarios.slice(0, count)) {
    await go(page, `#lesson=${number}`);
    await page.getByText(title, { exact: true }).waitFor();
    await follow(page, way);
    await end(page).click();
    await page.getByRole("region", { name: "Task" }).waitFor();
  }
}

for (const way of Object.keys(WAYS)) {
  test(`each kind of question takes an answer: ${way}`, (t) => followCourse(t, WAYS[way], LESSONS_WITH_EACH_QUESTION));
}

test("two majorities share a server", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=1&step=13", STILL);
  // The mouse, the keyboard and a finger mark servers.
  await person.server("S1").click();
  await person.server("S3").focus();
  await page.keyboard.press("Enter");
  await panel(page).getByText("First group: S1, S3").waitFor();
  await answers(page).nth(3).tap();
  await page.keyboard.press("2");
  await panel(page).getByText("Second group: S2").waitFor();
  assert.equal(await mainButton(page).innerText(), "Show the answer", "a mark is missing");
  assert.deepEqual(await answers(page).evaluateAll((all) => all.map((one) => one.ariaPressed)), ["false", "true", "false", "false", "false"]);
  await person.server("S5").click();
  await panel(page).getByText("No other server is left.").waitFor();
  await person.server("S4").click();
  await panel(page).getByText("Both groups contain S4.").waitFor();
  await person.button("Next").click();
  await panel(page).getByText("Any two majorities share at least one server.").waitFor();
});

for (const [width, height] of [[1280, 720], [390, 844]]) {
  test(`a second click on Next gives no answer, with ${width}×${height}`, async (t) => {
    const covers = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
    // The beats before each question, and the end of an exercise before the next one.
    for (const suffix of ["#lesson=1&step=7", "#lesson=4&step=2", "#lesson=9&step=2", "#lesson=17&beat=3"]) {
      const { page, person } = await meet(visit, t, suffix, { size: { width, height }, ...STILL });
      const next = person.page.getByRole("button", { name: /^Next/ });
      const place = await next.boundingBox();
      await next.click();
      await answers(page).first().waitFor();
      for (const answer of await answers(page).all()) {
        const box = await answer.boundingBox();
        assert.ok(!covers(place, box), `${suffix}: ${await answer.innerText()} is in the place of Next`);
        assert.ok(box.x >= 0 && box.x + box.width <= width && box.y + box.height <= height, `${suffix}: an answer is cut off`);
      }
    }
  });
}

test("a click on a server answers a question, and a wrong answer shows its harm", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=4&step=3", STILL);
  await person.server("S4").click();
  await panel(page).getByText("is not right.").waitFor();
  await person.button("Next").click();
  await panel(page).getByText("and now it's gone").waitFor();
  assert.deepEqual(await person.holders("x=1"), ["S1"]);
  await person.button("Next").click();
  assert.deepEqual((await person.holders("x=1")).sort(), ["S1", "S2", "S3"], "the lesson returns to the question");
  await person.button("Back").click();
  await answers(page).first().waitFor();
});

/** Returns the variables that are pinned to the log of the last server. */
const pins = async (person) => (await person.logGrid.getByRole("row").last().locator(".pin").allTextContents()).join(", ");

test("the pins follow the text, also while the time stands still", async (t) => {
  const { person } = await meet(visit, t, "#lesson=3&step=13", STILL);
  for (const expected of ["nextIndex 5", "matchIndex 0, nextIndex 5"]) {
    await person.button("Next").click();
    await eventually(`the pin of S5 is “${expected}”`, async () => (await pins(person)) === expected);
  }
});

test("a lesson opens the card of a message by click, touch and key, and shows the variables that it names", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=3&step=16", STILL);
  const card = page.getByRole("complementary", { name: "Card" });
  const marked = async () => {
    const { x, y, width, height } = await page.locator(".packet").first().boundingBox();
    return /** @type {const} */ ([x + width / 2, y + height / 2]);
  };
  const ways = [async () => page.mouse.click(...(await marked())), async () => page.touchscreen.tap(...(await marked())), () => page.keyboard.press("n")];

  for (const open of ways) {
    await eventually("S2 guesses", async () => (await pins(person)) === "nextIndex 5");
    await open();
    await panel(page).getByText("What should S5 do?").waitFor();
    assert.match(await card.innerText(), /prevLogIndex\s+4\s+prevLogTerm\s+1/);
    assert.doesNotMatch(await card.innerText(), /reject/, "the card gives the answer away");
    await page.keyboard.press("PageUp");
  }

  for (const key of ["PageDown", "."]) await page.keyboard.press(key);
  await card.getByText(/^prevLogIndex is 4\. S\d’s log ends at index 2, and has no entry 4: reject\.$/).waitFor();
  for (const expected of ["nextIndex 4", "nextIndex 3", "nextIndex 3", "matchIndex 4, nextIndex 5"]) {
    await person.button("Next").click();
    await eventually(`the pins of S5 are “${expected}”`, async () => (await pins(person)) === expected);
  }
  await person.server("S2").click();
  await card.getByRole("table", { name: "Followers" }).waitFor();
  await page.keyboard.press("Escape");
  await card.waitFor({ state: "detached" });
});

test("the picture gives no answer away, and calls two leaders of one term alike", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=12", STILL);
  await answers(page).first().waitFor();
  assert.doesNotMatch(await person.ring.textContent(), /saved/);
  assert.equal(await person.logGrid.getByRole("button", { name: /committed|applied/ }).count(), 0);
  await answers(page).first().click();
  await eventually("the clients are back", async () => (await person.ring.textContent()).includes("saved"));

  await page.goto(`${visit.url}#lesson=9&step=8`);
  await panel(page).getByText("Two leaders of the same term").waitFor();
  assert.deepEqual(await person.logGrid.getByRole("rowheader").getByText(/leader/).allTextContents(), ["leader", "leader"]);
});

test("the course leads to the exam and the practice, and the search finds its words", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=10&beat=99", STILL);
  await person.button("Try it yourself").click();
  await person.button("Skip the task").click();
  await page.waitForURL(/#lesson=11-/);
  await page.goto(`${visit.url}#lesson=22&beat=99`);
  await person.button("Your result").click();
  await page.getByRole("dialog").getByRole("button", { name: "Practise with fresh questions" }).click();
  await eventually("the practice is open", async () => (await hash(page)).startsWith("#practice"));
  await page.getByRole("dialog").waitFor({ state: "detached" });

  await page.goto(`${visit.url}#seed=42`);
  await person.button("Write").waitFor();
  await page.keyboard.press("/");
  const search = page.getByRole("dialog").getByRole("combobox");
  for (const word of ["liveness", "safety", "leader election"]) {
    await search.fill(word);
    await page.getByRole("option", { name: /Choosing a leader/ }).waitFor();
  }
  await search.fill("glossary");
  await page.getByRole("option", { name: /remote procedure call/ }).click();
  await eventually("the definition leads to its lesson", async () => (await hash(page)).startsWith("#lesson=02-"));
});

test("the exam counts first answers, and its result can be saved", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=22", STILL);
  await answers(page).first().waitFor();
  await answers(page).getByText("None").click();
  await panel(page).getByText("” is right.").waitFor();
  await follow(page, WAYS.keyboard);
  await person.button("Your result").click();
  await page.getByRole("heading", { name: "Raft exam: 1 of 12 right" }).waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), person.button("Save as JSON").click()]);
  assert.equal(download.suggestedFilename(), "raftarium-exam.json");
});

test("the result of the exam leads back to the lessons", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=16", STILL);
  await answers(page).getByText("Nobody can win").click();
  await panel(page).getByText("” is not right.").waitFor();
  await person.goTo("Learn");
  await person.pickOnMap("Go further", "Result of the exam");
  const rows = page.getByRole("dialog").getByRole("row");
  assert.match(await rows.first().innerText(), /6\. A lost vote\s+✗ wrong\s+Lesson 7/, "wrong answers come first");
  await person.button("Repeat lesson 7").click();
  await page.getByText("What must be on disk", { exact: true }).waitFor();
  await person.goTo("Learn");
  await person.pickOnMap("Go further", "Result of the exam");
  await person.button("6. A lost vote").click();
  await page.getByText("A lost vote", { exact: true }).waitFor();
});

test("the exam says why its main button waits, and a student can pass", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=16", STILL);
  assert.equal(await person.button("Answer first").getAttribute("aria-disabled"), "true");
  await person.button("I don’t know").click();
  await person.button("Next").waitFor();

  await person.goTo("Learn");
  await person.pickOnMap("Go further", "Result of the exam");
  await page.getByRole("dialog").getByRole("row", { name: /^6\. A lost vote.*wrong/ }).waitFor();
});

test("on a phone, the exam says what it is, and its result asks before it deletes the answers", async (t) => {
  const { page, person } = await meet(visit, t, "#lesson=16", { ...STILL, size: { width: 360, height: 640 } });
  const hasAnswer = () => page.evaluate(() => localStorage.getItem("raftarium-course").includes("16-a-lost-vote!"));
  await answers(page).getByText("Nobody can win").click();
  assert.match(await page.locator(".bar .place").innerText(), /Exercise 6 of 12[^]*Exam: only your first answer counts/);
  assert.equal(await page.locator(".course-parts > span").count(), 12);

  await person.goTo("Learn");
  await person.pickOnMap("Go further", "Result of the exam");
  const linesOf = (text) =>
    page.getByRole("dialog").getByText(text).evaluate((element) => {
      const range = document.createRange();
      range.selectNodeContents(element);
      return [...range.getClientRects()].map(({ top }) => Math.round(top));
    });
  assert.equal((await linesOf("✗ wrong")).length, 1);
  assert.deepEqual(await linesOf("See the map"), await linesOf("Read the code of this Raft"));

  await person.button("Delete my 1 answer…").dblclick();
  await person.button("Keep my answers").click();
  assert.ok(await hasAnswer());

  await person.button("Delete my 1 answer…").click();
  await person.button("Delete and start again").click();
  await eventually("the answer is deleted", async () => !(await hasAnswer()));
});

/** Returns the size of the type that a thing has on the screen. */
const type = (thing) =>
  thing.evaluate((element) => {
    const own = Number.parseFloat(getComputedStyle(element).fontSize);
    // A style can enlarge the whole element.
    return Math.round((own * element.getBoundingClientRect().width) / element.offsetWidth);
  });

const PARTITION = "#run=1.QzjbpVkxCoAwDPyQi8biY0oHBZ2cxK34d71S8NCGBrp2uKbpJRdysWZs5fT4-J5-YEloMdk_4fg-dHl1ir5VtHfcnwpKh57gfgytwg8QMaV-ptTv63bqP1qIjN_A3E8bCjEV_kL3HzAJVDVxgooeTag6SRNiuG4&at=540";

for (const [width, height] of [[1920, 1080], [1280, 720], [1280, 800]]) {
  test(`a lesson, a story and a run fill a projector with ${width}×${height}`, async (t) => {
    const scale = Math.min(width / 1920, height / 1080);
    for (const [suffix, words] of [["#lesson=4&step=2", "S1 gets two more writes"], ["#scenario=5&beat=6", "S3 commits b"], [PARTITION, / copies x=1 /]]) {
      const { page, person } = await meet(visit, t, `?view=present${suffix}`, { size: { width, height }, ...STILL });
      const sentence = page.getByRole("region", { name: /^(Lesson|Story)$/ }).getByText(words).first();
      await sentence.waitFor();
      const entry = person.logGrid.getByRole("button").last();
      const near = (size, expected) => Math.abs(size - expected * scale) <= 1.5;
      assert.ok(near(await type(sentence), 42), `${suffix}: the sentence has ${await type(sentence)} px`);
      // The logs take their size from their box, and keep room for further entries.
      assert.ok((await type(entry)) >= 26 * scale, `${suffix}: the entries have ${await type(entry)} px`);
      const things = [sentence, entry, person.ring, person.logGrid, ...(await person.heal.all())];
      for (const thing of things) {
        const box = await thing.boundingBox();
        assert.ok(box.x >= 0 && box.y >= 0 && box.x + box.width <= width + 1 && box.y + box.height <= height + 1, `${suffix}: ${thing} is cut off: ${JSON.stringify(box)}`);
      }
      const ring = await person.ring.boundingBox();
      assert.ok(ring.height > 0.7 * height && ring.width > 0.4 * width, `${suffix}: the ring is small: ${JSON.stringify(ring)}`);
    }
  });
}

test("a clicker works in the lab, too", async (t) => {
  const { page, person } = await meet(visit, t, "?view=present#seed=42");
  await page.keyboard.press("PageDown");
  await eventually("the first mark is an election", async () => (await person.servers()).some(({ role }) => role === "candidate"));
  const first = await person.now();
  await page.keyboard.press("PageDown");
  await eventually("the next mark follows", async () => (await person.now()) > first);
  await page.keyboard.press("PageUp");
  await eventually("the first mark is back", async () => (await person.now()) === first);
});

for (const [width, height] of [[640, 400], [800, 580], [960, 540]]) {
  test(`an embedded lesson and an embedded run fit into ${width}×${height}`, async (t) => {
    for (const [suffix, panel] of [
      ["?view=embed#lesson=6&step=6", "Log entries"],
      ["?view=embed#lesson=6&step=9", "Timeline"],
      ["?view=embed#seed=42&at=1000", "Log entries"],
    ]) {
      const { page, person } = await meet(visit, t, suffix, { size: { width, height }, ...STILL });
      for (const thing of [person.ring, page.getByRole("region", { name: panel })]) {
        const box = await thing.boundingBox();
        assert.ok(box.height > 150 && box.x >= 0 && box.x + box.width <= width && box.y >= 0 && box.y + box.height <= height, `${suffix}: ${JSON.stringify(box)}`);
      }
      assert.equal(await page.getByRole("banner").count(), 0, "no bar");
    }
  });
}
