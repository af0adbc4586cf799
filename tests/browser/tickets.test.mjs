// Tickets, sold with and without Raft.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedVisit } from "./harness.mjs";
import { eventually, meet } from "./person.mjs";

const visit = await sharedVisit();

test("a person sells tickets on both sides of a partition", async (t) => {
  const { person } = await meet(visit, t);
  await person.say("sell tickets with and without");
  const table = person.page.getByRole("region", { name: "Tickets" });
  const sell = (server, way) => table.getByRole("button", { name: `Sell a ticket on ${server}: ${way}` });
  const sums = async () => (await table.getByRole("columnheader").allInnerTexts()).slice(1).map((text) => text.replace(/\s+/g, " "));

  await person.say("isolate S5");
  for (let count = 0; count < 6; count++) {
    await sell("S2", "counter").click();
    await sell("S5", "counter").click();
  }
  await sell("S5", "shares").click();
  await sell("S5", "shares").click();
  assert.ok(await sell("S5", "shares").isDisabled(), "S5 has sold its share");
  await sell("S5", "Raft").click();
  assert.deepEqual(await sums(), ["Raft 0 sold, 1 waiting", "Counter 12 sold: 2 too many", "Shares 2 sold"]);

  await person.say("heal all");
  await person.wait(1_500);
  await eventually("no server sells from the plain counter", async () => {
    const buttons = ["S1", "S2", "S3", "S4", "S5"].map((server) => sell(server, "counter").isDisabled());
    return (await Promise.all(buttons)).every(Boolean);
  });
});

test("a scenario has the tickets in the place of the logs, and the lab shows both", async (t) => {
  const { page, person } = await meet(visit, t, "#scenario=41-last-tickets");
  await page.getByRole("heading", { name: "10 tickets, sold with Raft and with two CRDTs" }).waitFor();

  await person.readTo("The network heals");
  await person.standstill();
  await person.enterLab();
  await page.getByRole("complementary", { name: "CRDT synchroniser" }).getByText("13 sold").waitFor();
  await person.logGrid.waitFor();
});
