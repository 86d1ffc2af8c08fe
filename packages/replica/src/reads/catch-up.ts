import type { LinkId, RoleChange } from '@quorate/interface';
import type { Uses } from '../components.ts';
import type { Links } from '../peers/links.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Reads } from './reads.ts';
import type { SnapshotPull } from '../snapshots/snapshot-pull.ts';
import type { Snapshots } from '../snapshots/snapshots.ts';

interface CatchUpParts<M> {
  readonly member: ReplicaContext<M>;
  readonly links: Uses<Links<M>, 'watch' | 'linkOf'>;
  readonly reads: Uses<Reads<M>, 'confirm'>;
  readonly snapshots: Uses<Snapshots<M>, 'doing'>;
  readonly pull: Uses<SnapshotPull<M>, 'meta'>;
}

/**
 * Finds out when the member has applied everything that was committed when it last (re)connected
 * to the leader. To find that point it requests a read index, because that works the same in every protocol and only a leader
 * with a quorum grants one.
 */
export class CatchUp<M> {
  isDone = false;
  private readonly parts: CatchUpParts<M>;
  private role: RoleChange | undefined;
  private link: LinkId | undefined;
  private silences = 0;
  private isRequestPending = false;
  /** True if the member may have missed entries since it requested the read index. */
  private isOutdated = false;

  constructor(parts: CatchUpParts<M>) {
    this.parts = parts;
  }

  get isWaiting(): boolean {
    return !this.isDone;
  }

  /**
   * Resets `isDone` if contact with the leader was interrupted, and requests a new read index. Called once per turn, after the
   * core's effects.
   */
  proceed(): void {
    const { member, links, reads, snapshots, pull } = this.parts;
    const { role } = member;
    const link = role?.leader === undefined ? undefined : links.linkOf(role.leader);
    const needsSnapshot = pull.meta !== undefined || snapshots.doing === 'restoring';
    if (role !== this.role || link !== this.link || links.watch.silences !== this.silences || needsSnapshot) {
      this.role = role;
      this.link = link;
      this.silences = links.watch.silences;
      this.isOutdated = true;
      this.isDone = false;
    }
    if (this.isDone || this.isRequestPending || needsSnapshot || member.state !== 'running') return;
    if (link === undefined && !(member.leading && role?.settled === true)) return;
    this.isRequestPending = true;
    this.isOutdated = false;
    reads.confirm(() => {
      this.isRequestPending = false;
      this.isDone = !this.isOutdated;
      if (this.isOutdated) member.request();
    });
  }
}
