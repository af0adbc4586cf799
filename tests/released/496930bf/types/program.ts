// A program that was written for the release. It uses the functions, options and fields that the earlier releases lack.

import type { Simulation } from "raftarium";

export function reboot(sim: Simulation, server: number): void {
  sim.crash(server);
  sim.restart(server);
}
