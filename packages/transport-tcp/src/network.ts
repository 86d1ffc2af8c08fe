import type { TransportFailure } from '@quorate/interface';
import type { LinkHost, Listener, TcpAddress } from '@quorate/links';

/** The sockets that links need. node-network.ts implements them for Node; tests use fakes. No callback runs within a call. */
export interface Network {
  readonly host: LinkHost;
  dial(address: TcpAddress, handlers: SocketHandlers): Socket;
  /** Finds all addresses of a host name. Absent: `listen` receives names as they are. */
  resolve?(address: TcpAddress, done: (hosts: readonly string[] | TransportFailure) => void): void;
  /** Calls `accept` for every connection until the listener is closed, and `trouble` for those that never get that far. */
  listen(
    address: TcpAddress,
    accept: (socket: Socket) => SocketHandlers,
    done: (result: Listener | TransportFailure) => void,
    trouble: (text: string) => void,
  ): void;
}

/** One TCP connection. */
export interface Socket {
  /** The address of the other end, for the log. */
  readonly remote: string;
  /** The identity that the other end has proven by TLS. */
  credentials?(): object | undefined;
  /** Bytes that were written and that the kernel has not taken yet. */
  readonly pendingBytes: number;
  /** Writes the chunks, in one system call where the kernel takes them all. The socket owns the chunks. `written` follows each call. */
  write(chunks: readonly Uint8Array[]): void;
  /** Closes the connection after sending all written bytes; gives up after a second. */
  end(): void;
  /** Closes at once. */
  destroy(): void;
}

/** The events of a connection. */
export interface SocketHandlers {
  opened(): void;
  data(chunk: Uint8Array): void;
  /** The kernel has taken all written bytes. */
  written(): void;
  /** The connection has ended; no further event follows. `error` is empty where the other end closed it in order. `tlsProblem`: the cause in TLS, as `E_NAME: text`. */
  closed(error: string, tlsProblem?: string): void;
}
