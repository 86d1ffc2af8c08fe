import type { RoleChange } from '@quorate/interface';

/** A cluster time that has been reached after the entry with this ordinal. */
interface Reading {
  readonly ordinal: number;
  readonly clusterMs: number;
}

/** A new leader gives up this much quiet time rather than delay its first commands by a round trip. */
const maxDroppedMs = 3000;

/**
 * Cluster time between entries. Every member adds the monotonic time for which it has known a leader to the stamp that it applied last, so
 * the next leader carries a quiet period on. No wall clock is involved.
 *
 * Two stamps must never be further apart than the real time between them. An entry is applied after it was stamped, so that holds as long as
 * a leader counts from the last entry of its predecessors, even if that entry shows less time than it had counted itself.
 */
export class ClusterClock {
  private readonly applied: Reading;
  /** The entry from which the clock counts. */
  private ordinal = 0;
  private baseMs = 0;
  /** The monotonic time at which the clock showed `baseMs`. Undefined while it stands still. */
  private sinceMs: number | undefined;
  private stage: 'following' | 'settling' | 'leading' = 'following';
  /** True once this leader has stamped an entry, after which its clock must not jump. */
  private hasStamped = false;
  /** A peer's reading, until this member has applied as much. */
  private offered: Reading | undefined;

  constructor(applied: Reading) {
    this.applied = applied;
  }

  roleChanged({ role, leader, settled }: Pick<RoleChange, 'role' | 'leader' | 'settled'>, now: number): void {
    this.follow(now);
    this.stage = role === 'leader' ? (settled ? 'leading' : 'settling') : 'following';
    if (role !== 'leader') this.hasStamped = false;
    if (leader !== undefined && this.stage !== 'settling') this.sinceMs ??= now;
    else [this.baseMs, this.sinceMs] = [this.read(now), undefined];
  }

  /** Must be called soon after entries were applied. */
  follow(now: number): void {
    const { ordinal, clusterMs } = this.applied;
    if (ordinal !== this.ordinal && this.stage !== 'leading') this.set(clusterMs, now);
    this.ordinal = ordinal;
    const { offered } = this;
    if (offered === undefined || offered.ordinal > ordinal) return;
    this.offered = undefined;
    if (offered.ordinal === ordinal && !this.hasStamped && offered.clusterMs > this.read(now)) this.set(offered.clusterMs, now);
  }

  /** Takes the reading of a peer, which may have run for longer than this process. */
  offer(reading: Reading, now: number): void {
    this.offered = reading;
    this.follow(now);
  }

  /** Returns the time for a new entry. An unsettled leader may not have applied the last entry, so it adds nothing. */
  stamp(now: number): number {
    this.hasStamped = true;
    if (this.stage !== 'leading') this.set(this.applied.clusterMs, now);
    return this.read(now);
  }

  /** True while a stamp would drop a long quiet period. */
  holdsCommands(): boolean {
    return this.stage === 'settling' && this.baseMs - this.applied.clusterMs > maxDroppedMs;
  }

  /** Returns the time that has passed since the last applied entry, which no log holds. */
  quietMs(now: number): number {
    this.follow(now);
    return this.read(now) - this.applied.clusterMs;
  }

  private read(now: number): number {
    return Math.max(this.applied.clusterMs, this.baseMs + Math.floor(now - (this.sinceMs ?? now)));
  }

  private set(clusterMs: number, now: number): void {
    this.baseMs = clusterMs;
    if (this.sinceMs !== undefined) this.sinceMs = now;
  }
}
