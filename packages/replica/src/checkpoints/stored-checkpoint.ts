import type { Index, SnapshotMeta } from '@quorate/interface';
import type { ReplicaState } from '../snapshots/snapshot-format.ts';

/** A checkpoint that is durable in the engine. */
export interface StoredCheckpoint extends Pick<ReplicaState, 'ordinal' | 'clusterMs' | 'version' | 'tenure' | 'commandIds'> {
  readonly index: Index;
  /** The replica's section of its snapshot. */
  readonly section: Uint8Array;
  /** Undefined if it is not offered to peers: it was taken without a running core, or the marked snapshot is as new. */
  readonly meta: SnapshotMeta | undefined;
}
