// The tools for operators: plans, the autopilot, measurements, and the search for the cause of an outage.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

const visit = await sharedVisit({ acceptDownloads: true });

/** Opens a tool with the search, and returns its panel. */
async function operate(person, name = "Quorum manager") {
  await person.say(name);
  return person.page.getByRole("complementary", { name });
}

test("a person replaces a dead server step by step", async (t) => {
  const { person } = await meet(visit, t);
  await person.say("crash S5");
  const panel = await operate(person);
  await panel.getByRole("button", { name: "New server" }).click();
  await panel.getByRole("checkbox", { name: "S5" }).uncheck();
  await panel.getByRole("checkbox", { name: "S6" }).check();
  const steps = () => panel.getByRole("listitem").allInnerTexts();
  assert.deepEqual(await steps(), ["remove S5", "add S6 as a learner", "wait until S6 has the log", "make S6 a voter"]);
  await panel.getByText("By count, any one server may fail during this plan.").waitFor();
  await panel.getByRole("button", { name: "Next step" }).click();
  await eventually("the first step has a time", async () => /\d s\s+remove S5/.test((await steps())[0]));
  await panel.getByRole("button", { name: "All steps" }).click();
  await panel.getByText("S6 replaced S5.").waitFor();
  await panel.getByText("Passed: the logs agree").waitFor();
  await panel.getByText("You can lose any 2 servers.").waitFor();
});

test("the autopilot keeps enough voters, and a plan restarts the dead one first", async (t) => {
  const { person } = await meet(visit, t);
  await person.say("crash S4");
  const panel = await operate(person);
  await panel.getByRole("checkbox", { name: "Remove dead servers after 2 s" }).check();
  await panel.getByRole("combobox", { name: "but keep at least" }).selectOption("4");
  await person.play();
  await eventually("S4 is removed", async () => !(await panel.getByRole("checkbox", { name: "S4" }).isChecked()));
  await person.say("crash S5");
  await operate(person);
  await person.wait(4_000);
  assert.ok(await panel.getByRole("checkbox", { name: "S5" }).isChecked(), "four voters are the minimum");
  await panel.getByRole("button", { name: "Restart all" }).click();
  assert.match(await panel.getByRole("listitem").filter({ hasText: /restart S/i }).first().innerText(), /restart S5/i);
});

test("a measurement shows its progress, can be cancelled, and saves its charts", async (t) => {
  const { page, person } = await meet(visit, t, "#servers=3");
  const panel = await operate(person, "Performance benchmarker");
  await panel.getByRole("button", { name: "Writes", exact: true }).click();
  await panel.getByRole("progressbar").waitFor();
  await panel.getByRole("button", { name: "Cancel" }).click();
  await panel.getByRole("button", { name: "Writes", exact: true }).click();
  await panel.getByRole("img", { name: "Throughput and latency" }).waitFor();
  for (const size of [{ width: 360, height: 640 }, { width: 1280, height: 720 }]) {
    await page.setViewportSize(size);
    const sizes = await panel
      .locator("figure text")
      .evaluateAll((texts) => texts.map((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a));
    assert.ok(sizes.length > 0 && Math.min(...sizes) >= 11, `${size.width} px: type of ${Math.min(...sizes)} px`);
  }
  for (const [name, content] of [["Save as SVG", /^<svg.*batching/s], ["Save as CSV", /^line,writes per second/]]) {
    const saved = page.waitForEvent("download");
    await panel.getByRole("button", { name }).first().click();
    assert.match(await readFile(await (await saved).path(), "utf8"), content);
  }
});

test("the page finds the event that caused an outage", async (t) => {
  const { page, person } = await meet(visit, t, "#scenario=16-half-broken-switch-plain&at=6000");
  await person.enterLab();
  const rules = page.getByRole("region", { name: "Status", exact: true });
  await person.open("Status");
  await person.button("Find the causes").click();
  const found = rules.getByRole("status");
  await found.getByText("For 5 s, no leader lasted for 1 s.").waitFor();
  assert.match(await found.innerText(), /The link between S1 and S3 is cut\. Before, 0.% of all tries ended badly, and afterwards 100.%\./);
  await found.getByRole("listitem").getByRole("button").first().click();
  await eventually("the page shows the moment of the cut", async () => (await person.now()) < 200);
});

test("a measurement can be cancelled while its worker still loads", async (t) => {
  const { page, person } = await meet(visit, t, "#servers=3");
  const panel = await operate(person, "Performance benchmarker");
  // The first worker never gets its task.
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = () => (Worker.prototype.postMessage = postMessage);
  });
  const started = page.waitForEvent("worker");
  await panel.getByRole("button", { name: "Writes", exact: true }).click();
  const worker = await started;
  const ended = new Promise((resolve) => worker.once("close", resolve));
  await panel.getByRole("button", { name: "Cancel" }).click();
  await ended;
  await panel.getByRole("button", { name: "Writes", exact: true }).click();
  await panel.getByRole("img", { name: "Throughput and latency" }).waitFor();
});
