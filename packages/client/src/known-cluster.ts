import type { Hello, MemberId } from '@quorate/interface';

/** Why a member is refused. Unless `isFinal`, it may yet turn out to be a single member that has lost its data. */
interface Mismatch {
  readonly text: string;
  readonly isFinal: boolean;
}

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

  /** Returns undefined unless the hello comes from another cluster. */
  mismatch({ clusterId, history, member, diskId }: Hello): Mismatch | undefined {
    if (this.id !== '' && clusterId !== this.id) {
      const text = `is in cluster ${clusterId}, not in ${this.id}. Correct the endpoints; after a restore, create a new client`;
      return { text, isFinal: true };
    }
    const hasBoth = history !== undefined && this.history !== undefined;
    if (hasBoth ? history === this.history : diskId === (this.#disks.get(member) ?? diskId)) return undefined;
    const text =
      'has the settings of the cluster that this client knows, but not its data. Start the members with their data directories, or accept the loss, and create a new client';
    return { text, isFinal: hasBoth || this.history === undefined };
  }

  met({ clusterId, history, member, diskId }: Hello): void {
    this.id = clusterId;
    this.history ??= history;
    this.#disks.set(member, diskId);
  }
}
