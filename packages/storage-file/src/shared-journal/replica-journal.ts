import { invariant, isFailure } from '@quorate/interface';
import type { Failure, IncarnationProgress, IndexRange, Journal, JournalBatch, Recovered, WriteNumber } from '@quorate/interface';
import { checkAppend } from '../format/check-append.ts';
import { uniformBatch } from '../format/uniform-batch.ts';
import type { Done } from '../io/whole-file.ts';
import type { ReadDone } from '../journal/journal-reader.ts';
import type { Appender, SharedJournal } from './shared-journal.ts';
import type { ReplicaState } from './shared-state.ts';

/** One replica's view of the shared journal, from one `open` to its `close`. */
export class ReplicaJournal implements Journal, Appender {
  onDurable: (write: WriteNumber) => void = () => undefined;
  onFailure: (failed: Failure) => void = () => undefined;
  onDamage: Journal['onDamage'];
  trustsChecksums: boolean | undefined = false;
  protected readonly shared: SharedJournal;
  protected replica: ReplicaState;
  #phase: 'new' | 'opening' | 'open' | 'closed' = 'new';
  #lastWrite: WriteNumber = 0;
  /** The compaction point once all appended batches are durable. */
  #below = 1;
  #durableWrite: WriteNumber = 0;
  #reportedWrite: WriteNumber = 0;
  #failure: Failure | undefined;
  #closing: Done[] = [];

  constructor(shared: SharedJournal, replica: ReplicaState) {
    this.shared = shared;
    this.replica = replica;
  }

  open(done: (result: Recovered | Failure) => void): void {
    invariant(this.#phase === 'new', 'the journal was opened twice');
    this.#phase = 'opening';
    this.recover((described) => {
      const result = this.#failure ?? described;
      if (isFailure(result)) this.shared.detach(this.replica);
      this.#phase = isFailure(result) ? 'closed' : 'open';
      done(result);
      this.finishClosing();
    });
  }

  append(given: JournalBatch): WriteNumber {
    const batch = uniformBatch(given);
    invariant(this.#phase === 'open', 'append was called on a journal that is not open');
    const crc32 = this.trustsChecksums === true ? undefined : this.shared.crc32;
    this.#below = checkAppend(batch, Math.max(this.#below, this.replica.log.index.below), crc32);
    this.shared.append(this.replica, batch, this);
    return ++this.#lastWrite;
  }

  flush(): void {
    if (this.#isWriting()) this.shared.requestFlush();
  }

  read(range: IndexRange, maxBytes: number, done: ReadDone): void {
    this.shared.read(this.replica, range, maxBytes, done);
  }

  grownBytes(): number {
    return this.replica.log.grownBytes;
  }

  /** `batches`, `grownBytes` and `indexRows` are this replica's. All other numbers describe the whole node. */
  stats(): Readonly<Record<string, number | string>> {
    const { grownBytes, index } = this.replica.log;
    return { batches: this.#durableWrite, ...this.shared.stats(), grownBytes, indexRows: index.count };
  }

  close(done: Done): void {
    this.#closing.push(done);
    this.flush();
    this.finishClosing();
  }

  count(): void {
    this.#durableWrite++;
  }

  acknowledge(): void {
    if (this.#reportedWrite === this.#durableWrite) return;
    this.#reportedWrite = this.#durableWrite;
    this.onDurable(this.#durableWrite);
    this.finishClosing();
  }

  fail(failed: Failure): void {
    this.#failure = failed;
    if (this.#phase === 'open') this.onFailure(failed);
    this.finishClosing();
  }

  protected recover(done: (result: Recovered | Failure) => void): void {
    this.shared.attach(this.replica, this);
    this.shared.describe(this.replica, done);
  }

  #isWriting(): boolean {
    return this.#reportedWrite < this.#lastWrite && this.#failure === undefined;
  }

  finishClosing(): void {
    if (this.#closing.length === 0 || this.#phase === 'opening') return;
    // A node closes its storage after its replicas, so they must not wait for files that may never return.
    if (this.#isWriting() && !this.shared.isPostponed) return;
    if (this.#phase === 'open') this.shared.detach(this.replica);
    this.#phase = 'closed';
    for (const done of this.#closing.splice(0)) done(this.#failure);
  }
}

/** The journal of the directory's replica. Opening it recovers all replicas, and its `sequence` and `met` describe the whole node. */
export class DirectoryJournal extends ReplicaJournal {
  readonly #prepare: (done: Done) => void;

  /** `prepare` runs once the replicas are known, before `open` completes. */
  constructor(shared: SharedJournal, prepare: (done: Done) => void) {
    super(shared, shared.state.directory);
    this.#prepare = prepare;
  }

  get sequence(): number {
    return this.shared.state.sequence;
  }

  get met(): readonly IncarnationProgress[] {
    return [...this.shared.state.met.values()];
  }

  protected override recover(done: (result: Recovered | Failure) => void): void {
    this.shared.open(this.#prepare, (result) => {
      this.replica = this.shared.state.directory;
      this.shared.attach(this.replica, this);
      done(result);
    });
  }
}
