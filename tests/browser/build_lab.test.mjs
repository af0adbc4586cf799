// "Build" and the lab: one header, and a failing run that moves from one to the other.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { build } from "./builder.mjs";
import { startVisit } from "./harness.mjs";
import { meet } from "./person.mjs";

let visit;
before(async () => (visit = await startVisit({ colorScheme: "light" })));
after(() => visit.close());

/** Returns the boxes of the parts that both headers have. */
function boxesOf(page) {
  return page.evaluate(async () => {
    await document.fonts.ready;
    const parts = "header.bar, header h1, header nav > :is(a, button)";
    return [...document.querySelectorAll(parts)].map((part) => {
      const { x, y, width, height } = part.getBoundingClientRect();
      return [x, y, width, height].map(Math.round).join();
    });
  });
}

test("the header of Build is that of the lab, with the same settings", async (t) => {
  const { page, problems, button } = await build(visit, t);
  const boxes = async () => {
    const all = [];
    for (const width of [375, 900, 1280]) {
      await page.setViewportSize({ width, height: 720 });
      all.push(await boxesOf(page));
    }
    return all;
  };
  const own = await boxes();
  const more = page.getByRole("button", { name: /^More/ });

  await more.click();
  await button("Help").click();
  await page.getByRole("dialog", { name: "Help" }).getByRole("button", { name: "Close" }).click();
  await more.click();
  await page.getByLabel("Dark theme").check();
  await page.getByLabel("Shortcuts with single letters").uncheck();
  const scheme = await page.locator("#picture").evaluate((picture) => getComputedStyle(picture).color);
  assert.equal(scheme, "rgb(232, 236, 240)");

  await page.getByRole("link", { name: "Learn", exact: true }).click();
  await page.waitForURL(/#learn$/);
  await button("Lab").click();
  await button("Cluster").waitFor();
  assert.deepEqual(await boxes(), own);
  await more.click();
  assert.ok(await page.getByLabel("Dark theme").isChecked());
  assert.ok(!(await page.getByLabel("Shortcuts with single letters").isChecked()));

  await page.getByLabel("Large type").check();
  await page.getByRole("group", { name: "More" }).getByRole("link", { name: "Build" }).click();
  await button("Reference").waitFor();
  await more.click();
  await page.getByLabel("Large type").uncheck();
  assert.deepEqual(await boxesOf(page), own.at(-1));
  assert.deepEqual(problems, []);
});

const THROWS = "class Raft extends Server { onStart() { this.timer.start(); } onTimeout() {} }";

test("one press opens a failing run in the lab, which survives a reload, and Back returns to the code", async (t) => {
  const { page, problems, editor, button, run, write } = await build(visit, t);
  await write(THROWS);
  await run();
  await button("Open in the lab").click();
  const verdict = page.getByText("The test's verdict: S1 throws an error in onStart").first();
  await verdict.waitFor();

  await page.reload();
  await verdict.waitFor();
  await page.goBack();
  assert.equal(await editor.innerText(), THROWS);
  assert.deepEqual(problems, []);
});

test("a full storage leads to the file, which the lab opens", async (t) => {
  const { page, button, run } = await build(visit, t, { code: THROWS });
  await run();
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        sessionStorage.setItem(String(size), "x".repeat(size));
      } catch {
        // A smaller text may still fit.
      }
    }
  });
  await button("Open in the lab").click();
  await page.getByText("The browser's storage is full or blocked.").waitFor();
  const [file] = await Promise.all([page.waitForEvent("download"), button("Save the run as a file").click()]);
  const buffer = readFileSync(await file.path());

  const lab = await meet(visit, t);
  const [chooser] = await Promise.all([lab.page.waitForEvent("filechooser"), lab.person.pick("Share", "Open a file…")]);
  await chooser.setFiles({ name: file.suggestedFilename(), mimeType: "text/plain", buffer });
  await lab.page.getByText("The test's verdict: S1 throws an error in onStart").first().waitFor();
});
