// Impossible actions are refused with an explanation and change nothing. Failures of the program are always reported.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { sharedVisit, shot } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";
import { assertSame } from "./picture.mjs";

const visit = await sharedVisit();

/** Performs an action that the page must refuse, and returns the message. Nothing else may change. */
async function refused(person, act) {
  const before = await person.words();
  await act();
  const said = await eventually("the page shows a message", async () => (await person.alert.innerText()).trim());
  assertSame(withoutFields(await person.words()), withoutFields(before), "nothing changes");
  await person.button("Dismiss").click();
  return said;
}

/** Leaves out input fields, which keep the typed text. */
const withoutFields = (lines) => lines.filter((line) => !/textbox|combobox|option/.test(line));

test("invalid requests are refused, and the form keeps its text", async (t) => {
  const { person } = await meet(visit, t);
  await person.showOptions();
  const key = /key has 0 bytes, but must have 1 to 64/;
  assert.match(await refused(person, () => person.ask({ key: "", value: "1" })), key);
  assert.match(await refused(person, () => person.ask({ op: "Read" })), key);
  const long = "ü".repeat(40);
  assert.match(await refused(person, () => person.ask({ op: "Write", key: "x", value: long })), /value has 80 bytes, but must have 0 to 64/);
  assert.equal(await person.field("Value").inputValue(), long);
  assert.match(await refused(person, () => person.ask({ op: "Increase", value: "a lot" })), /“a lot” cannot be added/);
  await person.ask({ client: "C2", op: "Write", value: "ü".repeat(32) });
  assert.equal((await person.requests()).length, 1);
  await person.ask({ client: "C2", value: "7" });
  assert.deepEqual((await person.requests()).map(({ outcome }) => outcome), ["waiting for S1", "unknown: timed out"]);
});

test("an impossible shortcut shows a message", async (t) => {
  const { page, person } = await meet(visit, t);
  await person.select("S1");
  assert.match(await refused(person, () => page.keyboard.press("t")), /S1 is already the leader/);
  await person.shortcut("c");
  assert.match(await refused(person, () => page.keyboard.press("t")), /S1 has crashed; restart it first/);
});

test("after a panic, the page shows a report with the seed and the commands", async (t) => {
  const { page, person, problems } = await meet(visit, t, "#seed=7&servers=3&at=400", { expectsProblems: true });
  await person.shortcut("2", "c");
  await person.ask({ client: "C1", key: "x", value: "1" });
  // The program cannot continue if the browser refuses to draw.
  await page.getByRole("list", { name: "Requests" }).evaluate((list) => {
    list.insertBefore = () => {
      throw new Error("refused");
    };
  });
  await person.ask({ client: "C2", key: "lost", value: "1" });

  const failure = page.getByRole("alert").filter({ hasText: "Raftarium stopped" });
  await failure.waitFor();
  const words = await failure.innerText();
  assert.match(words, /seed \(7\)/);
  const run = JSON.parse(words.slice(words.indexOf("{\"world\"")));
  assert.deepEqual([run.world.seed, run.world.servers, run.commands.length], [7, 3, 3]);
  const commands = run.commands.map(({ command }) => JSON.stringify(command));
  for (const [place, part] of ["crash", "x", "lost"].entries()) {
    assert.ok(commands[place].includes(`"${part}"`), `${commands[place]} has ${part}`);
  }
  assert.ok(await page.getByRole("button", { name: "Copy report" }).isVisible());
  assert.ok(problems.some((problem) => problem.includes("seed 7, 3 servers")), "the console has the report, too");

  const quiet = problems.length;
  await page.keyboard.press("h");
  // "Copy report" has the focus, so the space bar presses it.
  await page.evaluate(() => (navigator.clipboard.writeText = () => Promise.reject(new Error("refused"))));
  await page.keyboard.press("Space");
  await page.getByRole("button", { name: "Please copy the selected text" }).waitFor();
  assert.match(await page.evaluate(() => String(getSelection())), /seed 7, 3 servers/);
  assert.deepEqual(problems.slice(quiet), [], "the failed program is not called again");
  await page.getByRole("button", { name: "Reload" }).click();
  // The address keeps the moment, so the run is paused there.
  await person.button("Play").waitFor();
  assert.equal((await person.servers()).length, 3);
});

test("the page reports a program that cannot be loaded", async () => {
  for (const [way, file, answer] of [
    ["no network", "**/*.wasm", (route) => route.abort()],
    ["not on the host", "**/*.js", (route) => route.fulfill({ status: 404, contentType: "text/plain", body: "not found" })],
    ["no store", "**/store/*/page.js", (route) => route.abort()],
    ["an incomplete file", "**/*.wasm", (route) => route.fulfill({ contentType: "application/wasm", body: "half a program" })],
  ]) {
    const page = await visit.context.newPage();
    await page.route(file, answer);
    await page.goto(visit.url);
    const said = await eventually(`${file}, ${way}: the page shows a message`, async () => {
      const alert = page.getByRole("alert");
      return (await alert.count()) > 0 && (await alert.innerText());
    });
    assert.match(said, /could not start/);
    assert.match(said, /reload/);
    await page.close();
  }
});

test("a program that fails at its first picture leaves no empty page", async (t) => {
  const page = await visit.context.newPage();
  t.after(() => page.close());
  await page.route("**/store/*/page.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
  await page.goto(visit.url);
  assert.match(await page.getByRole("alert").innerText(), /could not start.*raftariumWork/);
});

test("a missing font or picture, and the errors of an extension, are no failure of the start", async (t) => {
  const page = await visit.context.newPage();
  t.after(() => page.close());
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(/\.wasm$/, (route) => released.then(() => route.continue()));
  await page.route(/\.(woff2|svg|png)$/, (route) => route.abort());
  await page.goto(visit.url, { waitUntil: "domcontentloaded" });

  await page.evaluate(async () => {
    const picture = document.body.appendChild(Object.assign(new Image(), { src: "missing.png" }));
    await new Promise((resolve) => (picture.onerror = resolve));
    reportError(new Error("of an extension"));
    await new Promise((resolve) => {
      addEventListener("unhandledrejection", resolve);
      document.body.append(Object.assign(document.createElement("script"), { text: "Promise.reject('of an extension')" }));
    });
  });
  assert.deepEqual(await page.locator(".failure").allTextContents(), []);

  release();
  await page.locator("#app > .starting").waitFor({ state: "detached", timeout: 90_000 });
  await page.getByRole("button", { name: "Write", exact: true }).waitFor();
});

test("a browser that is too old gets a message with the first versions that work", async () => {
  const without = {
    "light-dark()": (page) =>
      page.route(visit.url, async (route) => {
        const response = await route.fetch();
        await route.fulfill({ response, body: (await response.text()).replace(/light-dark\((?!\))/g, "unknown(") });
      }),
    popover: (page) => page.addInitScript(() => delete HTMLElement.prototype.popover),
    WebAssembly: (page) => page.addInitScript(() => delete globalThis.WebAssembly),
  };
  const readme = await readFile(new URL("../../README.md", import.meta.url), "utf8");
  const [versions] = /Chrome \d+, Edge \d+, Firefox \d+, Safari [\d.]+/.exec(readme);
  for (const [feature, remove] of Object.entries(without)) {
    const page = await visit.context.newPage();
    await remove(page);
    await Promise.all([page.waitForEvent("pageerror"), page.goto(visit.url)]);
    const said = await page.getByRole("alert").innerText();
    assert.ok(said.includes(versions) && said.endsWith(`This browser lacks ${feature}.\nRead the questions about Raft`), said);
    assert.equal(await page.locator("#app").innerText(), said, "the program does not start");
    await shot(page, `without-${feature.replace(/\W/g, "")}`);
    await page.close();
  }
});
