import type { Action } from '@quorate/simulator';

/** Records clock faults, so that a check of a timeout can allow for exactly what a member's clock may have gained. */
export class ClockGain {
  private readonly faults: Action[] = [];

  struck(action: Action, nowMs: number): void {
    if (action.kind === 'clock-jump' || action.kind === 'clock-rate') this.faults.push({ ...action, atMs: nowMs });
  }

  /** Returns how far clock faults can have moved a member's clock ahead of virtual time during this interval. */
  between(fromMs: number, toMs: number): number {
    let gainedMs = 0;
    for (const { kind, atMs, forMs, amount } of this.faults) {
      const overlapMs = Math.min(toMs, atMs + forMs) - Math.max(fromMs, atMs);
      if (overlapMs >= 0) gainedMs += kind === 'clock-jump' ? amount : overlapMs * Math.max(amount - 1, 0);
    }
    return gainedMs;
  }
}
