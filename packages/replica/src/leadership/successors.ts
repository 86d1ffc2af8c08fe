import type { Config, MemberId, RoleChange } from '@quorate/interface';
import { memberName } from '../membership/member-name.ts';
import type { MembershipParts } from '../membership/membership-parts.ts';
import type { Refusal } from '../membership/plan-change.ts';
import type { ProgressPoll } from '../membership/progress-poll.ts';
import { roleOf, targetRoleOf } from '../membership/steps.ts';
import { rankIn } from './preference.ts';

/** Returns why the configuration does not let a member lead, or undefined if it does. */
export function targetProblem(config: Config, id: MemberId): Refusal | undefined {
  const name = memberName(config, id);
  if (roleOf(config, id) === 'voter')
    return targetRoleOf(config, id) === 'voter'
      ? undefined
      : { code: 'E_USAGE', text: `${name} is about to lose its vote. Choose another voter.` };
  return targetRoleOf(config, id) === 'voter'
    ? { code: 'E_NOT_CAUGHT_UP', text: `${name} is a learner until it has caught up. Try again when it is a voter.` }
    : { code: 'E_USAGE', text: `${name} is a learner, which cannot lead. Promote it first, or choose a voter.` };
}

/** Round trips that differ by less than this are noise. */
const distanceStepMs = 10;

/** Consecutive calls of `choose`. Only replies to `round` or a later poll count, because a member may have frozen since an earlier one. */
interface Search {
  readonly role: RoleChange | undefined;
  readonly round: number;
  readonly beganMs: number;
  askedMs: number;
}

/** The rule by which a leader chooses who takes over: a voter that has just answered a poll, reaches a quorum and has caught up. */
export class Successors<M> {
  private readonly parts: MembershipParts<M>;
  private readonly poll: ProgressPoll<M>;
  private search: Search | undefined;

  constructor(parts: MembershipParts<M>, poll: ProgressPoll<M>) {
    this.parts = parts;
    this.poll = poll;
  }

  /** The other voters that have a link, and that the configuration lets lead. */
  candidates(among?: readonly MemberId[]): readonly MemberId[] {
    const { roster, links } = this.parts;
    return (among ?? roster.config.voters).filter(
      (id) => links.linkOf(id) !== undefined && targetProblem(roster.config, id) === undefined,
    );
  }

  /**
   * Polls the voters, and returns the best one that can take over now. It must be called again until it returns one. Those in `failed`
   * come last, in that order, and slow ones just before. A better one is awaited for half an election timeout, because it may only be
   * further away. Of equally good ones the nearest is taken, because the callers are probably near this leader.
   */
  choose(now: number, failed: readonly MemberId[] = [], among?: readonly MemberId[]): MemberId | undefined {
    const { poll } = this;
    const { round, beganMs } = this.searchAt(now);
    const compare = (a: MemberId, b: MemberId): number =>
      failed.lastIndexOf(a) - failed.lastIndexOf(b) ||
      Number(this.avoids(a)) - Number(this.avoids(b)) ||
      this.rank(a) - this.rank(b);
    const distance = (id: MemberId): number => Math.floor(poll.roundTripMs(id) / distanceStepMs);
    const sorted = this.candidates(among).toSorted(
      (a, b) => compare(a, b) || distance(a) - distance(b) || poll.appliedBy(b) - poll.appliedBy(a),
    );
    const best = sorted.find((id) => this.problemOf(id, now) === undefined && poll.hasAnswered(id, round));
    // Earlier polls may have shown already that a voter is unfit.
    const isAwaited = (id: MemberId): boolean =>
      now < (this.problemOf(id, now) === undefined ? beganMs : poll.sinceMs) + poll.timeoutMs / 2;
    return best !== undefined && sorted.some((id) => compare(id, best) < 0 && isAwaited(id)) ? undefined : best;
  }

  /** True if a member is slow, so that it leads only if it is named, or no other can. */
  avoids(id: MemberId): boolean {
    return this.parts.member.options.keepSlowLeader !== true && this.poll.isSlow(id);
  }

  /** For a leader that must leave although no voter is fit: the one that has applied the most, if any answers and reaches a quorum. */
  lastResort(among?: readonly MemberId[]): MemberId | undefined {
    const { poll } = this;
    return this.candidates(among)
      .filter((id) => poll.isAlive(id) && !poll.lacksQuorum(id))
      .toSorted((a, b) => Number(this.avoids(a)) - Number(this.avoids(b)) || poll.appliedBy(b) - poll.appliedBy(a))[0];
  }

  /** Polls the members, and returns why one of them cannot take over now. Returns undefined if it can. */
  problemOf(id: MemberId, now: number): Refusal | undefined {
    const { member, roster, links } = this.parts;
    const { poll } = this;
    const problem = targetProblem(roster.config, id);
    if (problem !== undefined) return problem;
    poll.ask(now);
    const name = memberName(roster.config, id);
    if (member.failedMembers.has(id))
      return { code: 'E_NOT_CAUGHT_UP', text: `${name} could not apply a patch. See its log, or choose another voter.` };
    if (member.standing.wrong.includes(id))
      return { code: 'E_NOT_CAUGHT_UP', text: `the state of ${name} is wrong. See its log, or choose another voter.` };
    if (poll.hasSlowDisk(id))
      return {
        code: 'E_NOT_CAUGHT_UP',
        text: `the disk of ${name} has recently fallen behind. Try again later, or choose another voter.`,
      };
    if (poll.lacksQuorum(id))
      return { code: 'E_UNAVAILABLE', text: `${name} reaches too few voters to lead. Check its links, or choose another voter.` };
    const link = links.linkOf(id);
    if (poll.isCurrent(id)) return undefined;
    // A poll may wait behind the entries on a link that has become narrow.
    return poll.isAlive(id) || (link !== undefined && member.options.transport.queuedBytes(link) > 0)
      ? { code: 'E_NOT_CAUGHT_UP', text: `${name} has not caught up. Try again later, or choose another voter.` }
      : { code: 'E_UNAVAILABLE', text: `${name} is down, or the leader cannot reach it. Start it, or choose another voter.` };
  }

  private searchAt(now: number): Search {
    const { role } = this.parts.member;
    const { poll } = this;
    if (this.search === undefined || this.search.role !== role || now >= this.search.askedMs + poll.timeoutMs)
      this.search = { role, round: poll.askNow(now), beganMs: now, askedMs: now };
    this.search.askedMs = now;
    return this.search;
  }

  private rank(id: MemberId): number {
    const { member, roster } = this.parts;
    return rankIn(member.options.preferredLeaders, memberName(roster.config, id));
  }
}
