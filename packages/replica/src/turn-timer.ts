import type { Member } from './member.ts';

/** A longer delay is logged: the event loop was blocked, or the process was stopped. */
const lateMs = 100;

/** The only timer of a member. It merely requests a turn, so that messages that have arrived are handled before any deadline. */
export class TurnTimer<M> {
  private readonly member: Member<M>;
  private atMs = Number.POSITIVE_INFINITY;
  private armed: { cancel(): void } | undefined;

  constructor(member: Member<M>) {
    this.member = member;
  }

  /** Requests a turn at `deadlineMs`. A timer that is set for an earlier time stays, and its turn sets the next one. */
  arm(dueMs: number, nowMs: number): void {
    // Work that was due before it arose is not late.
    const deadlineMs = Math.max(dueMs, nowMs);
    if (deadlineMs >= this.atMs) return;
    this.armed?.cancel();
    this.atMs = deadlineMs;
    this.armed = this.member.options.host.at(deadlineMs, () => this.fire());
  }

  cancel(): void {
    this.armed?.cancel();
    this.armed = undefined;
    this.atMs = Number.POSITIVE_INFINITY;
  }

  private fire(): void {
    const { member } = this;
    if (!member.alive) return;
    const lateness = member.now() - this.atMs;
    this.armed = undefined;
    this.atMs = Number.POSITIVE_INFINITY;
    const { counters } = member;
    if (lateness > counters.worstLatenessMs) counters.worstLatenessMs = lateness;
    if (lateness > lateMs) {
      counters.lateTurns += 1;
      member.log('warn', `a timer fired ${Math.round(lateness)} ms late: the event loop was blocked`);
    }
    member.request();
  }
}
