// The start of the links that the package prints.

import assert from "node:assert/strict";
import { test } from "node:test";

import { init, Simulation } from "raftarium";

import { importInstalled } from "./harness.mjs";

await init();

test("a link begins with RAFTARIUM_PAGE, else with RAFTARIUM_ADDRESS, else with the address of the package", async () => {
  const { address } = await importInstalled("pkg/address.js");
  const [page, site] = ["https://page.example/", "https://site.example/raft/"];
  const sim = new Simulation({ seed: 1 });

  for (const [RAFTARIUM_PAGE, RAFTARIUM_ADDRESS, start] of [[page, site, page], ["", site, site], ["", "", address]]) {
    Object.assign(process.env, { RAFTARIUM_PAGE, RAFTARIUM_ADDRESS });
    assert.throws(
      () => sim.runUntil(() => false, { limit: 0, throws: true }),
      ({ message }) => message.endsWith(` ${start}${sim.toURL()}`),
    );
  }
});
