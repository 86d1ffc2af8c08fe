import type { MemoryUse } from '@quorate/interface';
import type { GroupId } from '@quorate/groups/assembly';
import type { StoredRecord } from '../format/fields.ts';
import type { PageQuery } from '../format/queries.ts';
import type { Reply } from '../format/replies.ts';
import type { Key } from '../keys.ts';
import { recordHeapBytes } from '../limits.ts';
import { answerQuery } from '../partition/answer-query.ts';
import { PartitionState, sizeOf } from '../partition/partition-state.ts';
import { isOnDisk, scan } from '../partition/records.ts';
import type { RangeImage } from './space-image.ts';

/** Identifies the state of the range that a partition serves. A partition never returns to an earlier mark. */
export type Mark = Omit<RangeImage, 'readPage'>;

/** The records of a partition at one moment. It shares them with the replica, and so needs memory only for those that change later. */
export class Pin {
  readonly round: number;
  readonly mark: Mark;
  /** The partition that was given the keys above the mark's range. */
  readonly next: GroupId | undefined;
  /** The memory of the records that only the pin still holds. */
  use: MemoryUse = { heapBytes: 0, totalBytes: 0 };
  /** The replica's state, while that shares records with the pin. */
  source: PartitionState | undefined;
  private readonly image: PartitionState;
  private readonly wholeUse: MemoryUse;

  constructor(round: number, state: PartitionState, kindVersion: number) {
    const { start, servedEnd, lastVersion, lastDeletion, generation } = state;
    // The new owner of a closed slice may be serving it already.
    const end = state.isShut ? start : servedEnd;
    let [bytes, records] = end === start ? [0, 0] : [state.bytes, state.records.size];
    for (const [key, record] of end === start ? [] : scan(state.records, { start: end, end: state.end }, false))
      if (record !== null) [bytes, records] = [bytes - sizeOf(key, record.bytes), records - 1];
    const overhead = recordHeapBytes * state.records.size;
    this.round = round;
    this.mark = { start, end, lastVersion, lastDeletion, kindVersion, ...(generation > 0 && { generation }), bytes, records };
    this.next = (servedEnd < state.end ? state.closing : state.handedOver.at(-1))?.to;
    this.image = Object.assign(new PartitionState(), { start, end, records: state.records.clone() });
    if (isOnDisk(state.records)) {
      // The database keeps the old records, and the pin only those that were not stored yet.
      const { bytes: unstored } = state.records.owner;
      this.use = this.wholeUse = { heapBytes: unstored, totalBytes: unstored };
    } else {
      this.wholeUse = { heapBytes: overhead + state.keyBytes, totalBytes: overhead + state.storedBytes };
      this.source = state;
      state.discardListeners.add(this.onDiscard);
    }
  }

  get isOnDisk(): boolean {
    return isOnDisk(this.image.records);
  }

  readPage(query: PageQuery): Reply {
    return answerQuery(this.image, { ...query, ask: 'page', isLocal: true }, this.mark.kindVersion);
  }

  close(): void {
    this.detach();
    if (isOnDisk(this.image.records)) this.image.records.close();
  }

  /** Must be called when the replica's state is gone. */
  detach(): void {
    this.source?.discardListeners.delete(this.onDiscard);
    this.source = undefined;
    this.use = this.wholeUse;
  }

  private readonly onDiscard = (key: Key, { version, bytes }: StoredRecord): void => {
    if (version > this.mark.lastVersion) return;
    const heapBytes = recordHeapBytes + key.length;
    this.use = { heapBytes: this.use.heapBytes + heapBytes, totalBytes: this.use.totalBytes + heapBytes + bytes.length };
  };
}
