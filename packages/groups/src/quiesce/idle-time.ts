/** About this many idle groups of a node may wait to quiesce at a time. Each costs a thousandth of a core for its heartbeats. */
const maxLingering = 50;
/** The time is never shortened by more than this factor. */
const maxSpeedUp = 16;
/** A late timer counts as so many wakes. */
const lateWeight = 10;

/**
 * How long a group must be idle before it quiesces. All groups of a node share it, and it shrinks while many of them wake, as after
 * a failover. Their heartbeats would otherwise cost far more than the work that woke them, and could overload the node.
 */
export class IdleTime {
  /** The time while few groups wake. */
  readonly maxMs: number;
  /** The number of groups that woke in about the last `maxMs` before `countedAtMs`. It decays with the time since then. */
  private wakes = 0;
  private countedAtMs = 0;

  constructor(maxMs: number) {
    this.maxMs = maxMs;
  }

  /** Counts a group that has started or woken. */
  noteWake(now: number, weight = 1): void {
    this.wakes = Math.min(this.wakesAt(now) + weight, 2 * maxLingering * maxSpeedUp);
    this.countedAtMs = now;
  }

  /** Notes how late a core's timer has fired. On an overloaded node, even a few lingering groups are too many. */
  noteTimer(now: number, lateMs: number): void {
    if (lateMs > this.maxMs / maxSpeedUp / 2) this.noteWake(now, lateWeight);
  }

  at(now: number): number {
    if (this.wakes <= maxLingering) return this.maxMs;
    return this.maxMs / Math.min(Math.max(this.wakesAt(now) / maxLingering, 1), maxSpeedUp);
  }

  private wakesAt(now: number): number {
    return this.wakes * Math.max(0, 1 - Math.max(0, now - this.countedAtMs) / this.maxMs);
  }
}
