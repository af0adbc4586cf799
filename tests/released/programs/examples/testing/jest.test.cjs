// @ts-check
const { expect, test } = require("@jest/globals");
const { init, Simulation } = require("raftarium");

const PAGE = process.env.RAFTARIUM_PAGE ?? "http://127.0.0.1:8080/";

test("a write succeeds after the leader's crash", async () => {
  await init();
  const sim = new Simulation({ seed: 1 });
  try {
    sim.runUntil(() => sim.leader !== null, { throws: true });
    sim.crash(Number(sim.leader));
    const write = sim.write("x", "1");
    sim.runUntil(() => write.done, { throws: true });
    expect(write.status.type).toBe("committed");
  } catch (error) {
    console.error(PAGE + sim.toURL());
    throw error;
  }
});
