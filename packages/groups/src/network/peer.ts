import type { LinkId, MemberId } from '@quorate/interface';
import { splitCode } from '@quorate/runtime/internal';
import type { NodeConnection } from './node-connection.ts';
import type { RemoteNode } from './remote-node.ts';
import { VirtualLink } from './virtual-link.ts';
import type { VirtualTransport } from './virtual-transport.ts';
import { directoryAddress, encodeOpening, encodeReason, recordKinds } from './wire-format.ts';

const minBackoffMs = 25;
/** The longest backoff after a link that was up, and the time for which a link must be up to reset the backoff. */
const stableMs = 800;
/** The longest backoff after refusals. It can be long, because a replica that starts dials its peers itself. */
const maxBackoffMs = 12_800;
/** The groups' connection depends on the directory's link, which must therefore return soon. */
const maxDirectoryBackoffMs = 100;
/** A node may need minutes to start thousands of replicas, so `E_NO_GROUP` is logged only after so many attempts, or two minutes. */
const quietAttempts = 18;

/** Another member of a replica's group: its link, the backoff for dialling it, and the events that the replica has yet to get. */
export class Peer {
  readonly replica: VirtualTransport;
  readonly id: MemberId;
  readonly node: RemoteNode;
  /** True if the replica dials this peer. Otherwise the peer exists only as long as the link that it dialled. */
  isWanted = false;
  link: VirtualLink | undefined;
  private attempts = 0;
  private linkedMs = 0;
  private lastRefusal = '';
  private down: { readonly link: LinkId; readonly reason: string } | undefined;
  private isUnreachable = false;
  private isDrained = false;

  constructor(replica: VirtualTransport, id: MemberId, node: RemoteNode) {
    this.replica = replica;
    this.id = id;
    this.node = node;
    node.peers.add(this);
  }

  /** Dials, unless there is a link or an attempt, or the peer's node is not up. */
  dial(): void {
    const { handlers, isDirectory } = this.replica;
    const { connection } = this.node;
    if (!this.isWanted || this.link !== undefined || handlers === undefined || connection === undefined) return;
    if (!isDirectory && !connection.isUp) return;
    this.link = new VirtualLink(this, connection, connection.nextNumber(), 'dialling');
    const opening = { to: isDirectory ? directoryAddress : this.id, from: handlers.self, hello: handlers.hello };
    connection.signal(recordKinds.open, this.link.number, encodeOpening(opening));
  }

  /** Dials in one of the next turns, without backoff. */
  nodeCameUp(): void {
    this.attempts = 0;
    this.replica.schedule.dialSoon(this);
  }

  /** Answers an `open` record whose hello the replica has admitted. */
  accept(connection: NodeConnection, number: number, hello: Uint8Array): void {
    const old = this.link;
    this.link = new VirtualLink(this, connection, number, 'accepted');
    old?.end(superseded, undefined);
    connection.signal(recordKinds.accept, number, [hello]);
  }

  /** If two replicas dial each other at once, the attempt of the higher id wins. Returns true if the peer's has lost. */
  outranks(connection: NodeConnection, number: number, self: MemberId): boolean {
    if (this.link?.state !== 'dialling' || self < this.id) return false;
    connection.signal(recordKinds.close, number, encodeReason(superseded));
    return true;
  }

  linked(link: VirtualLink): void {
    this.notify();
    if (link.state === 'over') return;
    link.state = 'up';
    this.linkedMs = this.replica.schedule.now();
    this.lastRefusal = '';
    this.replica.linked(link);
  }

  /** Called when either end has refused the link that is being opened. */
  refused(reason: string, connection: NodeConnection): void {
    const isRoutine = splitCode(reason).code === 'E_NO_GROUP' && this.attempts < quietAttempts;
    if (!isRoutine && reason !== this.lastRefusal) {
      this.lastRefusal = reason;
      this.replica.handlers?.trouble(this.id, reason);
    }
    if (this.replica.isDirectory) connection.close(reason);
    this.unreachable();
  }

  ended(link: VirtualLink, reason: string): void {
    const { schedule, isDirectory } = this.replica;
    if (link.id !== 0) {
      this.down = { link: link.id, reason };
      this.replica.unlinked(link);
    }
    schedule.notifySoon(this);
    if (this.link !== link) return;
    this.link = undefined;
    if (!this.isWanted || link.connection.isOver) return;
    if (link.id !== 0 && schedule.now() - this.linkedMs >= stableMs) return this.nodeCameUp();
    const maxMs = isDirectory ? maxDirectoryBackoffMs : link.id === 0 ? maxBackoffMs : stableMs;
    schedule.dialAfter(this, Math.min(maxMs, minBackoffMs * 2 ** this.attempts++));
  }

  unreachable(): void {
    this.isUnreachable = true;
    this.replica.schedule.notifySoon(this);
  }

  drained(): void {
    this.isDrained = true;
    this.replica.schedule.notifySoon(this);
  }

  /** Gives the replica the events that are due. A handler must never be called from one of the transport's own methods. */
  notify(): void {
    const { down, isUnreachable, isDrained, link, replica } = this;
    this.down = undefined;
    this.isUnreachable = false;
    this.isDrained = false;
    if (down !== undefined) replica.handlers?.linkDown(this.id, down.link, down.reason);
    if (isUnreachable && link?.state !== 'up') replica.handlers?.unreachable?.(this.id);
    if (isDrained && link?.state === 'up') replica.handlers?.drained(link.id);
    if (!this.isWanted && this.link === undefined && this.down === undefined) replica.forget(this);
  }

  /** Stops dialling the peer, and ends its link. */
  drop(reason: string): void {
    this.isWanted = false;
    this.link?.end(reason, recordKinds.close, true);
    this.replica.schedule.notifySoon(this);
  }
}

const superseded = 'E_SUPERSEDED: another link between the two replicas replaced this one';
