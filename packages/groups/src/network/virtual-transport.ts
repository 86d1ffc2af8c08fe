import type {
  Host,
  Lane,
  LinkId,
  MemberId,
  Transport,
  TransportFailure,
  TransportHandlers,
  TransportPeer,
} from '@quorate/interface';
import type { PacedTransport } from '@quorate/runtime/internal';
import { parseReplicaUrl } from '../identifiers.ts';
import type { NodeId } from '../identifiers.ts';
import type { NodeConnection } from './node-connection.ts';
import type { NetworkedReplica } from './node-network.ts';
import { Peer } from './peer.ts';
import type { PeerSchedule } from './peer-schedule.ts';
import type { RemoteNode } from './remote-node.ts';
import type { VirtualLink } from './virtual-link.ts';
import { directoryAddress, encodeReason, recordKinds } from './wire-format.ts';
import type { Opening } from './wire-format.ts';

/** What the transports of all replicas of a node share. */
export interface TransportHub {
  readonly host: Host;
  readonly transport: PacedTransport;
  readonly schedule: PeerSchedule;
  /** The started transports, by member id. The directory's has `directoryAddress`. */
  readonly replicas: Map<MemberId, VirtualTransport>;
  /** The virtual links that are up. */
  readonly links: Map<LinkId, VirtualLink>;
  nextLinkId(): LinkId;
  node(id: NodeId): RemoteNode;
}

/** The transport of one replica, whose links are carried by the node's connections. */
export class VirtualTransport implements Transport {
  readonly delivery = 'fifo' as const;
  /** Set from `start` until `close` completes. */
  handlers: TransportHandlers | undefined;
  private readonly hub: TransportHub;
  private readonly replica: NetworkedReplica;
  /** A group has few members, so an array is as fast as a map, and smaller. */
  private peers: readonly Peer[] = [];
  private isClosed = false;
  private lastRefusal = '';

  constructor(hub: TransportHub, replica: NetworkedReplica) {
    this.hub = hub;
    this.replica = replica;
  }

  get isDirectory(): boolean {
    return this.replica.member === directoryAddress;
  }

  get schedule(): PeerSchedule {
    return this.hub.schedule;
  }

  isBusy(): boolean {
    return this.replica.isBusy();
  }

  start(handlers: TransportHandlers, done: (failure?: TransportFailure) => void): void {
    const { member } = this.replica;
    if (this.hub.replicas.has(member))
      return done({ code: 'E_ADDRESS_IN_USE', text: `the replica ${member} is already running on this node. Stop it first.` });
    this.handlers = handlers;
    this.hub.replicas.set(member, this);
    for (const peer of this.peers) peer.dial();
    return done();
  }

  setPeers(peers: readonly TransportPeer[]): void {
    if (this.isClosed) return;
    for (const peer of this.peers) if (!peers.some(({ id }) => id === peer.id)) peer.drop('E_NOT_MEMBER: no longer a peer');
    for (const { id, urls } of peers) {
      const node = urls.map((url) => parseReplicaUrl(url)).find((url) => url?.member === id)?.node ?? this.replica.nodeOf(id);
      if (node !== undefined && id !== this.replica.member) this.want(id, node);
    }
  }

  /** Keeps a link to a member. A member never changes its node. */
  want(id: MemberId, node: NodeId): void {
    const peer = this.peerOf(id) ?? this.add(id, node);
    if (peer.isWanted) return;
    peer.isWanted = true;
    if (peer.node.isUnreachable && !this.isDirectory) peer.unreachable();
    peer.dial();
  }

  send(id: LinkId, lane: Lane, chunks: readonly Uint8Array[]): boolean {
    const link = this.linkOf(id);
    if (link === undefined || link.connection.isOver) return false;
    link.connection.sendFrame(link, lane, chunks);
    return link.state === 'up';
  }

  /** Does nothing: the node writes the frames of all replicas at the end of its turn. */
  flush(): void {}

  queuedBytes(id: LinkId): number {
    return this.linkOf(id)?.queuedBytes ?? 0;
  }

  /** Returns the rate of the real link, if that is saturated. This method also tells the replica that its frames are paced already. */
  saturatedAt(id: LinkId): number | undefined {
    const connection = this.linkOf(id)?.connection;
    return connection?.window && this.hub.transport.saturatedAt(connection.link);
  }

  closeLink(id: LinkId, reason: string): void {
    this.linkOf(id)?.end(reason, recordKinds.close, true);
  }

  close(done: () => void): void {
    this.isClosed = true;
    if (this.hub.replicas.get(this.replica.member) === this) this.hub.replicas.delete(this.replica.member);
    for (const peer of this.peers) peer.drop('E_STOPPED: this replica stops');
    this.hub.host.endOfTurn(() => {
      this.notifyNow();
      this.handlers = undefined;
      done();
    });
  }

  /** Handles another replica's attempt to open a link. */
  open(connection: NodeConnection, number: number, { from, hello }: Opening): void {
    const { handlers } = this;
    const known = this.peerOf(from);
    const isNamed = (known?.node.id ?? this.replica.nodeOf(from)) === connection.node;
    if (handlers === undefined || !isNamed)
      return refuse(
        connection,
        number,
        `E_NO_GROUP: the replica ${this.replica.member} does not know a replica ${from} on that node.`,
      );
    if (known?.outranks(connection, number, handlers.self) === true) return undefined;
    const refusal = this.refusalOf(from, hello, connection);
    if (refusal === undefined)
      return (this.peerOf(from) ?? this.add(from, connection.node)).accept(connection, number, handlers.hello);
    if (refusal !== this.lastRefusal) handlers.trouble(undefined, refusal);
    this.lastRefusal = refusal;
    return refuse(connection, number, refusal);
  }

  /** Lets the replica judge the hello of the member `id`. Returns undefined if it admits that member. */
  refusalOf(id: MemberId, hello: Uint8Array, connection: NodeConnection): string | undefined {
    // A certificate names a node, so only the directory can check it.
    const credentials = this.isDirectory ? this.hub.transport.remoteOf(connection.link)?.credentials : undefined;
    const verdict = this.handlers?.admit(hello, credentials) ?? { refuse: 'E_STOPPED: this replica has stopped.' };
    if ('refuse' in verdict) return verdict.refuse;
    if (verdict.kind === 'member' && verdict.peer === id) return undefined;
    return `E_PEER_ID: the hello names another member than the link (got=${verdict.peer}, allowed=${id}). Report this as a bug.`;
  }

  linked(link: VirtualLink): void {
    link.id = this.hub.nextLinkId();
    this.hub.links.set(link.id, link);
    this.handlers?.linkUp(link.peer.id, link.id, 'member');
  }

  unlinked({ id, connection }: VirtualLink): void {
    this.hub.links.delete(id);
    if (this.isDirectory && connection.isAdmitted) connection.beatsWithoutDirectory ??= 0;
  }

  deliver(id: LinkId, frame: Uint8Array): void {
    // The sender may be asking for a vote, which this replica gives only if it knows that the leader's node has failed.
    if (this.hub.schedule.hasNotices) this.notifyNow();
    if (this.hub.links.has(id)) this.handlers?.frame(id, frame);
  }

  /** Delivers the events that are waiting for their turn. */
  notifyNow(): void {
    for (const peer of this.peers) this.hub.schedule.notifyNow(peer);
  }

  peerOf(id: MemberId): Peer | undefined {
    return this.peers.find((peer) => peer.id === id);
  }

  forget(peer: Peer): void {
    peer.node.peers.delete(peer);
    this.peers = this.peers.filter((other) => other !== peer);
  }

  private add(id: MemberId, node: NodeId): Peer {
    const peer = new Peer(this, id, this.hub.node(node));
    this.peers = [...this.peers, peer];
    return peer;
  }

  private linkOf(id: LinkId): VirtualLink | undefined {
    const link = this.hub.links.get(id);
    return link?.peer.replica === this ? link : undefined;
  }
}

/** Refuses an attempt to open a link. */
export function refuse(connection: NodeConnection, number: number, reason: string): void {
  connection.signal(recordKinds.refuse, number, encodeReason(reason));
}
