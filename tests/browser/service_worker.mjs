// @ts-check
// The change from one service worker to the next.

import { eventually } from "./person.mjs";

/**
 * Detaches the debugger from each service worker. With a debugger, a worker pauses at each start. If the next worker replaces
 * it during that pause, the navigation that has woken it never ends. Playwright has no public way to detach.
 * `setOffline` no longer reaches such a worker, so stop the host instead.
 *
 * @param {import("playwright-core").BrowserContext} context
 */
export function detachFromServiceWorkers(context) {
  context.on("serviceworker", (/** @type {any} */ worker) => {
    // An error means that the worker has ended.
    worker._connection.toImpl(worker)._session.detach().catch(() => {});
  });
}

/**
 * Looks for a new service worker, and waits until it is active. The browser would end a busy previous one only after half a
 * minute. So this function ends it.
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
