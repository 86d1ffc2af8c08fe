import {
  type Admission,
  checkChunks,
  invariant,
  type Lane,
  type LinkId,
  type LinkRemote,
  type MemberId,
  type TransportHandlers,
  type TransportPeer,
} from '@quorate/interface';
import type { Binding, ConnectionAcceptor, Wire } from './binding.ts';
import { Connection, superseded, type ConnectionOwner } from './connection.ts';
import { PeerDialler, type DiallerOwner } from './peer-dialler.ts';
import { frameKinds } from './frame-kinds.ts';
import { HostNames, isHostName, type Resolution } from './host-names.ts';
import type { LinkHost } from './link-host.ts';
import { frameSizeProblem } from './frame-size.ts';
import type { LinkOptions } from './link-options.ts';
import { parseAddress, urlForms } from './tcp-address.ts';
import { createWarningLog, type WarningLog } from './warning-log.ts';

const bye = { say: frameKinds.bye } as const;
const notPeer = 'E_NOT_MEMBER: no longer a peer';

/**
 * All connections and links of one transport. The table decides which peers are dialled and admitted, and which of two duplicate
 * connections is kept.
 */
export class LinkTable implements ConnectionOwner, DiallerOwner, ConnectionAcceptor {
  readonly host: LinkHost;
  readonly options: LinkOptions;
  /** True after {@link LinkTable.close}: no more connections are accepted or dialled. */
  isClosing = false;
  private readonly binding: Binding;
  private readonly handlers: TransportHandlers;
  private readonly log: WarningLog;
  private readonly names: HostNames | undefined;
  private readonly connections = new Set<Connection>();
  private readonly links = new Map<LinkId, Connection>();
  private readonly members = new Map<MemberId, Connection>();
  private diallers = new Map<MemberId, PeerDialler>();
  private inbound = 0;
  private lastLink = 0;
  // Events that the handlers have not received yet, in order.
  private events: (() => void)[] = [];
  private settling = false;
  private settleScheduled = false;
  /** The connections with frames to flush. Clearing a set would cost a call into V8's runtime for each flush. */
  private readonly dirty: Connection[] = [];
  private ticker: { cancel(): void } | undefined;

  constructor(binding: Binding, options: LinkOptions, handlers: TransportHandlers) {
    this.binding = binding;
    this.host = binding.host;
    this.options = options;
    this.handlers = handlers;
    this.names = binding.lookup && new HostNames(binding.lookup, binding.host);
    this.log = createWarningLog(
      () => binding.host.monotonicMs(),
      (peer, text) => this.later(() => handlers.trouble(peer, text)),
    );
    this.tickIn(Math.min(options.idleMs, options.connectTimeoutMs) / 4);
  }

  get hello(): Uint8Array {
    return this.handlers.hello;
  }

  accept<W extends Wire>(wrap: (connection: Connection) => W): W {
    const connection = new Connection(this, false, undefined);
    const wire = wrap(connection);
    connection.wire = wire;
    this.inbound++;
    this.connections.add(connection);
    if (this.inbound > this.options.maxInbound) this.evictInbound();
    this.settle();
    return wire;
  }

  trouble(text: string, where: string): void {
    if (this.isClosing) return;
    this.log.report(undefined, where, text);
    this.settle();
  }

  setPeers(peers: readonly TransportPeer[]): void {
    const old = this.diallers;
    this.diallers = new Map();
    for (const peer of peers)
      if (peer.id !== this.handlers.self) this.diallers.set(peer.id, this.diallerFor(peer, old.get(peer.id)));
    for (const dialler of old.values()) {
      const current = this.diallers.get(dialler.peer.id);
      if (current === dialler) continue;
      dialler.close();
      if (current === undefined || current.connection !== dialler.connection) dialler.connection?.end(notPeer, bye);
    }
    for (const [id, connection] of this.members) if (!this.diallers.has(id)) connection.end(notPeer, bye);
    for (const dialler of this.diallers.values()) dialler.start();
    this.settleSoon();
  }

  send(link: LinkId, lane: Lane, chunks: readonly Uint8Array[]): boolean {
    const connection = this.links.get(link);
    if (connection === undefined) return false;
    checkChunks(chunks, 'chunks');
    let length = 0;
    for (const chunk of chunks) length += chunk.length;
    invariant(length > 0, 'a frame is empty');
    const most = this.options.maxFrameBytes;
    // The limit may have been lowered since the entry was written, which is no reason to stop the member.
    if (length > most) connection.end(frameSizeProblem(length, { most, linked: true }), { ...bye, report: true });
    const queued = connection.send(lane, chunks, length);
    if (!queued) this.settleSoon();
    else if (!connection.isDirty) this.dirty.push(connection);
    connection.isDirty ||= queued;
    return queued;
  }

  flush(): void {
    const { dirty } = this;
    for (const connection of dirty) {
      connection.isDirty = false;
      if (!connection.isOver) connection.flush();
    }
    while (dirty.length > 0) dirty.pop();
  }

  queuedBytes(link: LinkId): number {
    return this.links.get(link)?.queuedBytes ?? 0;
  }

  remoteOf(link: LinkId): LinkRemote | undefined {
    const wire = this.links.get(link)?.wire;
    return wire && { address: wire.remote.replace(/:\d+$/u, ''), credentials: wire.credentials };
  }

  closeLink(link: LinkId, reason: string): void {
    this.links.get(link)?.end(reason, bye);
    this.settleSoon();
  }

  /** Sends queued frames, ends every link, and informs the handlers. */
  close(): void {
    this.isClosing = true;
    this.ticker?.cancel();
    for (const dialler of this.diallers.values()) dialler.close();
    for (const connection of this.connections) connection.end('E_STOPPED: this member stops', { ...bye, flush: true });
    this.settleSoon();
  }

  judge(connection: Connection, hello: Uint8Array): Admission {
    const admission = this.handlers.admit(hello, connection.wire.credentials);
    if ('refuse' in admission || connection.expected === undefined || this.handlers.self === 0) return admission;
    if (admission.peer === connection.expected) return admission;
    return {
      refuse: `E_PEER_ID: another member answers at this address (got=${admission.peer.toString(16)}, allowed=${connection.expected.toString(16)}). Start each member at the URL that the others have for it.`,
    };
  }

  opened(connection: Connection): LinkId | string {
    const { peer, kind } = connection;
    invariant(peer !== undefined, 'a link came up before it was admitted');
    if (this.isLimited(connection)) {
      const other = this.members.get(peer);
      if (other !== undefined) {
        if (!this.wins(connection, other)) return superseded;
        other.end(superseded, { say: frameKinds.refusal });
      }
      this.members.set(peer, connection);
    }
    const link = ++this.lastLink;
    this.links.set(link, connection);
    this.later(() => this.handlers.linkUp(peer, link, kind));
    if (kind === 'member') this.diallers.get(connection.expected ?? peer)?.linked(connection);
    return link;
  }

  frame(link: LinkId, payload: Uint8Array): void {
    // The handshake may have finished in the same read as this frame. The handlers must see `linkUp` before the frame.
    if (this.events.length > 0) this.settle();
    if (this.links.has(link)) this.handlers.frame(link, payload);
  }

  drained(connection: Connection): void {
    const { link } = connection;
    this.later(() => {
      if (connection.isUp) this.handlers.drained(link);
    });
  }

  ended(connection: Connection, reason: string, report: boolean): void {
    this.connections.delete(connection);
    if (!connection.dialled) this.inbound--;
    const { peer, link } = connection;
    const about = connection.expected ?? peer;
    const dialler = about === undefined ? undefined : this.diallers.get(about);
    const stale = link === 0 && dialler?.connection === connection ? dialler.lookupProblem : undefined;
    const note = stale === undefined ? '' : ` (The last known address was dialled. ${stale})`;
    if (report) this.log.report(about, connection.wire.remote, reason + note);
    if (link !== 0 && peer !== undefined) {
      this.links.delete(link);
      if (this.members.get(peer) === connection) this.members.delete(peer);
      this.later(() => this.handlers.linkDown(peer, link, reason));
    }
    if (this.isClosing || about === undefined) return;
    if (dialler !== undefined && (dialler.connection === connection || (link !== 0 && connection.kind === 'member'))) {
      dialler.ended(connection, link === 0 ? undefined : this.host.monotonicMs() - connection.startedMs);
      if (link === 0 && reason !== superseded && !this.isLinked(dialler)) this.later(() => this.handlers.unreachable?.(about));
    }
  }

  isLinked(dialler: PeerDialler): boolean {
    return this.handlers.self !== 0 && this.members.has(dialler.peer.id);
  }

  resolve(url: string, done: (resolution: Resolution) => void): { cancel(): void } | undefined {
    const name = parseAddress(url, this.binding.schemes)?.host;
    if (name === undefined || !isHostName(name)) return undefined;
    return this.names?.resolve(name, (resolution) => {
      done(resolution);
      this.settle();
    });
  }

  dial(dialler: PeerDialler, url: string, resolution?: Resolution): Connection | undefined {
    const address = parseAddress(url, this.binding.schemes);
    if (address === undefined) {
      this.log.report(
        dialler.peer.id,
        url,
        `E_PEER_URL: invalid peer URL (got=${JSON.stringify(url)}, allowed=${urlForms(this.binding.schemes)}). Correct it.`,
      );
      return undefined;
    }
    const { addresses: resolved, problem } = resolution ?? {};
    if (resolved === undefined && problem !== undefined) {
      this.log.report(dialler.peer.id, url, problem);
      // A member would conclude that the peer is dead, which a lookup cannot show. Others merely turn to their next URL.
      if (this.handlers.self === 0) this.later(() => this.handlers.unreachable?.(dialler.peer.id));
      return undefined;
    }
    const connection = new Connection(this, true, dialler.peer.id);
    connection.wire = this.binding.dial({ ...address, ...(resolved && { resolved }) }, connection);
    this.connections.add(connection);
    return connection;
  }

  settle(): void {
    if (this.settling || this.events.length === 0) return;
    this.settling = true;
    // Handlers may cause further events, which follow in order.
    for (let i = 0; i < this.events.length; i++) (this.events[i] as () => void)();
    this.events = [];
    this.settling = false;
  }

  private settleSoon(): void {
    if (this.settleScheduled || this.events.length === 0) return;
    this.settleScheduled = true;
    this.host.soon(() => {
      this.settleScheduled = false;
      this.settle();
    });
  }

  private later(run: () => void): void {
    this.events.push(run);
  }

  private diallerFor(peer: TransportPeer, known: PeerDialler | undefined): PeerDialler {
    if (known !== undefined && known.peer.urls.join(' ') === peer.urls.join(' ')) return known;
    const dialler = new PeerDialler(this, peer);
    // A peer whose URL changed keeps its link; an attempt at the old URL is cancelled.
    if (known?.connection?.isUp === true) dialler.connection = known.connection;
    return dialler;
  }

  /** Closes the oldest connection that is not admitted yet when there are too many, so that idle connections cannot keep members out. */
  private evictInbound(): void {
    let victim: Connection | undefined;
    for (const connection of this.connections) {
      if (connection.dialled) continue;
      victim = connection;
      if (!connection.isUp) break;
    }
    const text = `E_TOO_MANY_CONNECTIONS: more than ${this.options.maxInbound} inbound connections are open. Find the program that opens them, or raise the transport's maxInbound option if you embed Quorate.`;
    victim?.end(text, { report: true });
  }

  private tickIn(delayMs: number): void {
    const due = this.host.monotonicMs() + delayMs;
    this.ticker = this.host.after(delayMs, () => {
      const now = this.host.monotonicMs();
      // A late timer means that this process stalled. Restart the timeouts, so that frames which arrived meanwhile are read
      // before any peer is declared idle.
      const late = now - due > delayMs;
      for (const connection of this.connections) {
        if (late) connection.forgive(now);
        else connection.tick(now);
      }
      this.settle();
      if (!this.isClosing) this.tickIn(delayMs);
    });
  }

  private isLimited(connection: Connection): boolean {
    return connection.kind === 'member' && this.handlers.self !== 0;
  }

  /**
   * Returns true if `newer` should replace `older` as the link to a member. Both ends reach the same decision: the peer's later
   * incarnation wins, then the connection dialled by the member with the higher id, then the newer connection.
   */
  private wins(newer: Connection, older: Connection): boolean {
    if (newer.incarnation !== older.incarnation) return newer.incarnation > older.incarnation;
    return newer.dialled === older.dialled || this.diallerOf(newer) > this.diallerOf(older);
  }

  private diallerOf(connection: Connection): MemberId {
    return connection.dialled ? this.handlers.self : (connection.peer ?? 0);
  }
}
