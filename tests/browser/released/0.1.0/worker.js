// The service worker, which stores the page for offline use. `cargo xtask build` inserts the version and its files.
//
// A version is stored completely or not at all. It replaces the old version when the user closes all windows of the
// page, or chooses to reload. The page never mixes files of two versions.

const VERSION = "VERSION";
const FILES = ["FILES"];
/** The prefix of our caches. Other pages on the same host may have caches, too. */
const OURS = `raftarium ${registration.scope} `;
const CACHE = OURS + VERSION;
const OPTIONS = { ignoreVary: true };

addEventListener("install", (event) => {
  const requests = FILES.map((file) => new Request(new URL(file, registration.scope), { cache: "no-cache" }));
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll(requests)));
});

addEventListener("message", (event) => {
  if (event.data === "take over") skipWaiting();
});

addEventListener("activate", (event) => event.waitUntil(forget()));

/** Deletes older versions, unless another window may still need their files. */
async function forget() {
  const windows = await clients.matchAll({ type: "window", includeUncontrolled: true });
  if (windows.length > 1) return;
  const old = (await caches.keys()).filter((name) => name.startsWith(OURS) && name !== CACHE);
  await Promise.all(old.map((name) => caches.delete(name)));
}

addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(registration.scope)) return;
  event.respondWith(answer(request));
});

/**
 * Answers a request from this version, or else from an older one, or else from the host. The page is stored under the
 * address of its folder, because some hosts redirect `index.html` to it.
 */
async function answer(request) {
  const wanted = request.url.replace(/(index\.html)?([?#].*)?$/, "");
  const cache = await caches.open(CACHE);
  const kept = (await cache.match(wanted, OPTIONS)) ?? (await fromOlder(wanted));
  return kept ?? fetch(request);
}

async function fromOlder(wanted) {
  for (const name of (await caches.keys()).filter((name) => name.startsWith(OURS))) {
    const kept = await (await caches.open(name)).match(wanted, OPTIONS);
    if (kept) return kept;
  }
}
