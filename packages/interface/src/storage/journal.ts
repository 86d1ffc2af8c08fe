import type { Failure } from '../errors.ts';
import type { EntryBatch } from '../core/entries.ts';
import type { IncarnationProgress } from './incarnations.ts';
import type { SnapshotMeta } from './snapshot.ts';
import type { EpochRun, Index, IndexRange, WriteNumber } from '../identifiers.ts';

/**
 * One atomic write to the journal. After a crash a batch is either complete or absent, and if a batch survives, so do all earlier
 * ones.
 */
export interface JournalBatch {
  /**
   * Records that the log now continues from this snapshot, whose file is already durable. Recovery ignores snapshot files that no
   * batch has marked. The mark takes effect before the other fields of the batch.
   */
  readonly snapshotMark?: SnapshotMeta;
  /** Removes the entries at and after this index (Raft, ZAB). It takes effect before `entries` are added. */
  readonly truncateFrom?: Index;
  /**
   * The entries to store. Indexes count from 1, may leave holes, and must not be below the `compactBelow` of an earlier batch. A later write
   * to an index replaces the earlier one.
   */
  readonly entries: readonly EntryBatch[];
  /**
   * The core's hard state, such as Raft's term and vote, as bytes that the journal does not interpret. Absent if it has not
   * changed.
   */
  readonly hardState?: Uint8Array;
  /**
   * Allows the journal to discard the entries below this index, at any later time. It takes effect after `entries` are added,
   * and the highest value so far applies.
   */
  readonly compactBelow?: Index;
  /**
   * All entries up to this index are committed and stored here, so recovery may apply them at once. It never decreases, and may
   * lag behind the real commit index. A change of protocol makes it skip about 2³² indexes, which never get entries.
   */
  readonly commit: Index;
  /**
   * How far other members' journals are known to be durable, for detecting stale data directories. The replica adds it; a core
   * must not. The latest record for each member replaces earlier ones. A journal without the property `met` ignores this field.
   */
  readonly met?: readonly IncarnationProgress[];
}

/**
 * What a journal recovered when it was opened. It holds the payloads of uncommitted and configuration entries only, never those
 * of the whole log.
 */
export interface Recovered {
  /** The latest `JournalBatch.hardState`, if any was written. */
  readonly hardState: Uint8Array | undefined;
  /** The latest `JournalBatch.snapshotMark`, if any was written. */
  readonly snapshot: SnapshotMeta | undefined;
  /**
   * The highest stored `JournalBatch.commit`, or the snapshot's index if that is higher. The replica applies the entries up to
   * here at once.
   */
  readonly commit: Index;
  /**
   * The indexes and epochs of all entries from the highest `compactBelow` on, in ascending order. Earlier entries are left out
   * even if they are still on disk. A gap between two runs is a hole in the log.
   */
  readonly runs: readonly EpochRun[];
  /** The entries after `commit`, with their payloads, in ascending order. */
  readonly tail: readonly EntryBatch[];
  /** All `config` entries that have not been compacted, committed or not, in ascending order. */
  readonly configs: readonly EntryBatch[];
  /** The ranges of corrupt entries. If there are any, the core either withholds its votes for them or refuses to start. */
  readonly damaged: readonly IndexRange[];
}

/** The {@link Recovered} state of an empty journal. */
export const emptyRecovered: Recovered = Object.freeze({
  hardState: undefined,
  snapshot: undefined,
  commit: 0,
  runs: [],
  tail: [],
  configs: [],
  damaged: [],
});

/**
 * A member's write-ahead log, which stores entries, the core's hard state and snapshot marks. Any callback may run before the
 * call returns. The journal may keep references to a batch's bytes until they are durable, and never modifies them.
 */
export interface Journal {
  /** Recovers the journal. It must complete before any other method is called. */
  open(done: (result: Recovered | Failure) => void): void;
  /**
   * Queues a batch and returns its write number, counting from 1. Nothing is written before `flush`, and the batch must not change until it
   * is durable. A journal may throw a `TypeError` (`E_USAGE`) for a batch that it could not recover, and then stays as it was.
   */
  append(batch: JournalBatch): WriteNumber;
  /**
   * If true, `append` need not compare payloads with their checksums. The replica sets this, because it computes and verifies them itself.
   * Default: false.
   */
  trustsChecksums?: boolean | undefined;
  /**
   * Writes all queued batches with one write and one sync (group commit). Batches that arrive during a sync share the next one,
   * which starts automatically.
   */
  flush(): void;
  /** Called when the write `write` and all earlier ones are durable. Calls come in order. The replica sets this before `open`. */
  onDurable: (write: WriteNumber) => void;
  /** Called once if a write or sync fails. No write is reported as durable afterwards. The replica sets this before `open`. */
  onFailure: (failure: Failure) => void;
  /**
   * The replica sets this once it runs. A storage with {@link Storage.scrub} calls it if stored entries or the marked snapshot are
   * damaged, and again from time to time until they are no longer needed. The replica then takes a new snapshot and compacts the log. If
   * it cannot, it stops with `damage`.
   */
  onDamage?: ((damage: Failure) => void) | undefined;
  /**
   * Reads entries of the range and verifies them: at most `maxBytes` of payload, but at least one entry. The result is
   * `'compacted'` if they were discarded. If the journal has just compared each payload with its own CRC-32, it may pass
   * `isChecked`, so that the caller skips that check.
   */
  read(
    range: IndexRange,
    maxBytes: number,
    done: (entries: readonly EntryBatch[] | 'compacted' | Failure, isChecked?: boolean) => void,
  ): void;
  /**
   * Returns the number of bytes written since the latest snapshot mark. The replica uses it to decide when the next snapshot is
   * due.
   */
  grownBytes(): number;
  /** Returns numbers and short strings for status and metrics. It may also be called before `open` and after `close`. */
  stats(): Readonly<Record<string, number | string>>;
  /**
   * The number of durable batches over all incarnations of this storage. It never decreases, even after truncation or compaction.
   * It is optional: see {@link Storage.readLives}.
   */
  readonly sequence?: number;
  /** The latest durable `JournalBatch.met` record of each member. It is optional: see {@link Storage.readLives}. */
  readonly met?: readonly IncarnationProgress[];
  /** Writes the queued batches, then closes the journal. */
  close(done: (failure?: Failure) => void): void;
}
