import type { MemberId } from '@quorate/interface';
import { hasFixedLeader, hasQuorum } from '@quorate/interface/internal';
import type { Leadership } from '../leadership/leadership.ts';
import type { ChangeLeader } from '../membership/change-leader.ts';
import type { MembershipParts } from '../membership/membership-parts.ts';
import { HandoverLimit } from './handover-limit.ts';
import { subjects } from './slowness-log.ts';
import type { Cause } from './vitals.ts';

/** A transfer that fails holds up commands, so the next one waits this long, and twice as long after each further failure. */
const retryMs = 5000;

/** What a slow member has found in one period. */
export interface Finding {
  readonly cause: Cause;
  /** True for a peer that would serve better. */
  readonly isQuicker: (id: MemberId) => boolean;
  /** The longest row of handovers that a peer announces. */
  readonly handovers: number;
}

/** Lets a slow member give up its leadership, and a slow node that of its groups. */
export class SlowLeader<M> {
  readonly limit: HandoverLimit = new HandoverLimit();
  private readonly parts: MembershipParts<M>;
  private readonly leader: ChangeLeader<M>;
  private readonly leadership: Leadership<M>;
  private attempts = 0;
  private nextAttemptMs = 0;
  private hasExplained = false;

  constructor(parts: MembershipParts<M>, leader: ChangeLeader<M>, leadership: Leadership<M>) {
    this.parts = parts;
    this.leader = leader;
    this.leadership = leadership;
  }

  /** Called after each period in which this member was slow. */
  proceed({ cause, isQuicker, handovers }: Finding, now: number): void {
    const { member, roster } = this.parts;
    const { meter, protocols } = member;
    const { voters, next } = roster.config;
    if (member.options.keepSlowLeader === true || hasFixedLeader(protocols.core)) return;
    if (!member.leading) this.attempts = this.nextAttemptMs = 0;
    // A new leader that needed a slow member for its quorum would be slow too.
    const canHandOver = this.leader.isSettledLeader && next === undefined && hasQuorum(protocols.core, voters, isQuicker);
    if (!canHandOver && meter.onPeriod === undefined) return;
    meter.isYielding ||= this.limit.allows(cause, handovers, now);
    if (!meter.isYielding) return this.explainStay();
    if (!canHandOver || now < this.nextAttemptMs) return;
    this.leadership.handOver(() => {
      this.nextAttemptMs = member.now() + retryMs * 2 ** this.attempts++;
      member.log('warn', `transferring leadership, because ${subjects[cause]} slow`);
    }, cause === 'link');
  }

  recovered(): void {
    this.parts.member.meter.isYielding = this.hasExplained = false;
    this.attempts = this.nextAttemptMs = 0;
  }

  private explainStay(): void {
    if (this.hasExplained) return;
    this.hasExplained = true;
    this.parts.member.log(
      'warn',
      'leadership stays here, because the last leaders were slow only while they led. Reduce the work of the leader, or add resources.',
    );
  }
}
