import type { MemberId } from '@quorate/interface';
import type { ChangeLeader } from '../membership/change-leader.ts';
import { memberName } from '../membership/member-name.ts';
import type { MembershipParts } from '../membership/membership-parts.ts';
import { targetRoleOf } from '../membership/steps.ts';
import { announcedRank, preferredNames, rankIn } from './preference.ts';
import type { TransferLeader } from './transfer-leader.ts';

/** For how many election timeouts the preferred member must be healthy before it gets the leadership. */
const healthyTimeouts = 3;
/** That time doubles after each transfer that fails or does not last, at most this often. */
const maxDoublings = 6;
/** After the preferred member has led for this many election timeouts, its earlier failures are forgotten. */
const stableTimeouts = 60;

/**
 * Moves leadership to one of the preferred leaders. Leadership cannot go round in circles if the members' lists differ, because it
 * moves only to a member whose rank in its own list is better than the leader's rank in the leader's list.
 */
export class PreferredLeader<M> {
  private readonly parts: MembershipParts<M>;
  private readonly name: string;
  private readonly names: readonly string[];
  private readonly leader: ChangeLeader<M>;
  private readonly transfers: TransferLeader<M>;
  private failures = 0;
  /** True from this member's transfer until the preferred member is seen to lead. */
  private hasTried = false;
  /** True from the end of a short term of the preferred member until the next leader is known. */
  private hasLedBriefly = false;
  private leadsSinceMs: number | undefined;
  private healthySinceMs: number | undefined;
  private lastWarning: string | undefined;

  constructor(parts: MembershipParts<M>, name: string, leader: ChangeLeader<M>, transfers: TransferLeader<M>) {
    this.parts = parts;
    this.name = name;
    this.names = preferredNames(parts.member.options);
    this.leader = leader;
    this.transfers = transfers;
  }

  /** Called at least after every change of the role or the configuration. Returns true if it needs another call after a poll. */
  proceed(now: number): boolean {
    const { member, roster } = this.parts;
    const id = roster.config.members.find(({ name, becomes }) => name === this.name && becomes?.leaves !== true)?.id;
    this.observe(id, now);
    const { healthySinceMs = now } = this;
    this.healthySinceMs = undefined;
    if (!this.leader.isSettledLeader || id === member.options.self) return false;
    if (id === undefined || targetRoleOf(roster.config, id) !== 'voter') {
      this.warn(id === undefined ? 'no member has that name' : 'it is a learner');
      return false;
    }
    if (!this.outranks(this.name, member.options.name)) return false;
    const { successors } = this.transfers;
    if (!this.agrees(id) || successors.problemOf(id, now) !== undefined || successors.avoids(id)) return true;
    const waitMs =
      healthyTimeouts * this.transfers.timeoutMs * 2 ** Math.min(this.failures + Number(this.hasTried), maxDoublings);
    if (now < healthySinceMs + waitMs || roster.config.next !== undefined || this.transfers.start(id, now) !== undefined)
      this.healthySinceMs = healthySinceMs;
    else {
      member.log('info', `transferring leadership to the preferred leader ${this.name}`, id);
      if (this.hasTried) this.failures += 1;
      this.hasTried = true;
    }
    return true;
  }

  /** Counts the preferred member's short terms as leader. Followers count too, because any of them may be the next leader. */
  private observe(id: MemberId | undefined, now: number): void {
    const { member, roster } = this.parts;
    const leader = member.role?.leader;
    if (id !== undefined && leader === id) {
      this.leadsSinceMs ??= now;
      this.hasTried = false;
    } else if (this.leadsSinceMs !== undefined) {
      this.hasLedBriefly = now - this.leadsSinceMs < stableTimeouts * this.transfers.timeoutMs;
      if (!this.hasLedBriefly) this.failures = 0;
      this.leadsSinceMs = undefined;
    }
    if (!this.hasLedBriefly || leader === undefined) return;
    this.hasLedBriefly = false;
    // Making way for a better member is no failure.
    if (!this.outranks(memberName(roster.config, leader), this.name)) this.failures += 1;
  }

  private outranks(name: string, other: string): boolean {
    return rankIn(this.names, name) < rankIn(this.names, other);
  }

  private agrees(id: MemberId): boolean {
    const { member, roster } = this.parts;
    const prefers = roster.presences.get(id)?.prefers;
    if (announcedRank(this.name, prefers) < rankIn(this.names, member.options.name)) return true;
    this.warn(
      member.options.preferredLeaders === undefined
        ? `it prefers ${prefers?.leader}. Give all members the same preferredLeader`
        : 'it has another list. Give all members the same preferredLeaders',
    );
    return false;
  }

  private warn(why: string): void {
    if (why !== this.lastWarning)
      this.parts.member.log('warn', `leadership does not move to the preferred leader ${this.name}: ${why}`);
    this.lastWarning = why;
  }
}
