import { failure, invariant, isFailure } from '@quorate/interface';
import type { Checkpoint, CheckpointExport, DurableContext, DurableState, Failure, SnapshotSink } from '@quorate/interface';
import type { StoredEntry } from '../format/fields.ts';
import { endOfKeys, prefixEnd, successor } from '../keys.ts';
import type { Key } from '../keys.ts';
import {
  leadingBlocks,
  loneRecordsBytes,
  readLoneRecords,
  restoreBlocks,
  restoreSnapshot,
} from '../partition/partition-snapshot.ts';
import { PartitionState } from '../partition/partition-state.ts';
import { DiskRecords } from './disk-records.ts';
import type { DurablePartition } from './durable-partition.ts';
import type { RecordStore } from './record-store.ts';
import { RecordView } from './record-view.ts';
import { decodeStoredHead, encodeStoredHead } from './stored-head.ts';
import type { StoredHead } from './stored-head.ts';

// The database has the head of a replica under `h` and its key, and its records under `r`, its key and a generation. A restore fills a new
// generation, and the next checkpoint makes that the current one by storing the head.

const newer = failure('E_VERSION', 'a newer release has written the records of a partition. Upgrade this node.', 65);

/** Opens, stores, exports and restores the state of a partition in its node's database. */
export class PartitionEngine implements DurableState {
  /** Those of the machine's state, while the engine is open. */
  records: DiskRecords | undefined;
  private readonly machine: DurablePartition;
  private readonly store: RecordStore;
  private context: DurableContext = { key: '', onPressure() {}, onFailure() {} };
  private restoring: DiskRecords | undefined;
  /** The generation of the last checkpoint. */
  private storedPrefix: string | undefined;

  constructor(machine: DurablePartition, store: RecordStore) {
    this.machine = machine;
    this.store = store;
  }

  open(context: DurableContext, done: (head: Uint8Array | 'empty' | Failure) => void): void {
    this.context = context;
    done(this.attempt(() => this.load()));
  }

  pressure(): number {
    const records = this.restoring ?? this.records;
    return records === undefined ? 0 : this.store.budget.pressure(records.owner, records === this.restoring);
  }

  /** A checkpoint may queue behind those of all other partitions of the node. */
  progress(): number {
    return this.store.totals.batches;
  }

  preload(command: Uint8Array): boolean {
    return this.machine.readAhead.forTrial(command);
  }

  checkpoint(head: Uint8Array, done: (checkpoint: Checkpoint | Failure) => void): void {
    const { records, storedPrefix, machine } = this;
    invariant(records !== undefined, 'only an open engine takes checkpoints');
    const { state, activeVersion: version } = machine;
    const { prefix } = records.generation;
    const { sweeper } = this.store;
    const blocks = [...leadingBlocks(state)];
    const { size, exportBytes } = records;
    const sizes = { records: size, bytes: state.bytes, keyBytes: state.keyBytes, exportBytes };
    const value = encodeStoredHead({ prefix, ...sizes, version, head, blocks, sum: state.sum });
    machine.readAhead.trim();
    records.flush(
      (batch) => {
        batch.put(`h${this.context.key}`, value);
        if (storedPrefix !== prefix) sweeper.unmark(batch, prefix);
        if (storedPrefix !== prefix && storedPrefix !== undefined)
          sweeper.mark(batch, { start: storedPrefix, end: prefixEnd(storedPrefix) });
      },
      (problem) => {
        if (problem === undefined) this.storedPrefix = prefix;
        done(problem ?? { bytes: loneRecordsBytes(blocks, exportBytes), version });
      },
    );
  }

  export(done: (exported: CheckpointExport | Failure) => void): void {
    const exported = this.attempt((): CheckpointExport => {
      const { prefix, blocks, version } = this.readHead() as StoredHead;
      const view = new RecordView({ store: this.store, prefix, onFailure: this.context.onFailure }, [], true);
      return { snapshot: () => ({ ...readLoneRecords(blocks, recordsOf(view)), version }), close: () => view.close() };
    });
    done(exported);
  }

  /** Returns a sink that writes a new generation as the bytes come. */
  restore(done: (state: PartitionState) => void): SnapshotSink {
    this.restoring?.discard();
    const records = (this.restoring = this.recordsAt(this.newPrefix()));
    records.isFilling = true;
    const sink = restoreSnapshot((state) => {
      this.records?.discard();
      [this.records, this.restoring, records.isFilling] = [records, undefined, false];
      done(state);
    }, new PartitionState(records));
    return {
      write: (chunk) => {
        sink.write(chunk);
        this.fill(records);
      },
      finish: () => sink.finish(),
    };
  }

  close(done: (failure?: Failure) => void): void {
    const { records, restoring } = this;
    this.records = this.restoring = undefined;
    restoring?.discard();
    if (records === undefined) done();
    else records.discard(done);
  }

  /** It reads nothing of the replica, whose data may be damaged. */
  clear(key: string, done: (failure?: Failure) => void): void {
    const { store } = this;
    const end = this.attempt(() => `r${key}/${store.newGeneration()}`);
    if (isFailure(end)) return done(end);
    return store.write({
      *stage(batch) {
        store.sweeper.mark(batch, { start: `r${key}/`, end });
        yield batch.delete(`h${key}`);
      },
      done,
    });
  }

  private load(): Uint8Array | 'empty' | Failure {
    const stored = this.readHead();
    if (isFailure(stored)) return stored;
    // It reads the counter of generations, so a restore need not.
    const unused = this.newPrefix();
    const records = this.recordsAt(stored?.prefix ?? unused);
    const state = new PartitionState(records);
    if (stored !== undefined) {
      restoreBlocks(stored.blocks, state);
      [records.size, records.exportBytes] = [stored.records, stored.exportBytes];
      [state.bytes, state.keyBytes] = [stored.bytes, stored.keyBytes];
      [state.sum.value, state.sum.end] = [stored.sum.value, stored.sum.end];
    }
    [this.records, this.storedPrefix] = [records, stored?.prefix];
    [this.machine.state, this.machine.activeVersion] = [state, stored?.version ?? 1];
    return stored?.head ?? 'empty';
  }

  private readHead(): StoredHead | Failure | undefined {
    const value = this.store.database.get(`h${this.context.key}`);
    return value && (decodeStoredHead(value) ?? newer);
  }

  private fill(records: DiskRecords): void {
    const { prefix, onFailure } = records.generation;
    if (records !== this.restoring || !records.canFlush) return;
    records.flush(
      (batch) => this.store.sweeper.mark(batch, { start: prefix, end: prefixEnd(prefix) }),
      (problem) => (problem === undefined ? this.fill(records) : onFailure(problem)),
    );
  }

  private newPrefix(): string {
    return `r${this.context.key}/${this.store.newGeneration()}`;
  }

  private recordsAt(prefix: string): DiskRecords {
    const { onFailure, onPressure } = this.context;
    return new DiskRecords({ store: this.store, prefix, onFailure }, onPressure);
  }

  private attempt<Result>(read: () => Result): Result | Failure {
    try {
      return read();
    } catch (error) {
      return this.store.failureOf(error);
    }
  }
}

/** Reads a page at a time, because a scan must not outlast a turn. */
function* recordsOf(view: RecordView): Generator<StoredEntry> {
  for (let next: Key | undefined = ''; next !== undefined;) {
    const [page, isOver, start]: [StoredEntry[], () => boolean, Key] = [[], view.generation.store.timer(), next];
    let bytes = 0;
    next = undefined;
    for (const [key, record] of view.scan({ start, end: endOfKeys }, false)) {
      if (record !== null) page.push([key, record]);
      bytes += key.length + (record?.bytes.length ?? 0);
      if (bytes < 65_536 && !isOver()) continue;
      next = successor(key);
      break;
    }
    yield* page;
  }
}
