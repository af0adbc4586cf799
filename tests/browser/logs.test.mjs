// The logs: their room, and the marks on the way to a commit.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { startVisit } from "./harness.mjs";
import { meet } from "./person.mjs";

let visit;
before(async () => {
  visit = await startVisit({ viewport: { width: 1280, height: 720 } });
});
after(() => visit?.close());

test("a commit is marked for a while, also after a jump in time", async (t) => {
  const { person, problems } = await meet(visit, t, "#seed=42&at=1000");
  const mark = person.logGrid.getByText("committed", { exact: true });
  await person.say("send 20 requests");
  await person.reach(1_060);
  await mark.waitFor();

  await person.seek(1_000);
  await mark.waitFor({ state: "detached" });
  await person.seek(1_020);
  await person.logGrid.getByRole("cell", { name: /^\d of the 3 copies that it needs$|^enough copies/ }).waitFor();
  assert.deepEqual(problems, []);
});
