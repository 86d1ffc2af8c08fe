import type { MemberId } from '@quorate/interface';
import type { MembershipParts } from '../membership/membership-parts.ts';
import { targetRoleOf } from '../membership/steps.ts';
import { announcedRank, preferredNames, rankIn, rankOf } from './preference.ts';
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
  private readonly transfers: TransferLeader<M>;
  private healthySinceMs: number | undefined;
  private lastWarning: string | undefined;

  constructor(parts: MembershipParts<M>, name: string, transfers: TransferLeader<M>) {
    this.parts = parts;
    this.name = name;
    this.names = preferredNames(parts.member.options);
    this.transfers = transfers;
  }

  /** Called at least after every change of the role or the configuration. Returns true if it needs another call after a poll. */
  proceed(now: number): boolean {
    const { member, roster } = this.parts;
    const id = roster.config.members.find(({ name, becomes }) => name === this.name && becomes?.leaves !== true)?.id;
    const { healthySinceMs = now } = this;
    this.healthySinceMs = undefined;
    if (!this.transfers.isSettledLeader || id === member.options.self) return false;
    if (id === undefined || targetRoleOf(roster.config, id) !== 'voter') {
      this.warn(id === undefined ? 'no member has that name' : 'it is a learner');
      return false;
    }
    const rank = rankIn(this.names, this.name);
    if (rank >= rankIn(this.names, member.options.name)) return false;
    const { successors, history, timeoutMs } = this.transfers;
    if (!this.agrees(id) || successors.problemOf(id, now) !== undefined || successors.avoids(id)) return true;
    const failures = history.failuresOf(
      id,
      stableTimeouts * timeoutMs,
      (other) => rankOf(member.options, roster.config, other) < rank,
    );
    const waitMs = healthyTimeouts * timeoutMs * 2 ** Math.min(failures, maxDoublings);
    if (now < healthySinceMs + waitMs || roster.config.next !== undefined || this.transfers.start(id, now) !== undefined)
      this.healthySinceMs = healthySinceMs;
    else member.log('info', `transferring leadership to the preferred leader ${this.name}`, id);
    return true;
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
