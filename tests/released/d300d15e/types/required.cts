// A CommonJS program that was written for the release.

import raftarium = require("raftarium");

export async function leader(options: raftarium.SimulationOptions): Promise<number | null> {
  await raftarium.init();
  const sim: raftarium.Simulation = new raftarium.Simulation(options);
  sim.advance(1_000);
  return sim.leader;
}
