// `raftarium/explain`: the causes of real outages, from logs.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { explain, RaftariumError } from "raftarium/explain";

import { repository } from "./harness.mjs";

const log = (name) => readFileSync(path.join(repository, "observe/tests/outages/switch-port-off", name), "utf8");

test("the logs of an outage get the right answer, in all forms", async () => {
  const [one, two] = ["etcd1.log", "etcd2.log"].map(log);
  const report = await explain({ "etcd1.log": one, "etcd2.log": two });
  assert.equal(report.headline, "No leader for 24.1 s");
  assert.deepEqual([report.cause.code, report.cause.certainty], ["network", "proved"]);
  assert.match(report.evidence[0], /^etcd\d\.log:\d+$/);
  assert.match(report.text, /^No leader for 24\.1 s\. /);
  assert.equal((await explain([one, two])).cause.code, "network");
  assert.equal((await explain(one)).cause.code, "network");
  assert.doesNotMatch((await explain([one, two], { hideNames: true })).text, /etcd1|172\.|10\.\d/);
});

test("bytes can be a log or an archive", async () => {
  const text = log("etcd1.log");
  const plain = await explain({ "etcd1.log": text });
  assert.deepEqual(await explain({ "etcd1.log": new TextEncoder().encode(text) }), plain);
  const packed = await explain({ "etcd1.log.gz": gzipSync(text) });
  assert.deepEqual([packed.cause, packed.gaps], [plain.cause, plain.gaps]);
  assert.deepEqual([packed.files[0].file, packed.files[0].doubt], ["etcd1.log.gz", null]);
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
