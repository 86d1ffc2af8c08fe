import { at, checkBatch, countWithin, invariant, payloadBytes, sliceEntries } from '@quorate/interface';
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
import { applyBatch } from './memory-medium.ts';
import type { MemoryContent, ReplicaContent } from './memory-medium.ts';
import { ownedEntries } from './payload-blocks.ts';

/** When a flush becomes durable: `inline` before `flush` returns, or `turn` at the end of the event-loop turn. */
export type MemorySync = 'inline' | 'turn';

/**
 * Creates a journal on a medium's content. After the medium has crashed or been opened again, no flush of this journal completes.
 */
export function createMemoryJournal(
  content: MemoryContent,
  options: { readonly sync: MemorySync; readonly host: Pick<Host, 'endOfTurn'> },
): Journal {
  return new MemoryJournal(content, options);
}

class MemoryJournal implements Journal {
  onDurable: (write: WriteNumber) => void = () => undefined;
  onFailure: (failed: Failure) => void = () => undefined;
  readonly #content: MemoryContent;
  readonly #sync: MemorySync;
  readonly #host: Pick<Host, 'endOfTurn'>;
  readonly #ownerId: number;
  #queue: JournalBatch[] = [];
  #lastWrite: WriteNumber = 0;
  /** The compaction point once all appended batches are durable. */
  #below = 1;
  #durableWrite: WriteNumber = 0;
  #syncs = 0;
  #pending = false;
  #wanted = false;
  #closed = false;

  constructor(content: MemoryContent, options: { readonly sync: MemorySync; readonly host: Pick<Host, 'endOfTurn'> }) {
    this.#content = content;
    this.#sync = options.sync;
    this.#host = options.host;
    this.#ownerId = content.ownerId;
  }

  open(done: (result: Recovered | Failure) => void): void {
    done(recoveredOf(this.#content));
  }

  append(batch: JournalBatch): WriteNumber {
    invariant(!this.#closed, 'append was called on a journal that is not open');
    this.#below = checkBatch(batch, Math.max(this.#below, this.#content.log.below));
    this.#queue.push(batch);
    return ++this.#lastWrite;
  }

  flush(): void {
    this.#wanted = true;
    if (this.#pending || this.#queue.length === 0) return;
    this.#pending = true;
    if (this.#sync === 'turn') this.#host.endOfTurn(this.#complete);
    else this.#complete();
  }

  read(range: IndexRange, maxBytes: number, done: (entries: readonly EntryBatch[] | 'compacted' | Failure) => void): void {
    done(readEntries(this.#content, range, maxBytes));
  }

  grownBytes(): number {
    return this.#content.grownBytes;
  }

  get sequence(): number {
    return this.#content.sequence;
  }

  get met(): readonly IncarnationProgress[] {
    return [...this.#content.met.values()];
  }

  stats(): Readonly<Record<string, number | string>> {
    return { batches: this.#durableWrite, syncs: this.#syncs, grownBytes: this.#content.grownBytes, syncMode: 'memory' };
  }

  close(done: (failed?: Failure) => void): void {
    if (!this.#closed && this.#alive()) this.#drain();
    this.#closed = true;
    done();
  }

  readonly #complete = (): void => {
    // If `onDurable` calls `flush` again, this loop handles it instead of recursing.
    do {
      this.#wanted = false;
      if (!this.#alive() || this.#closed) return;
      this.#drain();
    } while (this.#wanted && this.#queue.length > 0 && this.#sync === 'inline');
    this.#pending = false;
    if (this.#wanted) this.flush();
  };

  #drain(): void {
    const batches = this.#queue;
    if (batches.length === 0) return;
    this.#queue = [];
    for (let i = 0; i < batches.length; i++) applyBatch(this.#content, this.#content, at(batches, i));
    this.#durableWrite += batches.length;
    this.#syncs++;
    this.onDurable(this.#durableWrite);
  }

  #alive(): boolean {
    return this.#ownerId === this.#content.ownerId;
  }
}

/** Returns the result of `Journal.open`. */
export function recoveredOf(content: ReplicaContent): Recovered {
  const { hardState, snapshot, commit, log } = content;
  const all = { from: log.below, to: log.last };
  const configs = log.slice(all).filter(({ kind }) => kind === 'config');
  const tail = log.slice({ from: Math.max(commit + 1, log.below), to: log.last });
  return {
    hardState,
    snapshot,
    commit,
    runs: log.epochs(),
    tail: tail.map(ownedEntries),
    configs: configs.map(ownedEntries),
    damaged: [],
  };
}

/** Returns the result of `Journal.read`. */
export function readEntries({ log }: ReplicaContent, range: IndexRange, maxBytes: number): EntryBatch[] | 'compacted' {
  if (range.from < log.below) return 'compacted';
  const found: EntryBatch[] = [];
  let left = maxBytes;
  for (const run of log.slice(range)) {
    const count = countWithin(run, run.first, left);
    const part = sliceEntries(run, run.first, run.first + count - 1);
    if (found.length > 0 && payloadBytes(part) > left) break;
    left -= payloadBytes(part);
    found.push(ownedEntries(part));
    if (count < run.count) break;
  }
  return found;
}
