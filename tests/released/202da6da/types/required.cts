// A CommonJS program that was written for the release.

import testing = require("raftarium/testing");

class Raft extends testing.Server {}

export async function failure(options: testing.RaftTestOptions): Promise<testing.Failure | undefined> {
  try {
    await testing.testRaft(Raft, options);
    return undefined;
  } catch (error) {
    return error instanceof testing.RaftariumError ? error.failure : undefined;
  }
}
