import type { Host } from '@quorate/interface';
import type { Peer } from './peer.ts';

/** The number of peers that are served in one turn. Each of them may start an election or a handshake. */
const peersPerTurn = 128;

/** Spreads the events and the dials of all virtual links over turns, and runs their backoffs on shared timers. */
export class PeerSchedule {
  private readonly host: Host;
  private readonly notices = new Set<Peer>();
  private readonly dials = new Set<Peer>();
  private readonly backoffs = new Map<number, { readonly peers: Set<Peer>; readonly timer: { cancel(): void } }>();
  private isRequested = false;

  constructor(host: Host) {
    this.host = host;
  }

  now(): number {
    return this.host.monotonicMs();
  }

  /** True if any replica has yet to get an event. */
  get hasNotices(): boolean {
    return this.notices.size > 0;
  }

  notifySoon(peer: Peer): void {
    this.notices.add(peer);
    this.request();
  }

  /** Delivers a peer's events ahead of their turn. */
  notifyNow(peer: Peer): void {
    if (this.notices.delete(peer)) peer.notify();
  }

  dialSoon(peer: Peer): void {
    this.dials.add(peer);
    this.request();
  }

  /** Dials after about `delayMs`. The time is rounded to a multiple of the delay, so that peers share timers and packets. */
  dialAfter(peer: Peer, delayMs: number): void {
    const dueMs = Math.round(this.now() / delayMs + 1) * delayMs;
    let backoff = this.backoffs.get(dueMs);
    if (backoff === undefined) {
      const peers = new Set<Peer>();
      const timer = this.host.at(dueMs, () => {
        this.backoffs.delete(dueMs);
        for (const due of peers) this.dialSoon(due);
      });
      this.backoffs.set(dueMs, (backoff = { peers, timer }));
    }
    backoff.peers.add(peer);
  }

  /** Cancels all backoffs. */
  stop(): void {
    for (const { timer } of this.backoffs.values()) timer.cancel();
    this.backoffs.clear();
  }

  private request(): void {
    if (this.isRequested) return;
    this.isRequested = true;
    this.host.endOfTurn(this.run);
  }

  private readonly run = (): void => {
    this.isRequested = false;
    for (const peer of takeNext(this.notices)) peer.notify();
    for (const peer of takeNext(this.dials)) peer.dial();
    if (this.notices.size + this.dials.size > 0) this.request();
  };
}

/** Removes and returns the peers for one turn, those of busy replicas first. */
function takeNext(waiting: Set<Peer>): readonly Peer[] {
  const busy: Peer[] = [];
  const idle: Peer[] = [];
  for (const peer of waiting) {
    if (peer.replica.isBusy()) busy.push(peer);
    else if (idle.length < peersPerTurn) idle.push(peer);
    if (busy.length === peersPerTurn) break;
  }
  const next = [...busy, ...idle].slice(0, peersPerTurn);
  for (const peer of next) waiting.delete(peer);
  return next;
}
