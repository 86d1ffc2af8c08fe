import type { MemberId } from '@quorate/interface';
import type { MembershipParts } from '../membership/membership-parts.ts';
import type { Leadership } from './leadership.ts';

/** After this many election timeouts without a link to a leader, waiting for an election no longer helps a native client. */
const cutOffTimeouts = 2;
/** A transfer delays all callers a little, so it is only for a cut that has outlasted restarts and reconnects by far. */
const takeoverTimeouts = 30;
const minTakeoverMs = 30_000;

/**
 * Works around a cut link between a member and the leader, which no protocol does while the leader has a quorum. The member asks its
 * peers to take over, and one does if it is linked to all members. So leadership moves once: nobody is cut off from the new leader.
 */
export class CutLink<M> {
  /** The time at which this member asks its peers, or Infinity. */
  controlDeadlineMs: number = Number.POSITIVE_INFINITY;
  /** From this time on, this member has had no link to a leader for longer than an election takes. Infinity while it has one. */
  cutOffAtMs: number = Number.POSITIVE_INFINITY;
  private readonly parts: MembershipParts<M>;
  private readonly leadership: Leadership<M>;
  private readonly timeoutMs: number;
  private readonly takeoverMs: number;
  private nextTakeoverMs = 0;

  constructor(parts: MembershipParts<M>, leadership: Leadership<M>) {
    this.parts = parts;
    this.leadership = leadership;
    this.timeoutMs = leadership.transfers.timeoutMs;
    this.takeoverMs = Math.max(minTakeoverMs, takeoverTimeouts * this.timeoutMs);
  }

  /** Called once per turn. The groups of a node leave this to the placer. */
  proceed(now: number): void {
    const { member, links, roster } = this.parts;
    if (member.share !== undefined) return;
    const leader = member.role?.leader;
    const hasLeader = leader !== undefined && this.reaches(leader);
    this.cutOffAtMs = hasLeader ? Number.POSITIVE_INFINITY : Math.min(this.cutOffAtMs, now + cutOffTimeouts * this.timeoutMs);
    // Time in isolation does not count, because the links of a member that returns come up one by one.
    if (hasLeader || links.peers().length === 0 || roster.config.voters.every(this.reaches))
      this.controlDeadlineMs = Number.POSITIVE_INFINITY;
    else if (now < this.controlDeadlineMs) this.controlDeadlineMs = Math.min(this.controlDeadlineMs, now + this.takeoverMs);
    else {
      this.controlDeadlineMs = now + this.takeoverMs;
      for (const to of roster.config.voters) {
        const link = links.linkOf(to);
        // No caller's request has the token 0, so the receiver takes this one as a request to take over.
        if (link !== undefined) links.sendRuntime(link, 'control', { kind: 'transfer-asked', token: 0, to }, []);
      }
    }
  }

  /** Handles the request of a member that cannot reach the leader. */
  takeOver(): void {
    const { member, roster } = this.parts;
    const now = member.now();
    if (now < this.nextTakeoverMs || !roster.config.members.every(({ id }) => this.reaches(id))) return;
    if (this.leadership.takeOver('which another member cannot reach', now)) this.nextTakeoverMs = now + this.takeoverMs / 2;
  }

  private readonly reaches = (id: MemberId): boolean =>
    id === this.parts.member.options.self || this.parts.links.linkOf(id) !== undefined;
}
