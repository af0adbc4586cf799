/** The parts of a WebSocket that the transport uses. Browsers, Node 22 and the package `ws` have them. */
export interface Socket {
  binaryType: string;
  readonly readyState: number;
  readonly bufferedAmount: number;
  send(message: Uint8Array): void;
  close(): void;
  addEventListener(type: "open" | "message" | "close" | "error", listener: (event: any) => void): void;
}

export interface TransportOptions {
  /** The URL of each server, by its id. You can change this object when servers join or move. */
  peers: Record<number, string>;
  /** Gets each message from another server. Pass it to `RaftNode.receive`. */
  receive(message: ArrayBuffer): unknown;
  /** The default is the global class. Node 20 has none, so pass the one of the package `ws`. */
  WebSocket?: new (url: string) => Socket;
  /** Gets the errors of connections and of `receive`. */
  onError?(error: unknown): void;
}

export interface Transport {
  /** Sends a message, and connects first if necessary. Messages to a server that is down get lost, and Raft repeats them. */
  send(to: number, message: Uint8Array): void;
  /** Receives the messages of a connection that your WebSocket server has accepted. */
  accept(socket: Socket): void;
  /** Closes all connections. */
  close(): void;
}

/**
 * Returns a transport that connects again after each failure, with pauses of up to a second.
 *
 * Raft trusts every message. Outside of a trusted network, use `wss:` and authenticate a connection before you accept it.
 */
export function webSocketTransport(options: TransportOptions): Transport;
