import type { Index } from '@quorate/interface';
import { quorumSize } from '@quorate/runtime/internal';
import type { MembershipParts } from './membership-parts.ts';
import type { ProgressPoll } from './progress-poll.ts';
import { targetRoleOf } from './steps.ts';

/**
 * Decides when a member that was added as a voter has finished joining and may serve reads. Operators take a serving member as
 * the sign that they may stop another one. Having a vote is not enough for that, because a voter that has not learned of the
 * change still needs a majority of the old voters.
 */
export class Joining<M> {
  /** True while this member was added as a voter but cannot be relied on for a quorum yet. It serves no reads meanwhile. */
  isActive = false;
  private readonly parts: MembershipParts<M>;
  private readonly poll: ProgressPoll<M>;
  /** An applied index at which this member is a voter, and the time at which that was noticed. */
  private vote: { readonly index: Index; readonly atMs: number } | undefined;

  constructor(parts: MembershipParts<M>, poll: ProgressPoll<M>) {
    this.parts = parts;
    this.poll = poll;
  }

  /** Called at startup, after the log is replayed. */
  begin(): void {
    const { member, roster } = this.parts;
    this.isActive = roster.info(member.options.self)?.becomes?.votes === true;
  }

  /** Updates `isActive`, and returns its new value. */
  proceed(now: number): boolean {
    const { member, roster } = this.parts;
    this.isActive &&= targetRoleOf(roster.config, member.options.self) === 'voter' && !this.counts(now);
    return this.isActive;
  }

  private counts(now: number): boolean {
    const { member, apply } = this.parts;
    const { self, graceMs } = member.options;
    // Use the core's configuration, because the core does the voting and the roster may be ahead of it.
    const config = apply.applied > 0 ? member.core?.metaAt(apply.applied).configs.at(-1) : undefined;
    if (config === undefined || config.next !== undefined || !config.voters.includes(self)) return false;
    const { index, atMs } = (this.vote ??= { index: apply.applied, atMs: now });
    this.poll.ask(now);
    const unaware = config.voters.filter((id) => id !== self && this.poll.appliedBy(id) < index);
    const spare = config.voters.length - unaware.length - quorumSize(member.protocols.core, config.voters.length);
    if (spare > 0 || unaware.length === 0) return true;
    // With a bare quorum, stop waiting if the remaining voters are down. They may never return, and meanwhile the cluster has one
    // member fewer to serve clients.
    return spare === 0 && now >= atMs + graceMs && !unaware.some(this.poll.isAlive);
  }
}
