export interface Socket {
  binaryType: string;
  readonly readyState: number;
  readonly bufferedAmount: number;
  send(message: Uint8Array<ArrayBuffer>): void;
  close(): void;
  terminate?(): void;
  addEventListener(type: "open" | "message" | "close" | "error", listener: (event: any) => void): void;
}
export interface Upgrade {
  headers: any;
}
export interface TransportOptions {
  peers: Record<number, string>;
  receive(message: ArrayBuffer): unknown;
  WebSocket?: new (url: string) => Socket;
  secret?: string | null | undefined;
  origins?: readonly string[];
  timeout?: number;
  onError?(error: unknown): void;
}
export interface Transport {
  send(to: number, message: Uint8Array): void;
  accept(socket: Socket, request?: Upgrade): void;
  close(): void;
}
export function webSocketTransport(options: TransportOptions): Transport;
