// Opens pages that use the element in a real Chromium. A small static server delivers them with the installed package.

import { createServer } from "node:http";
import { readFile } from "node:fs/promises";
import path from "node:path";

import { chromium } from "playwright-core";

import { LIMIT } from "../until.mjs";

const root = path.resolve(import.meta.dirname, "..");
const TYPES = {
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".json": "application/json",
  ".mjs": "text/javascript",
  ".wasm": "application/wasm",
};

/** Starts the server and the browser. */
export async function start() {
  const server = createServer(async (request, response) => {
    const file = path.join(root, decodeURIComponent(new URL(request.url, "http://host").pathname));
    try {
      const content = await readFile(file);
      response.writeHead(200, { "content-type": TYPES[path.extname(file)] ?? "application/octet-stream" });
      response.end(content);
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  const origin = `http://127.0.0.1:${server.address().port}`;
  const executablePath = process.env.RAFTARIUM_CHROME ?? "/usr/bin/chromium";
  const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });

  return {
    /** Opens a page of the folder `element`. With `body`, the page gets this content. */
    async open(name, { body = "", ...options } = {}) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, ...options });
      page.setDefaultTimeout(LIMIT);
      page.errors = [];
      page.on("pageerror", (error) => page.errors.push(String(error)));
      page.warnings = [];
      page.on("console", (message) => message.type() === "warning" && page.warnings.push(message.text()));
      if (body) {
        await page.route(`**/${name}`, async (route) => {
          const response = await route.fetch();
          await route.fulfill({ response, body: (await response.text()).replace("<!-- body -->", body) });
        });
      }
      await page.goto(`${origin}/element/${name}`);
      await page.waitForFunction(() =>
        [...document.querySelectorAll("raft-cluster")].every(
          (element) => element.simulation || element.shadowRoot?.querySelector("[role=alert]").textContent,
        ),
      );
      return page;
    },
    /** Closes all pages, because their clusters would keep playing. */
    closePages: () => Promise.all(browser.contexts().map((context) => context.close())),
    async stop() {
      await browser.close();
      server.close();
    },
  };
}

/**
 * Records the events of `type` from the first element. Returns a function that waits for the first event whose detail has a
 * value for `key`. It resolves with the details up to that event.
 */
export async function record(page, type) {
  const details = await page.evaluateHandle((type) => {
    const details = [];
    document.querySelector("raft-cluster").addEventListener(type, ({ detail }) => details.push(detail));
    return details;
  }, type);
  return async (key) => {
    const upTo = ([details, key]) => {
      const count = details.findIndex((detail) => detail[key]) + 1;
      return count > 0 && details.slice(0, count);
    };
    return (await page.waitForFunction(upTo, [details, key])).jsonValue();
  };
}
