// @ts-check
// Short calls for the most frequent commands.

import { RaftariumError } from "./error.js";
import { INSPECT } from "./summary.js";
import { warnOfUnknownOptions } from "./warn.js";

/** @import { ClientRequest, Command, Op, ReadBy, RequestOptions, Simulation } from "../index.js" */

/** @typedef {{ id?: number, droppedAt?: number }} QueueStatus A request that still waits has neither field. */

/** Calls a method that the types don't list. @param {Simulation} sim @param {string} name @param {unknown[]} values */
const callPrivate = (sim, name, ...values) => Reflect.get(sim, name).apply(sim, values);

/** Follows a request that a client has sent. @param {Simulation} sim @param {ClientRequest} first */
function followSent(sim, first) {
  return live(() => {
    const found = sim.request(first.id);
    // In the past, and in other branches, the request is not sent yet.
    return found?.asked === first.asked ? found : first;
  });
}

/**
 * Follows a request that was queued at the time `at`.
 *
 * @param {Simulation} sim
 * @param {Extract<Command, { type: "enqueue" }>} command
 * @param {number} at
 */
function followQueued(sim, { client, server, op }, at) {
  /** @type {ClientRequest} */
  const unsent = {
    id: -1,
    client: client ?? 0,
    op: { ...op },
    server: server ?? 0,
    direct: Boolean(server),
    tries: 0,
    asked: at,
    status: { type: "waiting" },
  };

  return live(() => {
    /** @type {QueueStatus} */
    const { id, droppedAt } = callPrivate(sim, "_queueStatus", at) ?? {};
    if (droppedAt !== undefined) return { ...unsent, status: { type: "unknown", at: droppedAt } };
    return id === undefined ? unsent : (sim.request(id) ?? unsent);
  });
}

/** Returns a request whose fields follow the simulation. @param {() => ClientRequest} now */
function live(now) {
  const request = {
    get done() {
      return now().status.type !== "waiting";
    },
    get ok() {
      return "result" in now().status;
    },
    get value() {
      const { status } = now();
      return "result" in status && status.result.type === "value" ? status.result.value : null;
    },
  };
  const first = now();
  for (const name of Object.keys(first)) {
    Object.defineProperty(request, name, { enumerable: true, get: () => Reflect.get(now(), name) });
  }
  return Object.defineProperty(request, INSPECT, { value: () => inspect(request, first.op), configurable: true });
}

/** Returns the fields of a live request, or only its operation if its simulation is gone. @param {object} request @param {Op} op */
function inspect(request, op) {
  try {
    return { ...request };
  } catch (error) {
    return { op, simulation: Object(error).code };
  }
}

/** Returns the method `dispatch`. @param {(command: Command) => number} dispatch */
export function creating(dispatch) {
  /** @this {Simulation} @param {Command} command @param {{ created?: boolean }} [options] */
  return function (command, options) {
    warnOfUnknownOptions("dispatch", options, ["created"]);
    const at = dispatch.call(this, command);
    if (!options?.created) return at;
    if (command.type === "enqueue") return { at, request: followQueued(this, command, at), server: null };

    let request = null;
    if (command.type === "request" || command.type === "requests") {
      // Other clients can send requests at the same moment.
      const count = callPrivate(this, "_requestCount");
      for (let id = count - 1; id >= 0 && request?.client !== command.client; id -= 1) request = this.request(id);
    }
    const server = command.type === "addServer" ? this.view({ last: 0 }).servers.length : null;
    return { at, request: request && followSent(this, request), server };
  };
}

/**
 * Sends a request, or queues it if no client is free. A run in which no request waits has no command `enqueue`, so that earlier
 * versions open it and compute the same hash.
 *
 * @param {Simulation} sim
 * @param {Op} op
 * @param {RequestOptions} [options]
 */
function ask(sim, op, options) {
  const client = callPrivate(sim, "_sender", options?.client);
  /** @type {Command} */
  const command = client === undefined ? { ...options, type: "enqueue", op } : { ...options, type: "request", client, op };
  return sim.dispatch(command, { created: true }).request;
}

/** Refuses arguments that are no strings, under the names that the caller knows. @param {Record<string, unknown>} texts */
function demandTexts(texts) {
  for (const [name, given] of Object.entries(texts)) {
    if (typeof given === "string") continue;
    const message = `the ${name} is ${typeof given === "number" ? `the number ${given}` : `of type ${typeof given}`}, but must be a string`;
    throw new RaftariumError({ code: "malformed-command", message, given, allowed: "a string" });
  }
}

export const short = {
  /** @this {Simulation} @param {string} key @param {string} value @param {RequestOptions} [options] */
  write(key, value, options) {
    warnOfUnknownOptions("write", options, ["client", "server"]);
    demandTexts({ key, value });
    return ask(this, { type: "put", key, value }, options);
  },

  /** @this {Simulation} @param {string} key @param {RequestOptions & { by?: ReadBy }} [options] */
  read(key, options) {
    warnOfUnknownOptions("read", options, ["by", "client", "server"]);
    demandTexts({ key });
    const { by, ...rest } = options ?? {};
    return ask(this, by === undefined ? { type: "get", key } : { type: "read", key, by }, rest);
  },

  /** @this {Simulation} @param {number} server */
  crash(server) {
    this.dispatch({ type: "crash", server });
  },

  /** @this {Simulation} @param {number} server */
  restart(server) {
    this.dispatch({ type: "restart", server });
  },

  /** @this {Simulation} @param {number} server */
  isolate(server) {
    this.dispatch({ type: "isolate", server });
  },

  /** @this {Simulation} @param {number} server */
  rejoin(server) {
    const { servers, cuts } = this.view({ last: 0 });
    const own = servers.find(({ id }) => id === server);
    // This also refuses an unknown server.
    if (!own?.role) this.restart(server);
    else if (own.paused) this.dispatch({ type: "resume", server });
    const away = new Set(callPrivate(this, "_isolated"));
    const others = cuts.flatMap(({ from, to }) => (from === server ? [to] : to === server ? [from] : []));
    for (const to of new Set(others)) if (!away.has(to)) this.dispatch({ type: "heal", from: server, to });
  },
};
