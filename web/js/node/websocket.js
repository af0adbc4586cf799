// @ts-check
// Carries the messages of a RaftNode over WebSockets. Each server sends over the connections that it has opened.
//
// A connection begins with an empty message, which asks for the first receipt. Each receipt is an empty message, too.

import { RaftariumError } from "../shell/error.js";
import { warn, warnOfUnknownOptions } from "../shell/warn.js";
import { handshake } from "./handshake.js";

/** @import { Socket, Transport, TransportOptions, Upgrade } from "./websocket.js" */
/**
 * @typedef {object} Line
 * @property {Socket} [socket]
 * @property {boolean} isReady Whether the connection is open, and has passed the handshake.
 * @property {number} began
 * @property {number} pause
 * @property {number} unheard The time of the first message without a receipt, or `Infinity`.
 * @property {Uint8Array<ArrayBuffer>[]} waiting
 */

const OPEN = 1;
/** The times between two attempts to connect, and the default timeout, in milliseconds. */
const [PAUSE_MIN, PAUSE_MAX, TIMEOUT] = [25, 1_000, 5_000];
/** The delay of a receipt, in milliseconds. It covers all messages until then. */
const RECEIPT_DELAY = 200;
/** The time after which an accepted connection without messages may be closed, in milliseconds. */
const IDLE_MAX = 600_000;
/** The number of messages that wait for a new connection. */
const WAITING_MAX = 16;
/** A connection with more unsent bytes counts as dead. */
const BUFFER_MAX = 64 * 2 ** 20;
const SECRET_MIN = 16;
const EMPTY = new Uint8Array();
const OPTIONS = ["peers", "receive", "WebSocket", "secret", "origins", "timeout", "onError"];

/** @param {string} message @param {unknown} given @param {string} [allowed] */
const invalid = (message, given, allowed) => new RaftariumError({ code: "invalid-argument", message, given, allowed }, undefined);

/** Starts a timer that does not keep Node running. @param {() => void} act @param {number} delay */
function later(act, delay) {
  const timer = setTimeout(act, delay);
  Object(timer).unref?.();
  return timer;
}

/** @param {Required<Pick<TransportOptions, "origins" | "timeout">> & TransportOptions} options */
function check(options) {
  const { peers, receive, WebSocket, secret, origins, timeout } = options;
  for (const [name, given, type] of [["peers", peers, "object"], ["receive", receive, "function"], ["WebSocket", WebSocket, "function"]]) {
    if (!given || typeof given !== type) throw invalid(`${name} is ${String(given)}, but must be of type ${type}`, given, String(type));
  }
  if (!Array.isArray(origins)) throw invalid("origins must be a list of texts", origins, "a list of texts");
  if (!(timeout >= PAUSE_MAX && timeout <= IDLE_MAX)) throw invalid(`timeout is ${timeout}, but must be 1000 to 600000`, timeout, "1000 to 600000");
  // A forgotten option or a variable of the environment that is not set must not open the server to everyone.
  if (secret !== null && !(typeof secret === "string" && secret.length >= SECRET_MIN)) {
    const allowed = `a text with at least ${SECRET_MIN} characters, or null`;
    const advice = "Give all servers the same random text. With null, everyone who reaches this server can change its data";
    throw invalid(`secret must be ${allowed}. ${advice}`, typeof secret, allowed);
  }

  // A server can run with the remaining mistakes, so they are no errors.
  warnOfUnknownOptions("the transport", options, OPTIONS);
  for (const [id, url] of Object.entries(peers)) {
    if (!/^\d+$/.test(id)) warn(`peers has ${JSON.stringify(id)}, which is no id of a server.`);
    else if (url && !/^([a-z+]+:\/)?\//i.test(url)) warn(`the URL of server ${id} is ${JSON.stringify(url)}. Begin it with ws:// or wss://.`);
  }
  for (const origin of origins) if (/:\/\/.*\//.test(origin)) warn(`no page has the origin ${JSON.stringify(origin)}. End it before the last slash.`);
}

/** @param {TransportOptions} options @returns {Transport} */
export function webSocketTransport(options) {
  const { peers, receive, WebSocket = globalThis.WebSocket, onError, secret, origins = [], timeout = TIMEOUT } = options;
  check({ ...options, WebSocket, origins, timeout });
  const proofs = secret ? handshake(secret) : undefined;
  /** @type {Map<string, Line>} */
  const lines = new Map();
  /** The time at which each accepted connection was last heard. Own connections have `Infinity`. @type {Map<Socket, number>} */
  const sockets = new Map();
  let isClosed = false;

  /** An error in a listener would end the process. @param {() => unknown} act */
  const safely = (act) => (async () => act())().catch(onError).catch(() => {});

  /** A silent connection would not answer a polite end. @param {Socket} socket */
  function drop(socket) {
    if (sockets.delete(socket)) (socket.terminate ?? socket.close).call(socket);
  }

  /** @param {Socket} socket @param {string} reason */
  function refuse(socket, reason) {
    if (!sockets.has(socket)) return;
    drop(socket);
    const error = new RaftariumError({ code: "refused-connection", message: `a connection was closed: ${reason}`, given: undefined, allowed: undefined }, undefined);
    if (onError) safely(() => Promise.reject(error));
    else warn(`${error.message}.`);
  }

  /**
   * Takes over a connection. After the handshake, `ready` is called, and `heard` gets each message.
   *
   * @param {Socket} socket
   * @param {"call" | "answer"} side
   * @param {{ ready?(): void, heard(data: ArrayBuffer): void }} listeners
   */
  function watch(socket, side, { ready, heard }) {
    /** @type {(data: any) => void} */
    let take = () => {};
    sockets.set(socket, side === "call" ? Infinity : performance.now());
    socket.binaryType = "arraybuffer";
    socket.addEventListener("message", ({ data }) => sockets.has(socket) && safely(() => take(data)));
    socket.addEventListener("error", (event) => sockets.has(socket) && safely(() => Promise.reject(event.error ?? event)));
    const begin = () => {
      take = heard;
      ready?.();
    };
    socket.addEventListener("close", () => sockets.delete(socket));
    if (isClosed) return drop(socket);
    if (!proofs) return side === "call" ? socket.addEventListener("open", begin) : begin();
    const timer = later(() => refuse(socket, `it has not proved within ${timeout} ms that it knows the secret`), timeout);
    const talk = { say: (/** @type {any} */ text) => socket.send(text), hear: () => new Promise((resolve) => (take = resolve)) };
    safely(async () => {
      const knows = await proofs[side](talk);
      clearTimeout(timer);
      return knows ? begin() : refuse(socket, "the other side does not know the secret");
    });
  }

  /** @param {Socket} socket @param {Upgrade} [request] */
  function accept(socket, request) {
    for (const [other, last] of sockets) if (performance.now() - last > IDLE_MAX) drop(other);
    let owes = false;
    const receipt = () => {
      owes = false;
      if (socket.readyState === OPEN) safely(() => socket.send(EMPTY));
    };
    watch(socket, "answer", {
      heard(data) {
        if (typeof data === "string") return refuse(socket, "it has sent a text");
        sockets.set(socket, performance.now());
        if (data.byteLength === 0) return receipt();
        if (!owes) later(receipt, RECEIPT_DELAY);
        owes = true;
        return receive(data);
      },
    });
    // Every web page can reach 127.0.0.1. Only browsers send an origin.
    if (!request && !proofs) warn("`accept` has got no request, so it can't refuse the web pages of strangers. Pass the request, or set a `secret`.");
    const headers = request?.headers;
    const origin = typeof headers?.get === "function" ? headers.get("origin") : headers?.origin;
    if (origin && !origins.includes(origin)) refuse(socket, `it comes from a web page of ${JSON.stringify(origin)}, which is not in \`origins\``);
  }

  /** @param {string} url @param {number} pause */
  function connect(url, pause) {
    /** @type {Line} */
    const line = { isReady: false, began: performance.now(), pause, unheard: Infinity, waiting: [] };
    lines.set(url, line);
    const socket = (line.socket = new WebSocket(url));
    watch(socket, "call", {
      ready() {
        Object.assign(line, { isReady: true, pause: PAUSE_MIN, unheard: performance.now() });
        for (const message of [EMPTY, ...line.waiting.splice(0)]) socket.send(message);
      },
      heard(data) {
        if (typeof data === "string") return refuse(socket, `${url} asks for a secret`);
        line.unheard = Infinity;
        return data.byteLength > 0 && receive(data);
      },
    });
    return line;
  }

  return {
    accept,
    // A WebSocket takes no shared memory, which a node never uses.
    send(to, /** @type {Uint8Array<ArrayBuffer>} */ message) {
      const [url, now] = [peers[to], performance.now()];
      if (isClosed) return;
      if (!url) throw invalid(`peers has no URL for server ${to}`, to);
      let line = lines.get(url) ?? connect(url, PAUSE_MIN);
      const { socket, isReady, began, pause } = line;
      const isAlive = socket !== undefined && sockets.has(socket) && socket.readyState <= OPEN;
      if (isAlive && isReady && socket.bufferedAmount < BUFFER_MAX && now - line.unheard < timeout) {
        line.unheard = Math.min(line.unheard, now);
        return socket.send(message);
      }
      if (now - began >= (isAlive && !isReady ? timeout : pause)) {
        if (socket) drop(socket);
        line = connect(url, Math.min(2 * pause, PAUSE_MAX));
      }
      if (line.waiting.push(message) > WAITING_MAX) line.waiting.shift();
    },
    close() {
      isClosed = true;
      for (const socket of sockets.keys()) socket.close();
      sockets.clear();
    },
  };
}
