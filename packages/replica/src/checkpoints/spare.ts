import type { Member } from '../member.ts';
import type { Links } from '../peers/links.ts';

/** True if the other voters that this member is connected to have a quorum without it. */
export function isSpare<M>(member: Member<M>, links: Links<M>): boolean {
  const { self, core } = member.options;
  const { voters } = member.roster.config;
  const others = voters.filter((id) => id !== self && links.linkOf(id) !== undefined);
  return member.leader !== undefined && others.length >= (core.votersNeeded?.(voters.length) ?? (voters.length >> 1) + 1);
}
