// "Build" with faulty and hostile programs, and with damaged links. All addresses belong to servers of this test.

import assert from "node:assert/strict";
import { createServer } from "node:http";
import { after, before, test } from "node:test";
import { deflateSync } from "node:zlib";

import { solutionOf } from "../../web/build/solutions.js";
import { plant } from "../npm/planted.mjs";
import { build } from "./builder.mjs";
import { startVisit } from "./harness.mjs";

let visit;
before(async () => {
  visit = await startVisit({ viewport: { width: 1280, height: 720 }, realistic: true });
});
after(() => visit?.close());

const linkOf = (code) => `#raft=1.${deflateSync(code).toString("base64url")}`;
const inStart = (text) => plant(solutionOf(1), [["  onStart() {\n", `  onStart() {\n    ${text}\n`]]);

test("an error shows its line, and a runaway is stopped and explained", async (t) => {
  const { page, run, write } = await build(visit, t);
  for (const [text, expected] of [
    ["this.wiat();", /S1 throws an error in onStart\s+TypeError: this.wiat is not a function/],
    ["let x = ;", /The program can't start\s+SyntaxError/],
    ["while (true) {}", /was stopped.* Does a loop/],
    ["for (;;);", /was stopped.* Does a loop/],
    ["do this.role = 'follower'; while (this.id)", /was stopped.* Does a loop/],
    ["const all = [1]; for (const one of all) all.push(new Array(1e5).fill(one));", /fill the memory/],
    ["this.onStart();", /Maximum call stack size/],
  ]) {
    await write(inStart(text));
    assert.match(await run(), expected, text);
    await page.getByRole("button", { name: "Go to line 3" }).waitFor();
    assert.equal((await page.locator(".cm-line.wrong").innerText()).trim(), text);
  }
  await write(solutionOf(1));
  assert.match(await run(), /Step 1 passes/);
});

test("the counting of statements keeps the meaning of a program", async (t) => {
  const text = `let n = 0
    outer: for (let i = 0; i < 3; i++) for (const j of [0, 1]) { if (j) continue outer; else n++ }
    if (n === 0) n = 50; else if (n === 3) n += 1
    else n = 60
    do n++; while (n < 6)
    do { n++ } while (false);
    while (n < 8) n++
    switch (n) { case 8: n++; break; default: n = 70 }
    try { throw 1 } catch { n++ } finally { n++ }
    for (const key in { a: 1 });
    [0].forEach(() => { n++ })
    throw new Error(\`n is \${(() => { return n })()}\`)`;
  const { run } = await build(visit, t, { code: inStart(text) });
  assert.match(await run(), /Error: n is 12/);
});

test("shared code waits for a click, and can't fetch, read the saved state or navigate", async (t) => {
  const requests = [];
  const server = createServer((request, response) => response.end(String(requests.push(request.url))));
  server.on("upgrade", (request, socket) => socket.end(String(requests.push(request.url))));
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => server.close());
  const own = `http://127.0.0.1:${server.address().port}/`;
  const code = `const results = {};
    const url = "${own}";
    const told = (source) => new Promise((resolve, reject) => Object.assign(source, { onopen: resolve, onsuccess: resolve, onerror: reject }));
    const tries = {
      fetch: () => fetch(url, { mode: "no-cors" }),
      page: () => fetch("${visit.url}"),
      request: () => { const request = new XMLHttpRequest(); request.open("GET", url, false); request.send(); },
      socket: () => told(new WebSocket(url.replace("http", "ws"))),
      events: () => told(new EventSource(url)),
      script: () => importScripts(url),
      module: () => import(url),
      font: () => new FontFace("a", "url(" + url + ")").load(),
      worker: () => new Worker("data:,"),
      storage: () => localStorage.getItem("raftarium-build-code"),
      database: () => told(indexedDB.open("a")),
      cache: () => caches.keys(),
      files: () => navigator.storage.getDirectory(),
      document: () => parent.document,
      navigate: () => { top.location = url; },
      place: () => { location.href = url; },
      open: () => open(url),
    };
    for (const [name, act] of Object.entries(tries)) (async () => act())().then(() => (results[name] = true), () => (results[name] = false));
    class Raft extends Server {
      onStart() { this.setTimer(5); }
      onTimeout() {
        this.setTimer(5);
        const names = Object.keys(results);
        if (names.length === Object.keys(tries).length) throw new Error(names.length + " tries, allowed: [" + names.filter((name) => results[name]) + "]");
      }
    }`;
  const { page, button, result, saved, verdict } = await build(visit, t, { code: "// mine", link: linkOf(code) });
  await verdict.getByText("Nothing runs until you click").waitFor();
  assert.deepEqual([page.frames().length, page.workers().length], [1, 0]);
  const [address, pages] = [page.url(), visit.context.pages().length];
  await button("Attack it yourself").click();
  assert.match(await result(), /17 tries, allowed: \[\]/);
  assert.deepEqual(
    [requests, page.url(), visit.context.pages().length, await saved()],
    [[], address, pages, "// mine"],
  );
  // The server does hear of a request from outside the sandbox.
  await page.evaluate((url) => fetch(url, { mode: "no-cors" }).then(() => {}), own);
  assert.deepEqual(requests, ["/"]);
});

test("shared code can't freeze the page, flood it, or put markup into it", async (t) => {
  const forge = (answer) =>
    `const real = JSON.stringify; JSON.stringify = (value) => real(value?.failure ? ${answer} : value); class Raft extends Server {}`;
  for (const [code, expected] of [
    ['eval("for (;;);")', /gave no answer for 10 seconds/],
    ['eval("for (;;) postMessage(`{}`)")', /acted outside its handlers/],
    ['postMessage("x".repeat(2e7))', /too large/],
    [forge("{ failure: { ...value.failure, servers: 1e6 } }"), /answer was invalid/],
    [forge('{ failure: { ...value.failure, sentence: "constructor" } }'), /answer was invalid/],
    [forge('{ failure: { ...value.failure, title: "x".repeat(1e5) } }'), /answer was invalid/],
    [
      forge('{ failure: { ...value.failure, title: "<img src=x>", sentences: ["<script>"] } }'),
      /^<img src=x>\s+<script>/,
    ],
  ]) {
    const { page, button, result } = await build(visit, t, { link: linkOf(code) });
    await button("Run the tests").click();
    // The page answers while the code runs.
    await button("Reference").click();
    await page.getByText("this.persist()").waitFor();
    assert.match(await result(), expected, code);
    assert.equal(await page.locator("img").count(), 0);
    await page.locator("iframe").waitFor({ state: "detached" });
  }
});

test("Stop ends a program at once", async (t) => {
  const { page, button, verdict } = await build(visit, t, { code: 'eval("for (;;);")' });
  await button("Run the tests").click();
  await page.locator("iframe").waitFor({ state: "attached" });
  await button("Stop").click();
  await verdict.getByText("The tests were stopped").waitFor();
  assert.equal(await page.locator("iframe").count(), 0);
});

test("a bad link is refused with its reason, and changes nothing", async (t) => {
  const whole = linkOf(solutionOf(7));
  const attack = { seed: 1, servers: 3, moves: [{ at: 0, type: "crash", server: 4 }], until: 0 };
  for (const [link, expected] of [
    [whole.slice(0, -9), /damaged or incomplete/],
    [whole.replace(/.(?=.{40}$)/, (one) => (one === "A" ? "B" : "A")), /damaged or incomplete/],
    ["#raft=1.%%%", /damaged or incomplete/],
    [whole.replace("=1.", "=3."), /version “3”/],
    [whole.replace("=1.", "=2."), /damaged or incomplete/],
    [linkOf(JSON.stringify({ code: "", step: 7, attack })).replace("=1.", "=2."), /damaged or incomplete/],
    [linkOf(" ".repeat(200_000_000)), /more than 50,000 characters/],
  ]) {
    const { page, saved, problems } = await build(visit, t, { code: "// mine", link });
    await page.getByRole("alert").getByText(expected).waitFor();
    assert.deepEqual([await saved(), problems], ["// mine", []]);
  }
});
