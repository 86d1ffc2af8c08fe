import { isFailure, lastOf, payloadBytes } from '@quorate/interface';
import type { EntryBatch, Failure, Index } from '@quorate/interface';
import type { ReplicaContext } from '../replica-context.ts';
import { readableRange } from '../eras/era.ts';

/** The size of each journal read, in bytes of payload. */
export const fetchBytes: number = 1024 * 1024;
/**
 * The fetcher reads ahead only after a result of at least this size. A smaller one is applied too quickly for a read to overlap
 * with it.
 */
const aheadFromBytes = fetchBytes / 8;

/** The result of a read of the journal. */
export interface Fetched {
  readonly entries: readonly EntryBatch[] | 'compacted' | Failure;
  /** True if the journal has verified the checksum of each payload. */
  readonly isChecked: boolean;
}

interface Read {
  readonly from: Index;
  result: Fetched | undefined;
  /** The callback for the result. It is undefined while the read is only a read-ahead. */
  take: ((result: Fetched) => void) | undefined;
}

/** Reads committed entries from the journal for apply, and reads ahead while the current ones are being applied. */
export class EntryFetcher<M> {
  private readonly member: ReplicaContext<M>;
  private ahead: Read | undefined;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  /**
   * Reads entries starting at `from`, and passes them to `take` in a later turn. `take` returns false if it no longer needs them.
   * All entries up to `to` must be committed and durable, so that they cannot change.
   */
  fetch(from: Index, to: Index, take: (result: Fetched) => boolean): void {
    const read = this.ahead?.from === from ? this.ahead : this.read(from, to);
    this.ahead = undefined;
    // Keep this function in a local variable first. V8 allocates a function literal that is assigned directly to a property in
    // the old generation. There it would retain each read's bytes until the next full garbage collection, and trigger one every
    // 64 MiB.
    const takeAndGoOn = (result: Fetched): void => {
      if (take(result)) this.readAfter(result, to);
    };
    read.take = takeAndGoOn;
    if (read.result !== undefined) this.member.post(() => deliver(read));
  }

  /** Discards the read-ahead. Called when the entries came from the core's cache or a snapshot instead. */
  forget(): void {
    this.ahead = undefined;
  }

  private readAfter({ entries }: Fetched, to: Index): void {
    if (isFailure(entries) || entries === 'compacted') return;
    const last = entries.at(-1);
    const bytes = entries.reduce((sum, batch) => sum + payloadBytes(batch), 0);
    if (last !== undefined && lastOf(last) < to && bytes >= aheadFromBytes) this.ahead = this.read(lastOf(last) + 1, to);
  }

  private read(from: Index, to: Index): Read {
    const { member } = this;
    const read: Read = { from, result: undefined, take: undefined };
    member.options.storage.journal.read(readableRange(from, to), fetchBytes, (entries, isChecked = false) =>
      member.post(() => {
        read.result = { entries, isChecked };
        deliver(read);
      }),
    );
    return read;
  }
}

function deliver({ result, take }: Read): void {
  if (result !== undefined) take?.(result);
}
