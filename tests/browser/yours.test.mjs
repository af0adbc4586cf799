// @ts-check
// "Your cluster": the page explains logs, and keeps them on the computer.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cp, mkdir, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { sharedVisit } from "./harness.mjs";
import { meet } from "./person.mjs";

/** @typedef {import("playwright-core").Page} Page */

const visit = await sharedVisit({ hasTouch: true, permissions: ["clipboard-read", "clipboard-write"] });

const NAMES = ["a.log", "b.log", "c.log"];
const recorded = (/** @type {string} */ name) => fileURLToPath(new URL(`../../observe/tests/outages/recorded-${name}/`, import.meta.url));

/** Reads the logs of a recorded outage. By default, the leader is cut off for 10 seconds. */
function logs(outage = "leader-cut-off-10s") {
  return Promise.all(NAMES.map(async (name) => ({ name, mimeType: "text/plain", buffer: await readFile(path.join(recorded(outage), name)) })));
}

/**
 * Opens the page with the answer for these files.
 *
 * @param {import("node:test").TestContext} t @param {Awaited<ReturnType<typeof logs>>} files
 */
async function explained(t, files, options = {}) {
  const opened = await meet(visit, t, "#your-cluster", options);
  await field(opened.page).setInputFiles(files);
  await opened.page.getByRole("button", { name: "Copy as text" }).waitFor();
  return opened;
}

/** Returns a line of etcd during the recorded slow disk. */
const line = (/** @type {string} */ level, /** @type {string} */ msg, second = 12) =>
  `${JSON.stringify({ level, ts: `2026-12-21T19:33:${second}.000Z`, caller: "etcdserver/server.go:1", msg })}\n`;

const part = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.locator("section").filter({ has: page.getByRole("heading", { name }) });
const field = (/** @type {Page} */ page) => page.getByLabel("Logs to explain");
const heading = (/** @type {Page} */ page) => page.getByRole("main").getByRole("heading", { level: 2 });
const moment = (/** @type {Page} */ page) => page.getByRole("slider");

test("the focus stays in the page, and the lanes are sorted by name", async (t) => {
  const { page } = await meet(visit, t, "#your-cluster");
  await page.getByRole("button", { name: "Show an example" }).press("Enter");
  await page.getByRole("button", { name: "Other logs" }).waitFor();
  await page.locator("main:focus").waitFor();
  await page.getByRole("button", { name: "Other logs" }).press("Enter");
  await page.locator("main:focus").waitFor();
  await field(page).setInputFiles((await logs("slow-disk")).map((file, place) => ({ ...file, name: `${9 - place}.log` })).toReversed());
  await page.getByRole("button", { name: "Play this in the lab" }).waitFor();
  assert.deepEqual(await page.locator(".names .name").allTextContents(), ["node-a", "node-b", "node-c"]);
  await page.getByRole("button", { name: "Play this in the lab" }).click();
  await page.getByText(/takes 3\.0 s\. S1 is node-/).first().waitFor();
});

test("a further log is added to the earlier logs, but not to the example, and a log can be removed", async (t) => {
  const { page } = await meet(visit, t, "#your-cluster");
  const [one, , three] = await logs("slow-disk");
  const isFrom = (/** @type {string} */ files) => page.getByText(`The answer is from ${files}`, { exact: true });
  await page.getByRole("button", { name: "Show an example" }).click();
  await isFrom("3 files").waitFor();

  await field(page).setInputFiles(one);
  await isFrom("1 file").waitFor();
  await field(page).setInputFiles(three);
  await isFrom("2 files").click();
  await page.getByRole("heading", { name: /No leader for 1\.0 s/ }).waitFor();

  await page.getByLabel("Hide names").check();
  await page.getByRole("button", { name: "Remove File 1" }).click();
  await isFrom("1 file").click();
  await page.getByLabel("Hide names").uncheck();
  await page.getByRole("button", { name: "Remove c.log" }).click();
  await page.getByRole("button", { name: "Choose logs" }).waitFor();
});

test("chosen files are explained, also compressed ones, and no byte leaves the computer", async (t) => {
  const { page } = await meet(visit, t, "#your-cluster");
  /** @type {string[]} */
  const asked = [];
  page.on("request", (/** @type {import("playwright-core").Request} */ request) => asked.push(`${request.method()} ${request.url()}`));
  const [one, two, three] = await logs("slow-disk");
  await field(page).setInputFiles([one, two, { ...three, name: "c.log.gz", buffer: gzipSync(three.buffer) }]);
  await page.getByText(/4 writes to the disk of node-c were slow\. The longest took 3\.0 s/).waitFor();
  // The page fetches only the files of the reader, whose names are fixed.
  assert.deepEqual(asked.filter((line) => !/^GET [^?]*\/readers\/[0-9a-f]{16}\/(reader\.js|raftarium-explain-js(\.js|_bg\.wasm))$/.test(line)), []);
});

test("pasted lines are explained, and other texts are refused with their first lines", async (t) => {
  const { page } = await meet(visit, t, "#your-cluster");
  const [one] = await logs();
  const paste = page.getByLabel("Log lines", { exact: true });
  await paste.fill("A letter to my landlord\n<b>about the rent</b>\n");
  await page.getByText(/This is no log of etcd/).waitFor();
  await page.getByText("<b>about the rent</b>").waitFor();
  await paste.fill("$ etcdctl member list\n24b471932a5c6925, started, node1, http://127.0.0.1:28711, http://127.0.0.1:28701\n");
  await heading(page).filter({ hasText: "The list has 1 voter (node1)." }).waitFor();
  await paste.fill(one.buffer.toString());
  await page.getByRole("heading", { name: /no leader/i }).waitFor();
});

test("a short line is read when it is pasted, but not while it is typed", async (t) => {
  const { page } = await meet(visit, t, "#your-cluster");
  const field = page.getByLabel("Log lines", { exact: true });
  await field.pressSequentially("a short line");
  assert.equal(await field.inputValue(), "a short line");

  await field.press("ControlOrMeta+a");
  await field.press("ControlOrMeta+x");
  await field.press("ControlOrMeta+v");
  await page.locator("pre", { hasText: "a short line" }).waitFor();
});

test("an example that can't be loaded is reported as such", async (t) => {
  const { page, person } = await meet(visit, t, "#your-cluster", { expectsProblems: true });
  await page.route("**/outages/node-b.log", (/** @type {import("playwright-core").Route} */ route) => route.abort());
  await person.button("Show an example").click();
  await page.getByText("The example could not be loaded.").waitFor();
});

test("a pasted status gets the sentences of `advise`, and the way to install the program", async (t) => {
  const { page } = await meet(visit, t, "#your-cluster");
  const paste = page.getByLabel("Log lines", { exact: true });
  await paste.fill(await readFile(new URL("../../cli/tests/terminals/etcd-quota.txt", import.meta.url), "utf8"));
  await heading(page).filter({ hasText: "Writes have stopped, because etcd has raised the alarm NOSPACE." }).waitFor();
  await part(page, "What to do first").getByText(/^Check that the alarm NOSPACE is still on/).waitFor();
  await page.getByText(/^Plan a change/).click();
  await page.getByText(/cargo install --locked --path cli/).waitFor();

  await paste.fill("<b>a</b>.global  10.0.0.1  4648  alive  false  3  1.11.3  dc1  global\n");
  await heading(page).filter({ hasText: "<b>a</b>.global is alive, and no server is the leader." }).waitFor();
});

test("the keyboard moves through time, and zooms", async (t) => {
  const { page } = await meet(visit, t, "#your-cluster");
  await page.getByRole("button", { name: "Show an example" }).click();
  await moment(page).focus();
  const text = () => moment(page).getAttribute("aria-valuetext");
  assert.match((await text()) ?? "", /no leader/);
  await page.keyboard.press("Home");
  assert.doesNotMatch((await text()) ?? "", /no leader/);
  await page.keyboard.press("PageDown");
  assert.match((await text()) ?? "", /no leader/);
  const width = () => page.locator(".hole").first().evaluate((/** @type {Element} */ hole) => hole.getBoundingClientRect().width);
  const before = await width();
  await page.keyboard.press("-");
  assert.ok((await width()) < before, "the gap gets smaller");
});

test("the answer is still there after a look at the lab, and Back returns to the lab", async (t) => {
  const { page, person } = await meet(visit, t, "#your-cluster");
  await page.getByRole("button", { name: "Show an example" }).click();
  await page.getByRole("heading", { name: /^No leader for/ }).waitFor();
  await page.getByRole("button", { name: "Lab", exact: true }).click();
  await page.getByRole("button", { name: "Cluster", exact: true }).waitFor();
  await person.goTo("Your cluster");
  await page.getByRole("heading", { name: /^No leader for/ }).waitFor();
  await page.waitForURL(/#your-cluster$/);
  await page.goBack();
  await page.getByRole("button", { name: "Cluster", exact: true }).waitFor();
});

test("people can hide the names of their servers, and see what they copy", async (t) => {
  const { page } = await meet(visit, t, "#your-cluster");
  await page.getByRole("button", { name: "Show an example" }).click();
  await page.getByLabel("Hide names").check();
  await page.getByText(/the disk of server-3 were slow/).waitFor();
  // This includes tooltips and folded parts.
  assert.doesNotMatch(await page.getByRole("main").innerHTML(), /node-[abc]|127\.0\.0\.1/);
  await page.getByLabel("Hide names").uncheck();
  await page.getByText(/the disk of node-c were slow/).waitFor();
});

test("the picture has the cause on its server's lane, and the lines have names in place of ids", async (t) => {
  const { page } = await explained(t, await logs("slow-disk"));
  const names = await page.locator(".picture .name").allTextContents();
  const labels = await page.locator(".picture .lane").nth(names.indexOf("node-c")).locator(".cause").allTextContents();
  assert.ok(labels.includes("write of 3.0 s"), labels.join());
  const [mark, hole] = await Promise.all([".picture .fault", ".picture .hole"].map((it) => page.locator(it).first().boundingBox()));
  assert.ok(mark && hole && mark.x < hole.x + hole.width && hole.x < mark.x + mark.width, "the write overlaps the outage");
  await part(page, "Proved by these lines").getByText("slow fdatasync").first().waitFor();
  await moment(page).click();
  const near = await page.getByRole("region", { name: "Log lines around the moment" }).innerText();
  assert.match(near, /node-[abc] became/);
  assert.doesNotMatch(near, /\b[0-9a-f]{16} became/);
});

test("the page begins with the state at the end of the logs, and opens the outage that lasts", async (t) => {
  const archive = fileURLToPath(new URL("../../observe/tests/outages/by-hand-4.tar.xz", import.meta.url));
  const unpack = (/** @type {string} */ name) =>
    execFileSync("tar", ["-xOf", archive, `etcd-3.5.30-old-stop-then-majority-killed/${name}`]);
  const { page } = await explained(t, ["db1.log", "db2.log", "db3.log"].map((name) => ({ name, mimeType: "text/plain", buffer: unpack(name) })));

  assert.equal(await heading(page).innerText(), "At the end of the logs, the cluster has no leader.");
  const open = page.getByRole("group", { name: "Incidents" }).getByRole("button", { pressed: true });
  assert.match(await open.innerText(), /No leader since.*still lasts/s);
  await page.getByText(/2 of 3 servers don't run/).waitFor();
});

test("each incident has its own cause, and a finger chooses one", async (t) => {
  const { page } = await explained(t, await logs(), { size: { width: 375, height: 812 } });
  const incidents = page.getByRole("group", { name: "Incidents" }).getByRole("button");
  const causes = new Set();
  for (const incident of await incidents.all()) {
    await incident.tap();
    await incident.and(page.getByRole("button", { pressed: true })).waitFor();
    assert.ok((await incident.innerText()).includes((await page.locator(".finding h3").innerText()).slice(0, -1)));
    causes.add(await page.locator(".finding p:has(.sure)").first().innerText());
  }
  assert.ok(causes.size > 1, [...causes].join("\n"));
});

test("unexplained warnings are listed as text, the fatal one first", async (t) => {
  const files = await logs("slow-disk");
  const odd = line("warn", "<img src=x> is odd", 30) + line("warn", "<img src=x> is odd", 31) + line("fatal", "out of luck", 32);
  files[0].buffer = Buffer.concat([files[0].buffer, Buffer.from(odd)]);
  const { page } = await explained(t, files);
  assert.match(await part(page, "Not explained").getByRole("listitem").innerText(), /^Fatal\s+out of luck\s+1 line · node-a · 19:33:32/);
  const warnings = page.locator(".warnings").getByRole("listitem");
  assert.equal(await warnings.count(), 1, "the others are folded away");
  await page.getByText(/^Unexplained warnings/).click();
  assert.match(await warnings.filter({ hasText: "<img src=x> is odd" }).innerText(), /2 lines · node-a · 19:33:30 to 19:33:31/);
  assert.equal(await page.getByRole("main").locator("img").count(), 0);
  const shown = await warnings.count();
  await page.getByText(/^Explained or harmless/).click();
  assert.ok((await warnings.count()) > shown);
});

test("a long remedy can be unfolded, and its commands can be copied", async (t) => {
  const { page } = await explained(t, await logs("emptied-folder-state-new"));
  const steps = part(page, "What to do").getByRole("listitem");
  assert.equal(await steps.count(), 1, "a long plan shows its first step");
  await part(page, "What to do first").getByText(/^\d+ more steps/).click();
  await steps.getByText(/^raftarium advise --voters /).first().waitFor();
  const step = steps.filter({ has: page.locator("pre") }).first();
  await step.getByRole("button", { name: /^Copy the commands/ }).click();
  await page.getByRole("status").filter({ hasText: "The commands were copied." }).first().waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), await step.locator("pre").textContent());
});

test("a folder can be chosen or dropped, and its files keep their paths", async (t) => {
  const root = await mkdtemp(path.join(tmpdir(), "raftarium-logs-"));
  t.after(() => rm(root, { recursive: true }));
  const [folder, empty] = ["logs", "empty"].map((name) => path.join(root, name));
  await mkdir(empty);
  for (const name of NAMES) await cp(path.join(recorded("slow-disk"), name), path.join(folder, name[0], "etcd.log"));
  const { page } = await meet(visit, t, "#your-cluster");
  const proof = part(page, "Proved by these lines").getByText(/^c\/etcd\.log:\d+$/).first();
  await page.getByLabel("Folder to explain").setInputFiles(folder);
  await proof.waitFor();
  await page.getByRole("button", { name: "Other logs" }).click();
  await page.getByRole("button", { name: "Choose a folder" }).waitFor();
  const devtools = await page.context().newCDPSession(page);
  const drop = async (/** @type {string} */ dropped) => {
    const data = { items: [], files: [dropped], dragOperationsMask: 1 };
    for (const type of /** @type {const} */ (["dragEnter", "dragOver", "drop"])) {
      await devtools.send("Input.dispatchDragEvent", { type, x: 600, y: 600, data });
    }
  };
  await drop(empty);
  await page.getByRole("main").getByText("The folder has no files.").waitFor();
  await drop(folder);
  await proof.waitFor();
});

test("the lab plays the write of 3 s, without a remedy that doesn't help", async (t) => {
  const { page } = await explained(t, await logs("slow-disk"));
  await page.getByText("In the lab", { exact: true }).click();
  assert.match(await page.locator(".origins").innerText(), /S3 is node-c[^]*also tried an election timeout of 6\.0 s/);
  await page.getByRole("button", { name: "Play this in the lab" }).click();
  await page.getByRole("button", { name: /^S3/ }).first().waitFor();
  await page.getByText("A write to the disk of S3 takes 3.0 s.").first().waitFor();
  assert.equal(await heading(page).filter({ hasText: "Cluster B" }).count(), 0);
});

test("a remedy that helps plays beside the cluster", async (t) => {
  const { page } = await explained(t, await logs());
  await page.getByRole("button", { name: "Play this in the lab" }).click();
  await page.getByText("PreVote on").waitFor();
  assert.equal(await heading(page).filter({ hasText: "Cluster B" }).count(), 1);
});

test("there is no button for the lab without a fault", async (t) => {
  const { page } = await explained(t, await logs("healthy-hour"));
  assert.equal(await page.getByRole("button", { name: "Play this in the lab" }).count(), 0);
});
