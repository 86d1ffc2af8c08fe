import type { MemberId } from '@quorate/interface';
import { hasQuorum } from '@quorate/interface/internal';
import type { Member } from '../member.ts';
import { isChanging } from '../membership/steps.ts';
import type { Links } from '../peers/links.ts';

/**
 * Returns Infinity unless the other voters that this member is connected to have a quorum without it. Members that would leave at the same
 * moment would each count on the other, so the result is otherwise this member's place in the order of leaving, from 0. The leader is last.
 */
export function spareRank<M>(member: Member<M>, links: Links<M>): number {
  const { self, core } = member.options;
  const { leader } = member;
  const { voters } = member.roster.config;
  const stays = (id: MemberId): boolean => id !== self && links.linkOf(id) !== undefined;
  if (leader === undefined || !hasQuorum(core, voters, stays, leader)) return Number.POSITIVE_INFINITY;
  return voters.filter((id) => id !== self && id !== leader && (self === leader || id < self)).length;
}

/** The rank for giving up a copy for good. During a change of members, a link may lead to a successor that has no copy yet. */
export function replaceRank<M>(member: Member<M>, links: Links<M>): number {
  return isChanging(member.roster.config) ? Number.POSITIVE_INFINITY : spareRank(member, links);
}

/** The rank for withdrawing because of a slow engine. A sole voter costs nobody a quorum, and its refusals say what is wrong. */
export function withdrawRank<M>(member: Member<M>, links: Links<M>): number {
  return member.roster.config.voters.length === 1 ? 0 : spareRank(member, links);
}
