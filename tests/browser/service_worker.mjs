// @ts-check
// Waits for the change from one service worker to the next.

import { eventually } from "./person.mjs";

/**
 * Looks for a new service worker, and waits until it is active. The browser ends the previous one when that is idle, but
 * not while a test watches it. So this function ends it.
 *
 * @param {import("playwright-core").Page} page
 */
export async function takenOver(page) {
  const devtools = await page.context().newCDPSession(page);
  /** The state of each worker. @type {Map<string, string>} */
  const states = new Map();
  devtools.on("ServiceWorker.workerVersionUpdated", ({ versions }) => versions.forEach(({ versionId, status }) => states.set(versionId, status)));
  await devtools.send("ServiceWorker.enable");
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));

  await eventually("the new service worker is active", async () => {
    const [versionId] = [...states].find(([, state]) => state === "activated") ?? [];
    if (versionId && [...states.values()].includes("installed")) await devtools.send("ServiceWorker.stopWorker", { versionId });
    return page.evaluate(async () => {
      const { installing, waiting, active } = await navigator.serviceWorker.ready;
      return !installing && !waiting && active?.state === "activated";
    });
  });
  await devtools.detach();
}
