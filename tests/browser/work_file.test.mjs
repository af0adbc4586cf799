// All work moves to another browser in one file, and every place says so when the browser can't save.

import assert from "node:assert/strict";
import { test } from "node:test";

import { shot, startVisit } from "./harness.mjs";
import { violations } from "./looks.mjs";
import { eventually } from "./person.mjs";
import { Learner, LECTURE } from "./work_learner.mjs";

const ALL_WORK = "Save or load all work…";

async function newBrowser(t, options) {
  const visit = await startVisit({ viewport: { width: 1280, height: 720 }, ...options });
  t.after(() => visit.close());
  return Learner.inNewTab(visit);
}

test("a file merges the work of two browsers, and loading it again changes nothing", async (t) => {
  const [home, school] = [await newBrowser(t), await newBrowser(t)];
  await home.answerExercise("16-a-lost-vote", "Nobody can win");
  await home.answerQuestion(`${LECTURE}&part=5`);
  await home.addToTitle("<b>Home</b>");
  await home.addToProgram("// at home");
  await home.pick("More", ALL_WORK);
  const file = await home.download("Save to a file");

  await school.addToProgram("// at school");
  await school.answerExercise("18-a-late-commit", "No");
  await school.answerQuestion("#practice=1.winners.1");
  await school.addToTitle("School");
  await school.showMap();
  await school.button(ALL_WORK).click();
  assert.match(await school.load(file), /^Added the work .*“Versions”.*“Other drafts”/);
  await school.sees("10 of 12 left");
  await shot(school.page, "work-loaded");
  assert.deepEqual(await violations(school.page), []);

  const stored = await school.stored();
  assert.match(await school.load(file, "again.json"), /has nothing new/);
  assert.match(await school.load(file.slice(0, -9), "<i>.json"), /was not loaded. It is damaged or incomplete/);
  assert.deepEqual(await school.stored(), stored);
  await school.button("Close").press("Space");

  await school.visit("#practice=1.safe.1");
  await school.button(/^Who can win\? \d of 2 right/).waitFor();
  await school.visit(`${LECTURE}&part=end`);
  await school.button("Delete my 1 answer…").waitFor();
  await school.visit("#teach");
  await school.button("Switch to “<b>Home</b>” (0 parts)").click();
  await school.button("Switch to “School” (0 parts)").waitFor();
  assert.equal(await school.title.inputValue(), "<b>Home</b>");

  await school.visit("build/");
  await school.sees("// at school");
  await school.button("Versions (1)").click();
  await school.sees("// at home");
  assert.deepEqual([...home.problems, ...school.problems], []);
});

async function drop({ page }, text, name = "my-backup.json") {
  await page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    },
    { text, name },
  );
}

async function saveAllWork(learner) {
  await learner.showMap();
  await learner.button(ALL_WORK).click();
  const file = await learner.download("Save to a file");
  await learner.button("Close").click();
  return file;
}

test("work that returns from another browser opens, and the older work becomes the copy", async (t) => {
  const [home, school] = [await newBrowser(t), await newBrowser(t)];
  await home.addToProgram("// at home");
  await home.addToTitle("Home");
  await home.begin("#lesson=2");
  await home.lesson.waitFor();

  await school.showMap();
  await drop(school, await saveAllWork(home));
  await school.sees("Added the work");
  await school.addToProgram(" and at school");
  await school.button("2. Votes").click();
  await school.addToTitle(" and school");
  await school.begin("#lesson=5");
  await school.lesson.waitFor();

  await home.visit("build/");
  await home.program.waitFor();
  await drop(home, await saveAllWork(school));
  await home.sees(/the file's newer code.*the file's newer lecture/);
  await home.button("Close").click();
  await home.program.getByText("// at home and at school").waitFor();
  assert.equal(await home.button("2. Votes").getAttribute("aria-current"), "step");

  await home.visit("#teach");
  await home.button("Switch to “Home” (0 parts)").waitFor();
  assert.equal(await home.title.inputValue(), "Home and school");
  await home.showMap();
  await home.button(/^Continue with lesson 5/).waitFor();
  assert.deepEqual([...home.problems, ...school.problems], []);
});

test("a file that overfills the storage keeps its program, and the user makes room", async (t) => {
  const items = { "raftarium-build-code": `${"// current\n".repeat(3000)}class Raft extends Server {}` };
  for (let at = 1; at <= 300; at++) {
    items[`raftarium-build-version:${at}`] = JSON.stringify({ version: 1, code: `// ${at}`.padEnd(20_000), at });
  }
  const learner = await newBrowser(t);
  await learner.showMap();
  await drop(learner, JSON.stringify({ format: "raftarium-work", version: 1, items }));
  await learner.workDialog.getByText("its storage is full").waitFor();
  assert.equal((await learner.stored())["raftarium-build-code"], items["raftarium-build-code"]);

  await learner.button("Close").click();
  await learner.button("Make room…").click();
  assert.deepEqual(await violations(learner.page), []);
  const file = await learner.download("Back up 290 old versions");
  assert.equal(Object.keys(JSON.parse(file).items).filter((key) => key in items).length, 301);
  await learner.button("I have the file: delete 290 old versions").click();
  await learner.sees("Your work is saved in this browser again");
  assert.equal(await learner.button("Make room…").count(), 0);

  await learner.visit("build/");
  await learner.button("Versions (10)").waitFor();
  assert.deepEqual(learner.problems, []);
});

/** Fills the storage to its last character, with versions of this length. */
function fillStorage({ page }, length = 100_000) {
  return page.evaluate((length) => {
    const fits = (key, text) => {
      try {
        localStorage.setItem(key, text);
        return true;
      } catch {
        return false;
      }
    };
    fits("padding", "");
    const version = (at) => JSON.stringify({ version: 1, code: `// ${at}`.padEnd(length), at });
    for (let at = 1; fits(`raftarium-build-version:${at}`, version(at));) at += 1;
    for (let size = 2 ** 20; size >= 1; size /= 2) fits("padding", localStorage.padding + "x".repeat(size));
  }, length);
}

/** Opens a place with a full storage, does some work, and presses "Make room…". */
async function openRoom(learner, place, length) {
  await learner.showMap();
  await fillStorage(learner, length);
  await (place === "Build" ? learner.addToProgram("// mine") : learner.addToTitle("Mine"));
  await learner.button("Make room…").click();
}

test("a failed backup deletes nothing, and a copy that has changed since the backup stays", async (t) => {
  const learner = await newBrowser(t, { acceptDownloads: false });
  await openRoom(learner, "Build");
  const before = await learner.stored();
  const [file] = await Promise.all([learner.page.waitForEvent("download"), learner.button(/ old versions$/).click()]);
  assert.ok(await file.failure());
  await learner.page.keyboard.press("Enter");
  assert.deepEqual(Object.keys(await learner.stored()).sort(), Object.keys(before).sort());

  await learner.page.evaluate(() => localStorage.setItem("raftarium-build-version:1", '{"code":"// changed"}'));
  await learner.button(/^I have the file/).click();
  const after = await learner.stored();
  assert.deepEqual(
    [1, 2].map((at) => `raftarium-build-version:${at}` in after),
    [true, false],
  );
});

test("a full storage warns when it refuses the place in a lesson", async (t) => {
  const learner = await newBrowser(t);
  await learner.showMap();
  await fillStorage(learner);
  await learner.visit("#lesson=2");
  await learner.sees("its storage is full");
});

test("newer code that a full storage refuses is not reported as stored", async (t) => {
  const learner = await newBrowser(t);
  await learner.addToProgram("// earlier");
  const file = JSON.parse(await saveAllWork(learner));
  file.items["raftarium-build-code"] += " and newer";
  await fillStorage(learner);

  await learner.button(ALL_WORK).click();
  assert.match(await learner.load(JSON.stringify(file)), /newer code is not stored/);
  assert.match((await learner.stored())["raftarium-build-code"], /earlier$/);
});

for (const place of ["Build", "the main page"]) {
  test(`in ${place}, the keyboard makes room, and the backup has its own name`, async (t) => {
    const learner = await newBrowser(t);
    const { page } = learner;
    const focused = () => page.evaluate(() => document.activeElement.tagName);
    await openRoom(learner, place);
    assert.match(await page.locator(":focus").innerText(), /^Back up \d+ old versions/);

    const text = await learner.workDialog.getByText(/^The storage is full/).boundingBox();
    const button = await page.locator(":focus").boundingBox();
    assert.ok(button.y - text.y - text.height >= 10, "the text keeps its distance from the button");

    const [file] = await Promise.all([page.waitForEvent("download"), page.keyboard.press("Enter")]);
    assert.equal(file.suggestedFilename(), "raftarium-work-with-old-versions.json");
    assert.deepEqual(await violations(page), []);
    await shot(page, `work-room-${place.split(" ").at(-1)}`);
    for (const key of ["Tab", "Enter"]) await page.keyboard.press(key);
    await learner.sees("Your work is saved in this browser again");

    await page.keyboard.press("Escape");
    await page.locator(".your-work").waitFor({ state: "detached" });
    assert.equal(await focused(), "MAIN");
  });
}

test("a storage with a few huge versions doesn't blame other pages", async (t) => {
  const learner = await newBrowser(t);
  await openRoom(learner, "Build", 700_000);
  assert.doesNotMatch(await learner.workDialog.innerText(), /Other pages|no old copies/);
});

test("a dropped file opens by its content, whatever its name is", async (t) => {
  const learner = await newBrowser(t);
  await learner.showMap();
  for (const name of ["lecture.JSON", "lecture", "raftarium-work.json", "raftarium-exam.flight"]) {
    await drop(learner, JSON.stringify({ version: 1, title: name, parts: [] }), name);
    await eventually(`${name} is in the editor`, async () => (await learner.title.inputValue()) === name);
  }

  await drop(learner, '{"level":"info","msg":"a single line of a log"}', "etcd.log");
  await learner.page.waitForURL(/#your-cluster/);
  assert.deepEqual(learner.problems, []);
});

test("code from a file replaces the empty class, and runs only in the sandbox", async (t) => {
  const code = 'localStorage.setItem("escaped", "yes");\nclass Raft extends Server {}';
  const learner = await newBrowser(t);
  await learner.visit("build/");
  await learner.program.waitFor();
  await drop(
    learner,
    JSON.stringify({ format: "raftarium-work", version: 1, items: { "raftarium-build-code": code } }),
  );
  await learner.sees("escaped");
  await learner.button("Close").click();

  await learner.button("Run the tests").click();
  await learner.page
    .getByRole("group", { name: "Verdict" })
    .getByText(/localStorage/)
    .first()
    .waitFor();
  assert.equal((await learner.stored()).escaped, undefined);
});

test("the first work asks for persistent storage, and a visit doesn't", async (t) => {
  const learner = await newBrowser(t);
  await learner.page.addInitScript(() => {
    globalThis.requests = 0;
    navigator.storage.persist = async () => void (globalThis.requests += 1);
  });
  const requests = () => learner.page.evaluate(() => globalThis.requests);

  await learner.visit("#lesson=1");
  await eventually("the place is saved", async () => (await learner.stored())["raftarium-course"]);
  assert.equal(await requests(), 0);
  await learner.finishLesson("02-choosing-a-leader");
  await learner.addToTitle("Votes");
  assert.equal(await requests(), 1);

  await learner.visit("build/");
  await learner.button("2. Votes").click();
  assert.equal(await requests(), 0);
  await learner.addToProgram("// mine");
  await eventually("Build has asked", async () => (await requests()) === 1);
});

test("an unreadable draft survives the next edit", async (t) => {
  const draft = '{"version":9,"title":"From the future"}';
  const learner = await newBrowser(t);
  await learner.showMap();
  await learner.page.evaluate((text) => localStorage.setItem("raftarium-lecture", text), draft);
  await learner.addToTitle("Today");

  await learner.button("File").click();
  await learner.button(ALL_WORK).click();
  const { items } = JSON.parse(await learner.download("Save to a file"));
  assert.match(items["raftarium-lecture"], /Today/);
  assert.ok(Object.values(items).includes(draft));
});

test("with a blocked storage, the page and Build warn, and the file has the work", async (t) => {
  const learner = await newBrowser(t);
  await learner.page.addInitScript(() => {
    Object.defineProperty(globalThis, "localStorage", {
      get() {
        throw new DOMException("Access is denied.", "SecurityError");
      },
    });
  });
  const warning = learner.alert.filter({ hasText: "can't save your work, because it blocks" });

  await learner.showMap();
  assert.equal(await warning.count(), 0);
  await learner.answerExercise("16-a-lost-vote", "Nobody can win");
  await warning.waitFor();
  await learner.addToTitle("Votes");
  assert.match(await learner.download("Save my work to a file"), /16-a-lost-vote!.*Votes/s);

  const asked = learner.page.waitForEvent("dialog").then((dialog) => dialog.accept().then(() => dialog.type()));
  await learner.addToProgram("// mine");
  assert.equal(await asked, "beforeunload");
  assert.match(await learner.download("Save my work to a file"), /\/\/ mine/);

  await learner.button("Dismiss").click();
  await learner.addToProgram(" and more");
  assert.equal(await warning.count(), 0);
  assert.deepEqual(learner.problems, []);
});
