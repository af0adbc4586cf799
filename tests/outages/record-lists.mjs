// Brings real clusters into bad states, and saves the lists that their programs print. The name of each file begins with
// `yes` or `no`: whether a client's write has succeeded. `cli/tests/advise.rs` compares this with the answer of `advise`.
//
//     node tests/outages/record-lists.mjs etcd|consul cli/tests/lists

import { mkdirSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

import { Cluster, until } from "./cluster.mjs";

const [system = "etcd", folder = "cli/tests/lists"] = process.argv.slice(2);
const FORMS = system === "etcd"
  ? { json: "status -w json", table: "status -w table", plain: "status", health: "health -w json" }
  : { plain: "consul operator raft list-peers -stale" };
/** @type {Record<string, (cluster: Cluster) => unknown>} */
const STATES = {
  healthy() {},
  "one-dead": (cluster) => cluster.kill(3),
  "two-dead": (cluster) => Promise.all([cluster.kill(2), cluster.kill(3)]),
  "two-frozen": (cluster) => [2, 3].forEach((number) => cluster.running.get(number)?.kill("SIGSTOP")),
  ...(system === "etcd" && {
    "one-asked"() {},
    quota: (cluster) => until("the quota is full", async () => !(await cluster.put(1, "large", "x".repeat(500_000)))),
  }),
};

mkdirSync(folder, { recursive: true });
await Promise.all(Object.entries(STATES).map(async ([state, cause], slot) => {
  const cluster = new Cluster(system, 28_000 + 50 * slot, 3, state === "quota" ? ["--quota-backend-bytes=2000000"] : []);
  await cluster.begin();
  const members = system === "etcd" ? await cluster.shell("etcdctl member list", 1) : "";
  await cause(cluster);
  await sleep(15_000);
  const writes = (await cluster.put(1, "probe")) ? "yes" : "no";
  // Without a majority, `--cluster` finds no members.
  const which = state === "one-asked" ? "" : `ETCDCTL_ENDPOINTS=${cluster.numbers.map((number) => cluster.url(number))}`;
  for (const [form, command] of Object.entries(FORMS)) {
    const list = await cluster.shell(system === "etcd" ? `${which} etcdctl endpoint ${command}` : command, 1);
    writeFileSync(`${folder}/${writes}-${system}-${state}-${form}.txt`, members + list);
  }
  await cluster.end();
}));
