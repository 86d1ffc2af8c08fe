import { sameEpoch } from '@quorate/interface';
import type { Config, Epoch, MemberId } from '@quorate/interface';
import type { ChangeLeader } from '../membership/change-leader.ts';
import { memberName } from '../membership/member-name.ts';
import type { MembershipParts } from '../membership/membership-parts.ts';
import type { Refusal } from '../membership/plan-change.ts';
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

/**
 * The leader's side of leadership transfers. A core rejects commands during a transfer, for an election timeout if it fails. So a
 * transfer starts only if the target has just answered a poll, reaches a quorum and has caught up.
 */
export class TransferLeader<M> {
  /** The election timeout, after which a core gives up a transfer. */
  readonly timeoutMs: number;
  private readonly parts: MembershipParts<M>;
  private readonly leader: ChangeLeader<M>;
  private attempt: { readonly to: MemberId; readonly epoch: Epoch; readonly atMs: number } | undefined;

  constructor(parts: MembershipParts<M>, leader: ChangeLeader<M>) {
    this.parts = parts;
    this.leader = leader;
    this.timeoutMs = parts.member.protocols.core.electionTimeoutMs ?? 1000;
  }

  /** Starts a transfer to `to`, or to the best voter if that is 0. Returns the reason if it does not. */
  start(to: MemberId, now: number): Refusal | undefined {
    const { member, roster } = this.parts;
    const { role } = member;
    if (role === undefined || !this.leader.isSettledLeader || to === member.options.self)
      return { code: 'E_NOT_LEADER', text: 'the leader has changed. Try again.' };
    const last = this.attempt !== undefined && sameEpoch(this.attempt.epoch, role.epoch) ? this.attempt : undefined;
    if (last !== undefined && now < last.atMs + this.timeoutMs)
      return { code: 'E_TRANSFERRING', text: 'a leadership transfer is in progress. Try again.' };
    // Commands get an election timeout between a failed transfer and the next one.
    if (last !== undefined && now < last.atMs + 2 * this.timeoutMs)
      return {
        code: 'E_TIMEOUT',
        text: `${memberName(roster.config, last.to)} did not take over within an election timeout. Check its log, and its links to the other voters.`,
      };
    const target = to === 0 ? this.bestTarget(now) : (this.problemOf(to, now) ?? to);
    if (typeof target !== 'number') return target;
    this.attempt = { to: target, epoch: role.epoch, atMs: now };
    member.step({ type: 'transfer', to: target });
    return undefined;
  }

  /** Polls the members, and returns why one of them cannot take over now. Returns undefined if it can. */
  problemOf(id: MemberId, now: number): Refusal | undefined {
    const { roster, links } = this.parts;
    const { poll } = this.leader;
    const problem = targetProblem(roster.config, id);
    if (problem !== undefined) return problem;
    poll.ask(now);
    const name = memberName(roster.config, id);
    if (poll.hasSlowDisk(id))
      return {
        code: 'E_NOT_CAUGHT_UP',
        text: `the disk of ${name} has recently fallen behind. Try again later, or choose another voter.`,
      };
    if (poll.lacksQuorum(id))
      return { code: 'E_UNAVAILABLE', text: `${name} reaches too few voters to lead. Check its links, or choose another voter.` };
    // A release without membership changes answers no polls, so its link is the only sign of life.
    if (poll.hasCaughtUp(id) || (!this.parts.features.has(id, 'membership') && links.linkOf(id) !== undefined)) return undefined;
    return poll.isAlive(id)
      ? { code: 'E_NOT_CAUGHT_UP', text: `${name} has not caught up. Try again later, or choose another voter.` }
      : { code: 'E_UNAVAILABLE', text: `${name} is down, or the leader cannot reach it. Start it, or choose another voter.` };
  }

  /** Sorts transfer targets in the order of `preferredLeaders`, if that is set. Those that are known to be behind come last. */
  ranked(ids: readonly MemberId[]): readonly MemberId[] {
    const { member, roster } = this.parts;
    const { preferredLeaders } = member.options;
    if (preferredLeaders === undefined) return ids;
    const isBehind = (id: MemberId): number => Number(this.leader.poll.isKnownBehind(id, member.now()));
    const rank = (id: MemberId): number => rankIn(preferredLeaders, memberName(roster.config, id));
    return ids.toSorted((a, b) => isBehind(a) - isBehind(b) || rank(a) - rank(b));
  }

  private bestTarget(now: number): MemberId | Refusal {
    const { member, roster } = this.parts;
    const { poll } = this.leader;
    const ready = roster.config.voters
      .filter((id) => id !== member.options.self && this.problemOf(id, now) === undefined)
      .toSorted((a, b) => poll.appliedBy(b) - poll.appliedBy(a));
    const [best] = this.ranked(ready);
    return best ?? { code: 'E_UNAVAILABLE', text: 'no other voter is running and has caught up. Start one, and try again.' };
  }
}
