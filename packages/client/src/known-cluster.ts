import type { MemberId } from '@quorate/interface';
import type { Hello } from '@quorate/runtime';

/**
 * Recognizes the cluster that a client has met. The cluster id is computed from the settings, so a cluster that starts again without its
 * data has the same one. Only its history differs.
 */
export class KnownCluster {
  id: string;
  history: string | undefined;
  /** The data directory of each member. They stand in for a history that is not agreed on yet, or that an older release does not tell. */
  readonly #disks = new Map<MemberId, string>();

  constructor(id: string) {
    this.id = id;
  }

  /** Returns the reason if the hello comes from another cluster. */
  mismatch({ clusterId, history, member, diskId }: Hello): string | undefined {
    if (this.id !== '' && clusterId !== this.id)
      return `is in cluster ${clusterId}, not in ${this.id}. Correct the endpoints; after a restore, create a new client`;
    const hasBoth = history !== undefined && this.history !== undefined;
    if (hasBoth ? history === this.history : diskId === (this.#disks.get(member) ?? diskId)) return undefined;
    return 'has the settings of the cluster that this client knows, but not its data. Start the members with their data directories, or accept the loss, and create a new client';
  }

  met({ clusterId, history, member, diskId }: Hello): void {
    this.id = clusterId;
    this.history ??= history;
    this.#disks.set(member, diskId);
  }
}
