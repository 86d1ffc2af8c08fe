import type { Config, MemberId } from '@quorate/interface';
import type { Uses } from '../components.ts';
import type { IncarnationTracker } from '../incarnations/incarnation-tracker.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { PeerAdmission } from './admission.ts';
import type { Links } from './links.ts';

/** While a member is down, the records of this many removed members wait for its return. */
const maxWaiting = 8;

interface RemovedParts<M> {
  readonly member: ReplicaContext<M>;
  readonly catchUp: { readonly isDone: boolean };
  readonly links: Uses<Links<M>, 'linkOf'>;
  readonly admission: Uses<PeerAdmission<M>, 'forgetDisks'>;
  readonly tracker: Uses<IncarnationTracker<M>, 'peers' | 'forget'>;
}

/**
 * Drops the disk ids and incarnations of removed members, so that files and messages do not grow with each replacement. A removed member
 * stays refused, because its id is in no later configuration.
 */
export class RemovedMembers<M> {
  private readonly parts: RemovedParts<M>;
  /** The last configuration that has left nothing to forget. */
  private tidied: Config | undefined;

  constructor(parts: RemovedParts<M>) {
    this.parts = parts;
  }

  proceed(): void {
    const { member, catchUp, links, admission, tracker } = this.parts;
    const { roster, identity, options } = member;
    // Before the member has caught up, a peer that its configuration lacks may have been added instead.
    if (roster.config === this.tidied || !catchUp.isDone || member.state !== 'running') return;
    const isRemoved = (id: MemberId): boolean => roster.info(id) === undefined && !roster.presences.has(id);
    const disks = [...(identity?.peerDisks.keys() ?? [])];
    // Having no disk id at all means that a member has never met a peer, so the last record stays.
    const lastDisk = disks.every(isRemoved) ? disks.at(-1) : undefined;
    const removed = [...new Set([...disks, ...tracker.peers()])].filter((id) => isRemoved(id) && id !== lastDisk);
    if (removed.length > 0) {
      // The incarnations of a removed member can still show that a member which is down has another history.
      const hasMetAll = roster.config.members.every(({ id }) => id === options.self || links.linkOf(id) !== undefined);
      if (!hasMetAll && removed.length <= maxWaiting) return;
      tracker.forget(removed);
      admission.forgetDisks(removed);
    }
    this.tidied = roster.config;
  }
}
