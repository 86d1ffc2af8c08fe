import { at } from '@quorate/interface';
import type { CoreMember } from '../group/core-member.ts';
import type { Group } from '../group/group.ts';

/** Crashes all members but a quorum, which must then serve a read. No command helps it to find out what is committed. */
export function expectService<M>(group: Group<M>, quorum: readonly CoreMember<M>[]): void {
  for (const member of group.members) if (!quorum.includes(member)) group.crash(member.id);
  group.heal();
  for (const member of quorum) {
    member.syncs = true;
    member.sync();
  }
  const reader = at(quorum, 0);
  let context = reader.read();
  const isServed = (): boolean => {
    const result = reader.resultOf(context);
    if (result?.index !== undefined) return reader.appliedIndex >= result.index;
    if (result !== undefined) context = reader.read();
    return false;
  };
  group.until(isServed, 'a quorum serves a read without the other members, and without a new command');
}

/** Members that disagree about the voters count different quorums. */
export function expectOneConfig<M>(group: Group<M>): void {
  const votersOf = ({ status: { config } }: CoreMember<M>): string =>
    [config.voters, config.next?.voters ?? []].map((ids) => ids.toSorted((a, b) => a - b).join()).join(' to ');
  group.until(() => new Set(group.members.map(votersOf)).size === 1, 'all members agree on the voters');
}
