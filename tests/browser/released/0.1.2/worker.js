// The service worker, which stores the page for offline use. `cargo xtask build` inserts the version and its files.
//
// A version is stored completely or not at all. It replaces the old version when the user closes all windows of the
// page, or chooses to reload one. The other windows keep the files of their own version until they reload, too.

const VERSION = "VERSION";
const FILES = ["FILES"];
/** The prefix of our caches. Other pages on the same host may have caches, too. */
const OURS = `raftarium ${registration.scope} `;
/** Marks the versions whose workers note their windows. The first release has no notes. */
const NOTED = " noted";
const CACHE = OURS + VERSION + NOTED;
/** The milliseconds between two downloads. */
const PAUSE = 10;
const OPTIONS = { ignoreVary: true };

addEventListener("install", (event) => event.waitUntil(store()));

addEventListener("message", (event) => {
  if (event.data === "take over") skipWaiting();
  if (event.data === "started") event.waitUntil(forget());
});

addEventListener("activate", (event) => event.waitUntil(adopt()));

addEventListener("fetch", (event) => {
  const { request, clientId, resultingClientId } = event;
  if (request.method !== "GET" || !request.url.startsWith(registration.scope)) return;
  const isNewWindow = request.mode === "navigate";
  if (isNewWindow) event.waitUntil(note(resultingClientId, CACHE));
  if (request.url.startsWith(`${registration.scope}build/`)) return event.respondWith(fetchAndKeep(request));
  event.respondWith(answer(request, isNewWindow ? undefined : clientId));
});

/** Stores the files one by one, with pauses. All at once, they would delay the first clicks on the page. */
async function store() {
  const cache = await caches.open(CACHE);
  try {
    for (const file of FILES) {
      await cache.add(new Request(new URL(file, registration.scope), { cache: "no-cache" }));
      await new Promise((resolve) => setTimeout(resolve, PAUSE));
    }
  } catch (error) {
    await caches.delete(CACHE);
    throw error;
  }
}

/** The address of the note that contains the version of a window. Each version's cache has the notes of its windows. */
const noteOf = (id) => `${registration.scope}?window=${id}`;

async function note(id, version) {
  await (await caches.open(version)).put(noteOf(id), new Response(version));
}

async function versions() {
  return (await caches.keys()).filter((name) => name.startsWith(OURS));
}

/** Takes over all open windows, also the one that has installed the first version. */
async function adopt() {
  await clients.claim();
  const version = (await versions()).findLast((name) => !name.endsWith(NOTED)) ?? CACHE;
  for (const { id } of await clients.matchAll()) {
    if (!(await caches.match(noteOf(id)))) await note(id, version);
  }
}

/** Deletes the notes of closed windows, and the versions that no window shows. */
async function forget() {
  const names = await versions();
  // A version that is not active yet has no windows.
  if (registration.installing || registration.waiting) return;
  for (const name of names) {
    const cache = await caches.open(name);
    let isNeeded = name === CACHE;
    for (const { url } of await cache.keys()) {
      const [, id] = url.split("?window=");
      // For a window that still loads, the browser waits here.
      if (id && (await clients.get(id))) isNeeded = true;
      else if (id) await cache.delete(url);
    }
    if (!isNeeded) await caches.delete(name);
  }
}

/** "Build" is large, so only its visitors store it. The host's copy comes first. */
async function fetchAndKeep(request) {
  const cache = await caches.open(CACHE);
  const address = request.url.replace(/(index\.html)?([?#].*)?$/, "");
  try {
    const response = await fetch(request);
    if (response.ok) await cache.put(address, response.clone()).catch(() => {});
    return response;
  } catch {
    return (await cache.match(address, OPTIONS)) ?? Response.error();
  }
}

/**
 * Answers a request of the window `id` from its version, or else from the host. The page is stored under the address of
 * its folder, because some hosts redirect `index.html` to it.
 */
async function answer(request, id) {
  const wanted = request.url.replace(/(index\.html)?([?#].*)?$/, "");
  const version = id && (await (await caches.match(noteOf(id)))?.text());
  // Workers have no notes. They load only files whose names differ between versions.
  for (const name of version ? [version] : [CACHE, ...(await versions())]) {
    const kept = await (await caches.open(name)).match(wanted, OPTIONS);
    if (kept) return kept;
  }
  return fetch(request);
}
