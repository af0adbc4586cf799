// `raftarium/explain`: the causes of real outages, from logs.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { explain, RaftariumError } from "raftarium/explain";

import { repository } from "./harness.mjs";

const log = (name) => readFileSync(path.join(repository, "observe/tests/outages/recorded-one-of-two-is-back", name), "utf8");

test("the logs of an outage get the right answer, in all forms", async () => {
  const [one, two] = ["a.log", "c.log"].map(log);
  const report = await explain({ "a.log": one, "c.log": two });
  assert.equal(report.headline, "No leader for 19.2 s");
  assert.deepEqual([report.cause.code, report.cause.certainty], ["no_majority", "likely"]);
  assert.match(report.evidence[0], /^[ac]\.log:\d+$/);
  assert.match(report.text, /^After 1 outage, [^]*\nNo leader for 19\.2 s\. /);
  assert.ok(report.text.startsWith(report.state.slice(0, 40)));
  assert.match(report.full_text, /\nNo leader for 19\.2 s\. [^]*harmless or explained/);
  assert.equal(report.outcome, "failed");
  assert.equal((await explain([one, two])).cause.code, "no_majority");
  assert.equal((await explain(one)).cause.code, "no_majority");
  assert.doesNotMatch((await explain([one, two], { hideNames: true })).text, /node-|127\.0/);
  assert.doesNotMatch((await explain([one, two], { hideNames: "true" })).text, /node-|127\.0/);
  await assert.rejects(explain("a letter to node-1", { hideNames: true }), { code: "unknown-logs", given: [] });
});

test("bytes can be a log or an archive", async () => {
  const text = log("a.log");
  const plain = await explain({ "a.log": text });
  assert.deepEqual(await explain({ "a.log": new TextEncoder().encode(text) }), plain);
  const packed = await explain({ "a.log.gz": gzipSync(text) });
  assert.deepEqual([packed.cause, packed.gaps], [plain.cause, plain.gaps]);
  assert.deepEqual([packed.files[0].file, packed.files[0].doubt], ["a.log.gz", null]);
  await assert.rejects(explain({ "a.gz": gzipSync(text).subarray(0, 200) }), {
    code: "unreadable-file",
    given: "a.gz",
    message: /cut off/,
  });
});

test("other texts and values are refused", async () => {
  await assert.rejects(explain("Dear landlord\n"), (error) => {
    assert.ok(error instanceof RaftariumError);
    assert.deepEqual([error.code, error.given], ["unknown-logs", ["Dear landlord"]]);
    return true;
  });
  for (const wrong of [undefined, null, 7, [7], { a: 7 }]) {
    await assert.rejects(explain(wrong), { name: "RaftariumError", code: "invalid-argument" });
  }
});
