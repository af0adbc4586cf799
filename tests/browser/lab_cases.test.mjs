// Runs about which the lab could say something wrong. `lab_cases.json` has their links.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

const LINKS = JSON.parse(await readFile(new URL("lab_cases.json", import.meta.url), "utf8"));

const visit = await sharedVisit();

const claim = (page, name) =>
  page.getByRole("region", { name: "Status", exact: true }).getByRole("button", { name });

test("wiped-follower: the sentence, the card and the time bar know that S3 doesn't count", async (t) => {
  const { page, person } = await meet(visit, t, LINKS["wiped-follower"]);
  await claim(page, "Writes need S2: S3 has lost its log.").waitFor();
  assert.match(await (await person.open("Status")).innerText(), /Replace a wiped server/);
  await page.keyboard.press("Escape");

  await person.select("S2");
  const fate = async () => (await person.facts())["If it fails"];
  await eventually("the loss is tried", async () => (await fate()) === "writes stop: S3 has lost its log");

  await page.keyboard.press("c");
  await claim(page, "Writes have stopped: S3 has lost its log.").waitFor();
  await person.wait(300);
  await page.getByTitle(/^S1 leads term 1 .* but can’t commit: S3 has lost its log$/).waitFor();
});

test("wiped-follower: the quorum manager names the repair, and has no plan that waits forever", async (t) => {
  const { page, person } = await meet(visit, t, LINKS["wiped-follower"]);
  await claim(page, /Writes need S2/).click();
  await person.button("Open the quorum manager").click();
  await page.getByRole("complementary").getByText(/^S3 has lost its log\. Replace a wiped server/).waitFor();

  await person.button("Restart all").click();
  await page.getByText("There is no safe plan now: S3 has lost its log.").waitFor();
  assert.equal(await page.getByText("wait until S3 has the log").count(), 0);
});

test("figure-7-by-hand: the link opens at its moment", async (t) => {
  const { person } = await meet(visit, t, LINKS["figure-7-by-hand"]);
  assert.equal(Math.floor(await person.now()), 1_240);
});
