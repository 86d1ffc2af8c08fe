import type { GroupId, NodeContext } from '@quorate/groups/assembly';

/** False if handing records from one partition to another would add them to a full node. An adoption is never refused, so it must wait. */
export function hasRoomFor({ directory, memory }: NodeContext, source: GroupId, target: GroupId): boolean {
  const nodesOf = (group: GroupId): number[] => directory.groups.get(group)?.replicas.map(({ node }) => node) ?? [];
  const own = nodesOf(source);
  return nodesOf(target).every((node) => own.includes(node) || memory?.hasRoom(node) !== false);
}
