import type {
  Lane,
  LinkId,
  LinkProgress,
  LinkRemote,
  MemberId,
  Transport,
  TransportExposure,
  TransportFailure,
  TransportHandlers,
  TransportPeer,
} from '@quorate/interface';
import type { NodeId } from '../identifiers.ts';
import { VirtualTransport } from './virtual-transport.ts';
import type { TransportHub } from './virtual-transport.ts';
import { directoryAddress } from './wire-format.ts';

/** Receives the events of the real links between nodes. */
export interface ConnectionListener {
  connected(self: NodeId, node: NodeId, link: LinkId): void;
  disconnected(link: LinkId, reason: string): void;
  unreachable(node: NodeId): void;
  packet(link: LinkId, packet: Uint8Array): void;
  progress(link: LinkId, progress: LinkProgress): void;
  /** Called before the real transport is closed. */
  closing(): void;
}

/**
 * The transport of the directory's replica. The real transport gets that replica's hello, admission and peers. Its links to other
 * nodes are virtual like those of any replica. Its links to clients, such as joining processes, are real and carry plain frames.
 */
export class DirectoryTransport implements Transport {
  readonly delivery = 'fifo' as const;
  readonly members: VirtualTransport;
  private readonly hub: TransportHub;
  private readonly listener: ConnectionListener;
  /** The real link of each client by the id that the replica knows, and the reverse. */
  private readonly realLinks = new Map<LinkId, LinkId>();
  private readonly clientLinks = new Map<LinkId, LinkId>();

  constructor(hub: TransportHub, listener: ConnectionListener) {
    this.hub = hub;
    this.listener = listener;
    this.members = new VirtualTransport(hub, { member: directoryAddress, nodeOf: (member) => member, isBusy: () => true });
  }

  get exposure(): TransportExposure | undefined {
    return this.hub.transport.exposure;
  }

  start(handlers: TransportHandlers, done: (failure?: TransportFailure) => void): void {
    const { hub, listener, realLinks, clientLinks } = this;
    this.members.start(handlers, () => {});
    const real: TransportHandlers = {
      get hello() {
        return handlers.hello;
      },
      self: handlers.self,
      admit: (hello, credentials) => {
        const verdict = handlers.admit(hello, credentials);
        if ('refuse' in verdict || verdict.kind !== 'member') return verdict;
        hub.node(verdict.peer).helloIncarnation = verdict.incarnation;
        return verdict;
      },
      linkUp: (peer, link, kind) => {
        if (kind === 'member') return listener.connected(handlers.self, peer, link);
        const id = hub.nextLinkId();
        realLinks.set(id, link);
        clientLinks.set(link, id);
        return handlers.linkUp(peer, id, kind);
      },
      linkDown: (peer, link, reason) => {
        const id = clientLinks.get(link);
        if (id === undefined) return listener.disconnected(link, reason);
        realLinks.delete(id);
        clientLinks.delete(link);
        return handlers.linkDown(peer, id, reason);
      },
      unreachable: (peer) => listener.unreachable(peer),
      frame: (link, frame) => {
        const id = clientLinks.get(link);
        if (id === undefined) listener.packet(link, frame);
        else handlers.frame(id, frame);
      },
      progress: (link, progress) => listener.progress(link, progress),
      drained: (link) => {
        const id = clientLinks.get(link);
        if (id !== undefined) handlers.drained(id);
      },
      trouble: (peer, text) => handlers.trouble(peer, text),
    };
    hub.transport.start(real, done);
  }

  /** Tells the replica that a node is unreachable, after the end of its link. */
  unreachable(node: MemberId): void {
    this.members.notifyNow();
    this.members.handlers?.unreachable?.(node);
  }

  setPeers(peers: readonly TransportPeer[]): void {
    this.hub.transport.setPeers(peers);
  }

  send(id: LinkId, lane: Lane, chunks: readonly Uint8Array[]): boolean {
    const real = this.realLinks.get(id);
    return real === undefined ? this.members.send(id, lane, chunks) : this.hub.transport.send(real, lane, chunks);
  }

  flush(): void {
    if (this.realLinks.size > 0) this.hub.transport.flush();
  }

  queuedBytes(id: LinkId): number {
    const real = this.realLinks.get(id);
    return real === undefined ? this.members.queuedBytes(id) : this.hub.transport.queuedBytes(real);
  }

  saturatedAt(id: LinkId): number | undefined {
    return this.members.saturatedAt(id);
  }

  closeLink(id: LinkId, reason: string): void {
    const real = this.realLinks.get(id);
    if (real === undefined) this.members.closeLink(id, reason);
    else this.hub.transport.closeLink(real, reason);
  }

  remoteOf(id: LinkId): LinkRemote | undefined {
    const real = this.realLinks.get(id) ?? this.hub.links.get(id)?.connection.link;
    return real === undefined ? undefined : this.hub.transport.remoteOf(real);
  }

  close(done: () => void): void {
    this.listener.closing();
    this.hub.transport.close(() => this.members.close(done));
  }
}
