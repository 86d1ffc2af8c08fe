import type { Host, Lane, LinkId, LinkProgress, MemberId, SharedStorage, Transport } from '@quorate/interface';
import { PacedTransport, saturationText } from '@quorate/runtime/internal';
import type { Replica, ReplicaEvent } from '@quorate/replica';
import type { NodeId } from '../identifiers.ts';
import { DirectoryTransport } from './directory-transport.ts';
import type { ConnectionListener } from './directory-transport.ts';
import { Loopback } from './loopback.ts';
import { NodeConnection } from './node-connection.ts';
import type { ConnectionOwner } from './node-connection.ts';
import { NodeDetector } from './node-detector.ts';
import type { Channel, NetworkedReplica, NodeNetwork } from './node-network.ts';
import { PeerSchedule } from './peer-schedule.ts';
import { RemoteNode } from './remote-node.ts';
import { packetBytes } from './send-queues.ts';
import type { VirtualLink } from './virtual-link.ts';
import { refuse, VirtualTransport } from './virtual-transport.ts';
import type { TransportHub } from './virtual-transport.ts';
import { decodeOpening, directoryAddress, recordKinds } from './wire-format.ts';

/** The options of {@link createNodeNetwork}. */
export interface NodeNetworkOptions {
  /** The real transport. It must deliver in order, take frames of 512 KiB, and queue 4 MiB for a link. */
  readonly transport: Transport;
  readonly storage: { readonly journal: Pick<SharedStorage['journal'], 'sequence'> };
  readonly host: Host;
  /** Asks for a turn that ends with `NodeNetwork.flush`. */
  requestFlush(): void;
  readonly electionTimeoutMs: number;
  /** The most that may be queued for one other node, over all groups. Default: 64 MiB. */
  readonly peerQueueBytes?: number;
  log(level: 'info' | 'warn' | 'error', text: string): void;
}

/** Creates the network of a node. Throws a `RangeError` (`E_USAGE`) if the transport delivers datagrams. */
export function createNodeNetwork(options: NodeNetworkOptions): NodeNetwork {
  if (options.transport.delivery !== 'fifo')
    throw new RangeError('E_USAGE: the transport delivers datagrams, but a node needs ordered (FIFO) links.');
  return new Multiplexer(options);
}

/** How soon a full real transport is tried again. A transport reports that it has drained only if its queue was half full. */
const retryMs = 1;
const superseded = 'superseded by a newer link';

class Multiplexer implements NodeNetwork, TransportHub, ConnectionOwner, ConnectionListener {
  readonly host: Host;
  readonly transport: PacedTransport;
  readonly peerQueueBytes: number;
  readonly schedule: PeerSchedule;
  readonly replicas = new Map<MemberId, VirtualTransport>();
  readonly links = new Map<LinkId, VirtualLink>();
  readonly directoryTransport: DirectoryTransport;
  private readonly options: NodeNetworkOptions;
  private readonly startedMs: number;
  private readonly detector: NodeDetector;
  private readonly nodes = new Map<NodeId, RemoteNode>();
  private readonly connections = new Map<LinkId, NodeConnection>();
  private readonly unflushed = new Set<NodeConnection>();
  private readonly receivers = new Map<number, (from: NodeId, bytes: Uint8Array) => boolean>();
  private readonly watchers = new Set<(node: NodeId, isUp: boolean) => void>();
  private directory: Replica | undefined;
  private loopback: Loopback | undefined;
  /** The directory's links that came up before `begin`. */
  private readonly earlyLinks: LinkId[] = [];
  private lastLinkId = 0;
  private isFlushRequested = false;
  private retry: { cancel(): void } | undefined;
  private isClosed = false;

  constructor(options: NodeNetworkOptions) {
    const { host, electionTimeoutMs } = options;
    this.options = options;
    this.host = host;
    this.startedMs = host.monotonicMs();
    this.transport = new PacedTransport(options.transport, {
      host,
      maxFrameBytes: 2 * packetBytes,
      queueBytes: 16 * packetBytes,
      understands: (_node, kind) => kind === 'member',
      heard: (link) => this.heard(link),
      saturated: (node, bytesPerSecond) => this.warnOfSaturation(this.node(node), bytesPerSecond),
    });
    this.peerQueueBytes = options.peerQueueBytes ?? 64 * 1_048_576;
    this.schedule = new PeerSchedule(host);
    this.directoryTransport = new DirectoryTransport(this, this);
    const silent = (node: NodeId, silenceMs: number): void => this.silent(node, silenceMs);
    this.detector = new NodeDetector({ host, electionTimeoutMs, connections: this.connections, silent });
  }

  // ── NodeNetwork ────────────────────────────────────────────────────────────────────────────────────────

  onDirectoryEvent(event: ReplicaEvent): void {
    if (event.type !== 'link' || event.stage !== 'up') return;
    if (this.directory === undefined) this.earlyLinks.push(event.link);
    else this.admit(event.link);
  }

  begin(directory: Replica): void {
    this.directory = directory;
    for (const link of this.earlyLinks.splice(0)) this.admit(link);
  }

  transportOf(replica: NetworkedReplica): Transport {
    return new VirtualTransport(this, replica);
  }

  send(node: NodeId, channel: Channel, lane: Lane, chunks: readonly Uint8Array[]): boolean {
    const connection = this.isUp(node) ? this.node(node).connection : undefined;
    return connection?.isUp === true && connection.sendMessage(channel, lane, chunks);
  }

  listen(channel: Channel, receive: (from: NodeId, bytes: Uint8Array) => boolean): void {
    this.receivers.set(channel, receive);
  }

  isUp(node: NodeId): boolean {
    return this.nodes.get(node)?.isUp === true;
  }

  hasJustLost(id: NodeId): boolean {
    const changedMs = this.nodes.get(id)?.changedMs ?? this.startedMs;
    return !this.isUp(id) && this.host.monotonicMs() - changedMs < 2 * this.options.electionTimeoutMs;
  }

  watch(listener: (node: NodeId, isUp: boolean) => void): () => void {
    this.watchers.add(listener);
    return () => this.watchers.delete(listener);
  }

  saturatedLinks(): ReturnType<NodeNetwork['saturatedLinks']> {
    return [...this.connections.values()].flatMap(({ node, link }) => {
      const bytesPerSecond = this.transport.saturatedAt(link);
      return bytesPerSecond === undefined ? [] : { node: this.node(node).name, bytesPerSecond };
    });
  }

  flush(): void {
    this.isFlushRequested = false;
    if (this.unflushed.size === 0) return;
    for (const connection of this.unflushed) if (connection.flush()) this.unflushed.delete(connection);
    if (this.unflushed.size === 0 || this.isClosed) return;
    this.retry ??= this.host.at(this.host.monotonicMs() + retryMs, () => {
      this.retry = undefined;
      this.flush();
    });
  }

  // ── for the virtual transports and the connections ─────────────────────────────────────────────────────

  nextLinkId(): LinkId {
    return ++this.lastLinkId;
  }

  node(id: NodeId): RemoteNode {
    let node = this.nodes.get(id);
    if (node !== undefined) return node;
    this.nodes.set(id, (node = new RemoteNode(id)));
    if (id === this.directoryTransport.members.handlers?.self) this.loopback = new Loopback(this, this.host, node);
    return node;
  }

  sequence(): number {
    return this.options.storage.journal.sequence ?? 0;
  }

  queued(connection: NodeConnection): void {
    this.unflushed.add(connection);
    if (this.isFlushRequested) return;
    this.isFlushRequested = true;
    this.options.requestFlush();
  }

  ready(connection: NodeConnection): void {
    const node = this.node(connection.node);
    if (!connection.isUp) return;
    node.isUnreachable = false;
    for (const peer of node.peers) peer.nodeCameUp();
    this.report(node, true);
  }

  open(connection: NodeConnection, number: number, payload: Uint8Array): boolean {
    const opening = decodeOpening(payload);
    if (opening === undefined || (opening.to !== directoryAddress && !connection.isUp)) return false;
    const replica = this.replicas.get(opening.to);
    if (replica === undefined) refuse(connection, number, `E_NO_GROUP: the replica ${opening.to} is not running on its node.`);
    else replica.open(connection, number, opening);
    return true;
  }

  message(connection: NodeConnection, channel: number, bytes: Uint8Array): boolean {
    return this.receivers.get(channel)?.(connection.node, bytes) ?? true;
  }

  // ── events of the real transport ───────────────────────────────────────────────────────────────────────

  connected(self: NodeId, id: NodeId, link: LinkId): void {
    if (this.isClosed) return;
    const node = this.node(id);
    // A transport may report the new link before the end of the old one, which must then not take the new one with it.
    const old = node.connection;
    old?.close(superseded);
    if (old !== undefined) this.disconnected(old.link, superseded);
    // A node that has restarted leads no group, even if it came back before a dial could fail.
    if (node.helloIncarnation !== (node.incarnation ?? node.helloIncarnation)) node.becameUnreachable();
    node.incarnation = node.helloIncarnation;
    node.connection = new NodeConnection(this, this.transport, { node: id, link, hasEvenNumbers: self < id });
    this.connections.set(link, node.connection);
    this.detector.expect(node.connection);
    this.directoryTransport.members.want(id, id);
  }

  disconnected(link: LinkId, reason: string): void {
    const connection = this.connections.get(link);
    if (connection === undefined) return;
    const node = this.node(connection.node);
    this.connections.delete(link);
    this.unflushed.delete(connection);
    connection.isOver = true;
    node.connection = undefined;
    for (const carried of connection.links.values()) carried.end(reason, undefined);
    this.directoryTransport.members.peerOf(node.id)?.drop(reason);
    this.report(node, false);
    if (connection.hasFailedDial) this.unreachable(node.id);
  }

  unreachable(id: NodeId): void {
    const node = this.node(id);
    // A transport may report this before the end of the link, and need not repeat it.
    if (node.connection !== undefined) node.connection.hasFailedDial = true;
    else {
      this.directoryTransport.unreachable(id);
      node.becameUnreachable();
    }
  }

  packet(link: LinkId, packet: Uint8Array): void {
    const connection = this.connections.get(link);
    if (connection === undefined || connection.isOver) return;
    connection.heardMs = this.host.monotonicMs();
    connection.hasFailedDial = false;
    const problem = connection.receive(packet);
    if (problem === undefined) connection.reportPieces(connection.heardMs);
    else this.end(connection, problem);
  }

  progress(link: LinkId, progress: LinkProgress): void {
    this.connections.get(link)?.progress(progress);
  }

  closing(): void {
    this.isClosed = true;
    this.flush();
    for (const connection of this.connections.values()) {
      // The last frames cannot wait for a receipt.
      connection.window = undefined;
      connection.flush();
      connection.isOver = true;
    }
    this.loopback?.stop();
    this.retry?.cancel();
    this.detector.stop();
    this.schedule.stop();
  }

  /** Lets all groups use the connection that carries this link of the directory, once the other node does so too. */
  private admit(link: LinkId): void {
    const connection = this.links.get(link)?.connection;
    if (connection === undefined) return;
    connection.beatsWithoutDirectory = undefined;
    if (connection.isAdmitted) return;
    connection.isAdmitted = true;
    connection.onMark = this.directory?.hooks.marksOf(connection.node);
    connection.signal(recordKinds.ready, 0);
    this.ready(connection);
  }

  private heard(link: LinkId): void {
    const connection = this.connections.get(link);
    if (connection === undefined || connection.isOver) return;
    connection.heardMs = this.host.monotonicMs();
    if (connection.queues.bytes > 0) this.queued(connection);
  }

  private warnOfSaturation(node: RemoteNode, bytesPerSecond: number): void {
    node.name = this.nameOf(node.id);
    const link = saturationText(node.name, bytesPerSecond);
    this.options.log('warn', `E_OVERLOADED: the ${link}, so messages wait. If this lasts, write less or add bandwidth.`);
  }

  private nameOf(node: NodeId): string {
    return this.directory?.status().config.members.find(({ id }) => id === node)?.name ?? node.toString(16);
  }

  private silent(id: NodeId, silenceMs: number): void {
    const { connection } = this.node(id);
    const reason = `E_IDLE: no data from the node for ${Math.round(silenceMs)} ms. It is stalled, or the network drops packets; the connection is closed and will reconnect.`;
    if (connection !== undefined) this.end(connection, reason);
    this.unreachable(id);
  }

  private end(connection: NodeConnection, reason: string): void {
    this.options.log('warn', `${reason} [${this.nameOf(connection.node)}]`);
    connection.close(reason);
    this.disconnected(connection.link, reason);
  }

  private report(node: RemoteNode, isUp: boolean): void {
    if (node.isUp === isUp) return;
    node.isUp = isUp;
    node.changedMs = this.host.monotonicMs();
    for (const watcher of this.watchers) watcher(node.id, isUp);
  }
}
