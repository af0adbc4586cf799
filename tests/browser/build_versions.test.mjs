// "Build" loses no code: not through its buttons, a paste, another tab or a full storage.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { solutionOf } from "../../web/build/solutions.js";
import { build } from "./builder.mjs";
import { shot, startVisit } from "./harness.mjs";
import { violations } from "./looks.mjs";

let visit;
before(async () => {
  visit = await startVisit({ viewport: { width: 1280, height: 720 }, realistic: true });
});
after(() => visit?.close());

const mine = (name, step = 2) => `// ${name}\n${solutionOf(step)}`;

/** Opens the dialog, and returns the texts of all versions. */
async function versionsOf(page) {
  await page.getByRole("button", { name: /^Versions/ }).click();
  const texts = [];
  for (const radio of await page.getByRole("radio").all()) {
    await radio.check();
    texts.push(await page.getByRole("group", { name: "Text of the version" }).textContent());
  }
  await page.getByRole("button", { name: "Close" }).click();
  return texts;
}

/** Stores values until not even one character fits. */
const fillStorage = (page) =>
  page.evaluate(() => {
    let text = "";
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem("filler", text + "x".repeat(size));
        text += "x".repeat(size);
      } catch {
        // A smaller piece may fit.
      }
    }
  });

test("“Bring back my code” returns the code that the last solution has replaced", async (t) => {
  const { editor, button, write, saved, problems } = await build(visit, t);
  await button("Take our solution").click();
  await editor.press("ControlOrMeta+z");
  await write(mine("own"));
  await button("Take our solution").click();
  await button("Bring back my code").click();
  assert.equal(await saved(), mine("own"));
  assert.deepEqual(problems, []);
});

test("our solution with the empty handlers of the next step is not called people's own code", async (t) => {
  const { page, button, saved } = await build(visit, t, { code: solutionOf(2), step: 3 });
  assert.notEqual(await saved(), solutionOf(2));
  await button("Take our solution").click();
  assert.equal(await button("Bring back my code").count(), 0);

  await button("Versions (1)").click();
  await page.getByRole("radio", { name: /^Our solution for step 2/ }).waitFor();
});

test("later work survives “Bring back my code” of an earlier step, and the keyboard returns to it", async (t) => {
  const { page, button, write, saved, problems } = await build(visit, t, { code: mine("early"), step: 2 });
  await button("Take our solution").click();
  await button("6. Committing").click();
  await write(mine("four steps", 6));
  await button("2. Votes").click();
  await button("Bring back my code").click();
  assert.equal(await saved(), mine("early"));
  await page.reload();

  await button(/^Versions/).press("Enter");
  const text = page.getByRole("group", { name: "Text of the version" });
  await page.keyboard.press("ArrowDown");
  assert.notEqual(await text.textContent(), mine("four steps", 6));
  await page.keyboard.press("ArrowUp");
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);

  assert.equal(await saved(), mine("four steps", 6));
  assert.ok(await button(/^Versions/).evaluate((element) => element === document.activeElement));
  assert.ok((await versionsOf(page)).includes(mine("early")));
  assert.deepEqual(problems, []);
});

test("a passing text and a text under a paste stay, but typing adds no version", async (t) => {
  const { page, editor, button, run, write, problems } = await build(visit, t, { code: mine("passes", 1) });
  assert.match(await run(), /Step 1 passes/);
  await editor.press("ControlOrMeta+End");
  await page.keyboard.type("// more");
  await write("// pasted");
  await page.reload();
  assert.deepEqual(await versionsOf(page), [`${mine("passes", 1)}// more`, mine("passes", 1)]);

  await button("Take our solution").click();
  await button("Versions (3)").click();
  await page.getByRole("radio", { name: /^Your code, passed step 1/ }).check();
  for (const [width, height] of [
    [1280, 720],
    [375, 667],
  ]) {
    await page.setViewportSize({ width, height });
    for (const colorScheme of ["dark", "light"]) {
      await page.emulateMedia({ colorScheme });
      await shot(page, `build-versions-${width}-${colorScheme}`);
      assert.deepEqual(await violations(page, { iframes: false }), [], `${width}, ${colorScheme}`);
    }
  }
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("dialog").getByRole("button", { name: "Download" }).click(),
  ]);
  assert.equal(readFileSync(await file.path(), "utf8"), mine("passes", 1));
  assert.deepEqual(problems, []);
});

test("two tabs share the versions, and a tab that has missed a change keeps it", async (t) => {
  const { page, editor, button, saved } = await build(visit, t, { code: mine("shared") });
  const other = await visit.context.newPage();
  t.after(() => other.close());
  await other.goto(page.url());
  await other.getByRole("button", { name: "Take our solution" }).click();
  await button("Versions (1)").waitFor();
  await editor.getByText("// shared").waitFor({ state: "detached" });
  await other.close();

  // A page gets no event for its own write, like a page that was frozen.
  await page.evaluate((code) => localStorage.setItem("raftarium-build-code", code), mine("missed"));
  await editor.press("ControlOrMeta+End");
  await page.keyboard.type("1");

  assert.equal(await saved(), `${solutionOf(1)}1`);
  assert.deepEqual(await versionsOf(page), [mine("missed"), mine("shared")]);
});

test("with a full storage, only a download lets a button replace the code, and leaving asks first", async (t) => {
  const { page, editor, button, saved } = await build(visit, t, { code: mine("precious") });
  await fillStorage(page);
  await button("Take our solution").click();
  assert.equal(await saved(), mine("precious"));

  const [file] = await Promise.all([page.waitForEvent("download"), button("Download my code, and replace it").click()]);
  assert.equal(readFileSync(await file.path(), "utf8"), mine("precious"));
  await editor.getByText("// precious").waitFor({ state: "detached" });

  const asked = page.waitForEvent("dialog").then((dialog) => dialog.dismiss().then(() => dialog.type()));
  await page.getByRole("link", { name: "Lab", exact: true }).click({ noWaitAfter: true });
  assert.equal(await asked, "beforeunload");
  assert.deepEqual(await versionsOf(page), [mine("precious")]);
});

test("another tab doesn't replace a text that the storage has refused", async (t) => {
  const { page, editor } = await build(visit, t, { code: "// short" });
  await fillStorage(page);
  await editor.press("ControlOrMeta+End");
  await page.keyboard.insertText(" and unsaved");

  const other = await visit.context.newPage();
  t.after(() => other.close());
  await other.goto(page.url());
  await other.getByRole("textbox", { name: "Program" }).press("Delete");
  await editor.getByText("unsaved").waitFor({ state: "detached" });

  assert.deepEqual(await versionsOf(page), ["// short and unsaved"]);
});
