// A browser that still has the service worker of a release gets the current version. A small page stands for the real one.

import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";

import { startVisit } from "./harness.mjs";
import { detachFromServiceWorkers, takenOver } from "./service_worker.mjs";

/** The folders of `worker.js` and of `offline.js`. */
const RELEASES = {
  "0.1.0": { worker: "released/0.1.0", offline: "released/0.1.0" },
  "0.1.2": { worker: "released/0.1.2", offline: "released/0.1.2" },
  "0.1.3": { worker: "released/0.1.3", offline: "released/0.1.3" },
  "0.1.4 and 0.1.5": { worker: "released/0.1.4", offline: "released/0.1.3" },
};
const CURRENT = { worker: "../../static", offline: "../../static" };

/** Puts a page on the host that has its version as its title. */
async function publish(folder, version, { worker, offline }) {
  const values = { VERSION: version, ROOT: "./", FILES: "./", STARTED: "TrunkApplicationStarted" };
  const filled = async (file) => {
    const template = await readFile(new URL(file, import.meta.url), "utf8");
    return template.replace(/"(VERSION|ROOT|FILES|STARTED)"/g, (_, name) => `"${values[name]}"`);
  };

  const register = await filled(`${offline}/offline.js`);
  const start = `addEventListener("load", () => dispatchEvent(new Event("${values.STARTED}")))`;
  const page = `<!doctype html><title>${version}</title><script>${register}</script><script>${start}</script>`;
  await writeFile(path.join(folder, "index.html"), page);
  await writeFile(path.join(folder, "worker.js"), await filled(`${worker}/worker.js`));
}

for (const [release, scripts] of Object.entries(RELEASES)) {
  test(`the current service worker replaces the worker of ${release}, and then works offline`, async (t) => {
    const folder = await mkdtemp(path.join(tmpdir(), "raftarium-released-"));
    const visit = await startVisit({ folder });
    detachFromServiceWorkers(visit.context);
    t.after(async () => {
      await visit.close();
      await rm(folder, { recursive: true, force: true });
    });

    await publish(folder, release, scripts);
    const old = await visit.context.newPage();
    await old.goto(visit.url);
    await takenOver(old);

    await publish(folder, "current", CURRENT);
    await takenOver(old);
    await visit.stopHost();

    const page = await visit.context.newPage();
    await page.goto(visit.url);
    assert.deepEqual([await old.title(), await page.title()], [release, "current"]);
  });
}
