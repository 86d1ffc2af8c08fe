import type { TransportFailure } from '@quorate/interface';
import type { Connection } from './connection.ts';
import type { FrameKind } from './frame-kinds.ts';
import type { QueuedFrame } from './lane-queues.ts';
import type { LinkHost } from './link-host.ts';
import type { Lookup } from './resolve-with.ts';
import type { TcpAddress } from './tcp-address.ts';

/**
 * Adapts one kind of network, such as TCP or ZeroMQ, to this package. Callbacks are always asynchronous: none runs inside the
 * call that received it.
 */
export interface Binding {
  readonly host: LinkHost;
  /**
   * The schemes of the URLs that the binding dials and listens at, in lower case, such as `['ws', 'wss']`. A URL has the form
   * `scheme://host:port`, and the methods below find its scheme in the address. Default `['tcp']`.
   */
  readonly schemes?: readonly string[] | undefined;
  /**
   * Looks up the host names of peers, as `lookup` of `node:dns` does. `dial` then finds the addresses in `address.resolved`: while
   * lookups are slow or fail, the last known ones. Default: `dial` has to resolve a name itself, within `connectTimeoutMs`.
   */
  readonly lookup?: Lookup | undefined;
  /** Starts an outbound connection. The returned wire reports its events to `connection`. */
  dial(address: TcpAddress, connection: Connection): Wire;
  /**
   * Resolves a host name to all its addresses, so that a port can be opened at each. Without this method, `listen` receives host
   * names unresolved.
   */
  resolve?(address: TcpAddress, done: (hosts: readonly string[] | TransportFailure) => void): void;
  /**
   * Opens a port and passes its connections to `acceptor`. Fails with `E_ADDRESS_UNAVAILABLE` if this machine does not have the
   * address.
   */
  listen(address: TcpAddress, acceptor: ConnectionAcceptor, done: (result: Listener | TransportFailure) => void): void;
  /** Called at shutdown, after every link has ended. Calls `done` once the final frames no longer need the ports to stay open. */
  whenHeard(done: () => void): void;
}

/** One open port. */
export interface Listener {
  /** The actual address, with the port that the system chose for port 0. */
  readonly address: TcpAddress;
  /** Closes the port; `done` is called once it is free. */
  close(done: () => void): void;
}

/** Accepts the connections of open ports. */
export interface ConnectionAcceptor {
  /** True once no more connections are accepted. */
  readonly isClosing: boolean;
  /**
   * Accepts a connection; `wrap` creates its wire. Above `maxInbound` connections, the oldest one that is not admitted yet is
   * closed.
   */
  accept<W extends Wire>(wrap: (connection: Connection) => W): W;
  /**
   * Logs a warning that belongs to no connection. `text` has the form `E_NAME: text`, and `where` names the address or port
   * concerned.
   */
  trouble(text: string, where: string): void;
}

/** Sends and receives the frames of one connection, in the binding's own format, and reports events to its {@link Connection}. */
export interface Wire {
  /** The remote address, for log lines. */
  readonly remote: string;
  /** The authenticated identity of the other end, which is passed to `TransportHandlers.admit`. */
  readonly credentials?: object | undefined;
  /** Queued bytes that the network has not taken yet. */
  readonly queuedBytes: number;
  /** The monotonic time at which the last frame was sent, in milliseconds. */
  readonly sentMs: number;
  /** Queues a frame. `lane`: 0 control, 1 log, 2 bulk. */
  push(lane: number, frame: QueuedFrame): void;
  /** Writes queued frames until the network applies backpressure. */
  flush(): void;
  /** Sends a handshake frame. Must be called only while the queue is empty. */
  say(kind: FrameKind, payload: Uint8Array): void;
  /** Sends a ping, unless a write is already in progress. */
  ping(): void;
  /** Called when the link is up. The other end is now admitted, so the wire may lift its limits for unauthenticated peers. */
  linked(): void;
  /**
   * Ends the link, or the attempt to open one; `connection` gets no further events. If `say` is given, the reason is sent in a
   * final frame of that kind. Queued frames are sent first if `flush` is true, and dropped otherwise.
   */
  end(reason: string, say: FrameKind | undefined, flush: boolean): void;
}
