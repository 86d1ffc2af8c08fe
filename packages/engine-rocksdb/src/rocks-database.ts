import type { Buffer } from 'node:buffer';
import { setTimeout as sleep } from 'node:timers/promises';
import { invariant } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import type { DatabaseBatch, DatabaseView, EngineDatabase, EngineHealth, EngineRequest } from '@quorate/shards/internal';
import { BackgroundWork } from './background-work.ts';
import type { Binding, NativeDatabase, NativeTransaction, NativeView } from './binding.ts';
import { DiskSpace } from './disk-space.ts';
import { failureOf } from './failure-of.ts';

const nativeOptions = {
  encoding: 'binary',
  keyEncoder: {
    writeKey: (key: string, target: Buffer, start: number) => start + target.write(key, start, 'latin1'),
    readKey: (source: Buffer, start: number, end: number) => source.toString('latin1', start, end),
  },
  // The defaults would hold 512 MiB of write buffers. There is one writer, so no conflict needs their history.
  maxWriteBufferNumber: 3,
  maxWriteBufferSizeToMaintain: 1,
  // Large values stay in blob files, as released nodes stored them, so that compactions do not copy them.
  minBlobSize: 2048,
  infoLogLevel: 2,
  maxLogFileSize: 1024 * 1024,
};
const retryMs = 500;
const nothing = new Uint8Array(0);

// The caller's keys begin with `d`. The first batch leaves the key `origin`, and each batch replaces the last one's number by its own.
// RocksDB takes a damaged end of its manifest for a torn write, forgets the files named there, and replays newer batches all the same.
// The origin is then missing, or an old number is left.
const origin = 'n';
const numberKey = (batch: number): string => `n${batch.toString(16).padStart(14, '0')}`;

/** A node's database in RocksDB. Reads are synchronous. Commits, their syncs and write stalls are on other threads. */
export class RocksDatabase implements EngineDatabase {
  readonly watchedFile: string;
  private readonly binding: Binding;
  private readonly path: string;
  private readonly request: EngineRequest;
  private readonly native: NativeDatabase;
  private readonly space: DiskSpace;
  private readonly background: BackgroundWork;
  private readonly pins = new Set<NativeTransaction>();
  private staged: NativeTransaction | undefined;
  private batches: number;
  private mayWait = true;
  private isWaiting = false;
  private isClosed = false;

  /** Throws if the database cannot be opened, or has lost batches before its last. */
  constructor(binding: Binding, path: string, request: EngineRequest) {
    this.binding = binding;
    this.path = path;
    this.watchedFile = `${path}/CURRENT`;
    this.request = request;
    this.native = binding.RocksDatabase.open(path, { ...nativeOptions, readOnly: request.mode === 'read' });
    this.space = new DiskSpace(this.native, path);
    this.background = new BackgroundWork(this.native, path, request, () => this.space.canFlush());
    try {
      this.batches = this.lastBatch();
    } catch (error) {
      this.native.close();
      throw error;
    }
    this.background.begin();
  }

  get(key: string): Uint8Array | undefined {
    return this.native.getBinarySync(`d${key}`);
  }

  range(start: string, end: string, isReverse: boolean): Iterable<readonly [string, Uint8Array]> {
    return entriesOf(this.native, start, end, isReverse);
  }

  pin(): DatabaseView & { close(): void } {
    const pinned = new this.binding.Transaction(this.native.store);
    this.pins.add(pinned);
    // The first read fixes the snapshot.
    pinned.getBinarySync(origin);
    return {
      get: (key) => pinned.getBinarySync(`d${key}`),
      range: (start, end, isReverse) => entriesOf(pinned, start, end, isReverse),
      close: () => {
        if (this.pins.delete(pinned)) pinned.abort();
        this.space.hasGarbage = true;
      },
    };
  }

  batch(): DatabaseBatch {
    invariant(this.request.mode !== 'read', 'a database that is opened for reading must not be written');
    this.staged?.abort();
    const staged = (this.staged = new this.binding.Transaction(this.native.store, { disableSnapshot: true }));
    return {
      put: (key, value) => staged.putSync(`d${key}`, value),
      delete: (key) => staged.removeSync(`d${key}`),
      commit: (done) =>
        void this.commit(staged).then(
          () => setImmediate(done),
          (error: unknown) => {
            const failed = this.failureOf(error);
            this.request.onFailure(failed);
            setImmediate(done, failed);
          },
        ),
    };
  }

  failureOf(error: unknown): Failure {
    return failureOf(this.path, error);
  }

  diskBytes(): number {
    return this.space.measure().fileBytes;
  }

  roomBytes(pendingBytes: number): number {
    return this.isWaiting ? 0 : this.space.roomBytes(pendingBytes);
  }

  reclaim(liveBytes: number): void {
    if (this.isWaiting || !this.mayWait) return;
    this.space.reclaim(liveBytes, (error) => {
      // Closing cancels a compaction.
      if (!this.isClosed) this.request.warn(`a compaction has failed: ${this.failureOf(error).text}`);
    });
  }

  health(): EngineHealth {
    return this.background.health();
  }

  stopWaiting(): void {
    this.mayWait = false;
  }

  close(done: (failure?: Failure) => void): void {
    let failed: Failure | undefined;
    this.isClosed = true;
    this.background.stop();
    try {
      for (const open of [...this.pins, this.staged]) open?.abort();
      this.pins.clear();
      this.native.close();
    } catch (error) {
      failed = this.failureOf(error);
    }
    done(failed);
  }

  private lastBatch(): number {
    const keys = Array.from(closing(this.native.getRange({ start: origin, limit: 3 })), ({ key }) => key);
    const [first, last = ''] = keys;
    if (first === origin && keys.length === 2) return Number.parseInt(last.slice(1), 16);
    if (keys.length > 0 || this.request.mode !== 'create') throw new Error('it is corrupt: some of its batches are missing');
    const creation = new this.binding.Transaction(this.native.store);
    for (const key of [origin, numberKey(0)]) creation.putSync(key, nothing);
    creation.commitSync();
    this.native.syncWalSync();
    return 0;
  }

  private async commit(staged: NativeTransaction): Promise<void> {
    staged.removeSync(numberKey(this.batches));
    staged.putSync(numberKey(this.batches + 1), nothing);
    // A transaction that has failed can be committed again, once the database has recovered or was resumed.
    await this.untilWritable(() => staged.commit());
    this.staged = undefined;
    this.batches += 1;
    this.space.hasGarbage = true;
    // A commit only writes to the log. A failed sync is not repeated, because the system may have dropped the pages.
    await this.native.syncWal();
  }

  private async untilWritable(write: () => Promise<unknown>): Promise<void> {
    for (;;) {
      try {
        await write();
        this.isWaiting = false;
        return;
      } catch (error) {
        const isFull = this.failureOf(error).code === 'E_DISK_FULL';
        if (!this.mayWait || !(isFull || this.background.willResume)) throw error;
        if (isFull && !this.isWaiting) this.request.warn(`E_DISK_FULL: checkpoints wait for space in ${this.path}. Free some.`);
        this.isWaiting = isFull;
      }
      await sleep(retryMs);
    }
  }
}

function* entriesOf(view: NativeView, from: string, to: string, reverse: boolean): Iterable<readonly [string, Uint8Array]> {
  const [start, end] = reverse ? [`d${to}`, `d${from}`] : [`d${from}`, `d${to}`];
  // The two flags refer to the lower and the upper bound, in either direction.
  for (const { key, value } of closing(view.getRange({ start, end, reverse, exclusiveStart: false, inclusiveEnd: false })))
    yield [key.slice(1), value];
}

/** The binding leaves an exhausted iterator open until a garbage collection, and an open iterator keeps compacted files on the disk. */
function* closing<T>(range: Iterable<T>): Iterable<T> {
  const iterator = range[Symbol.iterator]();
  yield* { [Symbol.iterator]: () => iterator };
  iterator.return?.();
}
