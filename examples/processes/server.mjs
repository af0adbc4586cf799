// @ts-check
// A replicated counter. Start `node server.mjs 1`, `2` and `3`, each with the same variable SECRET.
// Set FIRST_START=1 only for the first start of a server.

import { once } from "node:events";
import { createServer } from "node:http";

import { RaftNode } from "raftarium/node";
import { fileStorage } from "raftarium/node/files";
import { webSocketTransport } from "raftarium/node/websocket";
import { WebSocket, WebSocketServer } from "ws";

const [id, port, voters] = [Number(process.argv[2]), Number(process.env.PORT ?? 7200), [1, 2, 3]];
if (!voters.includes(id)) throw new Error("run `node server.mjs ID`, with 1, 2 or 3");
const http = createServer().listen(port + id, "127.0.0.1");
await once(http, "listening");

let total = 0;
/** The last request of each client. A client can repeat it without counting twice. @type {Map<string, { number: number, total: number }>} */
let clients = new Map();
const encode = (/** @type {unknown} */ value) => Buffer.from(JSON.stringify(value));
const decode = (/** @type {Uint8Array} */ bytes) => JSON.parse(new TextDecoder().decode(bytes));

const transport = webSocketTransport({
  peers: Object.fromEntries(voters.map((peer) => [peer, `ws://127.0.0.1:${port + peer}`])),
  receive: (message) => void node.receive(message),
  WebSocket,
  secret: process.env.SECRET,
});
/** @type {RaftNode<void>} */
const node = await RaftNode.start({
  id,
  voters,
  cluster: `counter on port ${port}`,
  storage: fileStorage(`data/${id}`),
  firstStart: process.env.FIRST_START === "1",
  send: transport.send,
  apply(command) {
    const { client, number } = decode(command);
    if (number > (clients.get(client)?.number ?? 0)) clients.set(client, { number, total: (total += 1) });
  },
  snapshot: () => encode({ total, clients: [...clients] }),
  restore(snapshot) {
    const state = decode(snapshot);
    [total, clients] = [state.total, new Map(state.clients)];
  },
  snapshotAfterEntries: 1_000,
});

new WebSocketServer({ server: http }).on("connection", transport.accept);
http.on("request", async (request, response) => {
  const [, client, number] = /^\/(\w+)\/([1-9]\d*)$/.exec(request.url ?? "") ?? [];
  try {
    if (request.method === "GET") {
      await node.read({ timeout: 1_000 });
      response.end(`${total}\n`);
    } else if (client && !request.headers.origin) {
      await node.propose(encode({ client, number: Number(number) }), { timeout: 1_000 });
      response.end(`${clients.get(client)?.total}\n`);
    } else {
      response.writeHead(400).end("POST to /CLIENT/NUMBER, with rising numbers\n");
    }
  } catch (error) {
    response.writeHead(503).end(`${error}\n`);
  }
});
console.log(`Server ${id} listens on http://127.0.0.1:${port + id}/`);
await node.closed;
