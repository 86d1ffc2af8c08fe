import { JuteWriter } from '../jute/jute-writer.ts';
import type { LockEvent } from '../machine/lock-event.ts';
import type { ZnodeTree } from '../machine/znodes/znode-tree.ts';
import type { TreeEvent } from '../machine/znodes/tree-event.ts';
import { Connection } from './connection.ts';
import { serverLimits } from './server-options.ts';
import type { ConnectionLimits, ClientSocket, ClientSocketListener, ZooKeeperServerOptions } from './server-options.ts';
import { FreshReads } from './fresh-reads.ts';
import { MemberList } from './membership/member-list.ts';
import { MemoryPressure } from './memory-pressure.ts';
import { renewDisconnected, renewSessions } from './renewals.ts';
import { Availability } from './availability.ts';
import { Traffic } from './four-letter-words/traffic.ts';
import { WatchTable } from './watches/watch-table.ts';
import { WriteQueue } from './write-queue.ts';

/** The server side of ZooKeeper's client protocol on one member. It does no I/O: the caller supplies the connections. */
export interface ZooKeeperServer {
  /**
   * Accepts a new connection, and returns the listener for its events. Returns undefined if a connection limit is reached or the
   * server is closed; the caller must then close the socket.
   */
  accept(socket: ClientSocket): ClientSocketListener | undefined;
  /** Returns the numbers of connections, unanswered requests and watches. */
  load(): { readonly connections: number; readonly requests: number; readonly watches: number };
  /** Closes all connections. Their sessions live on, so that the clients can resume them at another member. */
  close(): void;
}

/**
 * Creates a server for ZooKeeper clients on top of a running replica of the lock service.
 *
 * @example
 * ```ts
 * const server = zooKeeperServer({ replica, machine, host, secrets, settings: defaultZooKeeperSettings, warn: console.warn });
 * // For each new connection, wrapped as a `ClientSocket`:
 * const listener = server.accept(socket);
 * if (listener === undefined) socket.end();
 * // Otherwise call `listener.received`, `listener.drained` and `listener.closed` as the socket reports them.
 * ```
 */
export function zooKeeperServer(options: ZooKeeperServerOptions): ZooKeeperServer {
  return new ProtocolServer(options);
}

const maxSweepMs = 100;

/** The implementation of {@link ZooKeeperServer}, with the state that all connections of a member share. */
export class ProtocolServer implements ZooKeeperServer {
  readonly options: ZooKeeperServerOptions;
  readonly limits: ConnectionLimits;
  readonly pressure: MemoryPressure = new MemoryPressure(this);
  readonly writes: WriteQueue;
  readonly availability: Availability;
  readonly freshReads: FreshReads;
  readonly memberList: MemberList;
  readonly watches: WatchTable = new WatchTable();
  /** A shared encoder. Each frame must be finished before the next one is started. */
  readonly writer: JuteWriter = new JuteWriter();
  readonly connections: Set<Connection> = new Set();
  /** The read-write connections, by session id. */
  readonly bySession: Map<number, Connection> = new Map();
  /** The sessions whose connection closed after activity that no renewal has covered yet. */
  readonly disconnected: number[] = [];
  traffic: Traffic = new Traffic();
  /** The number of connections that were accepted since the server started. */
  accepted = 0;
  /** The tree that the watches were set on. It differs from the state machine's tree after a snapshot was installed. */
  private known: ZnodeTree;
  private readonly perAddress = new Map<string, number>();
  private readonly scratch = new JuteWriter();
  private unflushed: Connection[] = [];
  private hasWarned = false;
  private isClosed = false;
  private timer: { cancel(): void } | undefined;
  private readonly unsubscribe: () => void;

  constructor(options: ZooKeeperServerOptions) {
    this.options = options;
    this.limits = options.limits ?? serverLimits;
    this.writes = new WriteQueue(options);
    this.known = options.machine.tree;
    this.availability = new Availability(options);
    this.freshReads = new FreshReads(options);
    this.memberList = new MemberList(this);
    // A gap needs no handling here, because `noticeRestore` finds it.
    this.unsubscribe = options.replica.subscribe(
      (events) => this.notified(events as readonly (LockEvent | TreeEvent)[]),
      () => undefined,
    );
    this.sweep();
  }

  get tree(): ZnodeTree {
    this.noticeRestore();
    return this.known;
  }

  /**
   * Disconnects all clients if a snapshot has replaced the tree, because its changes fired no watches. This must run before any
   * client sees the new tree. After reconnecting, clients get the missed events through `setWatches`.
   */
  noticeRestore(): void {
    const { tree } = this.options.machine;
    if (tree === this.known) return;
    this.known = tree;
    for (const connection of this.connections) if (connection.isAttached) connection.close();
  }

  get deadlineMs(): number {
    return this.options.host.monotonicMs() + this.options.settings.requestTimeoutMs;
  }

  accept(socket: ClientSocket): ClientSocketListener | undefined {
    if (this.isClosed) return undefined;
    const before = this.perAddress.get(socket.address) ?? 0;
    if (
      this.connections.size >= this.limits.connections ||
      before >= (this.options.settings.maxConnectionsPerAddress || Infinity)
    ) {
      this.warn(
        `E_TOO_MANY_CONNECTIONS: refused a connection from ${socket.address}, because this member or that address has reached its connection limit. Close other connections, or check --max-client-cnxns.`,
      );
      return undefined;
    }
    this.availability.refresh();
    const connection = new Connection(this, socket);
    this.accepted += 1;
    this.perAddress.set(socket.address, before + 1);
    this.connections.add(connection);
    return connection;
  }

  attached(connection: Connection): void {
    if (!connection.isReadOnly) this.bySession.set(connection.session, connection);
  }

  forget(connection: Connection): void {
    const { address } = connection.socket;
    const left = (this.perAddress.get(address) ?? 1) - 1;
    if (left === 0) this.perAddress.delete(address);
    else this.perAddress.set(address, left);
    this.connections.delete(connection);
    this.watches.removeAll(connection);
    this.writes.forget(connection.pipeline);
    if (this.bySession.get(connection.session) !== connection) return;
    this.bySession.delete(connection.session);
    if (connection.wasActive) this.disconnected.push(connection.session);
  }

  /** Encodes a long-lived value into its own buffer, so that it does not keep a shared slab alive. */
  encode(write: (writer: JuteWriter) => JuteWriter): Uint8Array {
    return write(this.scratch).take().slice();
  }

  flushLater(connection: Connection): void {
    if (this.unflushed.push(connection) === 1) this.options.host.endOfTurn(this.flush);
  }

  warn(text: string): void {
    if (!this.hasWarned) this.options.warn(text);
    this.hasWarned = true;
  }

  load(): ReturnType<ZooKeeperServer['load']> {
    let requests = 0;
    for (const { pipeline } of this.connections) requests += pipeline.length;
    return { connections: this.connections.size, requests, watches: this.watches.count };
  }

  close(): void {
    this.isClosed = true;
    this.timer?.cancel();
    this.unsubscribe();
    for (const connection of this.connections) connection.close();
  }

  private readonly flush = (): void => {
    const { unflushed } = this;
    this.unflushed = [];
    for (const connection of unflushed) connection.flush();
  };

  // The replica delivers events before the reply of their command and before any read of the new state, which gives ZooKeeper's
  // watch ordering.
  private notified(events: readonly (LockEvent | TreeEvent)[]): void {
    for (const event of events) {
      switch (event.type) {
        case 'node-created':
        case 'node-changed':
        case 'node-deleted':
          this.watches.fire(event);
          break;
        case 'attached':
        case 'session-ended':
          this.detach(event.session, event.type);
          break;
        case 'quota-exceeded':
          this.warn(`the soft quota of ${event.path} is exceeded: ${event.count} znodes, ${event.bytes} bytes`);
          break;
        default:
          break;
      }
    }
  }

  private detach(session: number, cause: 'attached' | 'session-ended'): void {
    const connection = this.bySession.get(session);
    if (connection === undefined) return;
    this.bySession.delete(session);
    // A client that closes its own session stays connected until the reply, so that its watches fire for the deletion of its
    // ephemeral znodes.
    if (cause === 'attached' || !connection.isEnding) connection.close();
  }

  private readonly sweep = (): void => {
    const { host, replica, settings } = this.options;
    const now = host.monotonicMs();
    const status = replica.status();
    this.timer = host.at(now + Math.min(maxSweepMs, settings.minSessionMs / 16), this.sweep);
    this.hasWarned = false;
    this.availability.update(status, now);
    this.freshReads.isFollower = status.leader !== undefined && !status.ready;
    if (this.tree.zxid > 0 && !this.availability.isLeaderless) this.memberList.publish(status);
    this.closeStale(now);
    this.pressure.shed();
    renewSessions(this, now);
    renewDisconnected(this);
  };

  /**
   * Closes connections that sent no connect request in time, and those whose mode (read-only or read-write) no longer matches the
   * member's.
   */
  private closeStale(now: number): void {
    for (const connection of this.connections) {
      const isLate = connection.stage === 'new' && now - connection.openedMs > serverLimits.handshakeMs;
      if (isLate || (connection.isAttached && connection.isReadOnly !== this.availability.isLeaderless)) connection.close();
    }
  }
}
