import { invariant } from '@quorate/interface';
import type { Failure, Host } from '@quorate/interface';
import { ByteReader, ByteWriter } from '../format/byte-streams.ts';
import { OverlayBudget } from './overlay-budget.ts';
import type { DatabaseBatch, RecordDatabase } from './record-database.ts';
import { Sweeper } from './sweeper.ts';

/** A part of a batch. */
export interface StoreWrite {
  /** Adds the changes, and yields wherever it may be interrupted. `staged` is that of `LongKeys.write`. */
  stage?(batch: DatabaseBatch, staged: Map<string, boolean>): Iterable<void>;
  done(failure?: Failure): void;
}

const generationKey = 'n';
const stageMs = 5;

/** The database of a node, as its partitions share it. It stores one batch at a time, in which all waiting writes share a sync. */
export class RecordStore {
  readonly database: RecordDatabase;
  readonly host: Pick<Host, 'monotonicMs' | 'endOfTurn'>;
  readonly budget: OverlayBudget;
  readonly sweeper: Sweeper = new Sweeper(this);
  readonly totals = { reads: 0, batches: 0, sweptRecords: 0 };
  onWarning: (text: string) => void = () => {};
  onDamage: (damage: Failure) => void = () => {};
  isClosed = false;
  private readonly isReadOnly: boolean;
  /** Each replica has at most a few. */
  private waiting: StoreWrite[] = [];
  private isBusy = false;
  private lastGeneration: number | undefined;

  constructor(
    database: RecordDatabase,
    host: RecordStore['host'],
    overlayBytes: number = 64 * 1024 * 1024,
    { isReadOnly = false }: { readonly isReadOnly?: boolean } = {},
  ) {
    this.database = database;
    this.host = host;
    this.budget = new OverlayBudget(overlayBytes);
    this.isReadOnly = isReadOnly;
    this.wake();
  }

  /** The memory of the changes that are not stored yet. */
  get overlayBytes(): number {
    return this.budget.bytes;
  }

  /** Describes an exception of the database, and reports corruption. */
  failureOf(error: unknown): Failure {
    const failure = this.database.failureOf(error);
    if (failure.code === 'E_DATA_DAMAGED') this.onDamage(failure);
    return failure;
  }

  /** Returns a function that tells whether a time slice, which begins now, is over. */
  timer(ms = 2): () => boolean {
    const untilMs = this.host.monotonicMs() + ms;
    return () => this.host.monotonicMs() >= untilMs;
  }

  /** Returns a name above those of all generations that the database has ever had. It throws if a read fails. */
  newGeneration(): string {
    this.lastGeneration ??= new ByteReader(this.database.get(generationKey) ?? Uint8Array.of(0)).number();
    return (++this.lastGeneration).toString(36).padStart(8, '0');
  }

  /** Writes end in the order of these calls. One without changes only waits for the earlier ones. */
  write(write: StoreWrite): void {
    invariant(!this.isReadOnly || write.stage === undefined, 'a read-only store must not be written');
    if (write.stage === undefined && !this.isBusy) write.done();
    else this.waiting.push(write);
    this.wake();
  }

  /** Closes the database. All replicas must have stopped. */
  close(done: (failure?: Failure) => void): void {
    this.isClosed = true;
    this.write({ done: () => this.database.close(done) });
  }

  private get maySweep(): boolean {
    return this.sweeper.isDue && !this.isReadOnly && !this.isClosed;
  }

  private wake(): void {
    if (this.isBusy || (this.waiting.length === 0 && !this.maySweep)) return;
    this.isBusy = true;
    this.host.endOfTurn(() => {
      const writes = this.waiting.splice(0);
      this.proceed(this.stage(writes), (failure) => this.end(writes, failure));
    });
  }

  private *stage(writes: readonly StoreWrite[]): Generator<void, DatabaseBatch | undefined> {
    const swept = this.maySweep ? yield* this.sweeper.collect() : [];
    if (swept.length === 0 && writes.every((write) => write.stage === undefined)) return undefined;
    const [batch, staged] = [this.database.batch(), new Map<string, boolean>()];
    for (const key of swept) yield batch.delete(key);
    for (const write of writes) yield* write.stage?.(batch, staged) ?? [];
    if (this.lastGeneration !== undefined) batch.put(generationKey, new ByteWriter().number(this.lastGeneration).finish());
    this.totals.batches += 1;
    return batch;
  }

  private proceed(steps: ReturnType<RecordStore['stage']>, done: (failure?: Failure) => void): void {
    const isOver = this.timer(stageMs);
    let failure: Failure | undefined;
    try {
      let step = steps.next();
      while (step.done !== true && !isOver()) step = steps.next();
      if (step.done !== true) return this.host.endOfTurn(() => this.proceed(steps, done));
      if (step.value !== undefined) return step.value.commit(done);
    } catch (error) {
      failure = this.failureOf(error);
    }
    return done(failure);
  }

  private end(writes: readonly StoreWrite[], failure: Failure | undefined): void {
    // The sweep is not repeated in a loop. It goes on with the next generation that is given up.
    if (failure !== undefined) [this.sweeper.isDue, this.sweeper.cursor] = [false, undefined];
    if (failure !== undefined && writes.length === 0) this.onWarning(`${failure.code}: ${failure.text}`);
    for (const write of writes) write.done(failure);
    this.isBusy = false;
    this.budget.wake();
    this.wake();
  }
}
