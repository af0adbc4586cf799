// Shared by the browser tests: serves the built page on a static host under a sub-path and opens it in a real Chromium.

import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { mkdir, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { painted } from "./picture.mjs";
import { awaitRendering } from "./rendering.mjs";

const root = fileURLToPath(new URL("../..", import.meta.url));
export const dist = process.env.RAFTARIUM_DIST ?? path.join(root, "dist");
const screenshots = process.env.RAFTARIUM_SCREENSHOTS ?? path.join(root, "target", "screenshots");
export const executablePath = process.env.RAFTARIUM_CHROME ?? "/usr/bin/chromium";
/** Chromium without its window needs a quarter less processor time, but it cannot install apps. */
const headlessShell = `${executablePath}-headless-shell`;

/** The path of the page on its host. It is deep enough that an absolute link in the page would fail. */
export const SUB_PATH = "/some/where/";

/** The content types of a plain static host. The page must not depend on any others. */
const TYPES = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".ico": "image/x-icon",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".mjs": "text/javascript; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2",
};

/**
 * Serves the folder `dist/` under {@link SUB_PATH}. All other paths are a 404, without a fallback.
 *
 * @returns {Promise<{url: string, close: () => Promise<void>}>}
 */
export async function serveDist(folder = dist) {
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, "http://host");
    const file = fileFor(folder, decodeURIComponent(pathname));
    const body = file && (await readFile(file).catch(() => undefined));
    if (body === undefined) {
      response.writeHead(404).end("not found");
      return;
    }
    const type = TYPES[path.extname(file)] ?? "application/octet-stream";
    const headers = { "content-type": type, "cache-control": "no-store" };
    response.writeHead(200, headers).end(body);
  });
  await new Promise((resolve, reject) => {
    server.once("error", reject).listen(0, "127.0.0.1", resolve);
  });
  return {
    url: `http://127.0.0.1:${server.address().port}${SUB_PATH}`,
    close: () =>
      new Promise((resolve) => {
        server.close(resolve);
        server.closeAllConnections();
      }),
  };
}

/** Returns a free port of this machine. @returns {Promise<number>} */
export function freePort() {
  return new Promise((resolve) => {
    const server = createServer();
    server.listen(0, "127.0.0.1", () => {
      const { port } = server.address();
      server.close(() => resolve(port));
    });
  });
}

/** Returns the file for a URL's path, or `undefined` if the path is outside of the served folder. */
function fileFor(folder, pathname) {
  if (!pathname.startsWith(SUB_PATH)) return undefined;
  const file = path.join(folder, pathname.slice(SUB_PATH.length), pathname.endsWith("/") ? "index.html" : "");
  return file.startsWith(folder + path.sep) ? file : undefined;
}

/**
 * Serves the page and starts a browser with its own profile.
 *
 * `open()` returns a new page that is loaded and started. `close()` ends everything.
 *
 * To save processor time, the browser installs no service worker, and its tabs share one process with its compiled code.
 * `realistic` switches both savings off. Use it to test offline use, races between tabs or the sandbox.
 * It is the default for tests of a deployment, which serve their own `folder` or set `installs`.
 *
 * @example
 * const visit = await startVisit();
 * const { page, problems } = await visit.open("#seed=7", { media: { colorScheme: "dark" } });
 * await visit.close();
 *
 * @param {import("playwright-core").BrowserContextOptions & { folder?: string, installs?: boolean, realistic?: boolean }} [options]
 */
export async function startVisit({
  viewport = { width: 1280, height: 800 },
  folder,
  installs,
  realistic = Boolean(folder || installs),
  ...contextOptions
} = {}) {
  const host = await serveDist(folder);
  const profile = await mkdtemp(path.join(tmpdir(), "raftarium-browser-"));
  const context = await chromium.launchPersistentContext(profile, {
    executablePath: !installs && existsSync(headlessShell) ? headlessShell : executablePath,
    headless: true,
    viewport,
    serviceWorkers: realistic ? "allow" : "block",
    // The browser only visits our own site, and the sandbox does not start for root or in most containers.
    args: [
      "--no-sandbox",
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      ...(realistic ? [] : ["--renderer-process-limit=1"]),
    ],
    ...contextOptions,
  });
  return {
    url: host.url,
    context,
    stopHost: host.close,
    /**
     * Opens `url + suffix` and waits until Trunk reports that the program runs. `problems` collects all errors.
     *
     * `media` and `size` are in effect before the page starts. `wishes` are choices from an earlier visit: `large` selects
     * large type, and `last` is the link of the last run. By default, the visitor has chosen the lab, and the data of
     * earlier pages is deleted. `again` keeps this data, and `first` makes it a first visit.
     */
    async open(suffix = "", { media, size, wishes = {} } = {}) {
      const page = await context.newPage();
      const problems = watchProblems(page);
      await awaitRendering(page);
      if (media) await page.emulateMedia(media);
      if (size) await page.setViewportSize(size);
      await page.addInitScript(() => {
        addEventListener("TrunkApplicationStarted", () => {
          globalThis.raftariumStarted = true;
        });
      });
      await page.addInitScript(({ first, large, last, again }) => {
        // Runs only once per page, so that a reload keeps the choices made since. All pages share one storage.
        // Back can lead to the empty page, which has no storage.
        if (location.href === "about:blank" || sessionStorage.getItem("begun")) return;
        sessionStorage.setItem("begun", "yes");
        if (!again) localStorage.clear();
        const wish = (key, value) => (value ? localStorage.setItem(key, value) : localStorage.removeItem(key));
        // The page stores this when a first visitor dismisses the welcome.
        if (!first) localStorage.setItem("raftarium-course", "");
        wish("raftarium-type", large && "large");
        wish("raftarium-last-run", again ? localStorage.getItem("raftarium-last-run") : last);
        wish("raftarium-voice");
      }, wishes);
      await page.goto(host.url + suffix);
      // A busy machine needs long to compile a debug build.
      await page.waitForFunction(() => globalThis.raftariumStarted, undefined, { timeout: 90_000 });
      // The page listens for keys only after it has drawn the first picture.
      await painted(page);
      return { page, problems };
    },
    async close() {
      await context.close();
      await host.close();
      await rm(profile, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}

/**
 * Starts the visit that the tests of a file share, and closes it after the last test.
 *
 * @param {Parameters<typeof startVisit>[0]} [options]
 */
export async function sharedVisit(options) {
  const visit = await startVisit(options);
  after(() => visit.close());
  return visit;
}

/** Playwright writes this warning to the page's console when `serviceWorkers` is "block". */
const WORKER_BLOCKED = "Service Worker registration blocked by Playwright";

/** Returns a list that collects every console error, warning, uncaught exception and failed request of `page`. */
export function watchProblems(page) {
  const problems = [];
  page.on("console", (message) => {
    if (message.text() === WORKER_BLOCKED) return;
    if (message.type() === "error" || message.type() === "warning") {
      problems.push(`${message.type()}: ${message.text()}`);
    }
  });
  page.on("pageerror", (error) => problems.push(`exception: ${error.stack ?? error}`));
  page.on("requestfailed", (request) => {
    const reason = request.failure()?.errorText;
    // The page cancels its own requests when it forwards or ends a worker.
    if (reason !== "net::ERR_ABORTED") problems.push(`request failed: ${request.url()} (${reason})`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) problems.push(`${response.status()}: ${response.url()}`);
  });
  return problems;
}

/** Saves a screenshot of `page` as target/screenshots/NAME.png and returns the file. */
export async function shot(page, name, options = {}) {
  await mkdir(screenshots, { recursive: true });
  const file = path.join(screenshots, `${name}.png`);
  await page.screenshot({ path: file, ...options });
  return file;
}
