import { invariant } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import type { GroupId } from '../identifiers.ts';
import type { GroupRecord } from './records.ts';

interface Directory {
  readonly lastGroup: GroupId;
  readonly lastMember: MemberId;
  readonly groups: ReadonlyMap<GroupId, GroupRecord>;
  readonly names: ReadonlyMap<string, GroupRecord>;
}

/** Asserts what nodes rely on when they create and delete replicas, before the directory stores a group's record. */
export function assertGroupChange({ lastGroup, lastMember, groups, names }: Directory, group: GroupRecord): void {
  const { id, replicas, seeding } = group;
  invariant(id <= lastGroup && replicas.every(({ member }) => member <= lastMember), 'an id in use must not be issued again');
  invariant(seeding !== undefined || (names.get(group.name)?.id ?? id) === id, 'a name must belong to one group');
  const before = groups.get(id);
  if (before === undefined) return;
  invariant(group.revision >= before.revision, "a group's revision must never fall");
  invariant((group.partition?.start ?? '') <= (before.partition?.start ?? ''), "a partition's lowest key must never rise");
  invariant(replicas.length > 0 || before.replicas.length === 0, 'a placed group must keep a replica');
  for (const { member, node, genesis } of before.replicas) {
    const now = replicas.find((replica) => replica.member === member);
    if (now === undefined) invariant(group.revision > before.revision, 'the removal of a replica must outdate all plans');
    else invariant(now.node === node && (genesis ?? now.genesis) === now.genesis, 'a replica must keep its node and its genesis');
  }
}
