import type { Cause } from './vitals.ts';

/** After so many handovers in a row whose members have recovered at once, the slowness is taken to come with the role. */
const maxHandovers = 2;
/** A successor that becomes slow within this time continues the row. */
const rowMs = 60_000;
/** A member that has stayed tries one more handover after this time, which quadruples with each such try. */
const retryMs = 3_600_000;
/** It forgets its decision once it has not been slow for this long. */
const forgetMs = 600_000;

/** Ends the moving of leadership if that does not help. The length of the row passes from member to member in their vitals. */
export class HandoverLimit {
  private row = { length: 0, untilMs: 0 };
  private stay:
    | { readonly cause: Cause; readonly length: number; readonly retryAtMs: number; readonly lastMs: number }
    | undefined;

  /** Decides whether a slow member gives up leadership. `inherited` is the longest row that a peer announces. */
  allows(cause: Cause, inherited: number, now: number): boolean {
    if (this.stay !== undefined && (this.stay.cause !== cause || now >= this.stay.lastMs + forgetMs)) this.stay = undefined;
    if (inherited >= maxHandovers)
      this.stay ??= { cause, length: inherited, retryAtMs: now + retryMs * 4 ** (inherited - maxHandovers), lastMs: now };
    const { stay } = this;
    const stays = stay !== undefined && now < stay.retryAtMs;
    this.row = { length: (stay?.length ?? inherited) + Number(!stays), untilMs: now + rowMs };
    this.stay = stays ? { ...stay, lastMs: now } : undefined;
    return !stays;
  }

  /** Returns the length of the row that this member announces. If it is still slow after a handover, the role was not the cause. */
  announced(isSlow: boolean, now: number): number {
    return now < this.row.untilMs && (!isSlow || this.stay !== undefined) ? this.row.length : 0;
  }
}
