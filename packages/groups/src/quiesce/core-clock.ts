import type { Effects, RoleChange } from '@quorate/interface';

/** The clock of a wrapped core: the replica's monotonic clock, less the time for which it was stopped. */
export class CoreClock {
  private offsetMs = 0;
  /** The last time that was given to the core. */
  private lastMs: number;
  /** The core's next deadline, on its own clock. */
  private deadlineMs = Number.POSITIVE_INFINITY;

  constructor(now: number) {
    this.lastMs = now;
  }

  /** Returns the core's time. In spite of rounding it never decreases, and reaches a deadline when the replica's clock does. */
  read(now: number): number {
    if (now >= this.deadlineMs + this.offsetMs) this.lastMs = Math.max(this.lastMs, this.deadlineMs);
    this.lastMs = Math.max(this.lastMs, now - this.offsetMs);
    return this.lastMs;
  }

  /** Returns by how much the core's deadline has passed. */
  lateMs(now: number): number {
    return now - this.offsetMs - this.deadlineMs;
  }

  /** The core's time, without letting any pass. */
  get stopped(): number {
    return this.lastMs;
  }

  /** Hides the time since the last `read` from the core. */
  skipTo(now: number): void {
    this.offsetMs = Math.max(this.offsetMs, now - this.lastMs);
  }

  /** Converts the times in the core's effects to the replica's clock. */
  convert<M>(effects: Effects<M>): Effects<M> {
    const { offsetMs } = this;
    const { nextDeadline, reads, role } = effects;
    this.deadlineMs = nextDeadline;
    if (offsetMs === 0) return effects;
    return {
      ...effects,
      reads: reads.length === 0 ? reads : reads.map((read) => ({ ...read, validUntil: read.validUntil + offsetMs })),
      role: role && this.convertRole(role),
      nextDeadline: nextDeadline + offsetMs,
    };
  }

  convertRole(role: RoleChange): RoleChange {
    const convert = (ms: number): number => (ms === 0 ? 0 : ms + this.offsetMs);
    return {
      ...role,
      suspectedAt: convert(role.suspectedAt),
      electedAt: convert(role.electedAt),
      readyAt: convert(role.readyAt),
    };
  }
}
