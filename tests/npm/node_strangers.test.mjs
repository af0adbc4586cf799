// A server keeps its storage and its connections to itself, and replaces silent connections.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { connect, createServer } from "node:net";
import path from "node:path";
import { test } from "node:test";

import { RaftNode } from "raftarium/node";
import { fileStorage } from "raftarium/node/files";
import { webSocketTransport } from "raftarium/node/websocket";
import { WebSocket, WebSocketServer } from "ws";

import { until } from "./until.mjs";

const BYTE = Uint8Array.of(1);
const SECRET = "the secret of our cluster";

function folderOf(t, name = "") {
  const folder = mkdtempSync(path.join(import.meta.dirname, "locks-"));
  t.after(() => rmSync(folder, { recursive: true }));
  return path.join(folder, name);
}

const start = (folder, more = {}) =>
  RaftNode.start({ id: 1, voters: [1], firstStart: null, storage: fileStorage(folder), send() {}, apply() {}, snapshot: () => BYTE, restore() {}, ...more });

for (const name of ["a", "long".repeat(30)]) {
  test(`a second start is refused before it writes, in a folder with ${name.length} letters`, async (t) => {
    const folder = folderOf(t, name);
    const first = await start(folder);
    await until("the server leads", () => first.leader);
    await first.propose(BYTE);
    const before = readFileSync(path.join(folder, "records"));
    await assert.rejects(start(folder), { code: "storage-in-use" });
    assert.deepEqual(readFileSync(path.join(folder, "records")), before);
    await first.propose(BYTE);
    await first.close();
    // A failed start ends its lock.
    await assert.rejects(start(folder, { id: 2 }), { code: "foreign-storage" });
    await (await start(folder)).close();
    assert.deepEqual(readdirSync(folder).sort(), ["end", "records"]);
  });
}

test("the lock of a killed process ends, and at most one of many starts gets it", async (t) => {
  const folder = folderOf(t);
  const code = `import { fileStorage } from "raftarium/node/files";
    await fileStorage(process.argv[1]).claim(); console.log("locked"); process.stdin.resume();`;
  const child = spawn(process.execPath, ["--input-type=module", "--eval", code, folder], { cwd: import.meta.dirname });
  t.after(() => child.kill("SIGKILL"));
  await once(child.stdout, "data");
  await assert.rejects(start(folder), { code: "storage-in-use" });
  child.kill("SIGKILL");
  await once(child, "exit");
  const starts = await Promise.allSettled(Array.from({ length: 8 }, () => start(folder)));
  const running = starts.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
  assert.ok(running.length <= 1);
  await running[0]?.close();
  await (await start(folder)).close();
});

test("a server keeps the ID of its cluster, and refuses the messages of others", async (t) => {
  const folder = folderOf(t);
  const firstMessage = async (place, cluster) => {
    let message;
    const node = await start(path.join(folder, place), { voters: [1, 2], cluster, send: (_, bytes) => (message = bytes) });
    await until("the server asks for votes", () => message);
    await node.close();
    return message;
  };
  const ours = await start(path.join(folder, "2"), { id: 2, voters: [1, 2], cluster: "ours" });
  const warn = t.mock.method(console, "warn", () => {});
  const warnings = () => warn.mock.calls.filter((call) => call.arguments.join().includes("`cluster`"));
  assert.equal(ours.receive(BYTE).code, "invalid-message");
  assert.equal(warnings().length, 0);
  // Records without an ID get one, and keep it without the option.
  for (const [place, cluster, code] of [["a", undefined, "invalid-message"], ["a", "ours"], ["a"], ["b", "theirs", "invalid-message"]]) {
    assert.equal(ours.receive(await firstMessage(place, cluster))?.code, code, `${place}: ${cluster}`);
  }
  assert.equal(warnings().length, 1);
  await ours.close();
  await assert.rejects(start(path.join(folder, "a"), { cluster: "theirs" }), { code: "foreign-storage", message: /"ours"/ });

  const alone = await start(path.join(folder, "c"), { cluster: "ours", snapshotAfterEntries: 1 });
  await until("the server leads", () => alone.leader);
  for (let count = 0; count < 5; count += 1) await alone.propose(BYTE);
  await alone.close();
  await assert.rejects(start(path.join(folder, "c"), { cluster: "theirs" }), { code: "foreign-storage" });
});

/** Starts a transport that accepts connections. */
async function listen(t, options) {
  const [received, errors] = [[], []];
  const transport = webSocketTransport({ peers: {}, WebSocket, receive: (data) => received.push(new Uint8Array(data)[0]), onError: (error) => errors.push(error), ...options });
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 }).on("connection", transport.accept);
  await once(server, "listening");
  t.after(() => (transport.close(), server.clients.forEach((client) => client.terminate()), server.close()));
  return { port: server.address().port, received, errors };
}

function sender(t, port, options) {
  const transport = webSocketTransport({ peers: { 1: `ws://127.0.0.1:${port}` }, WebSocket, receive() {}, ...options });
  t.after(transport.close);
  return (byte) => transport.send(1, Uint8Array.of(byte));
}

const from = (origin) =>
  class extends WebSocket {
    constructor(url) {
      super(url, { origin });
    }
  };

for (const [who, ours, theirs, reason] of [
  ["another secret", { secret: SECRET }, { secret: "the secret of another cluster" }, /does not know the secret/],
  ["no secret", { secret: SECRET }, { secret: null }, /secret/],
  ["a web page", { secret: null, origins: ["https://ours.test"] }, { secret: null, WebSocket: from("https://example.org") }, /example\.org/],
]) {
  test(`the transport refuses ${who}`, async (t) => {
    const { port, received, errors } = await listen(t, ours);
    const [stranger, member] = [sender(t, port, theirs), sender(t, port, { ...ours, ...(ours.origins && { WebSocket: from(ours.origins[0]) }) })];
    const refusal = () => errors.find(({ code }) => code === "refused-connection");
    await until("the stranger is refused", () => (stranger(9), refusal()));
    await until("a member is heard", () => (member(1), received.length > 0));
    assert.match(refusal().message, reason);
    assert.ok(!received.includes(9));
  });
}

test("a secret that is not set is refused", () => {
  for (const secret of [{}, { secret: undefined }, { secret: "" }, { secret: "short" }]) {
    assert.throws(() => webSocketTransport({ peers: {}, WebSocket, receive() {}, ...secret }), { code: "invalid-argument", message: /^secret must/ });
  }
});

test("a silent connection is replaced", async (t) => {
  const { port, received } = await listen(t, { secret: SECRET });
  const pairs = [];
  const relay = createServer((near) => {
    const far = connect(port, "127.0.0.1");
    for (const socket of [near, far]) socket.on("error", () => {});
    pairs.push([near.pipe(far).pipe(near), far]);
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");
  t.after(() => (pairs.flat().forEach((socket) => socket.destroy()), relay.close()));
  const send = sender(t, relay.address().port, { secret: SECRET, timeout: 1_000 });
  await until("a message arrives", () => (send(1), received.includes(1)));
  for (const [near, far] of pairs) [near.unpipe(far), far.unpipe(near)].forEach((socket) => socket.resume());
  await until("a new connection carries messages", () => (send(2), received.includes(2)));
});

test("mistakes in the set-up get one warning each", async (t) => {
  const warn = t.mock.method(console, "warn", () => {});
  const options = { peers: { 2: "127.0.0.1:9", two: "ws://a" }, origins: ["https://a.example/"], secrett: SECRET, secret: null, receive() {}, WebSocket };
  webSocketTransport(options).close();
  webSocketTransport(options).accept({ addEventListener() {} });

  const refusing = webSocketTransport({ peers: {}, secret: SECRET, receive() {}, WebSocket });
  refusing.accept({ addEventListener() {}, send() {}, close() {} }, { headers: { origin: "https://b.example" } });
  refusing.close();

  const folder = folderOf(t);
  const red = await start(path.join(folder, "2"), { id: 2, voters: [1, 2], cluster: "red" });
  let refusals = 0;
  const blue = await start(path.join(folder, "1"), { voters: [1, 2], cluster: "blue", send: (_, bytes) => red.receive(bytes) && refusals++ });
  await until("two messages are refused", () => refusals >= 2);
  await Promise.all([red.close(), blue.close()]);

  const texts = warn.mock.calls.map((call) => call.arguments[0]);
  for (const words of ["no option secrett", '"two"', "Begin it with ws://", "last slash", "no request", "b.example", 'Its own is "red"']) {
    assert.equal(texts.filter((text) => text.includes(words)).length, 1, `${words}: ${texts}`);
  }
});
