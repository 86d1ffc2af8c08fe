import type { MemberId } from '@quorate/interface';
import { hasFixedLeader } from '@quorate/runtime/internal';
import type { Leadership } from '../leadership/leadership.ts';
import type { MembershipParts } from '../membership/membership-parts.ts';
import { type Known, Outlook } from './outlook.ts';
import type { OwnDelays } from './own-delays.ts';
import { Patience } from './patience.ts';
import { subjects } from './slowness-log.ts';
import { type Cause, causes } from './vitals.ts';

/** A transfer that fails holds up commands, so the next one waits this long, and twice as long after each further failure. */
const retryMs = 5000;
/** A disk that falls far behind always costs its member the leadership, so it is taken back only this often. */
const diskReturnMs = 3_600_000;
const staysText =
  'leadership stays here, because the last leaders were slow only while they led. Reduce the work of the leader, or add resources.';

/** Lets a slow member give up its leadership, and a slow node that of its groups. A member takes it back if the move has done harm. */
export class SlowLeader<M> {
  readonly patience: Readonly<Record<Cause, Patience>> = {
    'event-loop': new Patience(),
    disk: new Patience(),
    link: new Patience(),
  };
  private readonly parts: MembershipParts<M>;
  private readonly leadership: Leadership<M>;
  private readonly own: OwnDelays;
  /** From a handover until the recovery: this member, and all that have been slow since. */
  private slowSinceHandover: Set<MemberId> | undefined;
  private returnedAtMs = Number.NEGATIVE_INFINITY;
  private wellAtMs = 0;
  private hasExplained = false;

  constructor(parts: MembershipParts<M>, leadership: Leadership<M>, own: OwnDelays) {
    this.parts = parts;
    this.leadership = leadership;
    this.own = own;
  }

  /** Called after each period, with the cause if this member was slow in it. Its verdict in `known` lasts some periods longer. */
  proceed(cause: Cause | undefined, known: ReadonlyMap<MemberId, Known>, now: number): void {
    const { meter, options, protocols, diskHealth } = this.parts.member;
    if (options.keepSlowLeader === true || hasFixedLeader(protocols.core)) return;
    const outlook = new Outlook(this.parts.member, known);
    for (const [id, { vitals }] of known) {
      if (vitals?.verdict === undefined) continue;
      this.patience[vitals.verdict.cause].note(vitals.handovers, now);
      this.slowSinceHandover?.add(id);
    }
    if (diskHealth.isSlow && now >= this.returnedAtMs + diskReturnMs) this.slowSinceHandover ??= new Set([options.self]);
    if (cause !== undefined) return this.handOver(cause, outlook, now);
    const hasVerdict = outlook.isSlow(options.self);
    for (const each of causes) this.patience[each].recovered(now, !hasVerdict);
    if (hasVerdict) return;
    [meter.yielding, this.hasExplained, this.wellAtMs] = [undefined, false, now];
    if (!diskHealth.isSlow) this.takeBack(outlook, now);
  }

  private handOver(cause: Cause, outlook: Outlook<M>, now: number): void {
    const { member, roster } = this.parts;
    const { meter } = member;
    const { history, isSettledLeader } = this.leadership.transfers;
    const successorsAmong = (voters: readonly MemberId[]): readonly MemberId[] => {
      const successors = outlook.successorsAmong(voters, (delays) => this.own.exceeds(cause, delays[cause]));
      if (successors.length > 0) this.patience[cause].handsOver(now);
      return successors;
    };
    // A node keeps to its decision until it has recovered. Otherwise the placer would return the leaders to it while it is slow.
    if (meter.yielding !== undefined || (meter.onPeriod !== undefined && !this.waits(cause, now)))
      meter.yielding = { successorsAmong, isSlow: outlook.isSlow };
    if (!isSettledLeader || roster.config.next !== undefined || this.waits(cause, now)) return;
    const among = successorsAmong(roster.config.voters);
    const failed = history.attemptsIn(member.role?.epoch).filter(({ atMs }) => atMs > this.wellAtMs);
    if (among.length === 0 || failed.some(({ atMs }, i) => now < atMs + retryMs * 2 ** i)) return;
    const onBegun = (): void => {
      // If this member has only stood in for a slow one, the return is that member's.
      if (!outlook.isSlow(history.formerLeader)) this.slowSinceHandover ??= new Set([member.options.self]);
      member.log('warn', `transferring leadership, because ${subjects[cause]} slow`);
    };
    this.leadership.handOver(onBegun, { among, isLate: cause === 'link' });
  }

  /** Asks for the leadership once, if this member has given it up for slowness, and writes would now be faster here. */
  private takeBack(outlook: Outlook<M>, now: number): void {
    const { leader } = this.parts.member;
    if (leader === undefined) return;
    // A move for another reason stands, such as a requested transfer.
    const isDue =
      this.slowSinceHandover?.has(this.leadership.transfers.history.formerLeader ?? 0) === true && outlook.beats(leader);
    this.slowSinceHandover = undefined;
    if (isDue && this.leadership.takeOver('because writes are faster here', now)) this.returnedAtMs = now;
  }

  private waits(cause: Cause, now: number): boolean {
    if (this.patience[cause].isOver(now)) return false;
    if (!this.hasExplained) this.parts.member.log('warn', staysText);
    this.hasExplained = true;
    return true;
  }
}
