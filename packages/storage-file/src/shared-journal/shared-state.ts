import type { IncarnationProgress, Index, MemberId } from '@quorate/interface';
import { visitRecords } from '../format/batch-records.ts';
import { readSections } from '../format/shared-batch.ts';
import type { SectionHead } from '../format/shared-batch.ts';
import { createLogState, recordsInto } from '../journal/journal-state.ts';
import type { ChainState, FoundBatch, LogState } from '../journal/journal-state.ts';
import { createLogIndex } from '../journal/log-index.ts';

/** The member id in the sections of the directory's replica. No real member has it. */
export const directoryMember: MemberId = 0;

/** The durable state of one replica. */
export interface ReplicaState {
  readonly member: MemberId;
  readonly log: LogState;
  /**
   * The newest section that holds the replica's description, hard state and mark together. It is undefined before the creation is durable,
   * after a drop, and for the directory's replica, whose state every segment repeats.
   */
  base: { readonly description: Uint8Array; readonly generation: number } | undefined;
  /** What the replica needs of the journal. It is computed on demand, and reset by every section. */
  usage: { readonly bytes: number; readonly oldestGeneration: number } | undefined;
}

/**
 * The state that results from all durable batches of a shared journal.
 *
 * Recovery replays an unbroken suffix of all batches ever written. Whatever cancels a record (a truncation, a compaction, a newer entry or a
 * drop) was written after it, so it is replayed whenever that record is. Only live records ever need to be copied.
 */
export class SharedState implements ChainState {
  sequence = 0;
  chain = 0;
  firstGeneration = 1;
  ordinal = 0;
  readonly met: Map<MemberId, IncarnationProgress> = new Map();
  /** All replicas, including the directory's and those whose creation is queued. */
  readonly replicas: Map<MemberId, ReplicaState> = new Map();
  readonly directory: ReplicaState = this.replicaOf(directoryMember);

  /** Returns the state of a replica, and adds an empty one if there is none. */
  replicaOf(member: MemberId): ReplicaState {
    let replica = this.replicas.get(member);
    if (replica === undefined) {
      replica = { member, log: createLogState(this.met, createLogIndex(2)), base: undefined, usage: undefined };
      this.replicas.set(member, replica);
    }
    return replica;
  }

  lastIndex(): undefined {
    return undefined;
  }

  replay({ header, bytes }: FoundBatch): Index | undefined {
    const { generation, offset } = header;
    const found = readSections(bytes, header.bodyBytes);
    if (found === undefined) return undefined;
    this.ordinal = found.ordinal;
    for (const section of found.sections) {
      // A replica's description may come later than its first section in the suffix, because it was relocated.
      const replica = this.replicaOf(section.member);
      const { records, payloadBytes } = section;
      const recordsAt = offset + section.recordsAt;
      const location = { generation, offset: recordsAt, payloadAt: recordsAt + records.length, bytes: 0 };
      const visitor = recordsInto(this, replica.log, location);
      // A section records the replica's growth with the section included, so no mark may reset it.
      if (!visitRecords(records, payloadBytes, { ...visitor, mark: (json) => visitor.mark(json, true) })) return undefined;
      this.endSection(replica, section, generation);
    }
    return 0;
  }

  /** Applies the head of a durable section, after its records. */
  endSection(replica: ReplicaState, { description, isDropped }: SectionHead, generation: number): void {
    replica.usage = undefined;
    if (description !== undefined) replica.base = { description: new Uint8Array(description), generation };
    if (!isDropped) return;
    // Copies that were read before the drop find nothing left to copy.
    replica.base = undefined;
    replica.log.index.truncate(1);
    this.replicas.delete(replica.member);
  }
}
