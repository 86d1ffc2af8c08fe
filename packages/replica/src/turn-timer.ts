import type { ReplicaContext } from './replica-context.ts';

/** If the timer fires later than this, a warning is logged, because the event loop was blocked or the process was paused. */
const lateMs = 100;
/** After a warning, further ones are only counted for this long. */
const quietMs = 10_000;
/** A timer that is this late is always logged, because it may explain an election. That cannot happen more than once a second. */
const severeMs = 1000;

/**
 * The timer for the earliest deadline of a member's components. It only schedules a turn, so that messages which have already
 * arrived are handled before any timeout.
 */
export class TurnTimer<M> {
  private readonly member: ReplicaContext<M>;
  private atMs = Number.POSITIVE_INFINITY;
  private armed: { cancel(): void } | undefined;
  private quietUntilMs = Number.NEGATIVE_INFINITY;
  private unlogged = 0;
  private worstUnloggedMs = 0;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  /** Schedules a turn at `dueMs`. If the timer is already set for an earlier time it stays, and that turn arms it again. */
  arm(dueMs: number, nowMs: number): void {
    // A deadline that is already in the past must not count in the member's own counters of lateness, on any host.
    const deadlineMs = Math.max(dueMs, nowMs);
    // On a node, a group that has quiesced must not have another turn.
    if (deadlineMs === Number.POSITIVE_INFINITY && this.member.share !== undefined) this.cancel();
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
      // On a node the directory's replica warns for all.
      if (member.share === undefined) this.warn(lateness);
    }
    member.request();
  }

  private warn(lateness: number): void {
    const now = this.member.now();
    if (now < this.quietUntilMs && lateness < severeMs) {
      this.unlogged += 1;
      this.worstUnloggedMs = Math.max(this.worstUnloggedMs, lateness);
      return;
    }
    let text = `a timer fired ${Math.round(lateness)} ms late: the event loop was blocked`;
    if (this.unlogged > 0)
      text += `. Since the last warning, ${this.unlogged} more were up to ${Math.round(this.worstUnloggedMs)} ms late`;
    this.quietUntilMs = now + quietMs;
    this.unlogged = 0;
    this.worstUnloggedMs = 0;
    this.member.emit({ type: 'log', level: 'warn', text, peer: undefined, lateMs: lateness });
  }
}
