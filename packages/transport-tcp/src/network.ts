import type { TransportFailure } from '@quorate/interface';
import type { LinkHost, Listener, Lookup, TcpAddress } from '@quorate/links';

/**
 * The sockets that links need. node-network.ts implements them for Node, and tests use fakes. Callbacks are always asynchronous.
 */
export interface Network {
  readonly host: LinkHost;
  /** Looks up the host names that are dialled. */
  readonly lookup?: Lookup;
  dial(address: TcpAddress, handlers: SocketHandlers): Socket;
  /** Resolves a host name to all its addresses. Without this method, `listen` receives host names unresolved. */
  resolve?(address: TcpAddress, done: (hosts: readonly string[] | TransportFailure) => void): void;
  /**
   * Calls `accept` for every connection until the listener is closed, and `warn` for those that fail earlier, in the TLS
   * handshake.
   */
  listen(
    address: TcpAddress,
    accept: (socket: Socket) => SocketHandlers,
    done: (result: Listener | TransportFailure) => void,
    warn: (text: string) => void,
  ): void;
}

/** One TCP connection. */
export interface Socket {
  /** The address of the other end, for the log. */
  readonly remote: string;
  /** Returns the identity of the other end as authenticated by TLS, if any. */
  credentials?(): object | undefined;
  /** Bytes that were written and that the kernel has not taken yet. */
  pendingBytes(): number;
  /**
   * Writes the chunks, in one system call if the kernel accepts them all. The socket takes ownership of the chunks. It must
   * report completion through `written` if bytes stay pending, or if `isAwaited` is set.
   */
  write(chunks: readonly Uint8Array[], isAwaited?: boolean): void;
  /** Frees a chunk that `data` received. Nothing may refer to its bytes any more. */
  release?(chunk: Uint8Array): void;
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
  /**
   * Called when the connection has ended; no further event follows. `error` is empty if the other end closed it cleanly.
   * `tlsProblem` explains a TLS failure, as `E_NAME: text`.
   */
  closed(error: string, tlsProblem?: string): void;
}
