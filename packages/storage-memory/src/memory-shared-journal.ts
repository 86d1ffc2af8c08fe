import { checkBatch, failure, invariant } from '@quorate/interface';
import type {
  EntryBatch,
  Failure,
  Host,
  IncarnationProgress,
  IndexRange,
  Journal,
  JournalBatch,
  Recovered,
  WriteNumber,
} from '@quorate/interface';
import { readEntries, recoveredOf } from './memory-journal.ts';
import type { MemorySync } from './memory-journal.ts';
import { applyBatch } from './memory-medium.ts';
import type { MemoryContent, ReplicaContent } from './memory-medium.ts';

/** A queued change. All changes of a sync are applied before the first is reported, so that a crash cannot separate them. */
interface Write {
  apply(): void;
  done(failed?: Failure): void;
}

interface WriterOptions {
  readonly sync: MemorySync;
  readonly host: Pick<Host, 'endOfTurn'>;
}

/** The one queue of a shared storage. After the medium has crashed or been opened again, nothing in it completes. */
export class SharedWriter {
  readonly medium: MemoryContent;
  /** The replicas whose journals are open. */
  readonly inUse: Set<ReplicaContent> = new Set();
  syncs = 0;
  readonly #options: WriterOptions;
  readonly #onFlushNeeded: () => void;
  readonly #ownerId: number;
  #queue: Write[] = [];
  #pending = false;
  #wanted = false;
  #closed = false;

  constructor(medium: MemoryContent, options: WriterOptions, onFlushNeeded: () => void) {
    this.medium = medium;
    this.#options = options;
    this.#onFlushNeeded = onFlushNeeded;
    this.#ownerId = medium.ownerId;
  }

  get isAlive(): boolean {
    return this.#ownerId === this.medium.ownerId;
  }

  enqueue(write: Write): void {
    this.#queue.push(write);
  }

  submit(write: Write): void {
    this.enqueue(write);
    this.requestFlush();
  }

  requestFlush(): void {
    if (!this.#closed) return this.#onFlushNeeded();
    const closed = failure('E_CLOSED', "the node's storage is closed. Start the node again.", 70);
    for (const write of this.#queue.splice(0)) write.done(closed);
  }

  flush(): void {
    this.#wanted = true;
    if (this.#pending || this.#queue.length === 0) return;
    this.#pending = true;
    if (this.#options.sync === 'turn') this.#options.host.endOfTurn(this.#complete);
    else this.#complete();
  }

  close(): void {
    while (this.#canWrite()) this.#drain();
    this.#closed = true;
  }

  readonly #complete = (): void => {
    // If a callback flushes again, this loop handles it instead of recursing.
    do {
      this.#wanted = false;
      if (this.#canWrite()) this.#drain();
    } while (this.#wanted && this.#options.sync === 'inline');
    this.#pending = false;
    if (this.#wanted) this.flush();
  };

  #canWrite(): boolean {
    return this.isAlive && !this.#closed && this.#queue.length > 0;
  }

  #drain(): void {
    const writes = this.#queue;
    this.#queue = [];
    for (const write of writes) write.apply();
    this.syncs++;
    for (const write of writes) if (this.isAlive) write.done();
  }
}

/** One replica's view of the shared journal. */
export class ReplicaJournal implements Journal {
  onDurable: (write: WriteNumber) => void = () => undefined;
  onFailure: (failed: Failure) => void = () => undefined;
  protected readonly writer: SharedWriter;
  readonly #content: ReplicaContent;
  #phase: 'new' | 'open' | 'closed' = 'new';
  #lastWrite: WriteNumber = 0;
  /** The compaction point once all appended batches are durable. */
  #below = 1;
  #durableWrite: WriteNumber = 0;
  #reportedWrite: WriteNumber = 0;
  #failure: Failure | undefined;
  readonly #whenDurable: (() => void)[] = [];

  constructor(writer: SharedWriter, content: ReplicaContent) {
    this.writer = writer;
    this.#content = content;
  }

  open(done: (result: Recovered | Failure) => void): void {
    invariant(this.#phase === 'new' && !this.writer.inUse.has(this.#content), 'the journal was opened twice');
    this.#phase = 'open';
    this.writer.inUse.add(this.#content);
    done(recoveredOf(this.#content));
  }

  append(batch: JournalBatch): WriteNumber {
    invariant(this.#phase === 'open', 'append was called on a journal that is not open');
    this.#below = checkBatch(batch, Math.max(this.#below, this.#content.log.below));
    const apply = (): void => {
      applyBatch(this.writer.medium, this.#content, batch);
      this.#durableWrite++;
    };
    this.writer.enqueue({ apply, done: this.#report });
    return ++this.#lastWrite;
  }

  flush(): void {
    if (this.#durableWrite < this.#lastWrite) this.writer.requestFlush();
  }

  read(range: IndexRange, maxBytes: number, done: (entries: readonly EntryBatch[] | 'compacted' | Failure) => void): void {
    done(readEntries(this.#content, range, maxBytes));
  }

  grownBytes(): number {
    return this.#content.grownBytes;
  }

  stats(): Readonly<Record<string, number | string>> {
    return { batches: this.#durableWrite, syncs: this.writer.syncs, grownBytes: this.#content.grownBytes, syncMode: 'memory' };
  }

  close(done: (failed?: Failure) => void): void {
    if (this.#durableWrite < this.#lastWrite && this.#failure === undefined && this.writer.isAlive) {
      this.#whenDurable.push(() => this.close(done));
      return this.flush();
    }
    if (this.#phase === 'open') this.writer.inUse.delete(this.#content);
    this.#phase = 'closed';
    done(this.#failure);
  }

  readonly #report = (failed?: Failure): void => {
    if (failed !== undefined && this.#failure === undefined) {
      this.#failure = failed;
      this.onFailure(failed);
    } else if (this.#reportedWrite < this.#durableWrite) {
      this.#reportedWrite = this.#durableWrite;
      this.onDurable(this.#durableWrite);
    }
    for (const waiting of this.#whenDurable.splice(0)) waiting();
  };
}

/** The journal of the directory's replica, which also describes the whole node. */
export class DirectoryJournal extends ReplicaJournal {
  get sequence(): number {
    return this.writer.medium.sequence;
  }

  get met(): readonly IncarnationProgress[] {
    return [...this.writer.medium.met.values()];
  }
}
