// A Raft server in a worker. Browsers slow down the timers of hidden tabs, but not those of workers.

import { RaftNode } from "../../web/js/node.js";
import { indexedDBStorage } from "../../web/js/node/indexeddb.js";

const SERVERS = [1, 2, 3];
/** The time between two reports to the other tabs, in milliseconds. */
const REPORT_INTERVAL = 500;

const encode = (value) => new TextEncoder().encode(JSON.stringify(value));
const decode = (bytes) => JSON.parse(new TextDecoder().decode(bytes));

// Every tab receives every message of this channel.
const channel = new BroadcastChannel("raftarium-tabs");
// The state machine: keys and their values.
let pairs = new Map();

const id = await takePlace();
const node = await RaftNode.start({
  id,
  voters: SERVERS,
  storage: await indexedDBStorage(`raftarium-tabs-${id}`),
  // No operator can tell a tab whether its server has run before. So an emptied database goes unnoticed.
  firstStart: null,
  send: (to, message) => channel.postMessage({ to, message }),
  apply: (command) => {
    const { key, value } = decode(command);
    pairs.set(key, value);
  },
  snapshot: () => encode([...pairs]),
  restore: (snapshot) => {
    pairs = new Map(decode(snapshot));
  },
  changed: report,
  // A write to IndexedDB can take some time.
  electionTimeoutMin: 500,
  electionTimeoutMax: 1_000,
  heartbeatInterval: 100,
  snapshotAfterEntries: 100,
});
node.closed.catch((error) => {
  clearInterval(reports);
  postMessage({ type: "failed", story: error.message });
});

channel.addEventListener("message", ({ data }) => {
  if (data.to === id) node.receive(data.message);
  if (data.status) postMessage({ type: "status", status: data.status });
});

addEventListener("message", async ({ data: { key, value } }) => {
  try {
    await node.propose(encode({ key, value }));
    postMessage({ type: "written", story: `The cluster has committed ${key} = ${value}.` });
  } catch (error) {
    postMessage({ type: "written", story: `${key} = ${value} was not confirmed: ${error.message}.` });
  }
});

report();
const reports = setInterval(report, REPORT_INTERVAL);

// Tells this page and the other tabs about the server.
function report() {
  const { role, term, leader, applied } = node;
  const status = { id, role, term, leader, applied };
  channel.postMessage({ status });
  postMessage({ type: "status", status, pairs: [...pairs] });
}

// Returns the id of a server that no other tab runs. Waits if there is none.
async function takePlace() {
  for (;;) {
    for (const server of SERVERS) if (await lock(server)) return server;
    postMessage({ type: "full" });
    await new Promise((resolve) => setTimeout(resolve, REPORT_INTERVAL));
  }
}

// The browser releases the lock when the tab closes.
function lock(server) {
  return new Promise((resolve) => {
    navigator.locks.request(`raftarium-tabs-${server}`, { ifAvailable: true }, (held) => {
      resolve(held !== null);
      return held && new Promise(() => {});
    });
  });
}
