// `raftarium/check`: the three answers for a recorded run.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";

import { check } from "raftarium/check";

import { repository } from "./harness.mjs";

const file = (name) => readFileSync(path.join(repository, "observe/tests/recordings", name));
const broken = file("broken/forgotten-one-vote-per-term.jsonl");

test("a recording is clean, broken or unknown", async () => {
  assert.equal((await check(file("clean/two-leaders-in-turn.jsonl"))).verdict, "clean");
  const report = await check(broken);
  assert.deepEqual([report.verdict, report.broken[0].rule, report.broken[0].line], ["broken", "one_vote_per_term", 7]);
  assert.match(report.text, /line 7: S1 → S2 AppendEntries/);
  const renamed = String(broken).replaceAll("LeaderCommit", "Done");
  const { verdict, unknown } = await check(renamed);
  assert.equal(verdict, "unknown");
  assert.match(unknown[0].reason, /`LeaderCommit` is missing/);
  assert.deepEqual(await check(renamed, { fields: { Done: "LeaderCommit" } }), report);
});

test("other input is refused", async () => {
  await assert.rejects(check("Dear landlord\n"), { name: "RaftariumError", code: "unreadable-file" });
  await assert.rejects(check(7), { code: "invalid-argument" });
  await assert.rejects(check(broken, { fields: { Done: "Finished" } }), { code: "invalid-argument", message: /Done=Finished/ });
});
