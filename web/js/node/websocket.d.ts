/** The parts of a WebSocket that the transport uses. Browsers, Node and the package `ws` have them. */
export interface Socket {
  binaryType: string;
  readonly readyState: number;
  readonly bufferedAmount: number;
  /** With a secret, it also gets texts. */
  send(message: Uint8Array<ArrayBuffer>): void;
  close(): void;
  /** Closes the connection without waiting for the other side. */
  terminate?(): void;
  addEventListener(type: "open" | "message" | "close" | "error", listener: (event: any) => void): void;
}

/** The request that has opened a connection, as Node or `fetch` describes it. */
export interface Upgrade {
  headers: any;
}

export interface TransportOptions {
  /** The URL of each server, by its id. You can change this object when servers join or move. */
  peers: Record<number, string>;
  /** Gets each message from another server. Pass it to `RaftNode.receive`. */
  receive(message: ArrayBuffer): unknown;
  /** The default is the global class. */
  WebSocket?: new (url: string) => Socket;
  /**
   * A random text with at least 16 characters, which all servers share. Both ends of a connection must prove that they
   * know it. With `null`, everyone who reaches the server can change its data. `undefined` is refused when the transport is
   * created, so you can pass a variable of the environment.
   */
  secret: string | null | undefined;
  /** The web pages that may connect, such as `https://example.org`. The default is none. */
  origins?: readonly string[];
  /** The time in milliseconds after which a silent connection is replaced: 1,000 to 600,000. The default is 5,000. */
  timeout?: number;
  /** Gets the errors of connections and of `receive`. Without it, each reason for a refusal is printed once. */
  onError?(error: unknown): void;
}

export interface Transport {
  /** Sends a message, and connects first if necessary. Messages to a server that is down get lost, and Raft repeats them. */
  send(to: number, message: Uint8Array): void;
  /** Receives the messages of a connection that your WebSocket server has accepted. The request tells its origin. */
  accept(socket: Socket, request?: Upgrade): void;
  /** Closes all connections. */
  close(): void;
}

/**
 * Returns a transport that connects again after each failure, with pauses of up to a second.
 *
 * The secret keeps strangers from connecting. Only `wss:` keeps them from reading and changing messages on the way.
 */
export function webSocketTransport(options: TransportOptions): Transport;
