import { type Epoch, type MemberId, sameEpoch } from '@quorate/interface';

/** Enough for the longest backoff, which counts six failures. */
const kept = 32;

/** A transfer that this member has begun as the leader. */
interface Attempt {
  readonly to: MemberId;
  readonly epoch: Epoch;
  readonly atMs: number;
}

/**
 * The latest changes of leader that this member has seen, and its own transfers that have not led to one. Whatever moves leadership
 * derives its backoff from this history, so a transfer that failed for one reason is not repeated at once for another. Followers keep it
 * too, because any of them may be the next leader.
 */
export class MoveHistory {
  private terms: { readonly leader: MemberId; readonly beganMs: number; endedMs?: number }[] = [];
  private attempts: Attempt[] = [];

  /** Must be called after every change of the role. */
  observe(leader: MemberId | undefined, now: number): void {
    const last = this.terms.at(-1);
    if (last !== undefined && last.endedMs === undefined && last.leader === leader) return;
    if (last !== undefined) last.endedMs ??= now;
    if (leader === undefined) return;
    this.terms = [...this.terms.slice(-kept), { leader, beganMs: now }];
    if (this.attempts.at(-1)?.to === leader) this.attempts.pop();
  }

  noteAttempt(attempt: Attempt): void {
    this.attempts = [...this.attempts.slice(-kept), attempt];
  }

  /** The transfers that this member has tried since it became the leader of that epoch, the latest last. */
  attemptsIn(epoch: Epoch | undefined): readonly Attempt[] {
    return this.attempts.filter((one) => epoch !== undefined && sameEpoch(one.epoch, epoch));
  }

  /** The member from which the latest leader has taken over. */
  get formerLeader(): MemberId | undefined {
    return this.terms.findLast(({ leader }) => leader !== this.terms.at(-1)?.leader)?.leader;
  }

  /**
   * Counts the failed transfers to a member and its short terms, since it last led for `stableMs`. A term that ended to make way for a
   * better member is no failure.
   */
  failuresOf(id: MemberId, stableMs: number, isBetter: (other: MemberId) => boolean): number {
    let [shortTerms, sinceMs] = [0, Number.NEGATIVE_INFINITY];
    for (const [i, { leader, beganMs, endedMs }] of this.terms.entries()) {
      if (leader !== id || endedMs === undefined) continue;
      if (endedMs - beganMs >= stableMs) [shortTerms, sinceMs] = [0, endedMs];
      else if (!isBetter(this.terms[i + 1]?.leader ?? id)) shortTerms += 1;
    }
    return shortTerms + this.attempts.filter(({ to, atMs }) => to === id && atMs >= sinceMs).length;
  }
}
