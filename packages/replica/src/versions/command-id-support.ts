import type { MemberId, Presence } from '@quorate/interface';
import type { Member } from '../member.ts';
import { memberName } from '../membership/member-name.ts';

/**
 * Replaces the last random digits of the disk id of a data directory that is created by a release with command ids. Members store their
 * peers' disk ids, so they know this of a peer that is down.
 */
export const commandIdDiskMark = '00001d01';

/**
 * Says why a command with an id must not be written, or returns undefined if it may. An older release cannot read such an entry. Like a
 * new cluster for its first version, this check does not wait for a member that has never connected. If that member turns out to be
 * older, it is refused until it is upgraded.
 */
export function commandIdObstacle<M>(member: Member<M>): string | undefined {
  const { roster, identity, options } = member;
  for (const { id, diskId: listed } of [...roster.config.members, ...(roster.config.next?.members ?? [])]) {
    if (id === options.self) continue;
    const diskId = identity?.peerDisks.get(id) ?? listed;
    if (roster.presences.has(id)) {
      const obstacle = olderPeer(member, id);
      if (obstacle !== undefined) return obstacle;
    } else if (diskId !== '' && !diskId.includes(commandIdDiskMark))
      return `${needs}, and ${memberName(roster.config, id)} has not connected since this member started. Start it with this release, or remove it.`;
  }
  return undefined;
}

/** Like {@link commandIdObstacle}, for one peer that is connected. */
export function olderPeer<M>({ roster }: Member<M>, peer: MemberId): string | undefined {
  if (roster.presences.get(peer)?.takesCommandIds === true) return undefined;
  return `${needs}, and ${memberName(roster.config, peer)} runs an older release. Upgrade it.`;
}

/** True if the member's release can change its protocol. That came in the same release as command ids, so the hello needs no further field. */
export function readsEras(presence: Presence | undefined): boolean {
  return presence?.takesCommandIds === true;
}

const needs = 'the option "id" needs the support of every member';
