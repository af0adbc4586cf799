// Runs that outlive a visit: links, files, the last run, and the settings of the page.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { STILL, eventually, go, hash, meet } from "./person.mjs";
import { assertSame } from "./picture.mjs";

/** The options of a returning visitor. */
const AGAIN = { wishes: { again: true } };

const visit = await sharedVisit({ permissions: ["clipboard-read", "clipboard-write"] });

/** Creates a run in which S2 crashes at 500 ms, and shows it at 700 ms. */
async function crashed(t) {
  const met = await meet(visit, t, "#seed=42&at=500");
  await met.person.shortcut("2", "c");
  await met.person.reach(700);
  await eventually("the address contains the run", async () => (await hash(met.page)).startsWith("#run=1."));
  return met;
}

/** Saves the run in one of the offered formats. Returns the file's name and its content. */
async function save({ page, person }, name) {
  await person.pick("Share", "Save as…");
  const choice = page.getByRole("dialog", { name: "Save as" }).getByRole("button", { name });
  const [download] = await Promise.all([page.waitForEvent("download"), choice.click()]);
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
}

test("a copied link opens the same run at the same time", async (t) => {
  const { page, person } = await crashed(t);
  const heard = await person.listen();
  await person.pick("Share", "Copy a link to this moment");
  await eventually("the page confirms the copy", () => heard(/Link copied\./));
  const link = await page.evaluate(() => navigator.clipboard.readText());
  assert.ok(link.startsWith(`${visit.url}#run=1.`) && link.endsWith("&at=700&select=server-2"), link);
  const other = await meet(visit, t, link.slice(visit.url.length));
  assert.equal(await other.person.now(), 700);
  await eventually("the address is the same", async () => (await hash(other.page)) === (await hash(page)));
  await other.person.shortcut("2");
  assertSame(await other.person.words(), await person.words());

  // An incomplete link is reported, and the run continues.
  const address = (await hash(page)).replace(/..&at=/, "&at=");
  await go(page, address);
  await person.reported(/the link is incomplete or changed/);
  assert.equal(await hash(page), address);
  assert.equal(await person.now(), 700);
});

test("a run can be saved to a file with two keys and opened again, and invalid files are reported", async (t) => {
  const { page, person } = await crashed(t);
  await person.shortcut("s");
  await page.getByRole("dialog", { name: "Save as" }).waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), page.keyboard.press("Enter")]);
  assert.equal(download.suggestedFilename(), "raftarium-42.json");
  const text = await readFile(await download.path(), "utf8");
  const run = JSON.parse(text);
  assert.deepEqual([run.world.seed, run.commands.length, run.at], [42, 1, 700]);

  const other = await meet(visit, t, "#seed=7&servers=3&at=100");
  const before_ = await other.person.words();
  for (const [bad, reason] of [
    ["hello", /no-run\.json: The file is invalid: line 1, column 1: expected value/],
    ["{}", /expected a run with/i],
    ['{"world":{"servers":52},"commands":[]}', /^no-run\.json: The run cannot be shown: servers is 52, but must be between 1 and 51\.$/],
    ['{"world":{},"commands":[{"at":1,"command":{"crash":"S9"}}]}', /command 0: .*S9.*S1 to S5/],
  ]) {
    await other.person.openFile("no-run.json", bad);
    await other.person.reported(reason);
    assertSame(await other.person.words(), before_);
  }
  assert.equal(await hash(other.page), "#seed=7&servers=3&at=100");
  await other.person.openFile("run.json", text);
  await eventually("the run is shown", async () => (await other.person.servers()).length === 5);
  assert.equal(await other.person.now(), 700);
  await other.person.shortcut("2");
  assertSame(await other.person.words(), await person.words());
  await eventually("the address follows", async () => (await hash(other.page)) === (await hash(page)));
});

test("a trace contains all records and opens as its run, but a later format is refused", async (t) => {
  const met = await meet(visit, t, "#scenario=07-fast-backup&at=600");
  const { page, person } = met;
  await person.enterLab();
  const { name, bytes } = await save(met, /^Trace/);
  assert.equal(name, "raftarium-42-trace.json");
  const text = bytes.toString();
  const trace = JSON.parse(text);
  // In the lab, each server gets the usual timeouts, which takes a microsecond.
  assert.deepEqual([trace.version, trace.until, trace.run.world.servers], [1, 600.007, 7]);
  assert.ok(trace.records.length > 100 && trace.records.every(({ id, cause }, place) => id === place && (cause === null || cause < id)));

  await person.openFile("trace.json", text.replace('"version":1', '"version":2'));
  await person.reported(/trace\.json: .*version `2`/);
  await person.openFile("trace.json", text);
  await eventually("the address contains the run", async () => (await hash(page)).startsWith("#run=1."));
  assert.equal(await page.locator("main").getAttribute("data-now"), "600007");
  assert.equal((await person.servers()).length, 7);
});

test("a run saved as a scenario leads to the same state on another page", async (t) => {
  const met = await meet(visit, t, "#seed=42&servers=3&at=900");
  const { person } = met;
  await person.ask({ key: "x", value: "1" });
  await person.reach(1_200);
  // Two actions at once. The second takes effect a moment after the first.
  await person.shortcut("2", "c", "1", "i");
  await person.reach(1_600);
  await person.selectNothing();
  const words = await person.words();
  const { name, bytes } = await save(met, /^Scenario/);
  assert.equal(name, "raftarium-42-scenario.json");
  const text = bytes.toString();
  const { title, look, steps, end } = JSON.parse(text);
  assert.equal(title, "3 servers, seed 42");
  assert.match(look, /^At the end: .*S2 has crashed/);
  assert.deepEqual(steps.map((step) => step.do).filter(Boolean), [
    [{ put: { client: 1, key: "x", server: "S1", value: "1" } }],
    [{ crash: "S2" }, { isolate: "S1" }],
  ]);
  assert.ok(end.some((condition) => condition.not?.up === "S2"));

  const other = await meet(visit, t, "#seed=7&at=100", STILL);
  await other.person.openFile(name, text);
  await other.page.getByRole("banner").getByText(title, { exact: true }).waitFor();
  const checks = async () => (await other.person.open("Checks")).innerText();
  assert.match(await checks(), /^Everything happened as described\./);
  await other.page.keyboard.press("Escape");
  await other.person.readTo("S2 loses power.");
  await other.person.enterLab();
  assert.equal(await other.person.now(), 1_600);
  assertSame(await other.person.words(), words);

  // A condition that was changed in the file and no longer holds is reported.
  await other.person.openFile("changed.json", text.replace('"is": "1" }', '"is": "2" }'));
  await eventually("the failed condition is reported", async () => /^The scenario failed at the end: .* x = 2/.test(await checks()));
  await other.page.keyboard.press("Escape");
  await other.person.enterLab();
  await other.person.openFile("wrong.json", text.replace('"crash"', '"crush"'));
  const line = text.split("\n").findIndex((one) => one.includes('"crash"')) + 1;
  await other.person.reported(new RegExp(`wrong\\.json: The file is invalid: line ${line}, column \\d+: unknown variant `));
});

test("Share opens the view for projectors, and copies a frame for slides", async (t) => {
  for (const [link, words] of [["#scenario=5&beat=6", "S3 commits b"], ["#seed=42&at=1000", "learns that entry 1 is committed"]]) {
    const { page, person } = await meet(visit, t, link, STILL);
    await page.getByText(words).first().waitFor();
    const [projector] = await Promise.all([page.waitForEvent("popup"), person.pick("Share", "Present")]);
    await projector.getByText(words).first().waitFor();
    assert.equal(new URL(projector.url()).search, "?view=present");
    assert.equal(await projector.getByRole("banner").count(), 0, "no bar");
    await projector.close();

    await person.pick("Share", "Embed in slides");
    const frame = await eventually("the frame is copied", async () => {
      const text = await page.evaluate(() => navigator.clipboard.readText());
      return text.startsWith("<iframe") && text;
    });
    const slides = await visit.context.newPage();
    t.after(() => slides.close());
    await slides.setContent(`<h1>My slide</h1>${frame}`);
    await slides.frameLocator("iframe").getByText(words).first().waitFor();
    await page.evaluate(() => navigator.clipboard.writeText(""));
  }
});

test("a saved picture of a story has the sentence, the time and the logs", async (t) => {
  const met = await meet(visit, t, "#scenario=5&beat=6", STILL);
  await met.page.getByText("S3 commits b").waitFor();
  const svg = (await save(met, /^Picture .SVG/)).bytes.toString();
  const other = await visit.context.newPage();
  t.after(() => other.close());
  await other.setContent(svg);
  const texts = await other.locator("svg text").allTextContents();
  for (const words of ["5. Network partition · 0.235 s", "a=left", "b=right"]) assert.ok(texts.includes(words), `${words}: ${texts}`);
  assert.match(texts.join(" "), /S3 commits b with the help of S4 and S5\. S1 cannot commit a, because it reaches only S2\./);
});

for (const link of ["#scenario=05-partition&at=400", "#seed=3&servers=21&at=400"]) {
  test(`a saved picture of ${link} does not need the page`, async (t) => {
    const met = await meet(visit, t, link);
    const { person } = met;
    if (link.includes("scenario")) await person.enterLab();
    const servers = (await person.servers()).map(({ id }) => id);
    const svg = (await save(met, /^Picture .SVG/)).bytes.toString();
    const png = (await save(met, /^Picture .PNG/)).bytes;
    assert.deepEqual([...png.subarray(0, 8)], [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]);
    for (const foreign of ["var(", "light-dark(", "color-mix(", "oklab(", "class="]) {
      assert.ok(!svg.includes(foreign), `the picture contains ${foreign}`);
    }
    // In an empty page, the picture is still drawn and has the names of all servers.
    const other = await visit.context.newPage();
    t.after(() => other.close());
    await other.setContent(svg);
    const texts = await other.locator("svg text").allTextContents();
    if (link.includes("scenario")) assert.ok(texts.includes("0.400 s") && texts.includes("a=left"), `the picture has the time and the logs: ${texts}`);
    for (const id of servers) assert.ok(texts.some((text) => text.includes(id)), id);
    const { width, height } = await other.locator("svg").first().boundingBox();
    assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [width * 3, height * 3]);
  });
}

test("the next visit continues the last run, and restores speed and views", async (t) => {
  const first = await crashed(t);
  await first.person.shortcut("[", "m");
  const speed = await first.person.choice("Speed").inputValue();
  await eventually("the address has the moment", async () => (await hash(first.page)).endsWith("&at=700&select=server-2"));
  const link = await hash(first.page);
  await first.page.close({ runBeforeUnload: true });

  const byLink = await meet(visit, t, "#seed=9&servers=4", AGAIN);
  assert.equal(await byLink.page.locator("[data-server]").count(), 4, "a link opens its own run");
  await byLink.page.close();
  const { page, person } = await meet(visit, t, "", AGAIN);
  assert.equal(await person.choice("Speed").inputValue(), speed);
  await page.getByRole("region", { name: "Keys and values" }).waitFor();
  await eventually("the last run is shown", async () => (await hash(page)) === link);
  assert.equal(await person.now(), 700);
  assert.equal((await person.see("S2")).role, "crashed");
});

test("a story of the last visit is offered until the first action", async (t) => {
  const wishes = { last: "#scenario=08-figure-8" };
  const taken = await meet(visit, t, "", { wishes });
  await taken.person.button("Continue last run").click();
  await taken.person.lesson.waitFor();
  await taken.page.close();

  const { person } = await meet(visit, t, "", { wishes });
  await person.button("Continue last run").waitFor();
  await person.shortcut("1", "c");
  await person.button("Continue last run").waitFor({ state: "detached" });
});

test("a frame can be copied without the clipboard of HTTPS", async (t) => {
  const { page, person } = await meet(visit, t);
  await page.evaluate(() => {
    globalThis.realClipboard = navigator.clipboard;
    delete Navigator.prototype.clipboard;
  });
  await person.pick("Share", "Embed in slides");
  await page.getByText(/^Frame copied/).first().waitFor();
  assert.match(await page.evaluate(() => globalThis.realClipboard.readText()), /^<iframe src=".*view=embed/);
});

test("a picture of a comparison has the chosen cluster with its meter", async (t) => {
  const met = await meet(visit, t, "#seed=42&with=pre_vote:true,leader_stickiness:true&at=1000");
  await met.person.say("Start an election on S4");
  await met.person.reach(1_500);
  await met.person.button("Write").click();
  await met.person.reach(1_600);
  await met.person.button("Inspect B").click();

  const svg = (await save(met, /^Picture .SVG/)).bytes.toString();
  for (const words of ["Cluster B: PreVote on", "x=1 is committed", "and a majority is 3"]) assert.ok(svg.includes(words), words);
  assert.ok(!svg.includes("term 2"), "only A has had a second election");
});
