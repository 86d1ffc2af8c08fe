import { at, invariant, payloadBytes } from '@quorate/interface';
import type { Index, JournalBatch, Recovered, SnapshotMeta, WriteNumber } from '@quorate/interface';
import type { Uses } from './components.ts';
import type { CheckedState } from './divergence/checked-state.ts';
import { comparesStates } from './features/feature-table.ts';
import type { IncarnationTracker } from './incarnations/incarnation-tracker.ts';
import type { ReplicaContext } from './replica-context.ts';
import type { Era } from './eras/era.ts';
import { coreHardState, storedChecks, wrapHardState } from './eras/stored-era.ts';

/**
 * How long the commit index waits for a batch of the core that stores it at no cost. The deadline is rounded up to a multiple of
 * this time, so that all groups of a node share one sync.
 */
const commitDelayMs = 200;

/**
 * Appends a member's batches to its journal. A core stores its commit index only together with something else, so an idle member
 * would restart without its last commands, or in a former configuration. This class therefore adds a batch with just the commit
 * index once the core has stopped writing. The core never learns of such a batch, so a quiescent group stays quiescent.
 */
export class JournalWriter<M> {
  /** The core's latest durable write, in the core's numbering. */
  durable: WriteNumber = 0;
  /** The size of the entries that the journal has been given, but has not made durable yet. */
  unwrittenBytes = 0;
  /** The latest record of the checks of the state. Each hard state repeats it. */
  checked: CheckedState | undefined;
  /** True until the journal has been given that record. */
  private hasUnwrittenCheck = false;
  /** The core's latest hard state, which a new record must repeat in turn. */
  private hardState: Uint8Array = new Uint8Array(0);
  /** The time at which the commit index is written, or Infinity. */
  private deadlineMs = Number.POSITIVE_INFINITY;
  /** The era of the latest batch. It is ahead of the member's while the first batch of an era is written. */
  private era: Era | undefined;
  private readonly member: ReplicaContext<M>;
  private readonly tracker: Uses<IncarnationTracker<M>, 'attachProgress' | 'finalBatch'>;
  private coreWrites = 0;
  /** The size of the entries in each of the core's writes in flight, oldest first. */
  private readonly sizes: number[] = [];
  /** The number of batches that are not the current core's. */
  private otherWrites = 0;
  /** The replica's own batches that are not durable yet, with the journal's numbers. */
  private readonly inFlight: { readonly write: WriteNumber; readonly done: (() => void) | undefined }[] = [];
  /** The index of the latest snapshot mark. */
  private marked: Index = 0;
  /** The highest commit index that the journal has been given. */
  private stored: Index = 0;
  private configIndex: Index = 0;
  /** The write whose duration the meter has asked for, in the journal's numbering. */
  private timed: { readonly write: WriteNumber; readonly atMs: number } | undefined;

  constructor(member: ReplicaContext<M>, tracker: Uses<IncarnationTracker<M>, 'attachProgress' | 'finalBatch'>) {
    this.member = member;
    this.tracker = tracker;
  }

  /** Adopts what the journal has recovered. */
  begin({ commit, snapshot, hardState }: Recovered, era: Era | undefined): void {
    invariant(this.coreWrites + this.otherWrites === 0, 'nothing is written before the journal has been recovered');
    this.era = era;
    if (hardState !== undefined) this.hardState = new Uint8Array(coreHardState(hardState));
    // A program that no longer compares its state would leave the record outdated.
    if (comparesStates(this.member.options)) this.checked = storedChecks({ hardState });
    this.marked = snapshot?.index ?? 0;
    this.stored = commit;
    this.member.options.storage.journal.trustsChecksums = true;
  }

  /** Makes the following batches belong to a later era. */
  enter(era: Era): void {
    invariant(era.number > (this.era?.number ?? 0), 'a journal never returns to an earlier era');
    this.era = era;
  }

  /** True if too much waits for the disk to accept commands. The core's limit misses the entries that the followers have committed. */
  get isBehind(): boolean {
    return this.unwrittenBytes > this.member.options.limits.core.uncommittedBytes;
  }

  get isWriting(): boolean {
    return this.durable < this.coreWrites || this.inFlight.length > 0;
  }

  nextDeadlineMs(): number {
    return this.deadlineMs;
  }

  /** Appends a batch of the core without flushing it, and returns its number in the core's numbering. */
  append(batch: JournalBatch): WriteNumber {
    this.coreWrites += 1;
    let bytes = 0;
    for (const entries of batch.entries) bytes += payloadBytes(entries);
    this.sizes.push(bytes);
    this.unwrittenBytes += bytes;
    this.write(batch.commit < this.stored ? { ...batch, commit: this.stored } : batch);
    return this.coreWrites;
  }

  /** Writes a batch of which the core learns nothing. `done` is called inside a turn, once the batch is durable. */
  appendOwn(batch: JournalBatch, done?: () => void): void {
    invariant(batch.commit >= this.stored, 'the stored commit index must not decrease');
    this.otherWrites += 1;
    this.inFlight.push({ write: this.coreWrites + this.otherWrites, done });
    this.write(batch);
    this.member.options.storage.journal.flush();
  }

  /** Stores a new verdict at once. A new hash waits for the next batch, like the commit index, so that it costs no sync of its own. */
  storeChecked(checked: CheckedState & { readonly index: Index }): void {
    const isUrgent = checked.verdict !== this.checked?.verdict;
    this.checked = checked;
    this.hasUnwrittenCheck = true;
    if (isUrgent) this.appendOwn({ entries: [], commit: Math.max(checked.index, this.stored) });
  }

  /** Marks a snapshot that has no entry of the current era, which the core would ignore. Returns false for any other snapshot. */
  markForCore(meta: SnapshotMeta, done: () => void): boolean {
    if (this.era === undefined || meta.index > this.era.base) return false;
    if (meta.index > this.marked)
      this.appendOwn({ snapshotMark: meta, entries: [], commit: this.stored, compactBelow: meta.index + 1 }, done);
    return true;
  }

  /** Marks a snapshot in place of one at the same index, which the core would ignore too. Returns false for any other snapshot. */
  markAgain(meta: SnapshotMeta, done: () => void): boolean {
    if (meta.index !== this.marked) return false;
    this.appendOwn({ snapshotMark: meta, entries: [], commit: this.stored }, done);
    return true;
  }

  /** Starts the numbering of writes again, for a new core. */
  restart(): void {
    invariant(this.durable === this.coreWrites, 'all writes of the old core must be durable');
    invariant(this.unwrittenBytes === 0, 'a new core begins without unwritten entries');
    this.otherWrites += this.coreWrites;
    this.coreWrites = this.durable = 0;
  }

  /** Takes the journal's report of a durable write. */
  noteDurable(write: WriteNumber): void {
    const { inFlight, timed } = this;
    if (timed !== undefined && write >= timed.write) {
      this.member.meter.writeMs.add(this.member.now() - timed.atMs);
      this.timed = undefined;
    }
    while (inFlight.length > 0 && at(inFlight, 0).write <= write) {
      const done = inFlight.shift()?.done;
      if (done !== undefined) this.member.post(done);
    }
    this.durable = write - this.otherWrites + inFlight.length;
    while (this.sizes.length > Math.max(this.coreWrites - this.durable, 0)) this.unwrittenBytes -= this.sizes.shift() ?? 0;
    invariant(this.sizes.length > 0 || this.unwrittenBytes === 0, 'entries are unwritten only while a write is in flight');
  }

  /** Stores the commit of this configuration without delay, because after a restart it decides whose votes are needed. */
  configCommitted(index: Index): void {
    this.configIndex = index;
  }

  /** Stores `applied` as the commit index if that is due. Called once per turn. */
  storeCommit(now: number, applied: Index): void {
    if ((applied <= this.stored && !this.hasUnwrittenCheck) || this.inFlight.length > 0) return;
    if (this.configIndex <= this.stored || this.configIndex > applied) {
      // A member that waits for a slow sync is not idle.
      if (this.durable < this.coreWrites) return;
      this.deadlineMs = Math.min(this.deadlineMs, (Math.ceil(now / commitDelayMs) + 1) * commitDelayMs);
      if (now < this.deadlineMs) return;
    }
    this.appendOwn({ entries: [], commit: Math.max(applied, this.stored) });
  }

  /** Appends what is still unwritten at a graceful shutdown. Closing the journal flushes it. */
  finish(applied: Index): void {
    const progress = this.tracker.finalBatch();
    if (progress === undefined && applied <= this.stored) return;
    this.member.options.storage.journal.append({ entries: [], ...progress, commit: Math.max(applied, this.stored) });
  }

  /**
   * Adds the era to a hard state. The core takes the base for a snapshot, and knows nothing of the entries below, so those are compacted
   * exactly when a real snapshot covers them.
   */
  private inEra(era: Era, batch: JournalBatch): JournalBatch {
    if ((batch.hardState ?? batch.snapshotMark ?? batch.compactBelow) === undefined) return batch;
    const compactBelow = Math.min(Math.max(batch.compactBelow ?? 0, era.base + 1), this.marked + 1);
    // The core may be of a later format than the seal has asked for.
    const formatVersion = era === this.member.protocols.era ? this.member.protocols.core.formatVersion : era.formatVersion;
    return {
      ...batch,
      compactBelow,
      ...(batch.hardState && { hardState: wrapHardState({ ...era, formatVersion }, batch.hardState, this.checked) }),
    };
  }

  private withChecked(batch: JournalBatch): JournalBatch {
    if (batch.hardState === undefined || this.checked === undefined) return batch;
    return { ...batch, hardState: wrapHardState(undefined, batch.hardState, this.checked) };
  }

  /** A start compares a hash only if it replays up to its index, so the record waits for a batch with such a commit index. */
  private carryCheck(batch: JournalBatch): JournalBatch {
    if (batch.commit < (this.checked?.index ?? 0)) return batch;
    this.hasUnwrittenCheck = false;
    return { ...batch, hardState: batch.hardState ?? this.hardState };
  }

  private write(next: JournalBatch): void {
    const given = this.hasUnwrittenCheck ? this.carryCheck(next) : next;
    if (given.snapshotMark !== undefined) this.marked = given.snapshotMark.index;
    if (given.hardState !== undefined) this.hardState = new Uint8Array(given.hardState);
    const batch = this.era === undefined ? this.withChecked(given) : this.inEra(this.era, given);
    this.stored = Math.max(batch.commit, batch.snapshotMark?.index ?? 0);
    this.deadlineMs = Number.POSITIVE_INFINITY;
    const { meter } = this.member;
    if (meter.wantsWrite && this.timed === undefined) {
      meter.wantsWrite = false;
      this.timed = { write: this.coreWrites + this.otherWrites, atMs: this.member.now() };
    }
    const number = this.member.options.storage.journal.append(this.tracker.attachProgress(batch));
    invariant(number === this.coreWrites + this.otherWrites, 'journal batches must be numbered consecutively');
  }
}
