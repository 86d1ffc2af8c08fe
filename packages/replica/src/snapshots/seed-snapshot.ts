import type { Crc32 } from '@quorate/interface';
import { snapshotTrailerBytes, splitReplicaState } from './snapshot-format.ts';
import type { ReplicaState } from './snapshot-format.ts';

/**
 * Yields the bytes of the snapshot that a new cluster starts from: the replica's header, the state machine's `state`, and the
 * checksum. It has what the cluster inherits, and no sessions. `version` becomes the active state machine version.
 */
export function* seedSnapshot(
  inherited: Omit<ReplicaState, 'wallMs' | 'sessions'>,
  state: Iterable<Uint8Array>,
  crc32: Crc32,
): Generator<Uint8Array, void> {
  // A `wallMs` of 0 means that no command was applied yet, so the members treat the cluster as new and may activate their own
  // version (see `VersionNegotiator`).
  const { head, ids } = splitReplicaState({ ...inherited, wallMs: 0, sessions: [] });
  let checksum = 0;
  for (const chunks of [[head], ids, state])
    for (const chunk of chunks) {
      checksum = crc32(chunk, checksum);
      yield chunk;
    }
  const trailer = new Uint8Array(snapshotTrailerBytes);
  new DataView(trailer.buffer).setUint32(0, checksum, true);
  yield trailer;
}
