import type { AnswerReader, ApplySink, MemoryUse, SnapshotSink, Stamp } from '@quorate/interface';
import { noMemory } from '@quorate/replica/internal';
import type { LogEntry } from '../format/commands.ts';
import type { StepResult } from '../format/fields.ts';
import { decodeQuery } from '../format/queries.ts';
import type { Query } from '../format/queries.ts';
import { encodeReply } from '../format/replies.ts';
import type { Reply } from '../format/replies.ts';
import type { Key } from '../keys.ts';
import { maxResultBytes } from '../limits.ts';
import { absent, firstObstacle } from '../partition/answer-query.ts';
import { GuardedPartition } from '../partition/guarded-partition.ts';
import type { RecordFunction } from '../partition/record-function.ts';
import type { DiskRecords } from './disk-records.ts';
import { PartitionEngine } from './partition-engine.ts';
import { fewKeys, ReadAhead } from './read-ahead.ts';
import type { RecordStore } from './record-store.ts';

/** A partition whose records are in its node's database. Any read may wait for the disk, so large ones are spread over several turns. */
export class DurablePartition extends GuardedPartition {
  readonly durable: PartitionEngine;
  readonly readAhead: ReadAhead = new ReadAhead(this);
  private readonly store: RecordStore;

  constructor(recordFunction: RecordFunction, triesCommands: boolean, store: RecordStore) {
    super(recordFunction, triesCommands);
    this.store = store;
    this.durable = new PartitionEngine(this, store);
  }

  read(request: Uint8Array): Uint8Array | AnswerReader {
    const query = decodeQuery(request);
    if (query.ask !== 'get' || this.isQuick(query)) return encodeReply(this.answer(query));
    const view = (this.state.records as DiskRecords).clone();
    const { lastDeletion } = this.state;
    const results: StepResult[] = [];
    let resultBytes = 0;
    let rest: Uint8Array | undefined;
    const reader = {
      bytes: undefined as number | undefined,
      next: (maxBytes: number): Uint8Array | undefined => {
        for (const isOver = this.store.timer(0.5); rest === undefined;) {
          const result = view.get(query.keys[results.length] as Key) ?? absent;
          resultBytes += result.bytes?.length ?? 0;
          if (resultBytes > maxResultBytes) rest = encodeReply({ is: 'too-large' });
          else if (results.push(result) === query.keys.length) rest = encodeReply({ is: 'read', results, lastDeletion });
          else if (isOver()) return new Uint8Array(0);
        }
        reader.bytes ??= rest.length;
        const chunk = rest.subarray(0, maxBytes);
        rest = rest.subarray(chunk.length);
        return chunk.length === 0 ? undefined : chunk;
      },
      close: () => view.close(),
    };
    return reader;
  }

  override answerSoon(query: Query): Reply | undefined {
    return query.ask !== 'get' || this.isQuick(query) ? this.answer(query) : undefined;
  }

  override loadTop(lowest: Key, maxBytes: number): boolean {
    return this.readAhead.top(lowest, maxBytes);
  }

  /** Overlays and caches have a budget of their own. */
  override memoryUse(): MemoryUse {
    return noMemory;
  }

  override snapshot(): never {
    throw new Error('the records of this partition are on disk. Take a checkpoint and export it.');
  }

  override restore(): SnapshotSink {
    return this.durable.restore((state) => this.replaceState(state));
  }

  protected override applyEntry(entry: LogEntry, stamp: Stamp, out: ApplySink): void {
    const load = this.readAhead.forCommand(entry.command);
    if (load === undefined) return super.applyEntry(entry, stamp, out);
    const step = (): boolean => {
      if (!load()) return false;
      super.applyEntry(entry, stamp, out);
      this.readAhead.applied();
      return true;
    };
    while (!step()) if (out.goOn !== undefined) return out.goOn(step);
  }

  /** True if a read is blocked, or its records could be read into the cache within a time slice. */
  private isQuick({ keys, isLocal }: Extract<Query, { ask: 'get' }>): boolean {
    const { state } = this;
    if (keys.length <= fewKeys || firstObstacle(state, keys, isLocal) !== undefined) return true;
    const isOver = this.store.timer();
    return keys.every((key) => {
      state.records.get(key);
      return !isOver();
    });
  }
}
