import { failure, isCheckpointId, lostNodeAdvice } from '@quorate/interface';
import type { Failure, SharedStorage } from '@quorate/interface';
import { decodeHead, engineKey } from '@quorate/replica/internal';
import type { EngineDatabase } from './record-engine.ts';
import { decodeStoredHead } from './stored-head.ts';

/**
 * Returns the refusal of a database that is older than the node's journal. The partitions that it still fits would go on to take checkpoints,
 * which would be lost when the right database is put back.
 */
export function staleDatabase(database: EngineDatabase, storage: SharedStorage): Failure | undefined {
  for (const { member } of storage.replicas()) {
    const marked = storage.snapshotOf?.(member);
    if (marked === undefined || !isCheckpointId(marked.id, member)) continue;
    // A replica without a head may be no partition, or half dropped.
    const index = checkpointIndex(database, member) ?? marked.index;
    if (index >= marked.index) continue;
    const what = `the database is older than the journal: replica ${member} ends there at entry ${index}, but its log continues after entry ${marked.index}`;
    return failure('E_DATA_OLD', { fact: `${what}. Put the newest database back.`, advice: lostNodeAdvice }, 65);
  }
  return undefined;
}

function checkpointIndex(database: EngineDatabase, member: number): number | undefined {
  try {
    const value = database.get(`h${engineKey(member, true)}`);
    const stored = value && decodeStoredHead(value);
    const head = stored && decodeHead(stored.head);
    return typeof head === 'object' ? head.index : undefined;
  } catch {
    // The replica meets the same error when it starts, and reports it as damage.
    return undefined;
  }
}
