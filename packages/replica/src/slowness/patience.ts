/** A member that recovers this soon after its handover was slow because it led. The periods that it is judged by take half of that time. */
const atOnceMs = 8000;
/** A recovery within this time counts half, because the leader's work may have run on, or a fault may have passed. */
const soonMs = 60_000;
/** From this many needless handovers on, a slow leader waits. */
const maxNeedless = 2;
/** The first wait if the slowness comes only now and then. It lets a job finish, and still ends a real fault. */
const jobMs = 120_000;
/** The wait otherwise. It quadruples with each further needless handover. */
const longMs = 3_600_000;
/** The count is forgotten after this long without a slow leader. It is over a day, so that a daily job stays known. */
const forgetMs = 25 * 3_600_000;

/**
 * Decides how long a leader must have been slow before it hands over, for one cause of slowness. At first it does not wait. But a
 * handover was needless if the member recovers right after it, because the slowness then comes with the role and will strike the successor
 * too. Members tell each other the number of such handovers in their vitals, and every member remembers the highest.
 */
export class Patience {
  /** The count for the vitals. It is 0 unless this member has just raised it, or waits because of it. */
  announced = 0;
  private needless = 0;
  /** When the count last mattered, here or at a peer. */
  private countedAtMs = Number.NEGATIVE_INFINITY;
  /** The current spell of slowness. `isInRow` if it began right after another one that came with the role. */
  private spell: { readonly beganMs: number; readonly isInRow: boolean } | undefined;
  private handedOverAtMs = Number.NEGATIVE_INFINITY;

  /** Takes a count that a member announces. */
  note(needless: number, now: number): void {
    if (needless === 0) return;
    this.needless = Math.max(needless, this.countAt(now));
    this.countedAtMs = now;
  }

  /** Called for each period in which this member is slow while it may lead. Returns true if it has waited long enough. */
  isOver(now: number): boolean {
    const { beganMs, isInRow } = (this.spell ??= { beganMs: now, isInRow: now < this.countedAtMs + soonMs });
    const beyond = this.countAt(now) - maxNeedless;
    if (beyond < 0 || now >= beganMs + (beyond < 1 && !isInRow ? jobMs : longMs * 4 ** beyond)) return true;
    this.note((this.announced = this.needless), now);
    return false;
  }

  /** Called for as long as this member has something to hand over. */
  handsOver(now: number): void {
    this.handedOverAtMs = now;
  }

  /** Called for each period in which this member is not slow. `isConfirmed` once its verdict has ended too. */
  recovered(now: number, isConfirmed: boolean): void {
    const afterMs = now - this.handedOverAtMs;
    this.handedOverAtMs = Number.NEGATIVE_INFINITY;
    if (afterMs < soonMs) this.note((this.announced = this.countAt(now) + (afterMs < atOnceMs ? 1 : 0.5)), now);
    // This member needs no second proof. If leadership returns to it, as to a preferred leader, it stays.
    if (afterMs < atOnceMs) this.note(maxNeedless, now);
    if (isConfirmed || afterMs < soonMs) this.spell = undefined;
    if (isConfirmed) this.announced = 0;
  }

  private countAt(now: number): number {
    return now < this.countedAtMs + forgetMs ? this.needless : 0;
  }
}
