import type { LinkId, LinkProgress } from '@quorate/interface';
import type { CarriedLink, NodeConnection } from './node-connection.ts';
import type { Peer } from './peer.ts';
import { decodeReason, encodeReason, recordKinds } from './wire-format.ts';

/**
 * A link between two replicas, or the attempt to open one. The dialling end sends its hello in `open`; the other end checks it and
 * answers with its own in `accept`; the dialling end checks that and sends `welcome`. So a refused link never appears as up.
 */
export class VirtualLink implements CarriedLink {
  readonly peer: Peer;
  readonly connection: NodeConnection;
  readonly number: number;
  state: 'dialling' | 'accepted' | 'up' | 'over';
  /** The id by which the replica knows the link, or 0 until it is up. */
  id: LinkId = 0;
  queuedBytes = 0;
  readonly queues: CarriedLink['queues'] = [undefined, undefined, undefined];

  constructor(peer: Peer, connection: NodeConnection, number: number, state: 'dialling' | 'accepted') {
    this.peer = peer;
    this.connection = connection;
    this.number = number;
    this.state = state;
    connection.links.set(number, this);
  }

  frame(frame: Uint8Array): boolean {
    if (this.state === 'up') this.peer.replica.deliver(this.id, frame);
    return this.id !== 0;
  }

  signal(kind: number, payload: Uint8Array): boolean {
    const { peer, state } = this;
    if (kind === recordKinds.close) this.end(`closed by the other end: ${decodeReason(payload)}`, undefined);
    else if (kind === recordKinds.refuse && state !== 'up')
      this.refuse(`${decodeReason(payload)} (refused by the other end)`, undefined);
    else if (kind === recordKinds.welcome && state === 'accepted') peer.linked(this);
    else if (kind === recordKinds.accept && state === 'dialling') {
      const refusal = peer.replica.refusalOf(peer.id, payload, this.connection);
      if (refusal === undefined) {
        this.connection.signal(recordKinds.welcome, this.number);
        peer.linked(this);
      } else this.refuse(refusal, recordKinds.refuse);
    } else return false;
    return true;
  }

  end(reason: string, tell: number | undefined, isOrderly = false): void {
    if (this.state === 'over') return;
    this.state = 'over';
    this.connection.remove(this, isOrderly);
    if (tell !== undefined) this.connection.signal(tell, this.number, encodeReason(reason));
    this.peer.ended(this, reason);
  }

  drained(): void {
    this.peer.drained();
  }

  progress(progress: LinkProgress): void {
    if (this.state === 'up') this.peer.replica.handlers?.progress?.(this.id, progress);
  }

  private refuse(reason: string, tell: number | undefined): void {
    this.peer.refused(reason, this.connection);
    this.end(reason, tell);
  }
}
