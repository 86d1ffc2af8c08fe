import {
  type Admission,
  checkChunk,
  checkChunks,
  ConsensusError,
  type Lane,
  type LinkId,
  type MemberId,
  type Transport,
  type TransportFailure,
  type TransportHandlers,
  type TransportPeer,
} from '@quorate/interface';
import { MemoryLink, type Side } from './memory-link.ts';
import type { Network } from './memory-network.ts';

type Admitted = Exclude<Admission, { readonly refuse: string }>;

const superseded = 'E_SUPERSEDED: a link to a newer incarnation of the member replaced this one';

/** One transport of an in-memory network. */
export class Endpoint implements Transport {
  readonly delivery = 'fifo' as const;
  readonly url: string | undefined;
  readonly queueBytes: number;
  handlers: TransportHandlers | undefined;
  private readonly network: Network;
  private readonly links = new Map<LinkId, MemoryLink>();
  private peers: readonly TransportPeer[] = [];
  // URLs that refused this transport. They are dialled again when the network or the list of peers changes.
  private readonly refused = new Set<string>();
  private closed = false;

  constructor(network: Network, url: string | undefined, queueBytes: number) {
    this.network = network;
    this.url = url;
    this.queueBytes = queueBytes;
  }

  start(handlers: TransportHandlers, done: (failure?: TransportFailure) => void): void {
    if (this.handlers !== undefined || this.closed)
      throw new ConsensusError(
        'E_USAGE',
        'this transport has been used, and can be started only once. Create a new one for each start.',
        'not-applied',
      );
    // The hello is not needed before the first connection, so it may be set later.
    if (handlers.hello !== undefined) checkChunk(handlers.hello, 'hello');
    const problem = this.network.register(this);
    if (problem === undefined) this.handlers = handlers;
    const failure = problem === undefined ? undefined : { code: 'E_ADDRESS_IN_USE', text: problem };
    this.network.deliver({ type: 'call', run: () => done(failure) });
  }

  setPeers(peers: readonly TransportPeer[]): void {
    this.peers = peers;
    this.clearRefusals();
    const ids = new Set(peers.map(({ id }) => id));
    for (const link of this.links.values()) {
      const { peer, kind } = link.sideOf(this);
      // A client does not know the ids of members before it has linked to them.
      const wanted = this.handlers?.self === 0 ? this.dials(link) : ids.has(peer);
      if (kind === 'member' && !wanted) this.endLink(link, 'E_NOT_MEMBER: no longer a peer');
    }
    this.network.dialSoon();
  }

  send(link: LinkId, _lane: Lane, chunks: readonly Uint8Array[]): boolean {
    checkChunks(chunks, 'chunks');
    const found = this.links.get(link);
    // One queue serves all lanes. The contract promises no order between lanes, and an in-memory link needs no priorities.
    return found !== undefined && !this.closed && found.send(found.sideOf(this), chunks);
  }

  flush(): void {
    for (const link of this.links.values()) link.flush(link.sideOf(this));
  }

  queuedBytes(link: LinkId): number {
    return this.links.get(link)?.sideOf(this).queued ?? 0;
  }

  closeLink(link: LinkId, reason: string): void {
    const found = this.links.get(link);
    if (found !== undefined) this.endLink(found, reason);
  }

  close(done: () => void): void {
    this.flush();
    this.closed = true;
    this.network.unregister(this);
    // The links end only after the flushed frames have been delivered, so that none of them is lost.
    const run = (): void => {
      for (const link of this.links.values()) this.endLink(link, 'E_STOPPED: this member stops');
      this.network.deliver({ type: 'call', run: done });
    };
    this.network.deliver({ type: 'call', run });
  }

  /** Links to every available peer to which there is no link yet. */
  dial(): void {
    if (this.closed) return;
    for (const { id, urls } of this.peers) {
      if (id === this.handlers?.self) continue;
      if (urls.every((url) => this.network.reach(this, url) === undefined)) this.handlers?.unreachable?.(id);
      for (const url of urls) {
        const other = this.network.reach(this, url);
        if (other !== undefined && other !== this && this.linkTo(other) === undefined) this.connectTo(other, { id, url });
      }
    }
  }

  linkTo(other: Endpoint): MemoryLink | undefined {
    for (const link of this.links.values()) if (link.sides.some(({ end }) => end === other)) return link;
    return undefined;
  }

  forget(link: MemoryLink): void {
    this.links.delete(link.sideOf(this).link);
  }

  /** Forgets which URLs refused this transport, so that they are dialled again. */
  clearRefusals(): void {
    this.refused.clear();
  }

  private connectTo(other: Endpoint, { id, url }: { readonly id: MemberId; readonly url: string }): void {
    if (this.handlers === undefined || other.handlers === undefined || this.refused.has(url)) return;
    const there = other.handlers.admit(this.handlers.hello, undefined);
    if ('refuse' in there) {
      this.refuseLink(other, url, there.refuse);
      return;
    }
    const here = this.handlers.admit(other.handlers.hello, undefined);
    if ('refuse' in here) {
      this.refuseLink(other, url, here.refuse);
      return;
    }
    if (this.handlers.self !== 0 && here.peer !== id) {
      this.refuseLink(
        other,
        url,
        `E_PEER_ID: another member answers at this address (got=${here.peer.toString(16)}, allowed=${id.toString(16)})`,
      );
      return;
    }
    const older = [this.duplicateOf(here), other.duplicateOf(there)];
    if (older.includes('newer')) {
      this.refused.add(url);
      return;
    }
    for (const duplicate of older) if (duplicate instanceof MemoryLink) duplicate.end(superseded, superseded);
    const sides = [this.sideTo(here), other.sideTo(there)] as const;
    const link = new MemoryLink(this.network, sides);
    this.links.set(sides[0].link, link);
    other.links.set(sides[1].link, link);
  }

  /**
   * Looks for an existing link to the same member. Returns that link if it leads to an older incarnation and must be closed, or
   * `'newer'` if it must be kept.
   */
  private duplicateOf({ peer, kind, incarnation }: Admitted): MemoryLink | 'newer' | undefined {
    if (kind === 'client' || this.handlers?.self === 0) return undefined;
    for (const link of this.links.values()) {
      const side = link.sideOf(this);
      if (side.kind === 'member' && side.peer === peer) return side.incarnation < incarnation ? link : 'newer';
    }
    return undefined;
  }

  private sideTo({ peer, kind, incarnation }: Admitted): Side {
    return { end: this, link: this.network.nextLink(), peer, kind, incarnation, waiting: [], queued: 0, aboveHalf: false };
  }

  private refuseLink(other: Endpoint, url: string, text: string): void {
    this.refused.add(url);
    this.handlers?.trouble(undefined, `${text} [${url}]`);
    other.handlers?.trouble(undefined, `${text} [${this.url ?? 'a client'}]`);
  }

  private dials(link: MemoryLink): boolean {
    const other = link.sides.find(({ end }) => end !== this)?.end.url;
    return other !== undefined && this.peers.some(({ urls }) => urls.includes(other));
  }

  private endLink(link: MemoryLink, reason: string): void {
    const first = link.sides[0].end === this;
    const far = `closed by the other end: ${reason}`;
    link.end(first ? reason : far, first ? far : reason);
  }
}
