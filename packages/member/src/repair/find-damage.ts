import { failure, isFailure, lostDataAdvice } from '@quorate/interface';
import type { ExpectedIdentity, Failure, Recovered, SnapshotMeta, Storage } from '@quorate/interface';
import { withOpenStorage } from '../bootstrap/stored-member.ts';

const chunkBytes = 1_048_576;

/**
 * Reads what a start would read, and returns the first failure. A start that fails has used up the program's transport and state machine, so
 * an embedded member must find damage before it.
 */
export async function findDamage(storage: Storage, expected: ExpectedIdentity): Promise<Failure | undefined> {
  const result = await withOpenStorage(storage, expected, async () => {
    const recovered = await new Promise<Recovered | Failure>((resolve) => storage.journal.open(resolve));
    if (isFailure(recovered)) return recovered;
    if (recovered.damaged.length > 0) return failure('E_DATA_DAMAGED', `the journal has corrupt entries. ${lostDataAdvice}`, 65);
    const lives = await new Promise((resolve) => (storage.readLives ? storage.readLives(resolve) : resolve(undefined)));
    return isFailure(lives) ? lives : recovered.snapshot && snapshotDamage(storage, recovered.snapshot);
  });
  return isFailure(result) ? result : undefined;
}

/** The store verifies what it reads. */
async function snapshotDamage({ snapshots }: Storage, { id, bytes }: SnapshotMeta): Promise<Failure | undefined> {
  const missing = failure(
    'E_SNAP_MISSING',
    `snapshot ${id}, which the journal continues from, is missing. ${lostDataAdvice}`,
    65,
  );
  const listed = await new Promise<readonly SnapshotMeta[] | Failure>((resolve) => snapshots.list(resolve));
  if (isFailure(listed)) return listed;
  const isListed = listed.some((meta) => meta.id === id);
  for (let offset = 0; offset < bytes; offset += chunkBytes) {
    const chunk = await new Promise<Uint8Array | Failure>((resolve) => snapshots.read(id, offset, chunkBytes, resolve));
    if (isFailure(chunk)) return isListed || chunk.code === 'E_SNAP_DAMAGED' || chunk.code === 'E_VERSION' ? chunk : missing;
  }
  return undefined;
}
