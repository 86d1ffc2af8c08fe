import type { Host } from '@quorate/interface';
import { PacedTask } from '../loop/paced-task.ts';
import type { Peer } from './peer.ts';

/** The number of peers that are served in one turn. Each of them may start an election or a handshake. */
const peersPerTurn = { usual: 64, overloaded: 8 };

/** Spreads the events and the dials of all virtual links over turns, and runs their backoffs on shared timers. */
export class PeerSchedule {
  private readonly host: Host;
  private readonly notices = new Set<Peer>();
  private readonly dials = new Set<Peer>();
  private readonly backoffs = new Map<number, { readonly peers: Set<Peer>; readonly timer: { cancel(): void } }>();
  private readonly task: PacedTask;

  constructor(host: Host) {
    this.host = host;
    this.task = new PacedTask(host, (isOverloaded) => this.run(isOverloaded ? peersPerTurn.overloaded : peersPerTurn.usual));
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
    this.task.request();
  }

  /** Delivers a peer's events ahead of their turn. */
  notifyNow(peer: Peer): void {
    if (this.notices.delete(peer)) peer.notify();
  }

  dialSoon(peer: Peer): void {
    this.dials.add(peer);
    this.task.request();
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

  private run(count: number): void {
    for (const peer of takeNext(this.notices, count)) peer.notify();
    for (const peer of takeNext(this.dials, count)) peer.dial();
    if (this.notices.size + this.dials.size > 0) this.task.request();
  }
}

/** Removes and returns the peers for one turn, those of busy replicas first. */
function takeNext(waiting: Set<Peer>, count: number): readonly Peer[] {
  const busy: Peer[] = [];
  const idle: Peer[] = [];
  for (const peer of waiting) {
    if (peer.replica.isBusy()) busy.push(peer);
    else if (idle.length < count) idle.push(peer);
    if (busy.length === count) break;
  }
  const next = [...busy, ...idle].slice(0, count);
  for (const peer of next) waiting.delete(peer);
  return next;
}
