import type { TransportFailure } from '@quorate/interface';
import type { Connection } from './connection.ts';
import type { FrameKind } from './frame-kinds.ts';
import type { QueuedFrame } from './lane-queues.ts';
import type { LinkHost } from './link-host.ts';
import type { TcpAddress } from './tcp-address.ts';

/** Connects links to one kind of network. No callback runs within a call. */
export interface Binding {
  readonly host: LinkHost;
  /** Begins a connection, whose events go to `connection`. */
  dial(address: TcpAddress, connection: Connection): Wire;
  /** Finds all addresses of a host name; a listener opens a port at each. Absent: `listen` receives names as they are. */
  resolve?(address: TcpAddress, done: (hosts: readonly string[] | TransportFailure) => void): void;
  /** Opens a port; `door` accepts its connections. `E_ADDRESS_UNAVAILABLE`: this machine does not have the address. */
  listen(address: TcpAddress, door: Door, done: (result: Listener | TransportFailure) => void): void;
  /** Called once every link has ended. Calls back when the other ends have been told, if that takes time. */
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
export interface Door {
  /** True once no more connections are accepted. */
  readonly isClosing: boolean;
  /**
   * Accepts a connection. `wrap` creates its wire. Where there are too many connections, the oldest one that is not admitted yet is closed.
   */
  accept<W extends Wire>(wrap: (connection: Connection) => W): W;
  /** Reports a problem, as `E_NAME: text`, that belongs to no connection, for the log. */
  trouble(text: string, where: string): void;
}

/** Sends and receives the frames of one connection, in the binding's own format, and reports events to its {@link Connection}. */
export interface Wire {
  /** The address of the other end, or the port at which it connected; for the log. */
  readonly remote: string;
  /** The identity that the other end has proven, for `TransportHandlers.admit`. */
  readonly credentials?: object | undefined;
  /** Queued bytes that the network has not taken yet. */
  readonly queuedBytes: number;
  /** The time of the last sent frame. */
  readonly sentMs: number;
  /** Queues a frame. `lane`: 0 control, 1 log, 2 bulk. */
  push(lane: number, frame: QueuedFrame): void;
  /** Sends queued frames, as far as the network takes them. */
  flush(): void;
  /** Sends a frame of the handshake. Must be called only while the queue is empty. */
  say(kind: FrameKind, payload: Uint8Array): void;
  /** Sends a ping, unless other bytes are on their way already. */
  ping(): void;
  /** Called when the link is up, so that the other end is identified. */
  linked(): void;
  /**
   * Ends the link, or the attempt to open one; `connection` gets no further events. `say`: sends the reason in a last frame of this kind.
   * `flush`: sends the queued frames first; otherwise they are dropped.
   */
  end(reason: string, say: FrameKind | undefined, flush: boolean): void;
}
