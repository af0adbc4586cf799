// @ts-check
// Stored runs that this version plays differently: the warning, and the saved events of a trace.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { sharedVisit, shot } from "./harness.mjs";
import { eventually, hash, meet } from "./person.mjs";
import { text as sample } from "./released_samples.mjs";

/** @typedef {Awaited<ReturnType<typeof meet>>} Met */

const visit = await sharedVisit();

/** @param {Met} met */
const warning = ({ page }) => page.getByRole("region", { name: "Saved run" });

/** Opens a file, and waits until the page shows its run. @param {Met} met @param {string} name @param {string} content */
async function give({ page, person }, name, content) {
  await person.openFile(name, content);
  await page.locator(".notice").getByText(`Opened the run in ${name}.`).waitFor();
}

/** Opens the address of a page on another one. @param {Met} met @param {import("node:test").TestContext} t */
async function follow(met, t) {
  return meet(visit, t, await hash(met.page));
}

test("an old link whose failure is gone has a warning, which a person can dismiss", async (t) => {
  const met = await meet(visit, t, sample("data/run-links/0.1.0-changed.txt"));
  const words = "This version plays the run differently. It was saved as a failure, and now breaks no rule.";
  assert.equal(await warning(met).getByRole("alert").innerText(), words);
  await met.person.button("Dismiss the warning").press("Enter");
  await warning(met).waitFor({ state: "detached" });
  assert.equal(await met.page.evaluate(() => document.activeElement?.id), "cluster");
});

test("the address keeps the warning of a replay file until the run changes", async (t) => {
  const met = await meet(visit, t);
  await give(met, "replay.json", sample("data/runs/0.1.0-changed.json"));
  await warning(met).getByText(/plays the run differently\..*saved hash/).waitFor();
  await eventually("the address contains the run", async () => (await hash(met.page)).startsWith("#run="));
  const other = await follow(met, t);
  await warning(other).getByText(/plays the run differently/).waitFor();

  const before_ = await hash(other.page);
  await other.person.shortcut("1", "c");
  await eventually("the address has the new command", async () => (await hash(other.page)).split("&")[0] !== before_.split("&")[0]);
  assert.equal(await warning(await follow(other, t)).count(), 0);
});

test("a saved run has a check, and only another run gets a warning", async (t) => {
  const met = await meet(visit, t);
  await met.person.shortcut("1", "c");
  await met.person.reach(1_500);
  await met.person.shortcut("s");
  await met.page.getByRole("dialog", { name: "Save as" }).waitFor();
  const [download] = await Promise.all([met.page.waitForEvent("download"), met.page.keyboard.press("Enter")]);
  const run = JSON.parse(readFileSync(await download.path(), "utf8"));
  assert.match(run.found.check, /^[\d.]+:[0-9a-f]{8}$/);

  await give(met, "other.json", JSON.stringify({ ...run, world: { ...run.world, seed: 43 } }));
  await warning(met).getByText(/elections, entries or answers/).waitFor();
  for (const [name, text] of Object.entries({ "run.json": JSON.stringify(run), "trace.json": sample("data/traces/0.1.0.json"), "old.json": sample("data/runs/0.1.0.json") })) {
    await give(met, name, text);
    assert.equal(await warning(met).count(), 0, name);
  }
});

test("a trace that plays differently shows its saved events, also on a phone", async (t) => {
  const met = await meet(visit, t, undefined, { size: { width: 360, height: 740 } });
  const { page, person } = met;
  const text = sample("data/traces/0.1.0-changed.json");
  await give(met, "trace.json", text);
  await shot(page, "changed-run");
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "the warning fits");
  await person.button("Show the saved events").click();
  const { length } = JSON.parse(text).records;
  const dialog = page.getByRole("dialog", { name: `${length} saved events in the file` });
  const lines = dialog.getByRole("listitem");
  // Only the file has this event.
  assert.match(await lines.filter({ hasText: "This is the first difference." }).innerText(), /^0\.29\d s\s+S2 learns that it was removed/);
  await shot(page, "saved-events");
  await dialog.getByRole("checkbox").check();
  await eventually("all events are listed", async () => (await lines.count()) === length);
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
});

test("Share gives a check to a run without commands, whose address stays short", async (t) => {
  await visit.context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const { page, person } = await meet(visit, t);
  await person.pick("Share", "Copy a link to this moment");
  const link = await eventually("the link is copied", () => page.evaluate(() => navigator.clipboard.readText()));
  assert.match(link, /#run=1\..*&at=1000$/);
  assert.match(page.url(), /#seed=42/);
  const other = await meet(visit, t, link.slice(visit.url.length));
  assert.deepEqual([await other.person.now(), await warning(other).count()], [1_000, 0]);
});
