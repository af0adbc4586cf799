// @ts-check
// `trunk serve` offers this script as its service worker. It replaces the worker of a release that was served at the same
// address, and removes that release. Otherwise, the browser would go on showing it.

/**
 * The types of the DOM lack the scope of a service worker.
 *
 * @typedef {object} Scope
 * @property {ServiceWorkerRegistration} registration
 * @property {{ matchAll(): Promise<{ url: string, navigate(url: string): Promise<unknown> }[]> }} clients
 * @property {() => Promise<void>} skipWaiting
 * @property {(type: string, hear: (event: { waitUntil(work: Promise<unknown>): void }) => void) => void} addEventListener
 */
const worker = /** @type {Scope} */ (/** @type {unknown} */ (globalThis));

async function retire() {
  const ours = (await caches.keys()).filter((name) => name.startsWith(`raftarium ${worker.registration.scope} `));
  await Promise.all(ours.map((name) => caches.delete(name)));

  const windows = await worker.clients.matchAll();
  await worker.registration.unregister();
  // A change of only the part after `#` would load nothing, so the page opens without it.
  for (const window of windows) window.navigate(window.url.replace(/#.*/, "")).catch(() => {});
}

worker.addEventListener("install", (event) => event.waitUntil(worker.skipWaiting()));
worker.addEventListener("activate", (event) => event.waitUntil(retire()));
