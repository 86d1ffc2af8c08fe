import { lockCommandCodec, type LockCommand } from '@quorate/codec-protobuf/lock';
import { ExpiryTracker } from '@quorate/failure-detector';
import type { Tenure } from '@quorate/interface';
import { maxPendingLeaderCommands } from '@quorate/replica/internal';
import type { LockState } from '../lock-state.ts';
import type { DelayClock } from '../locks/lock-table.ts';
import type { SessionClock } from '../sessions/session-registry.ts';
import type { Session } from '../sessions/session.ts';

/** The two trackers share the limit. */
const maxPendingExpiries = maxPendingLeaderCommands / 2;

/**
 * The leader's timers for one tenure: they expire sessions that were not renewed, and end lock delays. A TTL or delay starts when
 * the renewal or expiry is applied on this member, and a new leader extends them by a limited time. An expiry is only proposed as a
 * command, so a renewal that precedes it in the log wins.
 */
export class ExpiryTasks implements SessionClock, DelayClock {
  private readonly tenure: Tenure;
  private readonly state: LockState;
  private readonly sessionTimeouts: ExpiryTracker<number>;
  private readonly delays: ExpiryTracker<number>;
  /** The lock name for each token in `delays`. */
  private readonly delayed = new Map<number, string>();

  constructor(tenure: Tenure, state: LockState) {
    this.tenure = tenure;
    this.state = state;
    this.sessionTimeouts = new ExpiryTracker({ clock: tenure, onExpired: (id) => this.expire(id), maxPendingExpiries });
    // Nothing renews a delay, so a stall is no reason to extend it.
    this.delays = new ExpiryTracker({
      clock: tenure,
      onExpired: (token) => this.endDelay(token),
      maxPendingExpiries,
      maxStallExtensions: 0,
    });
    this.sessionTimeouts.adopt(state.sessions.all(), ({ id, ttlMs, renewal }) => [id, ttlMs, tenure.ageMs?.(renewal)]);
    for (const lock of state.table.all()) {
      for (const { dead, token, delayMs } of lock.holds) if (dead) this.delayBegan(lock.name, token, delayMs);
    }
    state.sessions.clock = this;
    state.table.clock = this;
  }

  /** Stops the timers, because the tenure has ended or a snapshot has replaced the state. */
  stop(): void {
    this.sessionTimeouts.stop();
    this.delays.stop();
    const { sessions, table } = this.state;
    if (sessions.clock === this) sessions.clock = undefined;
    if (table.clock === this) table.clock = undefined;
  }

  renewed({ id, ttlMs }: Session): void {
    if (!this.sessionTimeouts.renew(id)) this.sessionTimeouts.track(id, ttlMs);
  }

  /**
   * Returns the fraction of a session's TTL that has passed since its last renewal, or undefined if the session is not monitored
   * yet.
   */
  suspicion(id: number): number | undefined {
    return this.sessionTimeouts.suspicion(id);
  }

  ended(id: number): void {
    this.sessionTimeouts.forget(id);
  }

  delayBegan(lock: string, token: number, delayMs: number): void {
    this.delayed.set(token, lock);
    this.delays.track(token, delayMs);
  }

  delayEnded(token: number): void {
    this.delayed.delete(token);
    this.delays.forget(token);
  }

  private expire(id: number): void {
    const session = this.state.sessions.get(id);
    if (session === undefined) return this.sessionTimeouts.forget(id);
    this.propose({ kind: 'expire-session', session: id, renewal: session.renewal });
  }

  private endDelay(token: number): void {
    const lock = this.delayed.get(token);
    if (lock === undefined) return this.delays.forget(token);
    this.propose({ kind: 'end-delay', lock, token });
  }

  private propose(command: LockCommand): void {
    this.tenure.propose(lockCommandCodec.encode(command));
  }
}
