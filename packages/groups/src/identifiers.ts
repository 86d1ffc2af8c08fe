import type { MemberId } from '@quorate/interface';

/** A node's id, which is the id of its member in the directory group. A node with a new data directory has a new id. */
export type NodeId = MemberId;

/** A group's id. The directory assigns it, and never reuses it. A restored or revived group keeps its name, but gets a new id. */
export type GroupId = number;

/** Returns the peer URL of a replica in its group's configuration. */
export function replicaUrl(node: NodeId, member: MemberId): string {
  return `node://${node}/${member}`;
}

/** Returns the ids in a replica's URL, or undefined if it is no such URL. */
export function parseReplicaUrl(url: string | undefined): { readonly node: NodeId; readonly member: MemberId } | undefined {
  const match = /^node:\/\/(\d{1,15})\/(\d{1,15})$/u.exec(url ?? '');
  return match === null ? undefined : { node: Number(match[1]), member: Number(match[2]) };
}
