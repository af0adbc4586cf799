// The tools in the menu "Cluster": each tool opens, does its first task in the picture, tells the outcome, and closes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { box, eventually, meet } from "./person.mjs";

const visit = await sharedVisit({ viewport: { width: 1280, height: 720 } });

const toolPanel = (person, name) => person.page.getByRole("complementary", { name });
const outcome = (panel, words) => panel.getByRole("status").filter({ hasText: words });
const hasFocus = (element) => element.evaluate((it) => it === document.activeElement);

/** Opens a tool from the menu, and returns its panel. The run will play at full speed. */
async function explore(person, name) {
  await person.setSpeed("1×");
  await person.cluster(name, "Tools");
  return toolPanel(person, name);
}

async function close(person, panel) {
  await panel.getByRole("button", { name: "Close this panel" }).click();
  await panel.waitFor({ state: "detached" });
  assert.ok(await hasFocus(person.button("Cluster")), "the focus returns to the menu");
}

test("the quorum manager replaces a server, and returns after a card", async (t) => {
  const { page, person } = await meet(visit, t);
  const panel = await explore(person, "Quorum manager");

  await person.button("Replace a server").click();
  await outcome(panel, "S6 replaced S5.").waitFor();
  await person.pause();
  assert.equal((await person.see("S6")).role, "follower");
  assert.ok((await person.committedOn("members 1 2 3 4 6")).includes("S6"));

  await person.select("S6");
  await panel.waitFor({ state: "hidden" });
  await page.keyboard.press("Escape");
  await close(person, panel);
});

test("the benchmarker sends writes through the logs, by keyboard", async (t) => {
  const { page, person } = await meet(visit, t);
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await person.setSpeed("1×");
  await person.button("Cluster").focus();
  await press("Enter");
  await person.menu.waitFor();
  await press("End", "ArrowRight", "ArrowDown", "ArrowDown", "Enter");
  const panel = toolPanel(person, "Performance benchmarker");
  await eventually("the title has the focus", () => hasFocus(panel.getByRole("heading", { level: 2 })));

  await press("Tab", "Tab", "Enter");
  await outcome(panel, /^10 writes took .*: \d+ per second\./).waitFor();
  await eventually("all logs have the last write", async () => (await person.committedOn("j=10")).length === 5);

  await press("Escape");
  await panel.waitFor({ state: "detached" });
  assert.ok(await hasFocus(person.button("Cluster")), "the focus returns to the menu");
});

test("CRDTs sell on both sides of a split, beside the logs", async (t) => {
  const { person } = await meet(visit, t);
  const panel = await explore(person, "CRDT synchroniser");

  await person.button("Split, and sell on both sides").click();
  await outcome(panel, /Raft sold 6 of 10 tickets, the counter 12.*sells nothing on a side without a majority/).waitFor();
  await eventually("Raft's sale is stuck on one side", async () => {
    const open = (await person.entries()).filter((entry) => entry.what.includes("buyers") && !entry.committed);
    return open.map((entry) => entry.server).join() === "S1,S2";
  });

  await person.button("Heal, and merge").click();
  await outcome(panel, "All copies have merged.").waitFor();
  await close(person, panel);
});

test("on a phone, a forged write is accepted only without encryption", async (t) => {
  const { person } = await meet(visit, t, undefined, { size: { width: 390, height: 844 } });
  const panel = await explore(person, "Security manager");

  await person.button("Forge a write").click();
  await outcome(panel, "S2 believed that the message came from S1.").waitFor();
  assert.deepEqual(await person.holders("x=forged"), ["S2"]);
  const [server, sheet] = [await box(person.server("S3")), await box(panel)];
  assert.ok(server.y + server.height <= sheet.y, "the ring stays visible");

  await person.button("Go back, and encrypt first").click();
  await outcome(panel, "S2 refused the message").waitFor();
  await close(person, panel);
  assert.deepEqual(await person.holders("x=forged"), []);
});

test("an operation runs between two checks, or is refused by the first one", async (t) => {
  const { person } = await meet(visit, t);
  const panel = await explore(person, "Quorum manager");

  await person.button("Write").click();
  await person.button("Restart a server").click();
  await outcome(panel, "Passed: 5 of 5 voters were reachable").waitFor();
  await outcome(panel, "Passed: the logs agree").waitFor();
  assert.equal((await person.committedOn("x=1")).length, 5);

  await person.button("Crash servers, then try a restart").click();
  await outcome(panel, "Refused when you asked. The reason at that time: writes would stop").waitFor();
  const crashed = (await person.servers()).filter((server) => server.role === "crashed");
  assert.deepEqual(crashed.map((server) => server.id), ["S4", "S5"]);
  await close(person, panel);
});

test("the header stays on one line", async (t) => {
  const { page, person } = await meet(visit, t);
  for (const [width, height] of [[1280, 720], [844, 390], [390, 844], [360, 640]]) {
    await page.setViewportSize({ width, height });
    const [header, button] = [await box(page.getByRole("banner")), await box(person.button("Cluster"))];
    assert.ok(header.height < 2 * button.height, `${width} px: the header is ${header.height} px high`);
  }
});
