// Each state of each figure fits the height that the article reserves for it, and the article works offline.

import assert from "node:assert/strict";
import { globSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { allLive, FIGURES, openArticle, PAGES, walk } from "./article.mjs";
import { dist, sharedVisit, startVisit } from "./harness.mjs";

const visit = await sharedVisit();

/** Runs in the page. Returns the number of pixels by which a figure or its logs would scroll. */
function overflowOf(cluster) {
  const boxes = [cluster, ...cluster.shadowRoot.querySelectorAll(".logs")];
  return Math.max(...boxes.map((box) => Math.max(box.scrollHeight - box.clientHeight, box.scrollWidth - box.clientWidth)));
}

// 640 is the narrowest window with the wide figures.
for (const width of [360, 390, 640, 1280]) {
  for (const [language, address] of Object.entries(PAGES)) {
    test(`${language} fits a window of ${width} px`, async (t) => {
      const { page, problems } = await openArticle(visit, { address, size: { width, height: 720 }, media: { reducedMotion: "reduce" } });
      t.after(() => page.close());

      const faults = [];
      for (const name of Object.keys(FIGURES)) {
        const cluster = page.locator(`#run-${name} raft-cluster`);
        for await (const { position } of walk(cluster)) {
          const overflow = await cluster.evaluate(overflowOf);
          if (overflow > 1) faults.push(`${name}, position ${position}: ${overflow} px`);
        }
      }
      assert.deepEqual(faults, []);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
      assert.deepEqual(problems, []);
    });
  }
}

test("after a first visit, both languages work offline", async (t) => {
  const own = await startVisit({ realistic: true });
  t.after(() => own.close());
  const { page } = await openArticle(own);
  await page.waitForFunction(() => navigator.serviceWorker.controller, undefined, { timeout: 120_000 });

  await own.stopHost();
  const files = globSync("**/*.*", { cwd: path.join(dist, "read"), exclude: ["index.html", "worker.js"] });
  const areStored = await page.evaluate((all) => Promise.all(all.map(async (file) => Boolean(await caches.match(file)))), files);
  assert.ok(files.includes("zh-Hans.html"));
  assert.deepEqual(files.filter((_, place) => !areStored[place]), []);

  for (const address of Object.values(PAGES)) {
    await page.goto(own.url + address);
    await allLive(page);
    assert.ok(await page.evaluate(() => [...document.images].every((image) => image.naturalWidth > 0)));
  }
});
