// @ts-check
// The settings, files and requests of each system. Nomad and Consul have ACLs, which make a recovery harder.

import { until } from "../cluster.mjs";

/** @import { Cluster, Server } from "./cluster.mjs" */
/** @typedef {any} Answer The JSON with which a server answers. */
/** @typedef {[method: string, route: string, body?: unknown]} Call */

/**
 * @typedef {object} System
 * @property {number} port The port for clients.
 * @property {number} raftPort
 * @property {string} log The file with Raft's log, in the data folder.
 * @property {string} [idFile] The file with the server's ID, in the data folder.
 * @property {string} [keyFolder] The folder with the gossip keys, in the data folder.
 * @property {(server: Server) => string[]} words
 * @property {(cluster: Cluster, server: Server) => object} settings
 * @property {(cluster: Cluster) => Promise<void>} [initialize]
 * @property {(cluster: Cluster, server: Server) => Promise<void>} [open]
 * @property {(key: string) => Call} put
 * @property {(key: string) => Call} get
 * @property {(answer: Answer) => string} value
 * @property {Call} status
 * @property {(status: Answer, server: Server) => boolean} leads
 * @property {string} list The command that lists the members.
 * @property {RegExp} voter Matches once for each voter in that list.
 */

/** @param {string} text */
const base64 = (text) => Buffer.from(text).toString("base64");
const GOSSIP_KEY = base64("1".repeat(32));
/** @param {Cluster} cluster @param {Server} server */
const others = (cluster, server) => cluster.servers.filter((other) => other !== server);
/** @param {Server} server */
const vaultAddress = (server) => ({ leader_api_addr: `http://${server.firstHost}:8200` });

/** @type {System} */
const vault = {
  port: 8200,
  raftPort: 8201,
  log: "raft/raft.db",
  words: (server) => ["server", `-config=${server.config}`],
  settings: (cluster, server) => ({
    storage: {
      raft: {
        path: server.data,
        node_id: server.id,
        performance_multiplier: "2",
        autopilot_reconcile_interval: "2s",
        retry_join: cluster.servers.length > 1 ? others(cluster, server).map(vaultAddress) : undefined,
      },
    },
    listener: { tcp: { address: `${server.host}:8200`, tls_disable: true } },
    api_addr: `http://${server.host}:8200`,
    cluster_addr: `https://${server.host}:8201`,
    disable_mlock: true,
  }),
  async initialize(cluster) {
    const [first] = cluster.servers;
    const secrets = await cluster.insist(first, "PUT", "/v1/sys/init", { secret_shares: 1, secret_threshold: 1 });
    cluster.secrets = { keys: secrets.keys, token: secrets.root_token };
    for (const server of cluster.servers) await vault.open?.(cluster, server);

    await cluster.insist(first, "POST", "/v1/sys/mounts/secret", { type: "kv" });
  },
  async open(cluster, server) {
    const unseal = () => cluster.ask(server, "PUT", "/v1/sys/unseal", { key: cluster.secrets.keys?.[0] });
    await until(`${server.name} is unsealed`, async () => (await unseal())?.sealed === false);
  },
  put: (key) => ["PUT", `/v1/secret/${key}`, { value: key }],
  get: (key) => ["GET", `/v1/secret/${key}`],
  value: (answer) => answer.data.value,
  status: ["GET", "/v1/sys/leader"],
  leads: (status) => status.is_self,
  list: "vault operator raft list-peers",
  voter: / true$/gm,
};

/** @type {System} */
const nomad = {
  port: 4646,
  raftPort: 4647,
  log: "server/raft/raft.db",
  idFile: "server/node-id",
  keyFolder: "server",
  words: (server) => ["agent", `-config=${server.config}`],
  settings: (cluster, server) => ({
    name: server.name,
    data_dir: server.data,
    bind_addr: server.host,
    server: {
      enabled: true,
      bootstrap_expect: server.expects,
      encrypt: server.gossipKey ?? GOSSIP_KEY,
      raft_multiplier: 2,
      server_join: { retry_join: cluster.servers.map((other) => other.firstHost), retry_interval: "2s" },
    },
    acl: { enabled: true },
    consul: { auto_advertise: false, server_auto_join: false, client_auto_join: false },
    disable_update_check: true,
  }),
  async initialize(cluster) {
    cluster.secrets = { token: (await cluster.insist(cluster.servers[0], "POST", "/v1/acl/bootstrap")).SecretID };
  },
  // Variables are encrypted, so they also show whether the keyring has survived.
  put: (key) => ["PUT", `/v1/var/${key}`, { Items: { value: key } }],
  get: (key) => ["GET", `/v1/var/${key}`],
  value: (answer) => answer.Items.value,
  status: ["GET", "/v1/status/leader"],
  leads: (address, server) => address.startsWith(`${server.host}:`),
  list: "nomad operator raft list-peers -stale",
  voter: / true /g,
};

/** @type {System} */
const consul = {
  port: 8500,
  raftPort: 8300,
  log: "raft/raft.db",
  idFile: "node-id",
  keyFolder: "serf",
  words: (server) => ["agent", `-config-file=${server.config}`],
  settings: (cluster, server) => ({
    server: true,
    node_name: server.name,
    data_dir: server.data,
    bind_addr: server.host,
    client_addr: server.host,
    bootstrap_expect: server.expects,
    encrypt: server.gossipKey ?? GOSSIP_KEY,
    retry_join: others(cluster, server).map((other) => other.firstHost),
    retry_interval: "2s",
    performance: { raft_multiplier: 2 },
    primary_datacenter: "dc1",
    acl: { enabled: true },
    disable_update_check: true,
  }),
  async initialize(cluster) {
    cluster.secrets = { token: (await cluster.insist(cluster.servers[0], "PUT", "/v1/acl/bootstrap")).SecretID };
  },
  put: (key) => ["PUT", `/v1/kv/${key}`, key],
  get: (key) => ["GET", `/v1/kv/${key}`],
  value: ([answer]) => JSON.parse(atob(answer.Value)),
  status: ["GET", "/v1/status/leader"],
  leads: (address, server) => address.startsWith(`${server.host}:`),
  list: "consul operator raft list-peers -stale",
  voter: / true /g,
};

/** @type {System} */
const etcd = {
  port: 2379,
  raftPort: 2380,
  log: "member/wal/0000000000000000-0000000000000000.wal",
  words: (server) => [`--config-file=${server.config}`],
  settings: (cluster, server) => ({
    "name": server.name,
    "data-dir": server.data,
    "listen-client-urls": `http://${server.host}:2379`,
    "advertise-client-urls": `http://${server.host}:2379`,
    "listen-peer-urls": `http://${server.host}:2380`,
    "initial-advertise-peer-urls": `http://${server.host}:2380`,
    "initial-cluster": cluster.servers.map((other) => `${other.name}=http://${other.firstHost}:2380`).join(),
    "heartbeat-interval": 200,
    "election-timeout": 2000,
    "enable-grpc-gateway": true,
    "logger": "zap",
  }),
  put: (key) => ["POST", "/v3/kv/put", { key: base64(key), value: base64(key) }],
  get: (key) => ["POST", "/v3/kv/range", { key: base64(key) }],
  value: (answer) => atob(answer.kvs?.[0].value ?? ""),
  status: ["POST", "/v3/maintenance/status", {}],
  leads: (status) => status.leader === status.header.member_id,
  list: "etcdctl member list",
  voter: /started.* false$/gm,
};

/** @type {Record<string, System>} */
export const SYSTEMS = { vault, nomad, consul, etcd };
